import type { BaseOptionReader } from "@pulsewire/protocol/internal";
import { isValidator } from "@pulsewire/protocol/internal";
import type { Schema } from "./schema.ts";

export function isSchema<T>(value: unknown): value is Schema<T> {
  if (typeof value !== "object" || value === null) return false;
  const { encode, decode, type } = value as Readonly<Record<string, unknown>>;
  // Every Zod 4 validator has these two methods, but only a codec or a custom check can work with bytes.
  if (isValidator(value) && !("info" in value) && type !== "pipe" && type !== "custom") return false;
  return typeof encode === "function" && typeof decode === "function";
}

/** Says what to pass instead of a value that is not a schema. */
export function expectedSchema(value: unknown): string {
  if (isValidator(value)) return "a Schema; wrap the validator in Schema.json({ validator })";
  return typeof value === "function" ? "a Schema; call the function, as in Schema.json()" : "a Schema";
}

export function readSchemaOption<T>(options: BaseOptionReader, fallback: Schema<T>): Schema<T> {
  const given = options.value("schema", fallback, (_): _ is unknown => true, "");
  if (isSchema<T>(given)) return given;
  options.reject("schema", expectedSchema(given));
  return fallback;
}

/** Also true for `Schema.json({ validator })` as a definition's `schema`. */
export function hasValidator(schema: { readonly encode: object }): boolean {
  return "withOutput" in schema.encode;
}

/** A schema with a validator writes JSON even if it registers nothing. */
export function isJsonSchema(schema: Pick<Schema<unknown>, "info"> & { readonly encode: object }): boolean {
  return schema.info?.type === "JSON" || hasValidator(schema);
}
