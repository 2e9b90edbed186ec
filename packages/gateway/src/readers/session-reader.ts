import { setTimeout as sleep } from "node:timers/promises";
import { type Message, MessageId, PulsarError } from "@pulsewire/client";
import { isBeyond, type SharedLease, watchRefusals } from "@pulsewire/client/internal";
import type { ReaderReport } from "@pulsewire/protocol/internal";
import { FeedCursor } from "./feed-cursor.ts";
import { withoutFloor } from "./floor-id.ts";
import type { ReportSink } from "./gap-reporter.ts";
import type { HistoryMoves } from "./history-moves.ts";
import { OwnReader, type ReaderSettings } from "./own-reader.ts";
import type { ReadPositions } from "./read-positions.ts";
import type { ReaderFeed, SharedMessage } from "./reader-feed.ts";
import type { ReaderFeeds, Sharer } from "./reader-feeds.ts";
import type { RequestedStart } from "./reader-positions.ts";
import type { ReaderSource } from "./reader-source.ts";

/** Each change of reader costs the broker work. So a session waits longer each time before it shares again. */
const FIRST_SHARE_DELAY_MS = 1000;
const MAX_SHARE_DELAY_MS = 60_000;
const REOPEN_DELAY_MS = 1000;

export interface SessionListener extends ReportSink {
  onAvailable(): void;
  /** Called when reading fails permanently. */
  onReadFailed(error: unknown): void;
}

/**
 * The messages of one reader session. It starts with a reader of its own, so that the broker authorizes and positions
 * every session. It changes to a shared feed once that has all it needs, and back if it falls behind or the feed ends.
 */
export class SessionReader implements ReportSink, Sharer {
  readonly #settings: ReaderSettings;
  readonly #feeds: ReaderFeeds;
  readonly #listener: SessionListener;
  /** Where the client would resume. */
  readonly #positions: ReadPositions = new Map();
  /** At most one of these two is set. */
  #own: OwnReader | undefined;
  #cursor: FeedCursor | undefined;
  /** Read from the own reader, and not yet taken. */
  #ownMessage: Message<Uint8Array> | undefined;
  #isReading = false;
  #lease: SharedLease<ReaderFeed> | undefined;
  #reopening: AbortController | undefined;
  /** Settles once the readers that the session no longer uses have closed. */
  #released: Promise<unknown> | undefined;
  #timer: NodeJS.Timeout | undefined;
  #shareDelayMs = 0;
  #leasedAtMs = 0;
  #subscription = "";
  #isClosed = false;

  constructor(settings: ReaderSettings, feeds: ReaderFeeds, listener: SessionListener) {
    this.#settings = settings;
    this.#feeds = feeds;
    this.#listener = listener;
  }

  get source(): ReaderSource {
    return this.#settings.source;
  }

  /** Whether the client asked for gaps. */
  get reportsGaps(): boolean {
    return this.#settings.fallback !== undefined;
  }

  /** Undefined while the session shares a feed. */
  get own(): OwnReader | undefined {
    return this.#own;
  }

  /** The subscription that the broker lists for the session's latest reader. */
  get subscription(): string {
    return this.#subscription;
  }

  get hasReachedEndOfTopic(): boolean {
    return (this.#own?.reader ?? this.#cursor)?.hasReachedEndOfTopic === true;
  }

  /** Whether another shared message is about to follow. */
  get hasMore(): boolean {
    return this.#cursor?.hasMore === true;
  }

  /** Opens the first reader. Call {@link close} if this rejects. @param isComplete false if more positions follow */
  async open(start: RequestedStart, isComplete: boolean, signal: AbortSignal): Promise<OwnReader> {
    const own = await OwnReader.open(this.#settings, start, this, signal);
    this.#use(own);
    if (own.gaps === undefined) {
      for (const [index, id] of await own.positionsAt(start, signal)) this.#positions.set(index, id);
    } else if (isComplete) await own.gaps.start(start, signal);
    else own.gaps.askForPositions();
    return own;
  }

  /** Call once the session has its start positions and its client. */
  allowSharing(): void {
    if (this.#own?.hasPositions === true && !this.#isClosed) this.#feeds.add(this);
  }

  /** Returns the next message. If there is none yet, calls {@link SessionListener.onAvailable} later. */
  take(): Message<Uint8Array> | SharedMessage | undefined {
    this.#tryJoin();
    const message = this.#cursor === undefined ? this.#ownMessage : this.#cursor.take(this.#positions);
    this.#ownMessage = undefined;
    if (message !== undefined) this.#positions.set(message.messageId.partitionIndex, message.messageId);
    else if (this.#cursor?.isOver === true) this.#leaveFeed();
    if (message === undefined && this.#cursor === undefined) this.#readAlone();
    return message;
  }

  onReport(report: ReaderReport): void {
    if (report.start !== undefined) this.#positions.clear();
    for (const text of report.start ?? report.moved ?? []) {
      const id = MessageId.fromBase64(text);
      this.#positions.set(id.partitionIndex, id);
    }
    this.#listener.onReport(report);
  }

  onFailed(): void {
    this.#listener.onFailed();
  }

  onShareable(): void {
    this.#leasedAtMs = performance.now();
    this.#feeds.lease(this.source).then(
      (lease) => {
        if (this.#isClosed) return lease.release();
        this.#lease = lease;
        if (this.#tryJoin()) this.#listener.onAvailable();
      },
      // The session's own reader still works.
      () => this.#shareLater(),
    );
  }

  /** Never rejects. */
  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#feeds.delete(this);
    this.#reopening?.abort();
    this.#leaveFeed();
    this.#closeOwn();
    await this.#released;
  }

  #use(own: OwnReader): void {
    this.#own = own;
    this.#subscription = own.subscription;
    watchRefusals(own.reader, (error) => this.#listener.onReadFailed(error));
    void own.moves.complete.then(() => {
      if (own !== this.#own) return;
      this.#closeOwn();
      this.#move(own.moves);
      this.#listener.onAvailable();
    });
  }

  /** Takes the positions of another history, from which the next reader starts. */
  #move(moves: HistoryMoves | undefined): void {
    if (moves?.hasChanged !== true || this.#isClosed) return;
    const { fallback } = this.#settings;
    moves.applyTo(this.#positions, fallback === "earliest");
    const start = Array.from(this.#positions.values(), (id) => id.toBase64());
    if (fallback !== undefined) this.#listener.onReport({ gap: "UNKNOWN_POSITION", start });
  }

  #closeOwn(): void {
    if (this.#own !== undefined) this.#release(this.#own.close());
    this.#own = undefined;
    this.#ownMessage = undefined;
    this.#isReading = false;
  }

  #release(closing: Promise<unknown>): void {
    this.#released = Promise.allSettled([this.#released, closing]).then(() => {});
  }

  /** Returns whether the session has just joined the feed. */
  #tryJoin(): boolean {
    const own = this.#own;
    const feed = own && this.#lease?.feed;
    if (own === undefined || feed === undefined) return false;
    if (!feed.acceptsClients) {
      this.#leaveFeed();
      return false;
    }
    const needsDeleted = own.gaps !== undefined || own.reader.queuedMessages > 0 || this.#ownMessage !== undefined;
    if (!feed.canContinue(this.#positions, own.knownPartitions, needsDeleted) || !own.isReplaceable) return false;
    this.#cursor = new FeedCursor(feed, () => this.#listener.onAvailable());
    this.#subscription = feed.subscription;
    this.#closeOwn();
    return true;
  }

  #leaveFeed(): void {
    this.#cursor?.skipReadLedgers(this.#positions);
    if (this.#cursor !== undefined) this.#move(this.#lease?.feed.moves);
    this.#cursor?.close();
    this.#cursor = undefined;
    this.#lease?.release();
    this.#lease = undefined;
    this.#shareLater();
  }

  #shareLater(): void {
    if (this.#isClosed) return;
    const isOccasional = performance.now() - this.#leasedAtMs > MAX_SHARE_DELAY_MS;
    const doubledMs = isOccasional ? 0 : 2 * this.#shareDelayMs;
    this.#shareDelayMs = Math.min(MAX_SHARE_DELAY_MS, Math.max(FIRST_SHARE_DELAY_MS, doubledMs));
    this.#timer = setTimeout(() => this.onShareable(), this.#shareDelayMs).unref();
  }

  #readAlone(): void {
    if (this.#isReading || this.#isClosed) return;
    this.#isReading = true;
    const own = this.#own;
    // The result of a replaced reader is dropped, since its successor also has that message.
    const isReplaced = (): boolean => own !== undefined && (own !== this.#own || own.moves.hasChanged);
    (own?.next() ?? this.#reopen())
      .then((message) => {
        if (isReplaced()) return;
        this.#isReading = false;
        this.#ownMessage = message;
        this.#listener.onAvailable();
      })
      .catch((error: unknown) => isReplaced() || this.#listener.onReadFailed(error));
  }

  /** Keeps trying, because a session stays open while the gateway has no broker. */
  async #reopen(): Promise<undefined> {
    this.#reopening = new AbortController();
    const { signal } = this.#reopening;
    const opening = this.#openAtPositions(signal);
    this.#release(opening);
    try {
      await opening;
    } catch (error) {
      if (this.#isClosed) return;
      if (!PulsarError.isPulsarError(error) || !error.retryable) throw error;
      await sleep(REOPEN_DELAY_MS, undefined, { signal }).catch(() => {});
    } finally {
      this.#reopening = undefined;
    }
  }

  async #openAtPositions(signal: AbortSignal): Promise<void> {
    const start = new Map(this.#positions);
    // A broker resends the entry at the start position.
    const isKnown = (id: MessageId): boolean =>
      !isBeyond(id, withoutFloor(start.get(id.partitionIndex) ?? MessageId.earliest));
    const own = await OwnReader.open(this.#settings, start, this, signal, isKnown);
    try {
      await own.gaps?.start(start, signal);
      signal.throwIfAborted();
    } catch (error) {
      await own.close();
      throw error;
    }
    this.#use(own);
  }
}
