import type { Message, Schema } from "@pulsewire/client";
import { isJsonSchema, ReceivedMessage, recentPayload, shownPayload, shownValue } from "@pulsewire/client/internal";
import { formatValue, maxDecodedBytes, toJsonText } from "@pulsewire/protocol/internal";
import { wrongResult } from "../../http/callbacks.ts";
import { Gap } from "../positions/gaps.ts";

/** A message, the result of `map` and its encoding must fit the memory limit together. */
export const MAX_EVENT_BYTES: number = Math.floor(maxDecodedBytes() / 3);

const NO_VALUE = "the message has no value";
const MIB = 1024 * 1024;
/** The clients of a shared reader validate and encode each message once. */
const defined = new WeakMap<Message<unknown>, Buffer | Gap>();

/** A rejection is final. Such a message's channels come from an unchecked value, so no page may get its data. */
const rejected = new WeakSet<Message<unknown>>();

/** Whether a message's definition rejects its value. @param onRejected called once for each message */
export function isRejected(message: Message<unknown>, onRejected: (error: unknown) => void): boolean {
  if (rejected.has(message)) return true;
  try {
    if (!defined.has(message) && !message.isNull && sizeOf(message) <= MAX_EVENT_BYTES) void message.value;
    return false;
  } catch (error) {
    rejected.add(message);
    onRejected(error);
    return true;
  }
}

/** Whether a message has no value, or one that its definition reads as null. Check `isRejected` first. */
export function hasNullValue(message: Message<unknown>, schema: Schema<unknown> | undefined): boolean {
  if (message.isNull || schema === undefined || defined.has(message)) return message.isNull;
  return sizeOf(message) <= MAX_EVENT_BYTES && message.value === null;
}

/** Like `data.length`, without creating a view of the payload. */
export function sizeOf(message: Message<unknown>): number {
  return ReceivedMessage.isReceived(message) ? message.size : message.data.length;
}

/** Returns the event data of a route without `map`. */
export function payloadData({ isNull, data }: Message<unknown>): Buffer | Gap {
  if (data.length > MAX_EVENT_BYTES) return new Gap("TOO_LARGE");
  if (isNull) return Buffer.from("null");
  // A byte order mark would make JSON.parse fail in the browser.
  return data[0] === 0xef && data[1] === 0xbb && data[2] === 0xbf ? data.subarray(3) : data;
}

/**
 * Returns the event data for a topic definition, which has only the definition's fields.
 *
 * @param isShared whether other clients get the same message object
 * @throws if the value is missing or invalid, or has a part that JSON cannot store, such as NaN in an Avro double
 */
export function definedData(message: Message<unknown>, schema: Schema<unknown>, isShared = false): Buffer | Gap {
  const known = defined.get(message);
  if (known !== undefined) return known;
  const payload = payloadData(message);
  if (payload instanceof Gap) return payload;
  const { value } = message;
  if (value instanceof Uint8Array) return payload;
  const isJson = value !== null && isJsonSchema(schema);
  const data = isJson
    ? shownPayload(schema, value, payload, message)
    : encoded(shownValue(schema, value) ?? undefined, message);
  if (data === undefined) throw new TypeError(NO_VALUE);
  if (isShared) defined.set(message, data);
  return data;
}

/** Returns the event data if another client's reader has just validated the same message. */
export function recentData(message: Message<unknown>, schema: Schema<unknown>): Buffer | undefined {
  const payload = payloadData(message);
  return payload instanceof Gap ? undefined : recentPayload(schema, payload, message);
}

/** Returns the payload of a definition's message for a route with `map`. @throws if the value is missing or invalid */
export function dataToMap(message: Message<unknown>): Buffer | Gap {
  const payload = payloadData(message);
  if (payload instanceof Gap || (message.value ?? undefined) !== undefined) return payload;
  throw new TypeError(NO_VALUE);
}

/** Releases what has been computed from a message's payload. */
export function forgetValue(message: Message<unknown>): void {
  if (ReceivedMessage.isReceived(message)) ReceivedMessage.reset(message);
  const data = defined.get(message);
  // A view of the payload takes no memory, and shows that the value is valid.
  if (data instanceof Buffer && data.buffer !== message.data.buffer) defined.delete(message);
}

/**
 * Encodes a result of `map`. Returns undefined if that left the message out.
 *
 * @param onInvalid called for a result whose content JSON would lose. Ending the stream would resume at the same message
 */
export function mappedData(
  value: unknown,
  message: Message<unknown>,
  onInvalid: (error: unknown) => void,
): Buffer | Gap | undefined {
  try {
    return encoded(value, message);
  } catch (error) {
    if (toJsonText(value) === undefined)
      throw new TypeError(wrongResult("map", "a string, a JSON value or undefined", value));
    onInvalid(error);
    return new Gap("INVALID_VALUE");
  }
}

function encoded(value: unknown, { data }: Message<unknown>): Buffer | Gap | undefined {
  if (value === undefined) return undefined;
  // JSON can be six times the size of the payload, and running out of heap cannot be caught.
  if (typeof value === "object" && data.length > MIB && jsonBytes(value) > MAX_EVENT_BYTES) return new Gap("TOO_LARGE");
  const text = typeof value === "string" ? value : formatValue(value);
  return Buffer.byteLength(text) > MAX_EVENT_BYTES ? new Gap("TOO_LARGE") : Buffer.from(text);
}

/** Estimates the size as JSON of the strings and buffers in a value. */
function jsonBytes(value: unknown): number {
  if (value instanceof Uint8Array) return 4 * value.length;
  let bytes = 0;
  if (typeof value === "string") {
    for (let at = 0; at < value.length; at += MIB) bytes += JSON.stringify(value.slice(at, at + MIB)).length;
  } else if (
    typeof value === "object" &&
    value !== null &&
    !("toJSON" in value && typeof value.toJSON === "function")
  ) {
    for (const part of Object.values(value)) bytes += jsonBytes(part);
  }
  return bytes;
}
