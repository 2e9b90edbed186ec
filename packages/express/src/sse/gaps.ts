import type { Message, SkippedEntry } from "@pulsewire/client";

const DETAILS = {
  TOO_LARGE: "A message is too large to send.",
  UNREADABLE: "One or more messages are corrupt, encrypted, incomplete or too large to read.",
  INVALID_VALUE: "A message has no value, or one that does not match the topic's definition.",
  EXPIRED: "The last message received is no longer stored, so later ones may be missing too.",
  FELL_BEHIND: "The client fell behind on a non-persistent topic.",
  UNKNOWN_POSITION: "The last event id is invalid or no longer stored, so messages may be missing.",
} as const;

/** Takes the place of messages that a stream cannot send. Its JSON form is the data of a `pulsewire-gap` event. */
export class Gap {
  readonly code: keyof typeof DETAILS;
  readonly detail: string;

  constructor(code: keyof typeof DETAILS) {
    this.code = code;
    this.detail = DETAILS[code];
  }
}

/** A reader keeps skipping entries while its client is stalled. Beyond this, the newest stands for those in between. */
const MAX_PER_PARTITION = 100;

/** A reader reports skipped entries as it prefetches. This keeps them until the stream gets there. */
export class SkippedEntries {
  readonly #ids: Map<string | undefined, SkippedEntry["messageId"][]> = new Map();
  onAdded: (() => void) | undefined;

  add({ messageId }: SkippedEntry): void {
    const earlier = this.#ids.get(messageId.topic)?.slice(0, MAX_PER_PARTITION - 1) ?? [];
    this.#ids.set(messageId.topic, [...earlier, messageId]);
    this.onAdded?.();
  }

  /** Removes the entries up to a message in its partition, and returns whether there were any. */
  takeUpTo({ topic, messageId }: Message<unknown>): boolean {
    const ids = this.#ids.get(topic);
    if (ids === undefined) return false;
    const later = ids.filter((id) => messageId.isBefore(id));
    if (later.length > 0) this.#ids.set(topic, later);
    else this.#ids.delete(topic);
    return later.length < ids.length;
  }

  /** Removes all entries, and returns whether there were any. */
  takeAll(): boolean {
    if (this.#ids.size === 0) return false;
    this.#ids.clear();
    return true;
  }
}
