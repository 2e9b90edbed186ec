import { createHash } from "node:crypto";
import { isPersistent } from "../../broker/topic-name.ts";
import type { StreamStart } from "../reading/open-reader.ts";
import type { FeedItem, StreamFeed } from "../reading/stream-feed.ts";
import type { SwitchingFeed } from "../shared/switching-feed.ts";
import { GrowingPause } from "./growing-pause.ts";
import type { Page, Snapshot, Snapshots } from "./snapshots.ts";

/** The feed of a page that gets snapshots. It has no position while one is due, so the page cannot resume without it. */
export class SnapshotFeed implements StreamFeed<FeedItem | Snapshot> {
  readonly #source: SwitchingFeed;
  readonly #page: Page;
  readonly #snapshots: Snapshots;
  readonly #suffix: string;
  #isDue: boolean;
  /** A page that lacks a row or a message must not resume, because its next server may accept that value. */
  #isComplete = true;
  readonly #pause: GrowingPause = new GrowingPause();
  /** Set while a snapshot waits for the end of the pause. */
  #timer: NodeJS.Timeout | undefined;

  private constructor(source: SwitchingFeed, page: Page, snapshots: Snapshots, suffix: string, isDue: boolean) {
    this.#source = source;
    this.#page = page;
    this.#snapshots = snapshots;
    this.#suffix = suffix;
    this.#isDue = isDue || source.isAtGap;
  }

  /** Resumes only a page whose state is from a snapshot of the same topics and channels. */
  static async open(
    start: StreamStart,
    page: Page,
    snapshots: Snapshots,
    openSource: (start: StreamStart) => Promise<SwitchingFeed>,
  ): Promise<SnapshotFeed> {
    const suffix = suffixOf(page);
    const canResume = start.kind === "resume" && start.id.endsWith(suffix) && page.topics.every(isPersistent);
    const source = await openSource(
      canResume
        ? { kind: "resume", id: start.id.slice(0, -suffix.length), from: "latest" }
        : { kind: "from", from: "latest" },
    );
    return new SnapshotFeed(source, page, snapshots, suffix, !canResume);
  }

  get id(): string {
    return this.#isDue ? "" : this.#source.id + (this.#isComplete ? this.#suffix : "");
  }

  get isAtGap(): boolean {
    return this.#isDue || this.#source.isAtGap;
  }

  /** Makes a new snapshot the next item. Call in place of sending a gap. */
  requireSnapshot(): void {
    this.#isDue = true;
  }

  /** Like `requireSnapshot`, but limits the queries that a run of bad messages causes. Messages continue meanwhile. */
  scheduleSnapshot(): void {
    this.#isComplete = false;
    if (this.#timer !== undefined) return;
    const waitMs = this.#pause.take();
    if (waitMs > 0) this.#timer = setTimeout(() => this.#source.interrupt(), waitMs);
    else this.requireSnapshot();
  }

  whenReady(): Promise<void> | undefined {
    return this.#isDue ? undefined : this.#source.whenReady();
  }

  next(): Promise<FeedItem | Snapshot | undefined> {
    if (this.#isDue) return this.#load();
    const next = this.#source.next();
    // A page does not reconnect after the end of its topic.
    return this.#timer === undefined ? next : next.then<FeedItem | Snapshot>((item) => item ?? this.#load());
  }

  close(): Promise<void> {
    clearTimeout(this.#timer);
    return this.#source.close();
  }

  async #load(): Promise<Snapshot> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const snapshot = await this.#snapshots.load(this.#page, () => this.#source.restart());
    this.#isDue = false;
    this.#isComplete = snapshot.invalidRows === 0;
    return snapshot;
  }
}

/** Has the form of a position in an unknown topic, which a route without snapshots ignores. */
function suffixOf({ topics, channels = [] }: Page): string {
  return `_${createHash("sha256")
    .update(JSON.stringify([topics, channels]))
    .digest("hex")
    .slice(0, 10)}~0.e`;
}
