import type { NewEntry } from "./storage.ts";

const NONE = -1;

/** An in-memory ledger. Stores buffer offsets instead of an object per entry, to reduce garbage collection overhead. */
export class MemoryLedger {
  sizeBytes = 0;
  /** Two slots per entry: its bytes and its broker entry metadata. */
  readonly #memory: (ArrayBufferLike | undefined)[] = [];
  readonly #offsets: number[] = [];
  readonly #lengths: number[] = [];

  get entryCount(): number {
    return this.#lengths.length >>> 1;
  }

  /** Retains the entry's memory without copying it. */
  push({ bytes, brokerEntryMetadata }: NewEntry): void {
    this.#pushPiece(bytes);
    this.#pushPiece(brokerEntryMetadata);
  }

  get(entryId: number): NewEntry | undefined {
    const bytes = this.#piece(entryId * 2);
    return bytes && { bytes, brokerEntryMetadata: this.#piece(entryId * 2 + 1) };
  }

  #pushPiece(piece: Buffer | undefined): void {
    this.#memory.push(piece?.buffer);
    this.#offsets.push(piece?.byteOffset ?? 0);
    this.#lengths.push(piece?.length ?? NONE);
  }

  #piece(at: number): Buffer | undefined {
    const memory = this.#memory[at];
    return memory && Buffer.from(memory, this.#offsets[at], this.#lengths[at]);
  }
}
