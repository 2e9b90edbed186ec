import type { MessageId } from "@pulsewire/protocol";
import type { EntryPosition } from "../entry-map.ts";

/** Exceeding it can cause redeliveries, never a loss. */
const MAX_TRACKED = 100_000;

/**
 * The unacknowledged messages of a retry topic, in the order in which the application received them. Retries are
 * delivered as they become due, so a cumulative acknowledgement by position would remove those that are still waiting.
 */
export class ReceivedRetries {
  readonly #ids: Map<string, MessageId> = new Map();

  get records(): number {
    return this.#ids.size;
  }

  add(id: MessageId): void {
    const key = keyOf(id, id.batchIndex);
    // The broker has rewound, and the application may have discarded what it had received.
    if (this.#ids.has(key)) this.clear();
    this.#ids.set(key, id);
    if (this.#ids.size > MAX_TRACKED) this.#ids.delete(this.#ids.keys().next().value ?? key);
  }

  delete(position: EntryPosition, batchIndex: number): void {
    this.#ids.delete(keyOf(position, batchIndex));
  }

  /** Returns the messages that were received before this one. There are none if it is not tracked. */
  before(position: EntryPosition, batchIndex: number): MessageId[] {
    const last = keyOf(position, batchIndex);
    const earlier: MessageId[] = [];
    if (!this.#ids.has(last)) return earlier;
    for (const [key, id] of this.#ids) {
      if (key === last) break;
      earlier.push(id);
    }
    return earlier;
  }

  clear(): void {
    this.#ids.clear();
  }
}

/** A batch of one may be named with or without an index. */
function keyOf({ ledger, entry }: EntryPosition, batchIndex: number): string {
  return `${ledger}:${entry}:${Math.max(0, batchIndex)}`;
}
