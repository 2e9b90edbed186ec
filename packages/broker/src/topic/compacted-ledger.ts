import { comparePositions, type Position } from "../position/position.ts";
import { Entry, type EntryReader } from "../storage/entry.ts";
import type { LedgerStore } from "../storage/storage.ts";

/** Each entry is prefixed with its original ledger id and entry id, 8 bytes each. */
const PREFIX_BYTES = 16;

/** Prefixes an entry with its position, in the format that {@link CompactedLedger} reads. */
export function withPosition(position: Position, bytes: Buffer): Buffer {
  const stored = Buffer.allocUnsafe(PREFIX_BYTES + bytes.length);
  stored.writeBigInt64BE(BigInt(position.ledgerId), 0);
  stored.writeBigInt64BE(BigInt(position.entryId), 8);
  bytes.copy(stored, PREFIX_BYTES);
  return stored;
}

/** The entries that survived compaction, addressed by their original positions. */
export class CompactedLedger implements EntryReader {
  readonly ledgerId: number;
  readonly entryCount: number;
  /** The last compacted position. Later entries are read from the topic. */
  readonly horizon: Position;
  readonly #store: LedgerStore;
  readonly #topic: string;

  constructor(store: LedgerStore, topic: string, ledgerId: number, entryCount: number, horizon: Position) {
    this.#store = store;
    this.#topic = topic;
    this.ledgerId = ledgerId;
    this.entryCount = entryCount;
    this.horizon = horizon;
  }

  get sizeBytes(): number {
    return this.#store.extent(this.ledgerId).sizeBytes - this.entryCount * PREFIX_BYTES;
  }

  get last(): Entry | undefined {
    return this.entryCount === 0 ? undefined : this.#read(this.entryCount - 1);
  }

  readFrom(from: Position): Entry | undefined {
    let low = 0;
    let high = this.entryCount;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (comparePositions(this.#read(middle).position, from) < 0) low = middle + 1;
      else high = middle;
    }
    return low < this.entryCount ? this.#read(low) : undefined;
  }

  #read(index: number): Entry {
    const stored = this.#store.read(this.ledgerId, index);
    if (stored === undefined) {
      throw new Error(`Entry ${index} of the compacted ledger ${this.ledgerId} of ${this.#topic} is missing`);
    }
    const { bytes, brokerEntryMetadata } = stored;
    const position = {
      ledgerId: Number(bytes.readBigInt64BE(0)),
      entryId: Number(bytes.readBigInt64BE(8)),
    };
    return new Entry(position, bytes.subarray(PREFIX_BYTES), brokerEntryMetadata);
  }
}
