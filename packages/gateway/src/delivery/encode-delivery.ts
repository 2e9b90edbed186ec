import type { EncryptedDataKey, EncryptionContext, Message } from "@pulsewire/client";
import { withoutIdentity } from "@pulsewire/client/internal";
import {
  type DeliveryJson,
  type EncryptionContextJson,
  formatDelivery,
  formatTimestamp,
} from "@pulsewire/protocol/websocket";
import type { Fragments } from "../peer/peer.ts";
import type { ShownPayload } from "../topics/defined-reading.ts";

/** A multiple of 3, so that base64 pads only the last fragment. */
const FRAGMENT_BYTES = 3 * 64 * 1024;
const PAYLOAD_START = '"payload":"';

/** The fields that Apache Pulsar does not send. */
type Extras = Pick<DeliveryJson, "skipped" | "isNull">;

/** The messages of a batch share their publish time, which is costly to format. */
let published = { time: Number.NaN, text: "" };

/** Returns a message's JSON. A large payload is encoded in fragments, so it never becomes one string on the heap. */
export function encodeDelivery(
  message: Message<Uint8Array>,
  messageId: string,
  payload: ShownPayload,
  extras: Extras = {},
): string | Fragments {
  const { data } = payload;
  // Base64 needs no escaping, and JSON.stringify() would scan all of it.
  const text = toText(message, messageId, payload, extras);
  const split = text.indexOf(PAYLOAD_START) + PAYLOAD_START.length;
  if (data.length <= FRAGMENT_BYTES) return text.slice(0, split) + data.toString("base64") + text.slice(split);
  // A small part of a batch would keep the rest alive.
  return toFragments(text, split, 2 * data.length < data.buffer.byteLength ? Buffer.from(data) : data);
}

function toFragments(text: string, split: number, data: Buffer): Fragments {
  const count = Math.ceil(data.length / FRAGMENT_BYTES);
  const at = (index: number): string =>
    (index === 0 ? text.slice(0, split) : "") +
    data.toString("base64", index * FRAGMENT_BYTES, (index + 1) * FRAGMENT_BYTES) +
    (index === count - 1 ? text.slice(split) : "");
  return { heldBytes: data.length + 2 * text.length, count, at };
}

function toText(
  message: Message<Uint8Array>,
  messageId: string,
  payload: ShownPayload,
  { skipped, isNull }: Extras,
): string {
  const { properties, publishTime, redeliveryCount, eventTime, key, encryptionContext } = message;
  if (publishTime !== published.time) published = { time: publishTime, text: formatTimestamp(publishTime) };
  return formatDelivery({
    // First, where the WebSocket client looks for it.
    skipped,
    messageId,
    payload: "",
    isNull,
    isInvalid: payload.isInvalid,
    schemaHash: payload.schemaHash,
    properties: withoutIdentity(properties),
    publishTime: published.text,
    redeliveryCount,
    eventTime: eventTime === undefined ? undefined : formatTimestamp(eventTime),
    // Omitted when the gateway has decrypted the message.
    encryptionContext: encryptionContext?.isDecryptionFailed === true ? toContextJson(encryptionContext) : undefined,
    key,
  });
}

function toContextJson(context: EncryptionContext): EncryptionContextJson {
  const { keys, param, compressionType, uncompressedMessageSize, batchSize = null } = context;
  const toKey = ({ value, metadata }: EncryptedDataKey): EncryptionContextJson["keys"][string] => ({
    keyValue: value.toString("base64"),
    metadata,
  });
  return {
    keys: Object.fromEntries(Array.from(keys, ([name, key]) => [name, toKey(key)])),
    param: param.toString("base64"),
    compressionType,
    uncompressedMessageSize,
    batchSize,
  };
}
