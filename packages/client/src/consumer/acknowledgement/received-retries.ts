import type { MessageId } from "@pulsewire/protocol";
import { RingQueue } from "../../util/ring-queue.ts";
import type { EntryPosition } from "../entry-map.ts";

/** Exceeding it can cause redeliveries, never a loss. */
const MAX_TRACKED = 100_000;

/**
 * The unacknowledged messages of a retry topic, in the order in which the application received them. Retries are
 * delivered as they become due, so a cumulative acknowledgement by position would remove those that are still waiting.
 */
export class ReceivedRetries {
  /** An acknowledged message keeps its place, without an id, because a cumulative acknowledgement may still name it. */
  readonly #ids: Map<string, MessageId | undefined> = new Map();
  /** The keys, oldest first. To find a Map's first key, V8 scans past all that were deleted before it. */
  #order: RingQueue<string> = new RingQueue();

  get records(): number {
    return this.#ids.size;
  }

  add(id: MessageId): void {
    const key = keyOf(id, id.batchIndex);
    // The broker has rewound, and the application may have discarded what it had received.
    if (this.#ids.has(key)) this.clear();
    this.#ids.set(key, id);
    this.#order.push(key);
    if (this.#ids.size > MAX_TRACKED) this.#forgetOldest();
  }

  delete(position: EntryPosition, batchIndex: number): void {
    const key = keyOf(position, batchIndex);
    if (this.#ids.has(key)) this.#ids.set(key, undefined);
    while (this.#ids.size > 0 && this.#ids.get(this.#order.peek() ?? "") === undefined) this.#forgetOldest();
  }

  /** Returns the unacknowledged messages that were received before this one. There are none if it is not tracked. */
  before(position: EntryPosition, batchIndex: number): MessageId[] {
    const last = keyOf(position, batchIndex);
    const earlier: MessageId[] = [];
    if (!this.#ids.has(last)) return earlier;
    for (const key of this.#order) {
      if (key === last) break;
      const id = this.#ids.get(key);
      if (id !== undefined) earlier.push(id);
    }
    return earlier;
  }

  clear(): void {
    this.#ids.clear();
    this.#order = new RingQueue();
  }

  #forgetOldest(): void {
    this.#ids.delete(this.#order.shift() ?? "");
  }
}

/** A batch of one may be named with or without an index. */
function keyOf({ ledger, entry }: EntryPosition, batchIndex: number): string {
  return `${ledger}:${entry}:${Math.max(0, batchIndex)}`;
}
