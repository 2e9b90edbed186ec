import { type RouteTopic, sharingKeyOf } from "../broker/route-topic.ts";
import { SharedFeed, type SharedHistory } from "./shared-feed.ts";
import type { StreamFeed } from "./stream-feed.ts";

export interface SharedLease {
  readonly feed: SharedFeed;
  readonly release: () => void;
}

interface Shared {
  readonly opening: Promise<SharedFeed>;
  users: number;
  idle: NodeJS.Timeout | undefined;
}

/** How long an unused reader stays open for reconnecting clients. */
const LINGER_MS = 10_000;
/** `maxConnections` does not count unused readers, and a caller may name a new topic in each request. */
const MAX_LINGERING = 100;

/** One lazily opened shared feed per set of topics and definition. */
export class SharedFeeds {
  readonly #history: SharedHistory;
  readonly #open: (topics: readonly RouteTopic[]) => Promise<StreamFeed>;
  readonly #shared: Map<string, Shared> = new Map();
  readonly #lingering: Set<Shared> = new Set();
  #isClosed = false;

  /** @param open opens a feed at the latest position */
  constructor(history: SharedHistory, open: (topics: readonly RouteTopic[]) => Promise<StreamFeed>) {
    this.#history = history;
    this.#open = open;
  }

  /** Keeps the topics' feed open until the lease is released. Rejects if the topics cannot be read. */
  async lease(topics: readonly RouteTopic[]): Promise<SharedLease> {
    const key = topics.map(sharingKeyOf).join(" ");
    const shared = this.#shared.get(key) ?? this.#share(key, topics);
    shared.users += 1;
    clearTimeout(shared.idle);
    this.#lingering.delete(shared);
    const feed = await shared.opening;
    // Its clients may still be reading the history, so it closes when the last one leaves.
    if (feed.hasEnded && this.#shared.get(key) === shared) this.#shared.delete(key);
    return { feed, release: () => this.#leave(key, shared) };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all([...this.#shared].map(([key, shared]) => this.#closeFeed(key, shared)));
  }

  #share(key: string, topics: readonly RouteTopic[]): Shared {
    const opening = this.#open(topics).then((feed) => new SharedFeed(feed, this.#history));
    const shared: Shared = { opening, users: 0, idle: undefined };
    this.#shared.set(key, shared);
    opening.catch(() => this.#closeFeed(key, shared));
    return shared;
  }

  #leave(key: string, shared: Shared): void {
    shared.users -= 1;
    if (shared.users > 0) return;
    this.#lingering.add(shared);
    const delayMs = this.#isClosed || this.#lingering.size > MAX_LINGERING ? 0 : LINGER_MS;
    shared.idle = setTimeout(() => void this.#closeFeed(key, shared), delayMs).unref();
  }

  /** Never rejects. */
  async #closeFeed(key: string, shared: Shared): Promise<void> {
    clearTimeout(shared.idle);
    this.#lingering.delete(shared);
    if (this.#shared.get(key) === shared) this.#shared.delete(key);
    try {
      await (await shared.opening).close();
    } catch {
      // The feed failed to open, and its clients already got the error.
    }
  }
}
