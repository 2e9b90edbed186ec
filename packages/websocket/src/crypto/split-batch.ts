import { checkDecodedSize, HEAP_BYTES } from "@pulsewire/protocol/internal";
import type { DecryptedMessage } from "../consumer/message.ts";
import { CryptoError } from "../errors.ts";

interface Cursor {
  readonly bytes: Uint8Array;
  pos: number;
  readonly end: number;
}

const decoder = new TextDecoder();

/**
 * Splits a decrypted batch. Each message is a 4-byte metadata size, a SingleMessageMetadata and the payload.
 *
 * @throws CryptoError if the batch has fewer than `count` messages
 */
export function splitBatch(bytes: Uint8Array, count: number): readonly DecryptedMessage[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const messages: DecryptedMessage[] = [];
  let pos = 0;
  let heapBytes = 0;
  for (let index = 0; index < count; index++) {
    if (pos + 4 > bytes.length) throw malformed();
    const start = pos + 4;
    const end = start + view.getUint32(pos);
    if (end > bytes.length) throw malformed();
    heapBytes += HEAP_BYTES.message + (end - start) * HEAP_BYTES.slot;
    checkDecodedSize("the batch", heapBytes);
    const { payloadSize, ...metadata } = readSingleMetadata({ bytes, pos: start, end });
    pos = end + payloadSize;
    if (pos > bytes.length) throw malformed();
    messages.push({ payload: bytes.subarray(end, pos), ...metadata });
  }
  return messages;
}

type SingleMetadata = Omit<DecryptedMessage, "payload"> & { readonly payloadSize: number };

/** Reads the fields that the WebSocket API exposes and skips the rest. */
function readSingleMetadata(cursor: Cursor): SingleMetadata {
  const properties: [string, string][] = [];
  let key: string | undefined;
  let eventTime: number | undefined;
  let isNull: boolean | undefined;
  let payloadSize = 0;
  while (cursor.pos < cursor.end) {
    const tag = readVarint(cursor);
    if (tag === 0x0a) {
      const [name = "", value = ""] = readTexts(readBytes(cursor));
      properties.push([name, value]);
    } else if (tag === 0x12) key = decoder.decode(readSlice(cursor));
    else if (tag === 0x18) payloadSize = readVarint(cursor);
    else if (tag === 0x28) eventTime = readVarint(cursor) || undefined;
    else if (tag === 0x48) isNull = readVarint(cursor) !== 0;
    else if (tag % 8 === 0) readVarint(cursor);
    else if (tag % 8 === 2) readBytes(cursor);
    else throw malformed();
  }
  return { properties: Object.fromEntries(properties), isNull, key, eventTime, payloadSize };
}

/** Reads a protobuf KeyValue. */
function readTexts(cursor: Cursor): string[] {
  const texts: string[] = [];
  while (cursor.pos < cursor.end) {
    const field = readVarint(cursor) >> 3;
    const bytes = readSlice(cursor);
    if (field === 1 || field === 2) texts[field - 1] = decoder.decode(bytes);
  }
  return texts;
}

function readSlice(cursor: Cursor): Uint8Array {
  const { bytes, pos, end } = readBytes(cursor);
  return bytes.subarray(pos, end);
}

function readBytes(cursor: Cursor): Cursor {
  const length = readVarint(cursor);
  const pos = cursor.pos;
  const end = pos + length;
  if (end > cursor.end) throw malformed();
  cursor.pos = end;
  return { bytes: cursor.bytes, pos, end };
}

/** Exact up to 2^53, which covers all sizes and timestamps. */
function readVarint(cursor: Cursor): number {
  let value = 0;
  for (let scale = 1; cursor.pos < cursor.end && scale < 2 ** 70; scale *= 128) {
    const byte = cursor.bytes[cursor.pos++] ?? 0;
    value += (byte & 127) * scale;
    if (byte < 128) return value;
  }
  throw malformed();
}

function malformed(): CryptoError {
  return new CryptoError("the batch is malformed");
}
