import { type Change, CLOCK, channelsOf, type Database, INVALID_ROW, isVisible, type Row } from "./database.ts";
import type { Settings } from "./settings.ts";

/** `followEvents` with or without `onSnapshot`, or a client that behaves like an `EventSource`. */
export type PageKind = "snapshots" | "messages" | "plain";

/** Checks what one page receives. */
export class PageModel {
  readonly faults: string[] = [];
  /** The page's events, for a failure's message. */
  readonly trace: string[] = [];
  readonly #kind: PageKind;
  readonly #database: Database;
  readonly #settings: Settings;
  /** For each of the page's channels, the version after which it must get every change. */
  #dueAfter = new Map<string, number>();
  /** The version of each key's last message since the last gap or snapshot. */
  readonly #received = new Map<string, number>();
  /** The version of each row that a page with snapshots shows. */
  #shown = new Map<string, number>();
  readonly #everChannels = new Set<string>();
  #connections = 0;
  #invalidGaps = 0;
  #needsSnapshot = false;
  #hasGapSinceSnapshot = false;
  /** The versions of all messages so far. */
  readonly #versions = new Set<number>();

  constructor(kind: PageKind, database: Database, settings: Settings) {
    this.#kind = kind;
    this.#database = database;
    this.#settings = settings;
  }

  get channels(): string[] {
    return [...this.#dueAfter.keys()];
  }

  /** Call before the first event of each connection, with the channels of its request. */
  onReady(channels: readonly string[]): void {
    const { version } = this.#database;
    this.trace.push(`ready with ${channels.join()} at ${version}`);
    this.#connections += 1;
    if (String(channels.toSorted()) !== String(this.channels.toSorted()))
      this.#needsSnapshot = this.#kind === "snapshots";
    this.#dueAfter = new Map(channels.map((channel) => [channel, this.#dueAfter.get(channel) ?? version]));
    for (const channel of channels) this.#everChannels.add(channel);
    for (const key of this.#received.keys()) if (!isVisible(key, channels)) this.#received.delete(key);
  }

  /** @param row null for a deletion */
  onMessage(key: string, row: Row | null): void {
    const changes = this.#database.changes.get(key) ?? [];
    const change = changes.find(({ kind, version }) => (row ? version === row.version : kind === "deletion"));
    const name = `${key}@${row?.version ?? "deletion"}`;
    this.trace.push(name);
    if (this.#needsSnapshot) this.fail(`got ${name} before the snapshot of its channels`);
    if (!isVisible(key, this.channels)) this.fail(`got ${name} of another channel`);
    if (change === undefined) this.fail(`got ${name}, which was never published`);
    const version = change?.version ?? 0;
    if (version <= (this.#received.get(key) ?? 0)) this.fail(`got ${name} twice or out of order`);
    const next = this.#nextDue(key);
    if (next !== undefined && next.version < version) this.fail(`got ${name}, but missed version ${next.version}`);
    this.#received.set(key, version);
    this.#versions.add(version);
    if (row === null) this.#shown.delete(key);
    else if (version > (this.#shown.get(key) ?? 0)) this.#shown.set(key, version);
  }

  onSnapshot([clock, ...rows]: readonly Row[]): void {
    this.trace.push(`snapshot at ${clock?.version}`);
    if (clock?.key !== CLOCK || !(clock.at instanceof Date)) this.fail("got an invalid snapshot");
    if (rows.some(({ key }) => !isVisible(key, this.channels))) this.fail("got a snapshot of another channel");
    // A page may also get one once it is 100 histories behind.
    const canResume = this.#settings.hasRetention && 100 * this.#settings.maxHistoryMessages > this.#database.version;
    // Without `ofKey`, messages have no channel, and so concern every page.
    const hasGaps = this.#ownGaps > 0 || !this.#settings.hasOfKey;
    const hasReason = this.#needsSnapshot || hasGaps || isVisible(INVALID_ROW, this.channels);
    if (canResume && !hasReason) this.fail("got a snapshot although it could resume");
    this.#needsSnapshot = false;
    this.#hasGapSinceSnapshot = false;
    this.#shown = new Map(rows.map(({ key, version }) => [key, version]));
    this.#startOver(clock?.version ?? 0);
  }

  onGap(code: string): void {
    this.trace.push(`gap ${code} at ${this.#database.version}`);
    if (this.#kind === "snapshots") {
      const hasNewer = this.#unsendable(this.channels).some(({ kind }) => kind === "newer");
      const mayLackRow = hasNewer || isVisible(INVALID_ROW, this.channels);
      if (code !== "INVALID_VALUE" || !mayLackRow) this.fail(`got the gap ${code} in place of a snapshot`);
      this.#hasGapSinceSnapshot = true;
      return;
    }
    if (code === "INVALID_VALUE") {
      const own = this.#ownGaps;
      this.#invalidGaps += 1;
      if (!this.#settings.hasOfKey) return;
      // A gap may be repeated after a reconnect.
      if (own === 0 || this.#invalidGaps >= own + this.#connections) this.fail("got another channel's gap");
      return;
    }
    if (this.#settings.hasRetention) this.fail(`got the gap ${code}, although the topic keeps every message`);
    this.#startOver(this.#database.version);
  }

  fail(fault: string): void {
    this.faults.push(fault);
    this.trace.push(`FAULT: ${fault}`);
  }

  /**
   * Returns something that the page still has to get, or undefined if it is up to date.
   *
   * @param isAllNew whether the page and every server have the new definition. Until then, a gap can replace a newer row.
   */
  lacks(isAllNew: boolean): string | undefined {
    if (this.#connections === 0) return "a connection";
    for (const key of this.#database.changes.keys()) {
      const next = this.#nextDue(key);
      if (next !== undefined) return `${key}@${next.version}`;
    }
    if (this.#kind !== "snapshots") {
      const missed = this.#unsendable(this.channels).filter(
        (each) => this.#isDue(each) && !this.#versions.has(each.version),
      );
      return missed.length > this.#invalidGaps ? `a gap for one of ${missed.map(({ key }) => key).join()}` : undefined;
    }
    if (isVisible(INVALID_ROW, this.channels) && !this.#hasGapSinceSnapshot) return `the gap for ${INVALID_ROW}`;
    const mayLackNewer = !isAllNew && this.#hasGapSinceSnapshot;
    const rows = this.#database
      .rowsOf(this.channels)
      .filter(({ key, note }) => !mayLackNewer || note === undefined || this.#shown.has(key));
    const stale = rows.find(({ key, version }) => this.#shown.get(key) !== version);
    if (stale !== undefined) return `the row ${stale.key}@${stale.version}`;
    return rows.length === this.#shown.size ? undefined : "a deletion";
  }

  get #ownGaps(): number {
    return this.#unsendable([...this.#everChannels]).length;
  }

  #startOver(version: number): void {
    this.#received.clear();
    for (const channel of this.channels) this.#dueAfter.set(channel, version);
  }

  /** Returns the change of this key that the page must not skip. */
  #nextDue(key: string): Change | undefined {
    const last = this.#received.get(key);
    return this.#database.changes
      .get(key)
      ?.find((change) => this.#isSent(change) && (last === undefined ? this.#isDue(change) : change.version > last));
  }

  #isDue({ key, version }: Change): boolean {
    return channelsOf(key).some((channel) => version > (this.#dueAfter.get(channel) ?? version));
  }

  /** A plain client cannot tell which key was deleted. */
  #isSent({ kind }: Change): boolean {
    return kind === "row" || (kind === "deletion" && this.#kind !== "plain");
  }

  /** Returns the changes that can be a gap for this page. With `filterNull`, a plain client gets deletions as `null`. */
  #unsendable(channels: readonly string[]): Change[] {
    const { hasOfKey, hasFilter } = this.#settings;
    const isGap = (change: Change): boolean => {
      if (change.kind === "newer" || change.kind === "invalid") return true;
      return hasOfKey && (change.kind === "corrupt" || (!this.#isSent(change) && !hasFilter));
    };
    const changes = [...this.#database.changes.values()].flat();
    return changes.filter((change) => isGap(change) && isVisible(change.key, channels));
  }
}
