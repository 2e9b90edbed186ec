import type { SharedLease } from "@pulsewire/client/internal";
import { isPersistent } from "../broker/topic-name.ts";
import { Gap } from "./gaps.ts";
import type { StreamStart } from "./open-reader.ts";
import { FELL_BEHIND, type SharedStream } from "./shared-stream.ts";
import { type FeedItem, ReaderFeed, type StreamFeed } from "./stream-feed.ts";

export interface SwitchingFeedParts {
  readonly topics: readonly string[];
  readonly shared: SharedLease<SharedStream>;
  /** Opens a dedicated reader. */
  readonly read: (start: StreamStart) => Promise<ReaderFeed>;
  readonly signal: AbortSignal;
}

/** One client's feed on a shared route. It has a dedicated reader only while it is behind the shared history. */
export class SwitchingFeed implements StreamFeed {
  readonly #parts: SwitchingFeedParts;
  #source: StreamFeed;

  private constructor(source: StreamFeed, parts: SwitchingFeedParts) {
    this.#source = source;
    this.#parts = parts;
  }

  /** Releases the lease on failure. */
  static async open(start: StreamStart, parts: SwitchingFeedParts): Promise<SwitchingFeed> {
    try {
      return new SwitchingFeed(await openSource(start, parts), parts);
    } catch (error) {
      parts.shared.release();
      throw error;
    }
  }

  get id(): string {
    return this.#source.id;
  }

  get isAtGap(): boolean {
    return this.#source.isAtGap === true;
  }

  async next(): Promise<FeedItem | undefined> {
    for (;;) {
      const source = this.#source;
      try {
        const message = await (source instanceof ReaderFeed ? source.next(this.#tryJoin) : source.next());
        if (source === this.#source) return message;
        void source.close();
      } catch (error) {
        if (error !== FELL_BEHIND) throw error;
        this.#source = await openSource({ kind: "resume", id: source.id, from: "latest" }, this.#parts);
        if (!this.#parts.topics.every(isPersistent)) return new Gap("FELL_BEHIND");
      }
    }
  }

  close(): Promise<void> {
    this.#parts.shared.release();
    return this.#source.close();
  }

  /** Switches to the shared feed if that skips no message. */
  readonly #tryJoin = async (own: ReaderFeed): Promise<boolean> => {
    const { topics, shared, signal } = this.#parts;
    // Non-persistent messages have no ids by which to match the two readers.
    if (!shared.feed.acceptsClients || !topics.every(isPersistent)) return false;
    this.#source = (await shared.feed.takeOver(own, signal)) ?? own;
    return this.#source !== own;
  };
}

async function openSource(start: StreamStart, parts: SwitchingFeedParts): Promise<StreamFeed> {
  const { topics, shared, read, signal } = parts;
  signal.throwIfAborted();
  if (!shared.feed.acceptsClients) return read(start);
  const isLatest = (start.kind === "from" && start.from === "latest") || !topics.some(isPersistent);
  if (isLatest) return shared.feed.joinLatest(signal);
  return (start.kind === "resume" ? shared.feed.joinAfter(start.id, signal) : undefined) ?? read(start);
}
