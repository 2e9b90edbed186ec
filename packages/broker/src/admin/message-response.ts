import {
  compressionTypeFromWire,
  decodeBrokerEntryMetadata,
  type MessageMetadata,
  readPayloadPart,
} from "@pulsewire/protocol";
import { formatPosition } from "../position/position.ts";
import { decompressEntry } from "../storage/decompress-entry.ts";
import type { Entry } from "../storage/entry.ts";
import type { TransactionBuffer } from "../transaction/transaction-buffer.ts";
import type { HttpResponse } from "./http-exchange.ts";

/** The magic number and size that precede broker entry metadata. Pulsar includes them in the entry size. */
const BROKER_ENTRY_METADATA_HEADER_BYTES = 6;

/** Builds the response for `peek` and similar routes: metadata in the headers, the uncompressed payload in the body. */
export async function messageResponse(entry: Entry, transactions: TransactionBuffer): Promise<HttpResponse> {
  const headers = new Map<string, string>();
  const add: Add = (name, value) => {
    if (value !== undefined) headers.set(`X-Pulsar-${name}`, headerText(String(value)));
  };
  const { metadata } = entry;
  const part = readPayloadPart(entry.bytes, 0, entry.bytes.length);
  headers.set("content-type", "application/json");
  add("Message-ID", formatPosition(entry.position));
  add("PROPERTY", escapeUnicode(JSON.stringify(propertiesOf(metadata))));
  addBrokerEntryMetadata(entry, add);
  add("publish-time", isoTime(metadata.publishTime));
  if (Number(metadata.eventTime ?? 0) > 0) add("event-time", isoTime(metadata.eventTime ?? 0));
  if (metadata.deliverAtTime !== undefined) add("deliver-at-time", isoTime(metadata.deliverAtTime));
  if (entry.isBatch) {
    add("num-batch-message", entry.messageCount);
    add("batch-size", storedBytes(entry) - (part.metadataEnd - part.metadataStart));
  }
  addMetadata(metadata, add);
  addTransaction(metadata, transactions, add);
  const payload = entry.bytes.subarray(part.metadataEnd, part.end);
  return { status: 200, headers: Object.fromEntries(headers), body: await uncompressed(metadata, payload) };
}

type Add = (name: string, value: string | number | bigint | boolean | undefined) => void;

function addBrokerEntryMetadata({ brokerEntryMetadata }: Entry, add: Add): void {
  if (brokerEntryMetadata === undefined) return;
  const { brokerTimestamp, index } = decodeBrokerEntryMetadata(brokerEntryMetadata, 0, brokerEntryMetadata.length);
  if (brokerTimestamp !== undefined) add("Broker-Entry-METADATA-timestamp", isoTime(brokerTimestamp));
  add("Broker-Entry-METADATA-index", index);
}

function addMetadata(metadata: MessageMetadata, add: Add): void {
  const base64 = (bytes: Uint8Array | undefined): string | undefined =>
    bytes === undefined ? undefined : Buffer.from(bytes).toString("base64");
  const { compression = 0 } = metadata;
  add("null-value", metadata.nullValue);
  add("Is-Encrypted", (metadata.encryptionKeys?.length ?? 0) > 0);
  add("producer-name", metadata.producerName);
  add("sequence-id", metadata.sequenceId);
  add("replicated-from", metadata.replicatedFrom);
  if ((metadata.replicateTo?.length ?? 0) > 0) add("replicated-to", JSON.stringify(metadata.replicateTo));
  add("partition-key", metadata.partitionKey);
  if (compression !== 0) add("compression", compressionTypeFromWire(compression));
  add("uncompressed-size", metadata.uncompressedSize);
  add("encryption-algo", metadata.encryptionAlgo);
  add("partition-key-b64-encoded", metadata.partitionKeyB64Encoded);
  add("Base64-encryption-param", base64(metadata.encryptionParam));
  add("Base64-schema-version", base64(metadata.schemaVersion));
  add("Base64-ordering-key", base64(metadata.orderingKey));
  add("marker-type", metadata.markerType);
  add("highest-sequence-id", metadata.highestSequenceId);
  add("uuid", metadata.uuid);
  add("num-chunks-from-msg", metadata.numChunksFromMsg);
  add("total-chunk-msg-size", metadata.totalChunkMsgSize);
  add("chunk-id", metadata.chunkId);
  add("null-partition-key", metadata.nullPartitionKey);
}

function addTransaction(metadata: MessageMetadata, transactions: TransactionBuffer, add: Add): void {
  const { txnidMostBits: mostBits, txnidLeastBits: leastBits } = metadata;
  add("txnid-least-bits", leastBits);
  add("txnid-most-bits", mostBits);
  const txn = mostBits === undefined || leastBits === undefined ? undefined : { mostBits, leastBits };
  if (txn !== undefined) add("txn-aborted", transactions.isAborted(txn));
  add("txn-uncommitted", txn !== undefined && transactions.isOpen(txn));
}

/** Encrypted payloads cannot be decompressed and are returned unchanged. */
async function uncompressed(metadata: MessageMetadata, payload: Buffer): Promise<Uint8Array> {
  if ((metadata.encryptionKeys?.length ?? 0) > 0) return payload;
  return await decompressEntry(metadata, payload);
}

function storedBytes({ bytes, brokerEntryMetadata }: Entry): number {
  const extra = brokerEntryMetadata === undefined ? 0 : brokerEntryMetadata.length + BROKER_ENTRY_METADATA_HEADER_BYTES;
  return bytes.length + extra;
}

function propertiesOf({ properties = [] }: MessageMetadata): Record<string, string> {
  return Object.fromEntries(properties.map(({ key, value }) => [key, value]));
}

const MAX_TIME_MS = 8_640_000_000_000_000;

/** Formats a timestamp as Java does, without trailing zeros in the fractional seconds. */
function isoTime(ms: number | bigint): string {
  const number = Number(ms);
  if (!(Math.abs(number) <= MAX_TIME_MS)) return String(ms);
  return new Date(number)
    .toISOString()
    .replace(/\.(\d*?)0*Z$/, (_all, digits: string) => (digits === "" ? "Z" : `.${digits}Z`));
}

function escapeUnicode(json: string): string {
  return json.replace(/[^ -~]/g, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/** Published metadata can contain any character, but headers allow only printable ASCII. */
function headerText(text: string): string {
  return text.replace(/[^ -~]/g, "?");
}
