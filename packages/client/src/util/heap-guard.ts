import { type Heap, v8Heap } from "./v8-heap.ts";

/** Above this part of the limit, V8 aborts once garbage collection takes most of the time. */
const FULL_PART = 0.8;
/** Sessions may grow by this part of the limit between measurements, so a steady server pays for none. */
const STEP_PART = 0.01;
/** After a collection that found no room, the next waits this many times as long as it took. */
const PAUSE_FACTOR = 20;

let processGuard: HeapGuard | undefined;

/** Decides whether the heap has room for more sessions and streams, beside everything else that the process holds. */
export class HeapGuard {
  readonly #heap: Heap;
  readonly #stepBytes: number;
  /** What may be taken before the next measurement. */
  #allowedBytes: number;
  #openingBytes = 0;
  #nextCollectionMs = 0;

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

  #hasRoom(bytes: number): boolean {
    const maxUsedBytes = this.#heap.limitBytes * FULL_PART - this.#stepBytes - this.#openingBytes - bytes;
    if (this.#heap.usedBytes() <= maxUsedBytes) return true;
    const startMs = performance.now();
    if (startMs < this.#nextCollectionMs) return false;
    // Only a collection tells garbage from data, and a server that refuses its callers may never need one by itself.
    if (!this.#heap.collect() || this.#heap.usedBytes() <= maxUsedBytes) return true;
    const endMs = performance.now();
    this.#nextCollectionMs = endMs + PAUSE_FACTOR * (endMs - startMs);
    return false;
  }
}
