import { setImmediate } from "node:timers/promises";
import type { Response } from "express";
import { isPersistent } from "../../broker/topic-name.ts";
import { hasNoChannel } from "../events/channels.ts";
import { formatComment, formatGap, formatPosition, formatReset, formatSnapshot } from "../events/event-text.ts";
import { type MessageEventParts, MessageEvents } from "../events/message-events.ts";
import { Gap } from "../positions/gaps.ts";
import { Positions } from "../positions/positions.ts";
import type { StreamStart } from "../reading/open-reader.ts";
import { type FeedItem, HISTORY_CHANGED, type StreamFeed } from "../reading/stream-feed.ts";
import { PacedGapsFeed } from "../reloads/paced-gaps-feed.ts";
import { SnapshotFeed } from "../reloads/snapshot-feed.ts";
import { Snapshot } from "../reloads/snapshots.ts";
import { EventResponse } from "./event-response.ts";
import { followerOf } from "./followers.ts";

/** Abort reason for a normal end: a disconnect, the maximum age or a shutdown. */
export const ENDING: unique symbol = Symbol("ending");

/** A stream lets other callers run after this many messages and slices, since a fast client causes no backpressure. */
const STEPS_PER_TURN = 128;
/** A shorter slice is no step of its own. */
const MIN_STEP_LENGTH = 1024;

/** Names no topic, so a client that resumes with it gets a gap or a snapshot from any server. */
const UNKNOWN_ID = "0000000000~0.e";

export interface EventStreamParts extends MessageEventParts {
  readonly response: Response;
  readonly topics: readonly string[];
  readonly start: StreamStart;
}

/** Sends one client's feed. Its position never passes a message unless that was sent, left out or reported as a gap. */
export class EventStream {
  readonly #feed: StreamFeed | SnapshotFeed;
  readonly #parts: EventStreamParts;
  readonly #events: EventResponse;
  readonly #hasPositionEvents: boolean;
  /** Whether the client is `followEvents`. Other clients may not expect what it gets in addition. */
  readonly #isFollower: boolean;
  readonly #messages: MessageEvents;
  /** The position after the last item that was sent or left out. */
  #passed: string;
  /** Whether the feed's id may include an item that has not been sent. */
  #isSending = false;
  /** The last id written, with or without an event. */
  #sentId: string;
  #lastEventId: string | undefined;
  #steps = 0;

  /** Starts the response. */
  constructor(feed: StreamFeed | SnapshotFeed, parts: EventStreamParts) {
    const { heartbeatMs, retryMs, maxStalledMs } = parts.options;
    const hasPositionEvents = parts.request.query["positionEvents"] === "true";
    this.#feed = feed;
    this.#parts = parts;
    this.#sentId = feed.id;
    this.#passed = feed.id;
    this.#hasPositionEvents = hasPositionEvents;
    this.#isFollower = followerOf(parts.request) !== undefined;
    this.#messages = new MessageEvents(parts, this.#isFollower, () => this.#evict());
    this.#events = new EventResponse(parts.response, this.#opening(), {
      heartbeatMs,
      retryMs,
      maxStalledMs,
      hasPositionEvents,
      takePosition: () => this.#takePosition(),
    });
  }

  /** Resolves with true at the end of the topic, and with false after a failure or once `ending` aborts. */
  async run(): Promise<boolean> {
    const { options, ending, callbacks } = this.#parts;
    ending.signal.addEventListener("abort", () => this.#events.prepareEnd());
    let isRenewal = false;
    let isPositionLost = false;
    const renew = (): void => {
      isRenewal = true;
      ending.abort(ENDING);
    };
    // The jitter spreads the reconnects of clients that connected together.
    const timer = options.maxAgeMs && setTimeout(renew, options.maxAgeMs * (0.8 + 0.2 * Math.random()));
    try {
      do {
        const waiting = this.#feed.whenReady?.() ?? (this.#isTurnOver() ? setImmediate() : undefined);
        if (waiting !== undefined) await waiting;
      } while (await this.#sendNext());
      return true;
    } catch (error) {
      // On reconnect, the client either gets an error status or catches up.
      isPositionLost = error === HISTORY_CHANGED;
      if (error === ENDING || isPositionLost) return false;
      callbacks.log.report({ name: this.#name }, error);
      if (this.#feed.id === "") this.#reportNoSnapshot();
      return false;
    } finally {
      clearTimeout(timer);
      // The final id also covers messages filtered out since the last event.
      const id = this.#position;
      if (isPositionLost) this.#events.renew(UNKNOWN_ID, false);
      else if (isRenewal) this.#events.renew(id, id === this.#lastEventId);
      else this.#events.end(id);
    }
  }

  get #position(): string {
    return this.#isSending || this.#feed.isAtGap ? this.#passed : this.#feed.id;
  }

  #takePosition(): string | undefined {
    const id = this.#position;
    if (id === this.#sentId || id === "") return undefined;
    this.#sentId = id;
    return id;
  }

  get #name(): string {
    return `an event stream of ${this.#parts.topics.join(", ")}`;
  }

  /** Clears the client's position. It then has no event until a snapshot succeeds, and so backs off. */
  #reportNoSnapshot(): void {
    const reset = this.#sentId === "" ? "" : formatReset(this.#hasPositionEvents);
    void this.#events.write(`${reset}${formatComment("The server could not load the snapshot.")}\n`);
  }

  #opening(): string {
    const { id, isAtGap } = this.#feed;
    const { options, start, topics } = this.#parts;
    if (!this.#isFollower) return formatPosition(id, this.#hasPositionEvents);
    const heartbeat = formatComment(`heartbeatMs=${options.heartbeatMs}`);
    // The gap carries the position. A client that was cut between the two would never learn of the gap.
    if (isAtGap) return `${heartbeat}\n`;
    const hasMissed = start.kind === "resume" && !topics.every(isPersistent);
    return heartbeat + (hasMissed ? formatGap(id, new Gap("UNKNOWN_POSITION")) : formatPosition(id, true));
  }

  /** A method of its own, so that an idle stream does not keep its last message alive. */
  async #sendNext(): Promise<boolean> {
    this.#parts.ending.signal.throwIfAborted();
    const item = await this.#feed.next();
    if (item === undefined) return false;
    let { id } = this.#feed;
    this.#isSending = true;
    try {
      if (item instanceof Snapshot) await this.#sendSnapshot(id, item);
      else {
        const event = item instanceof Gap ? item : await this.#messages.of(id, item);
        if (event instanceof Gap) id = await this.#sendGap(id, event, item);
        else if (event !== undefined) await this.#write(id, event);
      }
    } finally {
      this.#messages.release();
    }
    this.#isSending = false;
    this.#passed = id;
    return true;
  }

  async #write(id: string, slices: Iterable<string>): Promise<void> {
    for (const slice of slices) {
      const isOpen = this.#events.write(slice);
      if (isOpen !== true && !(await isOpen)) throw ENDING;
      this.#messages.reportProgress();
      if (slice.length >= MIN_STEP_LENGTH && this.#isTurnOver()) await setImmediate();
    }
    this.#lastEventId = id;
    this.#sentId = id;
  }

  async #sendSnapshot(id: string, { data, invalidRows }: Snapshot): Promise<void> {
    this.#messages.hold(data);
    await this.#write(id, formatSnapshot(id, data));
    if (invalidRows === 0) return;
    const detail = `The snapshot leaves out ${invalidRows} invalid ${invalidRows === 1 ? "row" : "rows"}.`;
    await this.#write(id, [formatGap(id, { code: "INVALID_VALUE", detail })]);
  }

  /** Resolves with the position after the gap. */
  async #sendGap(id: string, gap: Gap, item: FeedItem): Promise<string> {
    const { callbacks, topics, start } = this.#parts;
    const isForeignId = start.kind === "resume" && !Positions.isOwnId(start.id);
    if ((gap.code === "TOO_LARGE" || gap.code === "UNREADABLE") && !hasNoChannel(item)) {
      const what = `${this.#name} skipped a message before the event id ${id}`;
      callbacks.log.skipped(what, gap.detail, { topics, id });
    }
    if (this.#feed instanceof PacedGapsFeed && hasNoChannel(item)) {
      this.#feed.scheduleGap();
      return this.#feed.id;
    }
    if (this.#feed instanceof SnapshotFeed) {
      const isBadMessage = item instanceof Gap ? item.code === "UNREADABLE" : !item.isNull || hasNoChannel(item);
      if (isBadMessage) this.#feed.scheduleSnapshot();
      else this.#feed.requireSnapshot();
      // Unlike `id`, this does not let the page resume without that snapshot.
      return this.#feed.id;
    }
    // An id from another library is a supported way to start, so only clients that ask get an event.
    const isEvent = gap.code !== "UNKNOWN_POSITION" || !isForeignId || this.#hasPositionEvents;
    await this.#events.write(isEvent ? formatGap(id, gap) : `${formatComment(gap.detail)}\n`);
    return id;
  }

  #isTurnOver(): boolean {
    this.#steps += 1;
    return this.#steps % STEPS_PER_TURN === 0;
  }

  #evict(): void {
    const { callbacks, ending } = this.#parts;
    callbacks.log.evicted(this.#name);
    ending.abort(ENDING);
    this.#events.destroy();
  }
}
