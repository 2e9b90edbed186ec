import type { IdempotencyRecord, IdempotencyStore } from "./idempotency.ts";

interface Entry {
  readonly record: IdempotencyRecord;
  readonly expiresAt: number;
}

/** Evicts the oldest records when full. */
export class MemoryIdempotencyStore implements IdempotencyStore {
  readonly #maxEntries: number;
  readonly #entries: Map<string, Entry> = new Map();

  constructor(maxEntries = 10_000) {
    this.#maxEntries = maxEntries;
  }

  add(key: string, record: IdempotencyRecord, ttlMs: number): Promise<IdempotencyRecord | undefined> {
    const known = this.#entries.get(key);
    if (known !== undefined && known.expiresAt > performance.now()) return Promise.resolve(known.record);
    return this.set(key, record, ttlMs).then(() => undefined);
  }

  set(key: string, record: IdempotencyRecord, ttlMs: number): Promise<void> {
    this.#entries.delete(key);
    for (const oldest of this.#entries.keys()) {
      if (this.#entries.size < this.#maxEntries) break;
      this.#entries.delete(oldest);
    }
    this.#entries.set(key, { record, expiresAt: performance.now() + ttlMs });
    return Promise.resolve();
  }

  delete(key: string): Promise<void> {
    this.#entries.delete(key);
    return Promise.resolve();
  }
}
