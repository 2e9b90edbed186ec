import { decodeJsonText, formatValue, parseJson } from "@pulsewire/protocol/internal";
import type { Message } from "../../message.ts";
import { PROPERTIES } from "./properties.ts";
import { readProperty } from "./read-property.ts";

/** An encoded value and the properties needed to decode it. */
export interface Payload {
  readonly value: Uint8Array | null;
  readonly properties: Readonly<Record<string, string>>;
}

/** Passes bytes and null through, and encodes the rest as JSON. @throws TypeError if JSON cannot store the data */
export function encodePayload(data: unknown, format: typeof formatValue = formatValue): Payload {
  if (data === undefined) return { value: new Uint8Array(), properties: { [PROPERTIES.content]: "none" } };
  if (data === null) return { value: null, properties: {} };
  if (data instanceof Uint8Array) return { value: data, properties: { [PROPERTIES.content]: "bytes" } };
  return { value: Buffer.from(format(data), "utf8"), properties: {} };
}

/** @throws SyntaxError if the payload is invalid JSON */
export function decodePayload(message: Message<unknown>): unknown {
  const content = readProperty(message, PROPERTIES.content);
  if (content === "none") return undefined;
  if (message.isNull) return null;
  return content === "bytes" ? message.data : parseJson(decodeJsonText(message.data));
}

/** Copies bytes that are sent later, since their owner may reuse them. Returns any other value unchanged. */
export function copyBytes(data: unknown): unknown {
  // A detached buffer is empty, and is left for the producer to reject.
  return data instanceof Uint8Array && data.length > 0 ? Buffer.from(data) : data;
}
