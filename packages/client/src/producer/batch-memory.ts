/** Smaller buffers are not worth pooling, and larger ones are rarely reused. */
const SMALLEST_POOLED_BYTES = 4 * 1024;
const LARGEST_POOLED_BYTES = 512 * 1024;

/** Sizes are rounded up to a multiple of this, so that similar batches can share buffers. */
const STEP_BYTES = 16 * 1024;

/** A batch keeps its buffer until the receipt, so a small one must not take a much larger buffer. */
const MAX_OVERSIZE = 8;

/** A bounded pool of batch buffers. Reuse saves a busy producer page faults and garbage collection. */
export class BatchMemory {
  readonly #maxBytes: number;
  readonly #free: Buffer[] = [];
  #freeBytes = 0;

  /** @param maxBytes limit on idle buffers */
  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  get freeBytes(): number {
    return this.#freeBytes;
  }

  /** Returns an uninitialized buffer of at least this size, or the number of bytes to allocate instead. */
  take(bytes: number): Buffer | number {
    if (bytes < SMALLEST_POOLED_BYTES || bytes > LARGEST_POOLED_BYTES) return bytes;
    const newest = this.#free.at(-1);
    if (newest !== undefined && newest.length >= bytes && newest.length <= bytes * MAX_OVERSIZE) {
      this.#free.pop();
      this.#freeBytes -= newest.length;
      return newest;
    }
    const step = bytes < STEP_BYTES ? SMALLEST_POOLED_BYTES : STEP_BYTES;
    return Math.ceil(bytes / step) * step;
  }

  /** Returns a buffer to the pool. It must no longer be in use. */
  release(memory: Buffer): void {
    const { length } = memory;
    if (length < SMALLEST_POOLED_BYTES || length > LARGEST_POOLED_BYTES) return;
    // Evict the oldest, which are least likely to fit the current batch size.
    while (this.#freeBytes + length > this.#maxBytes) {
      const oldest = this.#free.shift();
      if (oldest === undefined) return;
      this.#freeBytes -= oldest.length;
    }
    this.#free.push(memory);
    this.#freeBytes += length;
  }
}

/** Shared by all producers, like Node's own buffer pool. */
export const batchMemory: BatchMemory = new BatchMemory(4 * 1024 * 1024);
