import { type Heap, v8Heap } from "./v8-heap.ts";

/** Leaves a margin to 80% of the limit, above which V8 aborts once garbage collection takes most of the time. */
const FULL_PART = 0.77;
/** With its pending requests, a session that is opening takes up to this many times its later size. */
const OPENING_FACTOR = 2;
/** Sessions may grow by this part of the limit between measurements, so a steady server pays for none. */
const STEP_PART = 0.01;
/** Buffers may fill the heap up to this part, so a server refuses new callers before it evicts any. */
const BUFFERS_FULL_PART = 0.85;
/** Buffers may always take this part, because open sessions need some to make progress. */
const MIN_BUFFERS_PART = 0.02;
/** A collection that would otherwise repeat at once is followed by a pause of this many times its length. */
const PAUSE_FACTOR = 20;

let processGuard: HeapGuard | undefined;

function endOfPause(collectionStartMs: number): number {
  const nowMs = performance.now();
  return nowMs + PAUSE_FACTOR * (nowMs - collectionStartMs);
}

/** Decides whether the heap has room for more sessions and buffers, beside everything else that the process holds. */
export class HeapGuard {
  readonly #heap: Heap;
  readonly #stepBytes: number;
  /** The bytes that may be taken before the next measurement. */
  #allowedBytes: number;
  #openingBytes = 0;
  #nextCollectionMs = 0;
  #bufferedBytes = 0;
  #unmeasuredBytes = 0;
  #bufferLimit = { bytes: 0, untilMs: 0 };

  constructor(heap: Heap) {
    this.#heap = heap;
    this.#stepBytes = heap.limitBytes * STEP_PART;
    this.#allowedBytes = this.#stepBytes;
  }

  static get shared(): HeapGuard {
    processGuard ??= new HeapGuard(v8Heap());
    return processGuard;
  }

  /** Returns false if there is no room. */
  take(bytes: number): boolean {
    if (bytes <= this.#allowedBytes) this.#allowedBytes -= bytes;
    else if (this.#hasRoom(bytes)) this.#allowedBytes = this.#stepBytes;
    else return false;
    return true;
  }

  release(bytes: number): void {
    this.#allowedBytes = Math.min(this.#stepBytes, this.#allowedBytes + bytes);
  }

  /** Counts bytes that are taken but may not be on the heap yet, or stops counting them if negative. */
  addOpening(bytes: number): void {
    this.#openingBytes += bytes;
  }

  /** Counts buffered bytes, or releases them if negative. Returns how many the caller must free. */
  addBuffered(bytes: number): number {
    this.#bufferedBytes += bytes;
    const minBytes = this.#heap.limitBytes * MIN_BUFFERS_PART;
    if (bytes <= 0 || this.#bufferedBytes <= minBytes) return 0;
    this.#unmeasuredBytes += bytes;
    if (this.#unmeasuredBytes < this.#stepBytes) return 0;
    this.#unmeasuredBytes = 0;
    return Math.max(0, this.#bufferedBytes - Math.max(minBytes, this.#maxBufferedBytes()));
  }

  #maxBufferedBytes(): number {
    const freeBytes = (): number => this.#heap.limitBytes * BUFFERS_FULL_PART - this.#heap.usedBytes();
    if (freeBytes() >= 0) return Number.POSITIVE_INFINITY;
    const startMs = performance.now();
    if (startMs >= this.#bufferLimit.untilMs) {
      const bytes = this.#heap.collect() ? this.#bufferedBytes + freeBytes() : Number.POSITIVE_INFINITY;
      this.#bufferLimit = { bytes, untilMs: endOfPause(startMs) };
    }
    return this.#bufferLimit.bytes;
  }

  #hasRoom(bytes: number): boolean {
    const reservedBytes = this.#stepBytes + OPENING_FACTOR * this.#openingBytes + bytes;
    const maxUsedBytes = this.#heap.limitBytes * FULL_PART - reservedBytes;
    if (this.#heap.usedBytes() <= maxUsedBytes) return true;
    const startMs = performance.now();
    if (startMs < this.#nextCollectionMs) return false;
    // Only a collection tells garbage from data, and a server that refuses its callers may never need one by itself. It
    // blocks the event loop, so the pauses keep these collections to about 5% of the time.
    if (!this.#heap.collect() || this.#heap.usedBytes() <= maxUsedBytes) return true;
    this.#nextCollectionMs = endOfPause(startMs);
    return false;
  }
}
