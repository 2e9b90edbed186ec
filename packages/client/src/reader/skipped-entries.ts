import type { Message } from "../message.ts";
import type { SkippedEntry } from "./skip-listener.ts";

/** A reader keeps skipping entries while its client is stalled. Beyond this, the newest stands for those in between. */
const MAX_PER_PARTITION = 100;

type Filter = (id: SkippedEntry["messageId"]) => boolean;
const always: Filter = () => true;

/** A reader reports skipped entries as it prefetches. This keeps them until delivery gets there. */
export class SkippedEntries {
  readonly #ids: Map<string | undefined, SkippedEntry["messageId"][]> = new Map();
  onAdded: (() => void) | undefined;

  add({ messageId }: SkippedEntry): void {
    const earlier = this.#ids.get(messageId.topic)?.slice(0, MAX_PER_PARTITION - 1) ?? [];
    this.#ids.set(messageId.topic, [...earlier, messageId]);
    this.onAdded?.();
  }

  /** Removes the entries up to a message in its partition, and returns whether any of them counts. */
  takeUpTo({ topic, messageId }: Message<unknown>, counts: Filter = always): boolean {
    const ids = this.#ids.get(topic);
    if (ids === undefined) return false;
    const later = ids.filter((id) => messageId.isBefore(id));
    if (later.length > 0) this.#ids.set(topic, later);
    else this.#ids.delete(topic);
    return ids.some((id) => !messageId.isBefore(id) && counts(id));
  }

  /** Removes all entries, and returns whether any of them counts. */
  takeAll(counts: Filter = always): boolean {
    if (this.#ids.size === 0) return false;
    const ids = [...this.#ids.values()].flat();
    this.#ids.clear();
    return ids.some(counts);
  }
}
