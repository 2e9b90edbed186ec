import { type Message, Schema } from "@pulsewire/client";
import { PROPERTIES } from "./properties.ts";

/** Unlike JSON.parse, rejects a value that would not fit in memory. */
const json = Schema.json<unknown>({ definition: false, bigints: false });

/** A value as it travels: its bytes, and what says how to read them. */
export interface Payload {
  readonly value: Uint8Array | null;
  readonly properties: Readonly<Record<string, string>>;
}

/** Bytes stay as they are, null is a message without a value, anything else becomes JSON. @throws TypeError for a cycle */
export function encodePayload(data: unknown): Payload {
  if (data === undefined) return { value: new Uint8Array(), properties: { [PROPERTIES.content]: "none" } };
  if (data === null) return { value: null, properties: {} };
  if (data instanceof Uint8Array) return { value: data, properties: { [PROPERTIES.content]: "bytes" } };
  return { value: Buffer.from(JSON.stringify(data), "utf8"), properties: {} };
}

/** The reverse. @throws SyntaxError for a payload that is no JSON */
export function decodePayload(message: Message<unknown>): unknown {
  if (message.isNull) return null;
  const content = message.properties[PROPERTIES.content];
  if (content === "none") return undefined;
  return content === "bytes" ? message.data : json.decode(message.data);
}
