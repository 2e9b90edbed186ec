import { setTimeout as sleep } from "node:timers/promises";
import type { Message } from "@pulsewire/client";
import {
  hasCursors,
  type LostPosition,
  untilReconnected,
  waitForSendTurn,
  watchRefusals,
} from "@pulsewire/client/internal";
import { anySignal, onAbort, untilAborted } from "@pulsewire/protocol/internal";
import { isPersistent } from "../../broker/topic-name.ts";
import { HttpProblem } from "../../http/http-problem.ts";
import { Gap, LocatedGap } from "../positions/gaps.ts";
import type { Positions } from "../positions/positions.ts";
import type { OpenedReader } from "./open-reader.ts";

export type FeedItem = Message<unknown> | Gap;

/** The message source for one client's stream. */
export interface StreamFeed<Item = FeedItem> {
  /**
   * Event id after the last returned message. Initially the start position. It may also pass deleted entries with their
   * gap, and the messages of other channels at any time.
   */
  readonly id: string;
  /** Whether the next item is known to be a gap. */
  readonly isAtGap?: boolean;
  /** Returns a promise if `next` would wait. An idle stream takes less memory if it waits for this instead. */
  whenReady?(): Promise<void> | undefined;
  /** Resolves with undefined at the end of a terminated topic. Rejects on abort or a reader error. */
  next(): Promise<Item | undefined>;
  /** Makes `next` reject with the reason. */
  stop?(reason: unknown): void;
  close(): Promise<void>;
}

/** Thrown when the reader finds another history, in which the stream's positions mean nothing. */
export const HISTORY_CHANGED: unique symbol = Symbol("history changed");

const INTERRUPTED = Symbol("interrupted");
/** A stream lets the others take a turn after this much. */
const TURN_BYTES = 64 * 1024;
/** The work for a message, besides its payload. */
const MESSAGE_BYTES = 512;
/** How long to wait for the last writes to a terminated topic. */
const LAST_WRITES_MS = 1000;

/** A feed backed by a dedicated reader. */
export class ReaderFeed implements StreamFeed {
  readonly positions: Positions;
  readonly keys: OpenedReader["keys"];
  readonly #opened: OpenedReader;
  readonly #isShared: boolean;
  readonly #signal: AbortSignal;
  readonly #stopped: AbortController = new AbortController();
  readonly #stopListening: () => void;
  /** Ends a pending read when something other than a message happens. */
  #reading: AbortController = new AbortController();
  /** The items that come before the reader's next message. */
  readonly #pending: FeedItem[] = [];
  /** These positions move together with their gap, so that a client cannot resume past it unawares. */
  readonly #lost: LostPosition[];
  #turnBytes = 0;
  /** Set once the history has changed. The feed returns nothing more. */
  #ending: Promise<void> | undefined;
  #lastWrites: Promise<void> | undefined;

  /** @param isShared a reader that serves many clients does not wait for turns */
  constructor(opened: OpenedReader, signal: AbortSignal, isShared = false) {
    this.#isShared = isShared;
    this.#opened = opened;
    this.positions = opened.positions;
    this.keys = opened.keys;
    watchRefusals(opened.reader, (error) => this.stop(error));
    opened.reader.on("historyChange", () => {
      // A new reader needs every partition too.
      this.#ending ??= untilReconnected(opened.reader).then(() => this.stop(HISTORY_CHANGED));
    });
    // There is no such event after a switch during the opening, or to another address of the same cluster.
    const checkRegion = (): void => {
      if (opened.reader.state === "ready" && opened.hasLeftRegion()) this.stop(HISTORY_CHANGED);
    };
    opened.reader.on("stateChange", checkRegion);
    checkRegion();
    this.#signal = anySignal(signal, this.#stopped.signal);
    if (opened.isUnknownPosition) this.#pending.push(new Gap("UNKNOWN_POSITION"));
    this.#lost = [...opened.lost];
    const interrupt = (): void => this.#reading.abort(INTERRUPTED);
    opened.reader.on("endOfTopic", interrupt);
    opened.skipped.onAdded = interrupt;
    this.#stopListening = onAbort(this.#signal, () => {
      interrupt();
      opened.watch?.close();
    });
    if (hasCursors(opened.reader)) {
      opened.reader.on("gap", (gap) => {
        if (gap.isAtEnd) {
          this.#lost.push(gap);
          interrupt();
        } else this.#pending.push(gap.code === "EXPIRED" ? new LocatedGap(gap.code, [gap]) : new Gap(gap.code));
      });
    }
    if (opened.topics.every(isPersistent)) return;
    opened.reader.on("stateChange", ({ state }) => {
      if (state !== "ready" || this.isAtGap) return;
      this.#pending.push(new Gap("UNKNOWN_POSITION"));
      interrupt();
    });
  }

  get id(): string {
    return this.positions.toString();
  }

  get isAtGap(): boolean {
    return this.#pending[0] instanceof Gap;
  }

  /** @param shouldStop called whenever the receiver queue is empty. If it resolves with true, the result is undefined. */
  async next(shouldStop?: (feed: ReaderFeed) => Promise<boolean>): Promise<FeedItem | undefined> {
    const { reader, skipped } = this.#opened;
    if (this.#turnBytes >= TURN_BYTES && !this.#isShared) {
      await waitForSendTurn(this.#turnBytes);
      this.#turnBytes = 0;
    }
    for (;;) {
      const ending = this.#ending;
      if (ending !== undefined) await untilAborted(this.#signal, () => ending);
      this.#signal.throwIfAborted();
      if (this.#reading.signal.aborted) this.#reading = new AbortController();
      const item = this.#pending.shift() ?? this.#takeLost();
      if (item instanceof Gap) return item;
      if (item !== undefined) {
        this.#turnBytes += MESSAGE_BYTES + item.data.length;
        if (this.positions.advance(item)) return item;
        continue;
      }
      if (reader.queuedMessages === 0) {
        if (skipped.takeAll()) return new Gap("UNREADABLE");
        if (reader.hasReachedEndOfTopic ? await this.#confirmEnd() : await shouldStop?.(this)) return undefined;
      }
      try {
        await this.#read();
      } catch (error) {
        if (error !== INTERRUPTED) throw error;
      }
    }
  }

  /** Whether the broker confirms that every message has been read, and no gap has appeared in the meantime. */
  async isAtEnd(): Promise<boolean> {
    const { signal } = this.#reading;
    if (await this.#opened.reader.hasMessageAvailable({ signal }).catch(() => true)) return false;
    const isComplete = await untilAborted(signal, async () => this.#opened.watch?.checkAll() ?? true).catch(
      () => false,
    );
    // A disconnect or a new message leaves the check undecided. A start time has no id to check.
    return !signal.aborted && (isComplete || this.positions.hasTimes);
  }

  stop(reason: unknown): void {
    this.#stopped.abort(reason);
  }

  close(): Promise<void> {
    this.#stopListening();
    return this.#opened.close();
  }

  /** The broker also reports the end while the last writes are in flight, or if the unread messages have been deleted. */
  #confirmEnd(): Promise<boolean> {
    const { reader, watch } = this.#opened;
    const signal = this.#signal;
    return untilAborted(signal, async () => {
      this.#lastWrites ??= sleep(LAST_WRITES_MS, undefined, { signal });
      await this.#lastWrites;
      await watch?.check();
      return !(await reader.hasMessageAvailable({ signal })) && !this.#reading.signal.aborted;
    });
  }

  #takeLost(): Gap | undefined {
    if (this.#lost.length === 0) return undefined;
    // The client reconnects, and then gets the gap and a new position.
    if (this.#lost.some(({ code }) => code === "UNKNOWN_POSITION"))
      throw new HttpProblem(503, "UNKNOWN_POSITION", "The position is beyond the end of the topic.");
    const lost = this.#lost.splice(0);
    for (const { topic, resumesAfter } of lost) this.positions.raiseFloor(topic, resumesAfter);
    return new LocatedGap("EXPIRED", lost);
  }

  /** Adds the next message to the pending items, after any gap before it. */
  async #read(): Promise<void> {
    const message = await this.#opened.reader.readNext({ signal: this.#reading.signal });
    const gap = this.#gapBefore(message);
    if (gap !== undefined) this.#pending.push(gap);
    this.#pending.push(message);
  }

  #gapBefore(message: Message<unknown>): Gap | undefined {
    const { skipped, confirmed } = this.#opened;
    const isFirst = confirmed?.has(message.topic) === false;
    confirmed?.add(message.topic);
    if (skipped.takeUpTo(message)) return LocatedGap.before("UNREADABLE", message);
    return isFirst && this.positions.wouldJumpTo(message) ? LocatedGap.before("EXPIRED", message) : undefined;
  }
}
