import type { Validation } from "@pulsewire/protocol/internal";
import type { JsonDefaults } from "../json/json-defaults.ts";
import type { Schema } from "../schema.ts";

/** The validator and the Avro defaults of a JSON schema. */
export interface ExposedValidator {
  readonly validation: Validation;
  readonly defaults?: Pick<JsonDefaults, "repair" | "refusesNullsIn"> | undefined;
}

/** A property of `decode`, so that a copy of the schema with another `decode` does not keep it. */
const VALIDATOR: unique symbol = Symbol.for("pulsewire.exposedValidator");

type Decode = Schema<unknown>["decode"] & { [VALIDATOR]?: ExposedValidator };

/** Lets a publisher's JSON be validated by other rules than those of `decode`, which are for stored messages. */
export function exposingValidator<T>(schema: Schema<T>, exposed: ExposedValidator): Schema<T> {
  (schema.decode as Decode)[VALIDATOR] = exposed;
  return schema;
}

export function exposedValidatorOf(schema: Schema<unknown>): ExposedValidator | undefined {
  return (schema.decode as Decode)[VALIDATOR];
}

/** A derived definition can give a required field the default null, as it does after a transform in ArkType. */
export function withoutNullDefaults(defaults: JsonDefaults): ExposedValidator["defaults"] {
  return {
    repair: (value, issues) => defaults.repair(value, issues, false),
    refusesNullsIn: (value) => defaults.refusesNullsIn(value),
  };
}
