import {
  type FieldRules,
  type Part,
  type Path,
  type Place,
  PUBLISHER_JSON,
  placeAt,
  placeOf,
  type Validation,
  validatingParser,
  type WhenMissing,
} from "@pulsewire/protocol/internal";
import type { JsonDefaults } from "../json/json-defaults.ts";
import { planOf } from "../plan/planner.ts";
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
  const rules: FieldRules | undefined = defaults && {
    repair: (value, issues) => defaults.repair(value, issues, (path) => fieldNamesAt(validation.validator, path)),
  };
  // Even with `bigints: false`, because a rounded integer must not be stored.
  const readInput = validatingParser(validation, { source: PUBLISHER_JSON, integers: "unsafe", planOf, rules });
  (schema.decode as Decode)[VALIDATOR] = { validation, readInput, toBytes };
  return schema;
}

/** Returns the names of the fields that a validator declares for the object at a path, in any branch. */
function fieldNamesAt(validator: object, path: Path): string[] {
  let parts = partsOf(placeOf(validator));
  for (const step of path) {
    const places = parts.filter(({ key, isRest }) => isRest || key === `${step}`).map(placeAt);
    parts = [...new Set(places)].flatMap(partsOf);
  }
  return parts.flatMap(({ key, isRest }) => (isRest ? [] : key));
}

/** An intersection has the parts of both its sides. */
function partsOf({ containers }: Place): Part[] {
  return containers.flatMap(({ isArray, all }) => (isArray === undefined ? all.map(placeAt).flatMap(partsOf) : all));
}

export function exposedValidatorOf(schema: Schema<unknown>): ExposedValidator | undefined {
  return (schema.decode as Decode)[VALIDATOR];
}
