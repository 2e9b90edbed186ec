import type { SharedLease } from "@pulsewire/client/internal";
import { isPersistent } from "../../broker/topic-name.ts";
import { overlap } from "../events/channels.ts";
import { Gap } from "../positions/gaps.ts";
import type { StreamStart } from "../reading/open-reader.ts";
import { type FeedItem, ReaderFeed, type StreamFeed } from "../reading/stream-feed.ts";
import { type CatchUp, type CatchUpClient, NOT_REACHED, TOO_FAR_BEHIND } from "./catch-ups.ts";
import { FELL_BEHIND } from "./feed-cursor.ts";
import type { SharedTopic } from "./shared-topic.ts";

type Resume = Extract<StreamStart, { kind: "resume" }>;

const LATEST: StreamStart = { kind: "from", from: "latest" };
/** Takes the place of the source until the first one is open. */
const NOT_STARTED: StreamFeed = { id: "", next: () => Promise.resolve(undefined), close: () => Promise.resolve() };

/**
 * One client's feed on a shared route. It reads the live history if it can. Otherwise it catches up: together with other
 * clients that are behind, or with a dedicated reader.
 */
export class SwitchingFeed implements StreamFeed {
  readonly #lease: SharedLease<SharedTopic>;
  readonly #client: CatchUpClient;
  #source: StreamFeed = NOT_STARTED;
  /** Set while the source is a reader that clients share to catch up. */
  #catchUp: CatchUp | undefined;
  /** Set until the client has waited for such a reader. */
  #waitsAt: Resume | undefined;
  #isInterrupted = false;

  private constructor(lease: SharedLease<SharedTopic>, client: CatchUpClient) {
    this.#lease = lease;
    this.#client = client;
  }

  /** Call `whenStarted` next. Releases the lease on failure. */
  static async open(
    start: StreamStart,
    lease: SharedLease<SharedTopic>,
    client: CatchUpClient,
  ): Promise<SwitchingFeed> {
    const feed = new SwitchingFeed(lease, client);
    const { catchUps } = lease.feed;
    try {
      client.signal.throwIfAborted();
      const cursor = feed.#join(start);
      const canShare =
        cursor === undefined && start.kind === "resume" && lease.feed.positionsOf(start.id) !== undefined;
      if (canShare && (client.hasSnapshots || catchUps.isGathering)) feed.#waitsAt = start;
      else {
        if (canShare) catchUps.gather();
        feed.#source = cursor ?? (await feed.#read(start));
      }
      return feed;
    } catch (error) {
      lease.release();
      throw error;
    }
  }

  /** Separate from `open`, because waiting for other clients must not count against its deadline. Closes on failure. */
  async whenStarted(): Promise<this> {
    try {
      if (this.#waitsAt !== undefined) await this.#waitForOthers(this.#waitsAt);
      this.#waitsAt = undefined;
      return this;
    } catch (error) {
      await this.close();
      throw error;
    }
  }

  get id(): string {
    return this.#source.id;
  }

  get isAtGap(): boolean {
    return this.#source.isAtGap === true;
  }

  whenReady(): Promise<void> | undefined {
    return this.#source.whenReady?.();
  }

  async next(): Promise<FeedItem | undefined> {
    for (;;) {
      if (this.#isInterrupted) return new Gap("FELL_BEHIND");
      const source = this.#source;
      try {
        const item = await (source instanceof ReaderFeed ? this.#readOwn(source) : source.next());
        if (item !== undefined) return item;
        if (this.#catchUp !== undefined) await this.#finish(this.#catchUp);
        else if (source === this.#source) return undefined;
      } catch (error) {
        if (error === TOO_FAR_BEHIND) return new Gap("FELL_BEHIND");
        if (error !== NOT_REACHED && error !== FELL_BEHIND) throw error;
        // A client that is too slow for one shared catch-up would be too slow for the next.
        if (error === FELL_BEHIND && this.#catchUp !== undefined) await this.#moveTo(this.#leave());
        else await this.#waitForOthers(this.#leave());
        if (!this.#lease.feed.isPersistent) return new Gap("FELL_BEHIND");
      }
    }
  }

  /** Makes `next` return a gap until `restart`, even if it is already waiting. */
  interrupt(): void {
    this.#isInterrupted = true;
    this.#source.stop?.(TOO_FAR_BEHIND);
  }

  /** Skips to the latest event. */
  restart(): Promise<void> {
    this.#isInterrupted = false;
    this.#leave();
    return this.#moveTo(LATEST);
  }

  close(): Promise<void> {
    this.#lease.release();
    return this.#source.close();
  }

  /** Closes the source, and returns where it was. */
  #leave(): Resume {
    this.#source.close().catch(() => {});
    return { kind: "resume", id: this.#source.id, from: "latest" };
  }

  async #moveTo(start: StreamStart): Promise<void> {
    this.#client.signal.throwIfAborted();
    this.#catchUp = undefined;
    this.#source = this.#join(start) ?? (await this.#read(start));
  }

  async #waitForOthers(start: Resume): Promise<void> {
    const shared = this.#lease.feed;
    const seen = shared.positionsOf(start.id);
    this.#catchUp = seen && (await shared.catchUps.wait(seen, this.#client));
    if (this.#catchUp === undefined) await this.#moveTo(start);
    else this.#source = this.#catchUp.cursor;
  }

  /** Leaves a shared catch-up that has ended. */
  async #finish({ cursor, passed }: CatchUp): Promise<void> {
    const isStored = !cursor.isAhead;
    const start = this.#leave();
    const live = this.#lease.feed.resume(start.id, this.#client, { passed: passed(), isStored });
    if (live === undefined) return this.#moveTo(start);
    this.#catchUp = undefined;
    this.#source = live;
  }

  /** Returns a cursor in the live history, if that skips no message. */
  #join(start: StreamStart): StreamFeed | undefined {
    const shared = this.#lease.feed;
    const isLatest = (start.kind === "from" && start.from === "latest") || !shared.parts.topics.some(isPersistent);
    if (isLatest) return shared.acceptsClients ? shared.live.joinLatest(this.#client) : undefined;
    return start.kind === "resume" ? shared.resume(start.id, this.#client) : undefined;
  }

  #read(start: StreamStart): Promise<ReaderFeed> {
    return this.#lease.feed.parts.read(start, this.#client.signal);
  }

  /** Resolves with undefined at the end of the topic, or once the client has switched to the live history. */
  async #readOwn(own: ReaderFeed): Promise<FeedItem | undefined> {
    const { channelsOf } = this.#lease.feed.parts;
    for (;;) {
      const item = await own.next((reader) => this.#tryJoin(reader));
      if (item === undefined || overlap(channelsOf(item), this.#client.channels)) return item;
    }
  }

  async #tryJoin(own: ReaderFeed): Promise<boolean> {
    const { live, acceptsClients, isPersistent } = this.#lease.feed;
    const passed = acceptsClients && isPersistent ? await live.passedBy(own) : undefined;
    const cursor = passed === undefined ? undefined : live.joinAt(own.positions, this.#client, passed);
    if (cursor === undefined) return false;
    this.#leave();
    this.#source = cursor;
    return true;
  }
}
