/** The part of an equal share that a queue always gets, because an idle queue cannot give its permits back. */
const GUARANTEED_SHARE = 1 / 4;

/** Shares one byte limit among a consumer's receiver queues. A busy queue gets what the others do not use. */
export class PrefetchBudget {
  readonly #limitBytes: number;
  readonly #reserved: Map<object, number> = new Map();
  #totalBytes = 0;

  constructor(limitBytes: number) {
    this.#limitBytes = limitBytes;
  }

  /** Returns the bytes that a queue may reserve in all. */
  availableTo(queue: object): number {
    const others = this.#totalBytes - (this.#reserved.get(queue) ?? 0);
    return Math.max(
      this.#limitBytes - others,
      (this.#limitBytes * GUARANTEED_SHARE) / Math.max(1, this.#reserved.size),
    );
  }

  /** Replaces a queue's reservation. */
  reserve(queue: object, bytes: number): void {
    this.#totalBytes += bytes - (this.#reserved.get(queue) ?? 0);
    if (bytes === 0) this.#reserved.delete(queue);
    else this.#reserved.set(queue, bytes);
  }
}
