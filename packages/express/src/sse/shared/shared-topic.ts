import { isPersistent } from "../../broker/topic-name.ts";
import type { PartitionKeys } from "../positions/partition-keys.ts";
import { Positions } from "../positions/positions.ts";
import type { StreamStart } from "../reading/open-reader.ts";
import type { ReaderFeed } from "../reading/stream-feed.ts";
import { CatchUps } from "./catch-ups.ts";
import type { FeedClient, FeedCursor } from "./feed-cursor.ts";
import { SharedStream, type SharedStreamOptions } from "./shared-stream.ts";

export interface SharedTopicParts extends SharedStreamOptions {
  readonly topics: readonly string[];
  readonly read: (start: StreamStart, signal: AbortSignal, isShared?: boolean) => Promise<ReaderFeed>;
}

/** The result of a shared catch-up for one client. */
interface CaughtUp {
  /** See {@link SharedStream.passedBy}. */
  readonly passed?: number | undefined;
  /** Whether the position exists in this cluster. */
  readonly isStored?: boolean;
}

/** The shared readers of a set of topics: one at the end, and others for clients that are behind it. */
export class SharedTopic {
  readonly parts: SharedTopicParts;
  readonly live: SharedStream;
  readonly catchUps: CatchUps;
  /** Non-persistent messages have no ids by which to match two readers. */
  readonly isPersistent: boolean;
  readonly #keys: PartitionKeys;

  private constructor(reader: ReaderFeed, parts: SharedTopicParts) {
    this.parts = parts;
    this.live = new SharedStream(reader, parts);
    this.catchUps = new CatchUps(this.live, parts);
    this.isPersistent = parts.topics.every(isPersistent);
    this.#keys = reader.keys;
  }

  static async open(parts: SharedTopicParts): Promise<SharedTopic> {
    return new SharedTopic(
      await parts.read({ kind: "from", from: "latest" }, new AbortController().signal, true),
      parts,
    );
  }

  get acceptsClients(): boolean {
    return this.live.ended === undefined;
  }

  /** Returns undefined for an id that only the broker can place: it has times or lacks a topic. */
  positionsOf(id: string): Positions | undefined {
    if (!this.isPersistent) return undefined;
    const positions = Positions.parse(id, this.#keys);
    return !positions.hasTimes && this.parts.topics.every((topic) => positions.has(topic)) ? positions : undefined;
  }

  /** Returns a cursor that continues after an event in the live history, or undefined if that could skip a message. */
  resume(id: string, client: FeedClient, { passed, isStored }: CaughtUp = {}): FeedCursor | undefined {
    const { live } = this;
    if (!this.acceptsClients) return undefined;
    const cursor = live.joinAfter(id, client);
    const seen = cursor === undefined ? this.positionsOf(id) : undefined;
    if (seen === undefined) return cursor;
    // A position from another cluster can be beyond the end, and would hide new messages.
    if (!isStored && seen.hasReadBeyond(live.idAt(live.end - 1))) return undefined;
    return live.joinAt(seen, client, passed);
  }

  close(): Promise<void> {
    this.catchUps.close();
    return this.live.close();
  }
}
