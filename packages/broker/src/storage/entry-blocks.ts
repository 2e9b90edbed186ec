import { isOwned, ownedBytes, ownedEntry, SMALL_BACKING_BYTES } from "./owned-bytes.ts";
import type { NewEntry } from "./storage.ts";

const FIRST_BLOCK_BYTES = 1024;
/** Larger entries get their own allocation. */
const MAX_COPIED_BYTES = SMALL_BACKING_BYTES / 4;
const NO_BLOCK: Buffer = Buffer.alloc(0);

/**
 * Packs small entries into shared blocks to reduce allocations. Blocks are small enough that a single entry can keep
 * one alive. They start small and double, so nearly empty topics stay cheap.
 */
export class EntryBlocks {
  #block = NO_BLOCK;
  #used = 0;

  /** Returns an entry that is safe to retain, copying only if necessary. */
  own(entry: NewEntry): NewEntry {
    return ownedEntry(entry, this.#ownBytes);
  }

  readonly #ownBytes = (bytes: Buffer): Buffer =>
    bytes.length > MAX_COPIED_BYTES || isOwned(bytes) ? ownedBytes(bytes) : this.#copy(bytes);

  #copy(bytes: Buffer): Buffer {
    if (this.#used + bytes.length > this.#block.length) this.#startBlock(bytes.length);
    const start = this.#used;
    this.#used += bytes.length;
    this.#block.set(bytes, start);
    return this.#block.subarray(start, this.#used);
  }

  #startBlock(neededBytes: number): void {
    const size = Math.min(Math.max(this.#block.length * 2, FIRST_BLOCK_BYTES), SMALL_BACKING_BYTES);
    this.#block = Buffer.allocUnsafeSlow(Math.max(size, neededBytes));
    this.#used = 0;
  }
}
