import { untilAborted } from "@pulsewire/protocol/internal";
import type { Positions } from "../positions/positions.ts";
import type { StreamStart } from "../reading/open-reader.ts";
import type { FeedItem, ReaderFeed } from "../reading/stream-feed.ts";
import type { FeedClient, FeedCursor } from "./feed-cursor.ts";
import { SharedStream, type SharedStreamOptions } from "./shared-stream.ts";

/** Stops a client that a shared reader has not reached, because it started much earlier for another. */
export const NOT_REACHED: unique symbol = Symbol("not reached");
/** Stops a client for which a new snapshot is cheaper than reading on. */
export const TOO_FAR_BEHIND: unique symbol = Symbol("too far behind");

/** How long clients gather after the first one, and after each later group. */
const FIRST_WAIT_MS = 500;
const LATER_WAIT_MS = 2000;
/** A catch-up counts as long once it has read this many times the length of the history. */
const MANY_HISTORIES = 100;

export interface CatchUpClient extends FeedClient {
  readonly hasSnapshots: boolean;
}

export interface CatchUp {
  /** Ends when the reader has reached the live history. */
  readonly cursor: FeedCursor;
  /** From then on, returns the number in that history before which the reader has had every entry. */
  readonly passed: () => number | undefined;
}

interface CatchUpParts extends SharedStreamOptions {
  readonly read: (start: StreamStart, signal: AbortSignal, isShared: boolean) => Promise<ReaderFeed>;
}

interface Waiter {
  readonly seen: Positions;
  readonly client: CatchUpClient;
  readonly resolve: (catchUp: CatchUp | undefined) => void;
  readonly reject: (error: unknown) => void;
}

/** Gathers the clients that are behind the live history, as all are after a deploy, so that they share a reader. */
export class CatchUps {
  readonly #live: SharedStream;
  readonly #parts: CatchUpParts;
  readonly #closed: AbortController = new AbortController();
  readonly #waiters: Set<Waiter> = new Set();
  #timer: NodeJS.Timeout | undefined;

  constructor(live: SharedStream, parts: CatchUpParts) {
    this.#live = live;
    this.#parts = parts;
  }

  /** Whether a reader has just been opened to catch up, so that further clients wait for each other. */
  get isGathering(): boolean {
    return this.#timer !== undefined;
  }

  /** Call when the first client opens a reader without waiting. */
  gather(): void {
    this.#startLater(FIRST_WAIT_MS);
  }

  /** Resolves with undefined if the client has no one to share with. */
  async wait(seen: Positions, client: CatchUpClient): Promise<CatchUp | undefined> {
    this.#closed.signal.throwIfAborted();
    let waiter: Waiter | undefined;
    const turn = new Promise<CatchUp | undefined>((resolve, reject) => {
      waiter = { seen, client, resolve, reject };
      this.#waiters.add(waiter);
    });
    if (!this.isGathering) {
      this.gather();
      this.#start();
    }
    try {
      return await untilAborted(client.signal, () => turn);
    } catch (error) {
      if (waiter !== undefined) this.#waiters.delete(waiter);
      turn.then((late) => late?.cursor.close()).catch(() => {});
      throw error;
    }
  }

  /** The waiting clients end with their own signals. */
  close(): void {
    clearTimeout(this.#timer);
    this.#closed.abort();
  }

  #startLater(delayMs: number): void {
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      if (this.#waiters.size === 0) return;
      this.#startLater(LATER_WAIT_MS);
      this.#start();
    }, delayMs).unref();
  }

  #start(): void {
    const groups = new Map<string, Waiter[]>();
    for (const waiter of this.#waiters) {
      const key = waiter.seen.checkedPartitions;
      const group = groups.get(key) ?? [];
      groups.set(key, group);
      group.push(waiter);
    }
    this.#waiters.clear();
    for (const group of groups.values()) {
      const [first] = group;
      // A dedicated reader keeps to its client's pace, but would read on however far behind it is.
      if (group.length === 1 && first?.client.hasSnapshots === false) first.resolve(undefined);
      else {
        this.#serve(group).catch((error: unknown) => {
          for (const { reject } of group) reject(error);
        });
      }
    }
  }

  async #serve(group: readonly Waiter[]): Promise<void> {
    const start = group.map(({ seen }) => seen).reduce((one, other) => one.earliestWith(other));
    const resume = { kind: "resume", id: start.toString(), from: "latest" } as const;
    const reader = await this.#parts.read(resume, this.#closed.signal, true);
    const isBeyondEnd = reader.isAtGap;
    const clients = new Map<FeedCursor, CatchUpClient>();
    const limit = MANY_HISTORIES * this.#parts.history.maxMessages;
    let passed: number | undefined;
    let count = 0;
    const hasArrived = async (): Promise<boolean> => {
      passed = await this.#live.passedBy(reader);
      return passed !== undefined;
    };
    const next = (): Promise<FeedItem | undefined> => {
      if (++count % limit === 0) dismiss(clients);
      return reader.next(hasArrived);
    };
    const source = {
      get id() {
        return reader.id;
      },
      next,
      close: () => reader.close(),
    };
    const stream = new SharedStream(source, this.#parts);
    stream.onUnused = () => void stream.close().catch(() => {});
    for (const { seen, client, resolve } of group) {
      const cursor = stream.joinLatest(client, seen);
      clients.set(cursor, client);
      resolve(isBeyondEnd && !client.hasSnapshots ? undefined : { cursor, passed: () => passed });
    }
    // Only a dedicated reader can give such a client a new position. A snapshot needs none.
    for (const [cursor, { hasSnapshots }] of clients) if (isBeyondEnd && !hasSnapshots) void cursor.close();
  }
}

/** A long catch-up must not hold up a client that missed little, or one that can load a snapshot instead. */
function dismiss(clients: ReadonlyMap<FeedCursor, CatchUpClient>): void {
  for (const [cursor, { hasSnapshots }] of clients) {
    if (cursor.isAhead) cursor.stop(NOT_REACHED);
    else if (hasSnapshots) cursor.stop(TOO_FAR_BEHIND);
  }
}
