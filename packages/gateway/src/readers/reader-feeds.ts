import { SharedFeeds, type SharedLease } from "@pulsewire/client/internal";
import { type FeedLimits, ReaderFeed } from "./reader-feed.ts";
import { type ReaderSource, sharingKeyOf } from "./reader-source.ts";

export interface Sharer {
  readonly source: ReaderSource;
  /** Called once another session reads the same source. */
  onShareable(): void;
}

/** A gateway's feeds. A session that is alone with its source needs none. */
export class ReaderFeeds {
  readonly #limits: FeedLimits;
  /** A feed must not outlast its sessions, since they keep its client open. */
  readonly #feeds: SharedFeeds<ReaderFeed> = new SharedFeeds(0);
  /** The sessions of each source, and whether they have been told to share. */
  readonly #groups: Map<string, { readonly sessions: Set<Sharer>; isShared: boolean }> = new Map();

  constructor(limits: FeedLimits) {
    this.#limits = limits;
  }

  add(session: Sharer): void {
    const key = sharingKeyOf(session.source);
    const group = this.#groups.get(key) ?? { sessions: new Set(), isShared: false };
    this.#groups.set(key, group);
    group.sessions.add(session);
    if (group.sessions.size === 1) return;
    for (const each of group.isShared ? [session] : group.sessions) each.onShareable();
    group.isShared = true;
  }

  delete(session: Sharer): void {
    const key = sharingKeyOf(session.source);
    const sessions = this.#groups.get(key)?.sessions;
    if (sessions?.delete(session) === true && sessions.size === 0) this.#groups.delete(key);
  }

  lease(source: ReaderSource): Promise<SharedLease<ReaderFeed>> {
    return this.#feeds.lease(sharingKeyOf(source), (signal) => ReaderFeed.open(source, this.#limits, signal));
  }

  close(): Promise<void> {
    return this.#feeds.close();
  }
}
