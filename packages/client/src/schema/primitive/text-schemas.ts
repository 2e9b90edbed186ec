import type { SchemaDecoder, SchemaInfo } from "@pulsewire/protocol";
import { checkDecodedSize, decodeUtf8 } from "@pulsewire/protocol/internal";
import type { Schema } from "../schema.ts";
import { primitiveInfo, shown } from "./primitive-schema.ts";

export const bytes: Schema<Uint8Array> = {
  info: undefined,
  encode: (value) => {
    if (value instanceof Uint8Array) return value;
    const isBinary = ArrayBuffer.isView(value) || (value as unknown) instanceof ArrayBuffer;
    const schema = typeof value === "string" ? "Schema.string" : "Schema.json()";
    const remedy = isBinary ? "wrap its bytes in a Uint8Array" : `create the producer with schema: ${schema}`;
    throw new TypeError(`expected a Uint8Array, got ${shown(value)}; ${remedy}`);
  },
  decode: (data) => data,
};

export const string: Schema<string> = {
  info: primitiveInfo("STRING", "String"),
  encode: (value) => {
    if (typeof value !== "string") throw new TypeError(`expected a string, got ${shown(value)}`);
    return Buffer.from(value, "utf8");
  },
  decode: (data) => decodeUtf8(data),
};

/** Returns a decoder for the character set that Java's `new StringSchema(charset)` registers. */
export function stringDecoder({ properties }: SchemaInfo): SchemaDecoder<string> {
  const charset = properties["__charset"]?.toUpperCase() ?? "UTF-8";
  if (charset === "UTF-8") return string;
  try {
    // Java writes UTF-16 as big-endian, but TextDecoder assumes little-endian.
    const decoder = new TextDecoder(charset === "UTF-16" ? "UTF-16BE" : charset, { fatal: true });
    return {
      decode: (data) => {
        checkDecodedSize("the string", 2 * data.length);
        return decoder.decode(data);
      },
    };
  } catch {
    return string;
  }
}

export function textOf(data: Uint8Array): string {
  checkDecodedSize("the string", 2 * data.length);
  return (data instanceof Buffer ? data : Buffer.from(data.buffer, data.byteOffset, data.byteLength)).toString();
}
