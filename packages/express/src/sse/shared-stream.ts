import { type FeedEntry, SharedFeed, type SharedHistory } from "@pulsewire/client/internal";
import { HEAP_BYTES } from "@pulsewire/protocol";
import { Gap } from "./gaps.ts";
import { type HeldBytes, holdBytes } from "./held-bytes.ts";
import type { Positions } from "./positions.ts";
import type { FeedItem, ReaderFeed, StreamFeed } from "./stream-feed.ts";

interface Entry extends FeedEntry {
  readonly id: string;
  readonly item: FeedItem;
  /** Counts a large buffer, which clients may still hold after it has left the history. */
  readonly held: HeldBytes | undefined;
}

/** The objects of a received message, without its properties. */
const ENTRY_BYTES = 1024;

/** Thrown when a client's next message has been evicted. */
export const FELL_BEHIND: unique symbol = Symbol("fell behind");

/** Places each client of a shared route in the {@link SharedFeed}, by its event id. */
export class SharedStream {
  readonly #source: StreamFeed;
  readonly #feed: SharedFeed<Entry>;
  /** Id of the event before the first entry. */
  #idBefore: string;
  /** Whether a client at that id may have missed a gap. */
  #isGapBefore = false;

  constructor(source: StreamFeed, history: SharedHistory) {
    this.#source = source;
    this.#idBefore = source.id;
    const next = (): Promise<Entry | undefined> => source.next().then((item) => item && this.#entryOf(item));
    this.#feed = new SharedFeed({ next, onDropped: (entry) => this.#onDropped(entry) }, history);
  }

  get acceptsClients(): boolean {
    return this.#feed.ended === undefined;
  }

  /** Returns a cursor after the latest event. @param signal aborts this client's reads */
  joinLatest(signal: AbortSignal): StreamFeed {
    const { end } = this.#feed;
    return this.#cursor(end, this.#idAt(end - 1), signal);
  }

  /** Returns a cursor after an event, or undefined if the event is not in the history. */
  joinAfter(id: string, signal: AbortSignal): StreamFeed | undefined {
    const feed = this.#feed;
    for (let number = feed.end - 1; number >= feed.first; number--) {
      // If a gap has the id of the event before it, the client may not have seen it.
      const isUnseenGap = feed.at(number)?.item instanceof Gap && id === this.#idAt(number - 1);
      if (id === this.#idAt(number) && !isUnseenGap) return this.#cursor(number + 1, id, signal);
    }
    return id === this.#idBefore && !this.#isGapBefore ? this.#cursor(feed.first, id, signal) : undefined;
  }

  /** Returns a cursor that continues a dedicated reader, or undefined if that has not reached the history. */
  async takeOver(own: ReaderFeed, signal: AbortSignal): Promise<StreamFeed | undefined> {
    const { first, end } = this.#feed;
    if (!this.#isGapBefore && own.positions.hasReached(this.#idBefore))
      return this.#cursor(first, own.id, signal, own.positions);
    // A start time cannot be compared with an id. But a reader at the end has passed every entry so far.
    return (await own.isAtEnd()) ? this.#cursor(end, own.id, signal, own.positions) : undefined;
  }

  close(): Promise<void> {
    this.#feed.close();
    return this.#source.close();
  }

  #idAt(number: number): string {
    return this.#feed.at(number)?.id ?? this.#idBefore;
  }

  /** @param seen what the client has already read. Two readers may interleave partitions differently. */
  #cursor(from: number, id: string, signal: AbortSignal, seen?: Positions): StreamFeed {
    const feed = this.#feed;
    const cursor = { number: from, id, seen };
    return {
      get id() {
        return cursor.id;
      },
      next: async () => {
        for (;;) {
          signal.throwIfAborted();
          if (cursor.number < feed.first) throw FELL_BEHIND;
          const entry = feed.at(cursor.number);
          if (entry !== undefined) {
            cursor.number += 1;
            if (cursor.seen !== undefined && !this.#advance(cursor.seen, entry, cursor.number)) continue;
            cursor.id = cursor.seen?.toString() ?? entry.id;
            if (cursor.id === entry.id) cursor.seen = undefined;
            return entry.item;
          }
          if (feed.ended?.error !== undefined) throw feed.ended.error;
          if (feed.ended !== undefined) return undefined;
          await this.#waitForChange(signal);
        }
      },
      close: () => Promise.resolve(),
    };
  }

  /** Moves a client past an entry. Returns false if its own reader has already covered that. */
  #advance(seen: Positions, { item }: Entry, nextNumber: number): boolean {
    if (!(item instanceof Gap)) return seen.advance(item);
    if (item.code !== "EXPIRED") return true;
    let number = nextNumber;
    while (this.#feed.at(number)?.item instanceof Gap) number += 1;
    const next = this.#feed.at(number);
    return next === undefined || !seen.hasReached(next.id);
  }

  #entryOf(item: FeedItem): Entry {
    const { id } = this.#source;
    let budgetBytes = ENTRY_BYTES + id.length;
    if (item instanceof Gap) return { id, item, payloadBytes: 0, held: undefined, budgetBytes };
    const { data, key, properties } = item;
    const held = holdBytes(data, () => this.#feed.dropHistory());
    budgetBytes += (held === undefined ? data.length : 0) + (key?.length ?? 0);
    for (const name in properties) budgetBytes += HEAP_BYTES.mapEntry + name.length + (properties[name]?.length ?? 0);
    return { id, item, payloadBytes: data.length, held, budgetBytes };
  }

  #onDropped({ id, item, held }: Entry): void {
    this.#idBefore = id;
    this.#isGapBefore = item instanceof Gap;
    held?.release();
  }

  /** Resolves when the feed changes or the signal aborts. */
  #waitForChange(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        this.#feed.stopWaiting(wake);
        signal.removeEventListener("abort", wake);
        resolve();
      };
      this.#feed.wait(wake);
      signal.addEventListener("abort", wake);
    });
  }
}
