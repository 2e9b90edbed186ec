import { decodeJsonText, decodeUtf8, formatValue, invalidOption, parseJson } from "@pulsewire/protocol/internal";
import type { Schema as SchemaOf } from "@pulsewire/protocol/websocket";
import { InvalidConfigurationError } from "../errors.ts";
import type { OptionReader } from "../options/option-reader.ts";

/**
 * Converts between values and payloads. Schemas from `@pulsewire/client` work unless they store part of the value in
 * the key. The WebSocket API does not register schemas with the broker.
 */
export type Schema<T> = SchemaOf<T>;

/** The built-in schemas. Those without parameters are constants, e.g. `Schema.string`. */
export interface BuiltInSchemas {
  /** Raw bytes. The default. */
  readonly bytes: Schema<Uint8Array>;
  /** UTF-8 strings. */
  readonly string: Schema<string>;
  /** JSON. Values are not validated against `T`. An integer that would lose digits as a number is a bigint. */
  json<T>(): Schema<T>;
}

const bytes: Schema<Uint8Array> = {
  info: undefined,
  encode: (value) => {
    if (value instanceof Uint8Array) return value;
    throw new TypeError(`expected a Uint8Array, got ${typeof value}; set a schema, such as Schema.json()`);
  },
  decode: (data) => data,
};

const encoder = /* @__PURE__ */ new TextEncoder();

const string: Schema<string> = {
  info: undefined,
  encode: (value) => {
    if (typeof value !== "string") throw new TypeError(`expected a string, got ${typeof value}`);
    return encoder.encode(value);
  },
  decode: (data) => decodeUtf8(data),
};

function json<T>(options?: unknown): Schema<T> {
  if (options !== undefined) {
    const problem = invalidOption("options", options, "omitted (to validate, use defineTopic())");
    throw new InvalidConfigurationError("Schema.json() options", [problem]);
  }
  return {
    info: undefined,
    encode: (value) => encoder.encode(formatValue(value)),
    decode: (data) => parseJson(decodeJsonText(data)) as T,
  };
}

/** The built-in schemas, e.g. `Schema.string`. */
export const Schema: BuiltInSchemas = { bytes, string, json };

export function readSchema<T>(options: OptionReader): Schema<T> {
  const expected = "a Schema that does not use the message key, such as Schema.json()";
  // Naming `Schema` here would keep the JSON schema in the bundle of a page that does not use it.
  return options.value("schema", bytes as Schema<never> as Schema<T>, isSchema<T>, expected);
}

function isSchema<T>(value: unknown): value is Schema<T> {
  if (typeof value !== "object" || value === null) return false;
  const { encode, decode, split, shape } = value as Readonly<Record<string, unknown>>;
  // A Zod object has `encode` and `decode` too.
  return typeof encode === "function" && typeof decode === "function" && (split ?? shape) === undefined;
}
