import { NO_CHANNEL } from "../events/channels.ts";
import type { StreamStart } from "../reading/open-reader.ts";
import type { FeedItem, StreamFeed } from "../reading/stream-feed.ts";
import { GrowingPause } from "./growing-pause.ts";

/** Ends the id of a page that is owed a gap. It has the form of a position in an unknown topic. */
const OWES_GAP = "_0000000001~0.e";

/**
 * The feed of a page with channels, but without snapshots. A message without a channel is a gap for every page, and each
 * then reloads its state. So one gap stands for all such messages of a pause, while other messages continue.
 */
export class PacedGapsFeed implements StreamFeed {
  readonly #source: StreamFeed;
  readonly #pause: GrowingPause = new GrowingPause();
  #gap: "none" | "waiting" | "due" = "none";
  #timer: NodeJS.Timeout | undefined;
  #wake: (() => void) | undefined;
  /** A read that the gap may overtake. */
  #reading: Promise<FeedItem | undefined> | undefined;

  private constructor(source: StreamFeed, owesGap: boolean) {
    this.#source = source;
    if (owesGap) this.scheduleGap();
  }

  static async open(
    start: StreamStart,
    openSource: (start: StreamStart) => Promise<StreamFeed>,
  ): Promise<PacedGapsFeed> {
    const owesGap = start.kind === "resume" && start.id.endsWith(OWES_GAP);
    const source = await openSource(owesGap ? { ...start, id: start.id.slice(0, -OWES_GAP.length) } : start);
    return new PacedGapsFeed(source, owesGap);
  }

  get id(): string {
    return this.#source.id + (this.#gap === "none" ? "" : OWES_GAP);
  }

  /** Also true while nobody awaits an overtaken read, because the id may then include its message. */
  get isAtGap(): boolean {
    return this.#source.isAtGap === true || (this.#reading !== undefined && this.#wake === undefined);
  }

  /** Call in place of sending the gap for a message without a channel. */
  scheduleGap(): void {
    if (this.#gap !== "none") return;
    const waitMs = this.#pause.take();
    this.#gap = waitMs === 0 ? "due" : "waiting";
    if (waitMs === 0) return;
    this.#timer = setTimeout(() => {
      this.#gap = "due";
      this.#wake?.();
    }, waitMs);
  }

  whenReady(): Promise<void> | undefined {
    return this.#isPlain ? this.#source.whenReady?.() : undefined;
  }

  next(): Promise<FeedItem | undefined> {
    return this.#isPlain ? this.#source.next() : this.#nextOrGap();
  }

  close(): Promise<void> {
    clearTimeout(this.#timer);
    return this.#source.close();
  }

  get #isPlain(): boolean {
    return this.#gap === "none" && this.#reading === undefined;
  }

  async #nextOrGap(): Promise<FeedItem | undefined> {
    if (this.#gap !== "due") {
      this.#reading ??= this.#source.next();
      const woken = new Promise<undefined>((resolve) => {
        this.#wake = () => resolve(undefined);
      });
      const item = await Promise.race([this.#reading, woken]);
      this.#wake = undefined;
      // The gap also comes before the end of the topic, after which the page does not reconnect.
      if (item !== undefined || this.#gap === "none") {
        this.#reading = undefined;
        return item;
      }
    }
    this.#gap = "none";
    return NO_CHANNEL;
  }
}
