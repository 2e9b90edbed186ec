import {
  placeOf,
  placesWithin,
  planOf,
  type Validation,
  validatingParser,
  type WhenMissing,
} from "@pulsewire/protocol/internal";
import type { JsonDefaults } from "../json/json-defaults.ts";
import type { Schema } from "../schema.ts";

/** The validator of a JSON schema. */
export interface ExposedValidator {
  readonly validation: Validation;
  /** Reads a publisher's JSON. Unlike `decode`, it fills in no field that may be misspelt. */
  readonly readInput: (json: string, whenMissing?: WhenMissing) => unknown;
  /** Returns the payload for the JSON of the validator's output. @throws TypeError if `validate: true` refuses it */
  readonly toBytes: (json: string) => Uint8Array;
}

/** A property of `decode`, so that a copy of the schema with another `decode` does not keep it. */
const VALIDATOR: unique symbol = Symbol.for("pulsewire.exposedValidator");

type Decode = Schema<unknown>["decode"] & { [VALIDATOR]?: ExposedValidator };

/**
 * Lets a publisher's JSON be validated by other rules than those of `decode`, which are for stored messages.
 *
 * @param defaults those of an Avro definition that the user wrote. A derived one can give a required field a default.
 */
export function exposingValidator<T>(
  schema: Schema<T>,
  validation: Validation,
  toBytes: ExposedValidator["toBytes"] = (json) => Buffer.from(json),
  defaults?: JsonDefaults,
): Schema<T> {
  let names: ReadonlySet<string> | undefined;
  const rules: Parameters<typeof validatingParser>[3] = defaults && {
    repair(value, issues) {
      names ??= fieldNamesOf(validation.validator);
      return defaults.repair(value, issues, names);
    },
    keptIn: (value) => defaults.keptIn(value),
  };
  // Even with `bigints: false`, because a rounded integer must not be stored.
  const readInput = validatingParser(validation, "unsafe", planOf, rules, true);
  (schema.decode as Decode)[VALIDATOR] = { validation, readInput, toBytes };
  return schema;
}

function fieldNamesOf(validator: object): ReadonlySet<string> {
  const containers = [...placesWithin(new Map([[placeOf(validator), 0]]))].flatMap((place) => place.containers);
  return new Set(containers.flatMap(({ parts }) => parts.map(({ key }) => key)));
}

export function exposedValidatorOf(schema: Schema<unknown>): ExposedValidator | undefined {
  return (schema.decode as Decode)[VALIDATOR];
}
