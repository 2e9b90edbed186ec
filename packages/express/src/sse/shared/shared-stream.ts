import { type FeedEntry, SharedFeed, type SharedHistory } from "@pulsewire/client/internal";
import { HEAP_BYTES } from "@pulsewire/protocol/internal";
import type { Channels } from "../events/channels.ts";
import { type HeldBytes, holdBytes } from "../events/held-bytes.ts";
import { Gap } from "../positions/gaps.ts";
import type { Positions } from "../positions/positions.ts";
import type { FeedItem, ReaderFeed, StreamFeed } from "../reading/stream-feed.ts";
import { DroppedChannels } from "./dropped-channels.ts";
import { type CursorHistory, type FeedClient, FeedCursor } from "./feed-cursor.ts";

interface Entry extends FeedEntry {
  readonly id: string;
  readonly item: FeedItem;
  readonly channels: Channels;
  /** Counts a large buffer, which clients may still hold after it has left the history. */
  readonly held: HeldBytes | undefined;
}

export interface SharedStreamOptions {
  readonly history: SharedHistory;
  readonly channelsOf: (item: FeedItem) => Channels;
}

/** The objects of a received message, without its properties. */
const ENTRY_BYTES = 1024;

/** Places each client of a shared reader in the {@link SharedFeed}, and wakes those that a new entry is for. */
export class SharedStream implements CursorHistory {
  readonly #source: StreamFeed;
  readonly #channelsOf: SharedStreamOptions["channelsOf"];
  readonly #feed: SharedFeed<Entry>;
  readonly #cursors: Set<FeedCursor> = new Set();
  readonly #cursorsByChannel: Map<string, Set<FeedCursor>> = new Map();
  readonly #dropped: DroppedChannels;
  /** Id of the event before the first entry. */
  #idBefore: string;
  /** Whether a client at that id may have missed a gap. */
  #isGapBefore = false;
  /** Called when the last client has left. */
  onUnused: (() => void) | undefined;

  constructor(source: StreamFeed, { history, channelsOf }: SharedStreamOptions) {
    this.#source = source;
    this.#channelsOf = channelsOf;
    this.#idBefore = source.id;
    this.#dropped = new DroppedChannels(source.id);
    this.#feed = new SharedFeed<Entry>(
      {
        next: () => source.next().then((item) => item && this.#entryOf(item)),
        onAdded: (entry, number) => this.#onAdded(entry, number),
        onDropped: (entry) => this.#onDropped(entry),
        onEnded: () => {
          for (const cursor of this.#cursors) cursor.wake();
        },
      },
      history,
    );
  }

  get end(): number {
    return this.#feed.end;
  }

  get ended(): CursorHistory["ended"] {
    return this.#feed.ended;
  }

  at(number: number): Entry | undefined {
    return this.#feed.at(number);
  }

  idAt(number: number): string {
    return this.#feed.at(number)?.id ?? this.#idBefore;
  }

  /** Returns a cursor after the latest event. @param seen what the client has read, if that may be more */
  joinLatest(client: FeedClient, seen?: Positions): FeedCursor {
    return this.#add(this.end, client, seen);
  }

  /** Returns a cursor after an event, or undefined if the event is not in the history. */
  joinAfter(id: string, client: FeedClient): FeedCursor | undefined {
    const { first, end } = this.#feed;
    for (let number = end - 1; number >= first; number--) {
      if (id === this.idAt(number) && !this.#isUnmarkedGap(number)) return this.#add(number + 1, client);
    }
    return id === this.#idBefore && !this.#isGapBefore ? this.#add(first, client) : undefined;
  }

  /**
   * Returns a cursor that continues what a client has read elsewhere, or undefined if that would skip a message.
   *
   * @param passed a number before which the client is known to have had every entry
   */
  joinAt(seen: Positions, client: FeedClient, passed = -1): FeedCursor | undefined {
    const { channels } = client;
    const isComplete =
      passed >= this.#feed.first ||
      this.#isReachedBy(seen) ||
      (channels !== undefined && this.#dropped.hasSeenAll(seen, channels));
    return isComplete ? this.#add(Math.max(passed, this.#firstUnseen(seen)), client, seen) : undefined;
  }

  /** Returns a number before which another reader has had every entry, or undefined if it has not reached the history. */
  async passedBy(other: ReaderFeed): Promise<number | undefined> {
    const { first, end } = this.#feed;
    if (this.#isReachedBy(other.positions)) return first;
    // A start time cannot be compared with an id. But a reader at the end has passed every entry so far.
    return (await other.isAtEnd()) ? end : undefined;
  }

  remove(cursor: FeedCursor): void {
    if (!this.#cursors.delete(cursor)) return;
    for (const name of cursor.channels ?? []) {
      const cursors = this.#cursorsByChannel.get(name);
      cursors?.delete(cursor);
      if (cursors?.size === 0) this.#cursorsByChannel.delete(name);
    }
    if (this.#cursors.size === 0) this.onUnused?.();
  }

  close(): Promise<void> {
    this.#feed.close();
    return this.#source.close();
  }

  #isReachedBy(seen: Positions): boolean {
    return !this.#isGapBefore && seen.hasReached(this.#idBefore);
  }

  /** Whether the entry is a gap with the id of the event before it, so that a client at that id may not have seen it. */
  #isUnmarkedGap(number: number): boolean {
    return this.at(number)?.item instanceof Gap && this.idAt(number) === this.idAt(number - 1);
  }

  #firstUnseen(seen: Positions): number {
    let { first: low, end: high } = this.#feed;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if (seen.hasReached(this.idAt(middle))) low = middle + 1;
      else high = middle;
    }
    while (this.#isUnmarkedGap(low - 1)) low -= 1;
    return low;
  }

  #add(from: number, client: FeedClient, seen?: Positions): FeedCursor {
    const cursor = new FeedCursor(this, from, client, seen);
    this.#cursors.add(cursor);
    for (const name of client.channels ?? []) {
      this.#cursorsByChannel.set(name, (this.#cursorsByChannel.get(name) ?? new Set()).add(cursor));
    }
    return cursor;
  }

  #entryOf(item: FeedItem): Entry {
    const { id } = this.#source;
    const channels = this.#channelsOf(item);
    let budgetBytes = ENTRY_BYTES + id.length;
    if (item instanceof Gap) return { id, item, channels, payloadBytes: 0, held: undefined, budgetBytes };
    const { data, key, properties } = item;
    const held = holdBytes(data, () => this.#feed.dropHistory());
    budgetBytes += (held === undefined ? data.length : 0) + (key?.length ?? 0);
    for (const name in properties) budgetBytes += HEAP_BYTES.mapEntry + name.length + (properties[name]?.length ?? 0);
    for (const name of channels ?? []) budgetBytes += HEAP_BYTES.slot + HEAP_BYTES.string + name.length;
    return { id, item, channels, payloadBytes: data.length, held, budgetBytes };
  }

  #onAdded({ channels }: Entry, number: number): void {
    if (channels === undefined) for (const cursor of this.#cursors) cursor.onAdded(number);
    for (const name of channels ?? []) {
      for (const cursor of this.#cursorsByChannel.get(name) ?? []) cursor.onAdded(number);
    }
  }

  #onDropped({ id, item, channels, held }: Entry): void {
    this.#idBefore = id;
    this.#isGapBefore = item instanceof Gap;
    this.#dropped.add(id, channels, this.#isGapBefore);
    held?.release();
  }
}
