import { parseBoundedJson, type Schema as SchemaOf } from "@pulsewire/protocol/websocket";
import type { OptionReader } from "../options/option-reader.ts";

/**
 * How values become payloads and payloads become values. Those of `@pulsewire/client` fit as they are, except for those that
 * put a part of the value into the key. The WebSocket API tells the broker nothing of them.
 */
export type Schema<T> = SchemaOf<T>;

/** The built-in schemas: a value where there is nothing to choose, e.g. `Schema.string`, else a function. */
export interface BuiltInSchemas {
  /** Payloads as they are. The default. */
  readonly bytes: Schema<Uint8Array>;
  /** Text in UTF-8. */
  readonly string: Schema<string>;
  /** Values as JSON text; their type is the caller's word and is not checked. */
  json<T>(): Schema<T>;
}

const bytes: Schema<Uint8Array> = {
  info: undefined,
  encode: (value) => {
    if (!(value instanceof Uint8Array)) throw new TypeError(`expected a Uint8Array, got ${typeof value}`);
    return value;
  },
  decode: (data) => data,
};

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

const string: Schema<string> = {
  info: undefined,
  encode: (value) => {
    if (typeof value !== "string") throw new TypeError(`expected a string, got ${typeof value}`);
    return encoder.encode(value);
  },
  decode: (data) => decoder.decode(data),
};

function json<T>(): Schema<T> {
  return {
    info: undefined,
    encode: (value) => string.encode(JSON.stringify(value)),
    decode: (data) => parseBoundedJson(string.decode(data)) as T,
  };
}

/** The built-in schemas, e.g. `Schema.string`. */
export const Schema: BuiltInSchemas = { bytes, string, json };

/** Reads the option `schema`; raw bytes by default. */
export function readSchema<T>(options: OptionReader): Schema<T> {
  const expected = "a Schema whose values are payloads alone";
  return options.value("schema", Schema.bytes as Schema<never> as Schema<T>, isSchema<T>, expected);
}

function isSchema<T>(value: unknown): value is Schema<T> {
  if (typeof value !== "object" || value === null) return false;
  const { encode, decode, split } = value as Partial<Record<keyof Schema<T>, unknown>>;
  return typeof encode === "function" && typeof decode === "function" && split === undefined;
}
