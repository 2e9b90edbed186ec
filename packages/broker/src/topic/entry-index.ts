import { decodeBrokerEntryMetadata } from "@pulsewire/protocol";
import type { ManagedLedger } from "../storage/managed-ledger.ts";
import type { TopicDocuments } from "./topic-documents.ts";

/**
 * Generates broker entry metadata: the arrival time and the index of the entry's last message. The index continues
 * across reloads.
 */
export class EntryIndex {
  #index: number;
  readonly #documents: TopicDocuments;

  /** Recovers the index from the newest entry, or from the saved value if that entry was trimmed. */
  constructor(ledger: ManagedLedger, documents: TopicDocuments) {
    this.#documents = documents;
    const kept = documents.get("index");
    const newest = ledger.read(ledger.lastConfirmed)?.brokerEntryMetadata;
    const stored = newest === undefined ? undefined : decodeBrokerEntryMetadata(newest, 0, newest.length).index;
    this.#index = Math.max(typeof kept === "number" ? kept : -1, stored === undefined ? -1 : Number(stored));
  }

  /** Advances the index and encodes the next entry's metadata. */
  next(timestampMs: number, numMessages: number): Buffer {
    this.#index += Math.max(numMessages, 1);
    return encodeTimestampAndIndex(timestampMs, this.#index);
  }

  /** Saves the index so that it survives trimming. */
  save(): void {
    if (this.#index >= 0 && this.#documents.get("index") !== this.#index) this.#documents.put("index", this.#index);
  }
}

/** A specialized BrokerEntryMetadata encoder for the publish path. Field 1 is the timestamp and field 2 the index. */
function encodeTimestampAndIndex(timestampMs: number, index: number): Buffer {
  const indexAt = 1 + varintBytes(timestampMs);
  const bytes = Buffer.allocUnsafe(indexAt + 1 + varintBytes(index));
  bytes[0] = 0x08;
  writeVarint(bytes, 1, timestampMs);
  bytes[indexAt] = 0x10;
  writeVarint(bytes, indexAt + 1, index);
  return bytes;
}

function varintBytes(value: number): number {
  let bytes = 1;
  for (let rest = value; rest > 0x7f; rest = Math.floor(rest / 0x80)) bytes++;
  return bytes;
}

function writeVarint(bytes: Buffer, at: number, value: number): void {
  let pos = at;
  let rest = value;
  // Bit shifts only work on 32-bit values.
  for (; rest > 0x7fffffff; rest = Math.floor(rest / 0x80)) bytes[pos++] = (rest % 0x80) | 0x80;
  for (; rest > 0x7f; rest >>>= 7) bytes[pos++] = (rest & 0x7f) | 0x80;
  bytes[pos] = rest;
}
