import { type Channels, overlap } from "../events/channels.ts";
import { Gap, LocatedGap } from "../positions/gaps.ts";
import type { Positions } from "../positions/positions.ts";
import type { FeedItem, StreamFeed } from "../reading/stream-feed.ts";

/** Thrown when a client's next message has been evicted. */
export const FELL_BEHIND: unique symbol = Symbol("fell behind");

export interface FeedClient {
  readonly channels: Channels;
  /** Aborts this client's reads. */
  readonly signal: AbortSignal;
}

/** The part of a shared stream that a cursor uses. */
export interface CursorHistory {
  readonly end: number;
  readonly ended: { readonly error: unknown } | undefined;
  at(number: number): { readonly item: FeedItem; readonly channels: Channels } | undefined;
  idAt(number: number): string;
  remove(cursor: FeedCursor): void;
}

/** One client's place in a shared history. It does no work for the messages of other channels. */
export class FeedCursor implements StreamFeed {
  readonly channels: Channels;
  readonly #history: CursorHistory;
  readonly #signal: AbortSignal;
  /** The number of the client's next entry. Undefined while it has none. */
  #next: number | undefined;
  /** The id before that entry. */
  #idBefore = "";
  /** The client's position from another reader, while that is ahead. Two readers may interleave partitions differently. */
  #seen: Positions | undefined;
  #stopReason: unknown;
  #wake: (() => void) | undefined;

  /** @param from the number of an entry in the history, or its end */
  constructor(history: CursorHistory, from: number, { channels, signal }: FeedClient, seen?: Positions) {
    this.channels = channels;
    this.#history = history;
    this.#signal = signal;
    this.#seen = seen;
    signal.addEventListener("abort", this.wake);
    this.#findNext(from);
  }

  get id(): string {
    const passed = this.#passed;
    return this.#ahead()?.toString() ?? passed;
  }

  /** Whether the history has yet to reach the client's position. */
  get isAhead(): boolean {
    return this.#ahead() !== undefined;
  }

  /** Call for each new entry of the client's channels. */
  onAdded(number: number): void {
    if (this.#next !== undefined) return;
    this.#moveTo(number);
    this.wake();
  }

  readonly wake = (): void => {
    this.#wake?.();
    this.#wake = undefined;
  };

  /** Makes `next` reject with the reason. */
  stop(reason: unknown): void {
    this.#stopReason = reason;
    this.wake();
  }

  async next(): Promise<FeedItem | undefined> {
    for (;;) {
      this.#signal.throwIfAborted();
      if (this.#stopReason !== undefined) throw this.#stopReason;
      if (this.#next !== undefined) {
        const item = this.#take(this.#next);
        if (item !== undefined) return item;
        continue;
      }
      const { ended } = this.#history;
      if (ended?.error !== undefined) throw ended.error;
      if (ended !== undefined) return undefined;
      await this.whenReady();
    }
  }

  whenReady(): Promise<void> | undefined {
    const isOver = this.#signal.aborted || this.#stopReason !== undefined || this.#history.ended !== undefined;
    if (isOver || this.#next !== undefined) return undefined;
    return new Promise((resolve) => {
      this.#wake = resolve;
    });
  }

  /** Keeps the present id, because the cursor no longer hears of the client's messages. */
  close(): Promise<void> {
    this.#idBefore = this.#passed;
    this.#next = -1;
    this.#signal.removeEventListener("abort", this.wake);
    this.#history.remove(this);
    return Promise.resolve();
  }

  get #passed(): string {
    return this.#next === undefined ? this.#history.idAt(this.#history.end - 1) : this.#idBefore;
  }

  #ahead(): Positions | undefined {
    if (this.#seen?.raiseTo(this.#passed) === false) this.#seen = undefined;
    return this.#seen;
  }

  /** Returns undefined for an item that the client has had. */
  #take(number: number): FeedItem | undefined {
    const item = this.#history.at(number)?.item;
    if (item === undefined) throw FELL_BEHIND;
    const seen = item instanceof LocatedGap ? this.#ahead() : this.#seen;
    let isNew = true;
    if (seen !== undefined && item instanceof LocatedGap) isNew = item.affects(seen);
    else if (seen !== undefined && !(item instanceof Gap)) isNew = seen.advance(item);
    this.#findNext(number + 1);
    return isNew ? item : undefined;
  }

  #findNext(from: number): void {
    this.#next = undefined;
    for (let number = from; number < this.#history.end && this.#next === undefined; number++) {
      if (overlap(this.#history.at(number)?.channels, this.channels)) this.#moveTo(number);
    }
  }

  #moveTo(number: number): void {
    this.#next = number;
    this.#idBefore = this.#history.idAt(number - 1);
  }
}
