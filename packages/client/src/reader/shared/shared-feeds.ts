export interface LeasedFeed {
  /** False if new clients need a new feed. Its present clients keep it until they leave. */
  readonly acceptsClients: boolean;
  close(): Promise<void>;
}

export interface SharedLease<Feed> {
  readonly feed: Feed;
  /** Call once. */
  readonly release: () => void;
}

interface Shared<Feed> {
  readonly key: string;
  readonly opening: Promise<Feed>;
  /** Cancels the opening. */
  readonly closed: AbortController;
  feed?: Feed;
  closing?: Promise<void>;
  users: number;
  idle?: NodeJS.Timeout;
}

/** No limit on connections counts unused feeds, and a caller may name a new topic in each request. */
const MAX_LINGERING = 100;

/** Opens one feed for each key when a client first needs it, and closes it after the last one has left. */
export class SharedFeeds<Feed extends LeasedFeed> {
  readonly #lingerMs: number;
  /** The feeds for new clients. */
  readonly #current: Map<string, Shared<Feed>> = new Map();
  readonly #all: Set<Shared<Feed>> = new Set();
  readonly #lingering: Set<Shared<Feed>> = new Set();
  #isClosed = false;

  /** @param lingerMs how long an unused feed stays open for reconnecting clients */
  constructor(lingerMs: number) {
    this.#lingerMs = lingerMs;
  }

  /** Keeps a feed open until the lease is released. Rejects if the feed fails to open. */
  async lease(key: string, open: (signal: AbortSignal) => Promise<Feed>): Promise<SharedLease<Feed>> {
    const current = this.#current.get(key);
    const shared = current === undefined || current.feed?.acceptsClients === false ? this.#share(key, open) : current;
    shared.users += 1;
    clearTimeout(shared.idle);
    this.#lingering.delete(shared);
    return { feed: await shared.opening, release: () => this.#leave(shared) };
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(Array.from(this.#all, (shared) => this.#closeFeed(shared)));
  }

  #share(key: string, open: (signal: AbortSignal) => Promise<Feed>): Shared<Feed> {
    const closed = new AbortController();
    const shared: Shared<Feed> = { key, opening: open(closed.signal), closed, users: 0 };
    this.#current.set(key, shared);
    this.#all.add(shared);
    shared.opening.then(
      (feed) => {
        shared.feed = feed;
      },
      () => this.#closeFeed(shared),
    );
    return shared;
  }

  #leave(shared: Shared<Feed>): void {
    shared.users -= 1;
    if (shared.users > 0) return;
    const isReusable = !this.#isClosed && shared.feed?.acceptsClients === true;
    if (!isReusable || this.#lingerMs === 0 || this.#lingering.size >= MAX_LINGERING) {
      void this.#closeFeed(shared);
      return;
    }
    this.#lingering.add(shared);
    shared.idle = setTimeout(() => void this.#closeFeed(shared), this.#lingerMs).unref();
  }

  /** Never rejects. */
  #closeFeed(shared: Shared<Feed>): Promise<void> {
    clearTimeout(shared.idle);
    this.#lingering.delete(shared);
    if (this.#current.get(shared.key) === shared) this.#current.delete(shared.key);
    shared.closed.abort();
    shared.closing ??= shared.opening
      .then((feed) => feed.close())
      // If the feed failed to open, its clients already got the error.
      .catch(() => {})
      .then(() => void this.#all.delete(shared));
    return shared.closing;
  }
}
