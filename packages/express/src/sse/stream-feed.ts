import type { Message } from "@pulsewire/client";
import { waitForSendTurn } from "@pulsewire/client/internal";
import { onAbort } from "@pulsewire/protocol/internal";
import { Gap } from "./gaps.ts";
import type { OpenedReader } from "./open-reader.ts";
import type { Positions } from "./positions.ts";

export type FeedItem = Message<unknown> | Gap;

/** The message source for one client's stream. */
export interface StreamFeed {
  /** Event id after the last returned message. Initially the start position. A gap does not change it. */
  readonly id: string;
  /** Whether the next item is known to be a gap. */
  readonly isAtGap?: boolean;
  /** Resolves with undefined at the end of a terminated topic. Rejects on abort or a reader error. */
  next(): Promise<FeedItem | undefined>;
  close(): Promise<void>;
}

const INTERRUPTED = Symbol("interrupted");
/** A stream lets the others take a turn after this much. */
const TURN_BYTES = 64 * 1024;
/** The work for a message, besides its payload. */
const MESSAGE_BYTES = 512;

/** A feed backed by a dedicated reader. */
export class ReaderFeed implements StreamFeed {
  readonly positions: Positions;
  readonly #opened: OpenedReader;
  readonly #isShared: boolean;
  readonly #signal: AbortSignal;
  readonly #stopListening: () => void;
  /** Ends a pending read when something other than a message happens. */
  #reading: AbortController = new AbortController();
  /** The first item, or a message that follows a gap. */
  #pending: FeedItem | undefined;
  #turnBytes = 0;

  /** @param isShared a reader that serves many clients does not wait for turns */
  constructor(opened: OpenedReader, signal: AbortSignal, isShared = false) {
    this.#isShared = isShared;
    this.#opened = opened;
    this.positions = opened.positions;
    this.#signal = signal;
    if (opened.isUnknownPosition) this.#pending = new Gap("UNKNOWN_POSITION");
    const interrupt = (): void => this.#reading.abort(INTERRUPTED);
    opened.reader.on("endOfTopic", interrupt);
    opened.skipped.onAdded = interrupt;
    this.#stopListening = onAbort(signal, interrupt);
  }

  get id(): string {
    return this.positions.toString();
  }

  get isAtGap(): boolean {
    return this.#pending instanceof Gap;
  }

  /** @param shouldStop called whenever the receiver queue is empty. If it resolves with true, the result is undefined. */
  async next(shouldStop?: (feed: ReaderFeed) => Promise<boolean>): Promise<FeedItem | undefined> {
    const { reader, skipped } = this.#opened;
    if (this.#turnBytes >= TURN_BYTES && !this.#isShared) {
      await waitForSendTurn(this.#turnBytes);
      this.#turnBytes = 0;
    }
    for (;;) {
      this.#signal.throwIfAborted();
      if (this.#reading.signal.aborted) this.#reading = new AbortController();
      if (this.#pending === undefined && reader.queuedMessages === 0) {
        if (skipped.takeAll()) return new Gap("UNREADABLE");
        if (reader.hasReachedEndOfTopic || (shouldStop !== undefined && (await shouldStop(this)))) return undefined;
      }
      try {
        const item = this.#accept(this.#pending ?? (await reader.readNext({ signal: this.#reading.signal })));
        if (item !== undefined) return item;
      } catch (error) {
        if (error !== INTERRUPTED) throw error;
      }
    }
  }

  /** Whether the broker confirms that every message has been read, and no gap has appeared in the meantime. */
  async isAtEnd(): Promise<boolean> {
    const { signal } = this.#reading;
    return !(await this.#opened.reader.hasMessageAvailable({ signal }).catch(() => true)) && !signal.aborted;
  }

  close(): Promise<void> {
    this.#stopListening();
    return this.#opened.close();
  }

  /** Returns the gap before a message if there is one, and undefined if the client already has the message. */
  #accept(item: FeedItem): FeedItem | undefined {
    const gap = item instanceof Gap ? undefined : this.#gapBefore(item);
    this.#pending = gap && item;
    if (!(item instanceof Gap)) this.#turnBytes += MESSAGE_BYTES + item.data.length;
    return gap ?? (item instanceof Gap || this.positions.advance(item) ? item : undefined);
  }

  #gapBefore(message: Message<unknown>): Gap | undefined {
    const { skipped, confirmed } = this.#opened;
    const isFirst = confirmed?.has(message.topic) === false;
    confirmed?.add(message.topic);
    if (skipped.takeUpTo(message)) return new Gap("UNREADABLE");
    return isFirst && this.positions.wouldJumpTo(message) ? new Gap("EXPIRED") : undefined;
  }
}
