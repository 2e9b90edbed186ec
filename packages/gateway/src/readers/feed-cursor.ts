import { isBeyond } from "@pulsewire/client/internal";
import { hasPassed, type ReadPositions } from "./read-positions.ts";
import type { ReaderFeed, SharedMessage } from "./reader-feed.ts";

/** A session's place in a feed. */
export class FeedCursor {
  readonly #feed: ReaderFeed;
  readonly #onChanged: () => void;
  /** The number of the next entry. */
  #next: number;

  /** @param onChanged called after {@link take} has returned nothing, once it is worth calling again */
  constructor(feed: ReaderFeed, onChanged: () => void) {
    this.#feed = feed;
    this.#onChanged = onChanged;
    this.#next = feed.messages.first;
    feed.onJoined();
  }

  get hasReachedEndOfTopic(): boolean {
    return this.#feed.hasReachedEndOfTopic && this.#next === this.#feed.messages.end;
  }

  /** Whether another message is about to follow. */
  get hasMore(): boolean {
    return this.#next < this.#feed.messages.end || this.#feed.hasQueued;
  }

  /** Whether the session has fallen behind the history, or has read all of a feed that has ended. */
  get isOver(): boolean {
    const { first, end, ended } = this.#feed.messages;
    return this.#next < first || (ended !== undefined && this.#next === end);
  }

  /** @param positions what the session has already had. Two readers may interleave partitions differently. */
  take(positions: ReadPositions): SharedMessage | undefined {
    const { messages } = this.#feed;
    for (let message = messages.at(this.#next); message !== undefined; message = messages.at(this.#next)) {
      this.#next += 1;
      this.#feed.onTaken(this.#next);
      if (!hasPassed(positions.get(message.messageId.partitionIndex), message.messageId)) return message;
    }
    // The history may have been dropped before any session took its last entry.
    this.#feed.onTaken(this.#next);
    messages.wait(this.#onChanged);
    return undefined;
  }

  /** Moves past ledgers that the session has finished. If they have been deleted, its own reader would report a gap. */
  skipReadLedgers(positions: ReadPositions): void {
    const { nextLedger, messages } = this.#feed;
    if (nextLedger === undefined || this.#next !== messages.end) return;
    const position = positions.get(nextLedger.partitionIndex);
    if (position !== undefined && isBeyond(nextLedger, position)) positions.set(nextLedger.partitionIndex, nextLedger);
  }

  /** Call once. */
  close(): void {
    this.#feed.messages.stopWaiting(this.#onChanged);
    this.#feed.onLeft();
  }
}
