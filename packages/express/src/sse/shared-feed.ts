import { setImmediate } from "node:timers/promises";
import { type MemoryAccount, MemoryBudget } from "@pulsewire/client/internal";
import { HEAP_BYTES } from "@pulsewire/protocol";
import { Gap } from "./gaps.ts";
import { type HeldBytes, holdBytes } from "./held-bytes.ts";
import type { Positions } from "./positions.ts";
import type { FeedItem, ReaderFeed, StreamFeed } from "./stream-feed.ts";

/** Limits on the history kept for slow or reconnecting clients. */
export interface SharedHistory {
  readonly maxMessages: number;
  readonly maxBytes: number;
}

interface Entry {
  readonly id: string;
  readonly item: FeedItem;
  readonly payloadBytes: number;
  /** Counts a large buffer, which clients may still hold after it has left the history. */
  readonly held: HeldBytes | undefined;
  /** The rest of the entry's memory. */
  readonly otherBytes: number;
}

/** Fewer than a stream sends in one turn of the event loop, so that a burst does not leave fast clients behind. */
const ITEMS_PER_TURN = 32;
/** The objects of a received message, without its properties. */
const ENTRY_BYTES = 1024;

/** Thrown when a client's next message has been evicted. */
export const FELL_BEHIND: unique symbol = Symbol("fell behind");

/** Fans one feed out to many clients, each with its own cursor in the history. */
export class SharedFeed {
  readonly #feed: StreamFeed;
  readonly #history: SharedHistory;
  readonly #entries: Entry[] = [];
  /** Absolute index of the oldest retained entry. */
  #first = 0;
  #bytes = 0;
  #account: MemoryAccount = this.#openAccount();
  #isClosed = false;
  /** Id of the event before the first entry. */
  #idBefore: string;
  /** Whether a client at that id may have missed a gap. */
  #isGapBefore = false;
  #ended: { readonly error: unknown } | undefined;
  /** Clients that are caught up. */
  readonly #waiting: Set<() => void> = new Set();

  constructor(feed: StreamFeed, history: SharedHistory) {
    this.#feed = feed;
    this.#history = history;
    this.#idBefore = feed.id;
    void this.#run();
  }

  get hasEnded(): boolean {
    return this.#ended !== undefined;
  }

  /** Returns a cursor after the latest event. @param signal aborts this client's reads */
  joinLatest(signal: AbortSignal): StreamFeed {
    return this.#cursor(this.#first + this.#entries.length, this.#entries.at(-1)?.id ?? this.#idBefore, signal);
  }

  /** Returns a cursor after an event, or undefined if the event is not in the history. */
  joinAfter(id: string, signal: AbortSignal): StreamFeed | undefined {
    // If a gap has the id of the event before it, the client may not have seen it.
    const index = this.#entries.findLastIndex(
      (entry, at) =>
        entry.id === id && !(entry.item instanceof Gap && id === (this.#entries[at - 1]?.id ?? this.#idBefore)),
    );
    return index < 0 && (id !== this.#idBefore || this.#isGapBefore)
      ? undefined
      : this.#cursor(this.#first + index + 1, id, signal);
  }

  /** Returns a cursor that continues a dedicated reader, or undefined if that has not reached the history. */
  async takeOver(own: ReaderFeed, signal: AbortSignal): Promise<StreamFeed | undefined> {
    if (!this.#isGapBefore && own.positions.hasReached(this.#idBefore))
      return this.#cursor(this.#first, own.id, signal, own.positions);
    // A start time cannot be compared with an id. But a reader at the end has passed every entry so far.
    const end = this.#first + this.#entries.length;
    return (await own.isAtEnd()) ? this.#cursor(end, own.id, signal, own.positions) : undefined;
  }

  close(): Promise<void> {
    this.#isClosed = true;
    this.#dropHistory();
    this.#account.close();
    return this.#feed.close();
  }

  /** @param seen what the client has already read. Two readers may interleave partitions differently. */
  #cursor(from: number, id: string, signal: AbortSignal, seen?: Positions): StreamFeed {
    const cursor = { number: from, id, seen };
    return {
      get id() {
        return cursor.id;
      },
      next: async () => {
        for (;;) {
          signal.throwIfAborted();
          if (cursor.number < this.#first) throw FELL_BEHIND;
          const entry = this.#entries[cursor.number - this.#first];
          if (entry !== undefined) {
            cursor.number += 1;
            if (cursor.seen !== undefined && !this.#advance(cursor.seen, entry)) continue;
            cursor.id = cursor.seen?.toString() ?? entry.id;
            if (cursor.id === entry.id) cursor.seen = undefined;
            return entry.item;
          }
          if (this.#ended?.error !== undefined) throw this.#ended.error;
          if (this.#ended !== undefined) return undefined;
          await this.#waitForChange(signal);
        }
      },
      close: () => Promise.resolve(),
    };
  }

  /** Moves a client past an entry. Returns false if its own reader has already covered that. */
  #advance(seen: Positions, entry: Entry): boolean {
    if (!(entry.item instanceof Gap)) return seen.advance(entry.item);
    const next = this.#entries.slice(this.#entries.indexOf(entry)).find(({ item }) => !(item instanceof Gap));
    return entry.item.code !== "EXPIRED" || next === undefined || !seen.hasReached(next.id);
  }

  async #run(): Promise<void> {
    try {
      for (let count = 1; this.#append(await this.#feed.next()); count++) {
        if (count % ITEMS_PER_TURN === 0) await setImmediate();
      }
      this.#ended = { error: undefined };
    } catch (error) {
      this.#ended = { error };
    }
    this.#wakeWaiters();
  }

  /** Returns false at the end of the feed. */
  #append(item: FeedItem | undefined): boolean {
    if (item === undefined) return false;
    if (this.#isClosed) return true;
    const entry = this.#entryOf(item);
    this.#entries.push(entry);
    this.#bytes += entry.payloadBytes;
    this.#account.add(entry.otherBytes);
    const { maxMessages, maxBytes } = this.#history;
    while (this.#entries.length > maxMessages || (this.#bytes > maxBytes && this.#entries.length > 1))
      this.#dropOldest();
    this.#wakeWaiters();
    return true;
  }

  #entryOf(item: FeedItem): Entry {
    const { id } = this.#feed;
    let otherBytes = ENTRY_BYTES + id.length;
    if (item instanceof Gap) return { id, item, payloadBytes: 0, held: undefined, otherBytes };
    const { data, key, properties } = item;
    const held = holdBytes(data, this.#dropHistory);
    otherBytes += (held === undefined ? data.length : 0) + (key?.length ?? 0);
    for (const name in properties) otherBytes += HEAP_BYTES.mapEntry + name.length + (properties[name]?.length ?? 0);
    return { id, item, payloadBytes: data.length, held, otherBytes };
  }

  #dropOldest(): void {
    const oldest = this.#entries.shift();
    if (oldest === undefined) return;
    this.#first += 1;
    this.#bytes -= oldest.payloadBytes;
    this.#idBefore = oldest.id;
    this.#isGapBefore = oldest.item instanceof Gap;
    this.#account.add(-oldest.otherBytes);
    oldest.held?.release();
  }

  /** Clients that still need these messages open their own readers. */
  readonly #dropHistory = (): void => {
    while (this.#entries.length > 0) this.#dropOldest();
  };

  #openAccount(): MemoryAccount {
    return MemoryBudget.shared.open(() => {
      this.#dropHistory();
      if (!this.#isClosed) this.#account = this.#openAccount();
    });
  }

  /** Resolves when the feed changes or the signal aborts. */
  #waitForChange(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        this.#waiting.delete(wake);
        signal.removeEventListener("abort", wake);
        resolve();
      };
      this.#waiting.add(wake);
      signal.addEventListener("abort", wake);
    });
  }

  #wakeWaiters(): void {
    for (const wake of this.#waiting) wake();
  }
}
