const MAX_ENTRIES = 1000;

/**
 * Records the final event id of terminated topics, so that reconnecting clients can be told to stop. Entries expire
 * because a topic can be recreated under the same name.
 */
export class EndedStreams {
  readonly #ttlMs: number;
  readonly #ended: Map<string, number> = new Map();

  constructor(ttlMs: number) {
    this.#ttlMs = ttlMs;
  }

  add(topics: readonly string[], id: string): void {
    const key = keyOf(topics, id);
    this.#ended.delete(key);
    this.#ended.set(key, performance.now() + this.#ttlMs);
    const [oldest] = this.#ended.keys();
    if (this.#ended.size > MAX_ENTRIES && oldest !== undefined) this.#ended.delete(oldest);
  }

  has(topics: readonly string[], id: string): boolean {
    return performance.now() < (this.#ended.get(keyOf(topics, id)) ?? 0);
  }
}

function keyOf(topics: readonly string[], id: string): string {
  return [...topics, id].join(" ");
}
