import { planOf, type Validation, validatingParser, type WhenMissing } from "@pulsewire/protocol/internal";
import type { Schema } from "../schema.ts";

/** The validator of a JSON schema. */
export interface ExposedValidator {
  readonly validation: Validation;
  /** Reads a publisher's JSON. Unlike `decode`, it adds no Avro default or null, because a field may be misspelt. */
  readonly readInput: (json: string, whenMissing?: WhenMissing) => unknown;
  /** Returns the payload for the JSON of the validator's output. @throws TypeError if `validate: true` refuses it */
  readonly toBytes: (json: string) => Uint8Array;
}

/** A property of `decode`, so that a copy of the schema with another `decode` does not keep it. */
const VALIDATOR: unique symbol = Symbol.for("pulsewire.exposedValidator");

type Decode = Schema<unknown>["decode"] & { [VALIDATOR]?: ExposedValidator };

/** Lets a publisher's JSON be validated by other rules than those of `decode`, which are for stored messages. */
export function exposingValidator<T>(
  schema: Schema<T>,
  validation: Validation,
  toBytes: ExposedValidator["toBytes"] = (json) => Buffer.from(json),
): Schema<T> {
  // Even with `bigints: false`, because a rounded integer must not be stored.
  const readInput = validatingParser(validation, "unsafe", planOf, undefined, true);
  (schema.decode as Decode)[VALIDATOR] = { validation, readInput, toBytes };
  return schema;
}

export function exposedValidatorOf(schema: Schema<unknown>): ExposedValidator | undefined {
  return (schema.decode as Decode)[VALIDATOR];
}
