import type { MessageIdData } from "@pulsewire/protocol";
import type { Timer } from "@pulsewire/protocol/internal";
import { compareEntries, type EntryPosition } from "../entry-map.ts";
import type { PartitionContext } from "../partition-context.ts";
import type { ChunkedMessage, ChunkPolicy, IncompleteMessage, Overdue, Progress } from "./chunk-policy.ts";

const SEALED_EXPIRY_MS = 1000;

const STALL_PERIOD_MS = 2000;

/** Lets a message that its producer abandoned expire in the end. */
const MAX_STALL_RELEASES = 4;

/** The state of the consumer's receiver queue. */
export interface ReceiverState {
  /** The last entry that the consumer has decoded. */
  readonly lastDecoded: () => MessageIdData | undefined;
  /** Whether the broker may send more, and nothing waits to be decoded. */
  readonly hasPermits: () => boolean;
}

type OnOverdue = (message: IncompleteMessage, overdue: Overdue, acknowledged?: EntryPosition) => void;

/**
 * Finds the messages whose next chunk is late, and asks the broker whether it can still arrive. On a quiet topic with
 * other unacknowledged entries, abandoned chunks can stay until more messages arrive.
 */
export class ChunkTimeouts {
  readonly #partition: PartitionContext<unknown>;
  readonly #receiver: ReceiverState;
  readonly #policy: ChunkPolicy;
  readonly #incomplete: ReadonlyMap<string, IncompleteMessage>;
  readonly #released: ReadonlyMap<string, ChunkedMessage>;
  readonly #onOverdue: OnOverdue;
  #expireMs: number;
  #expiryTimer: Timer | undefined;
  #stallTimer: Timer | undefined;
  #idlePeriods = 0;

  constructor(
    partition: PartitionContext<unknown>,
    receiver: ReceiverState,
    policy: ChunkPolicy,
    records: { incomplete: ReadonlyMap<string, IncompleteMessage>; released: ReadonlyMap<string, ChunkedMessage> },
    onOverdue: OnOverdue,
  ) {
    this.#partition = partition;
    this.#receiver = receiver;
    this.#policy = policy;
    this.#incomplete = records.incomplete;
    this.#released = records.released;
    this.#onOverdue = onOverdue;
    this.#expireMs = partition.options.expireTimeOfIncompleteChunkedMessageMs;
  }

  /** Call when a message starts to wait for a chunk. */
  watch(): void {
    if (this.#policy.canStall && this.#partition.isPersistent) this.#watchStalls();
    this.#watchExpiry();
  }

  /** Call when no more chunks can be published. Incomplete messages then expire as soon as everything is read. */
  onSealed(): void {
    if (this.#expireMs === SEALED_EXPIRY_MS) return;
    this.#expireMs = SEALED_EXPIRY_MS;
    this.#partition.clock.clearTimeout(this.#expiryTimer);
    this.#expiryTimer = undefined;
    this.#watchExpiry();
  }

  clear(): void {
    for (const timer of [this.#expiryTimer, this.#stallTimer]) this.#partition.clock.clearTimeout(timer);
    this.#expiryTimer = undefined;
    this.#stallTimer = undefined;
    this.#idlePeriods = 0;
  }

  get #progress(): Progress[] {
    return Array.from(this.#incomplete.values(), ({ progress }) => progress);
  }

  #watchExpiry(): void {
    const { clock } = this.#partition;
    if (this.#expiryTimer !== undefined || this.#expireMs === 0 || this.#incomplete.size === 0) return;
    this.#expiryTimer = clock.setTimeout(() => {
      this.#expiryTimer = undefined;
      this.#checkExpiry().catch(() => {});
      for (const message of this.#incomplete.values()) {
        if (clock.monotonicNow() - message.progress.receivedAtMs < this.#expireMs) continue;
        message.progress.isOverdue = true;
        this.#onOverdue(message, "unchecked");
      }
      this.#watchExpiry();
    }, this.#expireMs);
  }

  /** No further chunk will arrive if the backlog holds nothing else, or the consumer has read past where it could be. */
  async #checkExpiry(): Promise<void> {
    const overdue = new Set(this.#progress.filter(({ isOverdue }) => isOverdue));
    if (overdue.size === 0 || !this.#partition.isPersistent) return;
    const [heldBefore, decodedBefore] = [this.#heldChunks, this.#receiver.lastDecoded()];
    const [stats, answer] = await Promise.all([this.#partition.fetchStats(), this.#partition.fetchLastMessageId()]);
    const decoded = this.#receiver.lastDecoded();
    if (decoded === undefined) return;
    const acknowledged = answer.consumerMarkDeletePosition && toPosition(answer.consumerMarkDeletePosition);
    const otherEntries = stats.msgBacklog - Math.min(heldBefore, this.#heldChunks);
    const end = toPosition(answer.lastMessageId);
    const isIdle = decoded === decodedBefore;
    const isAllKnown = otherEntries === 0 || (isIdle && otherEntries === this.#releasedAfter(acknowledged));
    for (const message of this.#incomplete.values()) {
      const { progress } = message;
      if (!overdue.has(progress)) continue;
      const isFirstCheck = !progress.isChecked;
      progress.isChecked = true;
      // Apache Pulsar 5 can report a last message before one that it has delivered, and so before the missing chunks.
      // An outdated id that the consumer has not yet passed cannot be detected, and may expire a complete message.
      if ([progress.last, toPosition(decodedBefore ?? decoded)].every((read) => compareEntries(end, read) >= 0)) {
        progress.topicEnd ??= end;
        progress.hiddenEntries ??= Math.max(0, otherEntries);
      }
      const { topicEnd, hiddenEntries = 0 } = progress;
      const hasReadPast = topicEnd !== undefined && entriesPast(topicEnd, toPosition(decoded)) >= hiddenEntries;
      if (isAllKnown || hasReadPast) {
        this.#onOverdue(message, "abandoned", acknowledged);
      } else if (!isFirstCheck) this.#onOverdue(message, "withheld");
    }
  }

  get #heldChunks(): number {
    let count = 0;
    for (const { nextChunkId, early } of this.#progress) {
      count += nextChunkId + [...early.values()].filter((chunkId) => chunkId >= nextChunkId).length;
    }
    return count;
  }

  /** Counts released chunks that are certainly in the backlog. On a shared subscription, another consumer may have taken them. */
  #releasedAfter(acknowledged: EntryPosition | undefined): number {
    if (acknowledged === undefined || this.#policy.redeliversChunks) return 0;
    const ids = [...this.#released.values()].flatMap(({ released = [] }) => released);
    return ids.filter((id) => compareEntries(id, acknowledged) > 0).length;
  }

  /**
   * Restarts a Shared subscription that is stalled on a chunk. If a consumer runs out of permits in the middle of a
   * message, Apache Pulsar can forget which consumer it belongs to (apache/pulsar#25620). It then dispatches nothing until
   * the first chunk is redelivered. A slow producer looks the same, so the wait doubles after each release.
   */
  #watchStalls(): void {
    if (this.#stallTimer !== undefined) return;
    const isIdle = this.#idleFromNow();
    this.#stallTimer = this.#partition.clock.setTimeout(() => {
      this.#stallTimer = undefined;
      this.#idlePeriods = isIdle() ? this.#idlePeriods + 1 : 0;
      if (this.#stalledAfter(this.#idlePeriods).length > 0) this.#checkStalls().catch(() => {});
      if (this.#stalledAfter(Number.POSITIVE_INFINITY).length > 0) this.#watchStalls();
    }, STALL_PERIOD_MS);
  }

  /** Returns a test of whether the broker could have sent an entry since now, and has not. */
  #idleFromNow(): () => boolean {
    const { lastDecoded, hasPermits } = this.#receiver;
    const [decoded, hadPermits] = [lastDecoded(), hasPermits()];
    return () => hadPermits && hasPermits() && lastDecoded() === decoded;
  }

  #stalledAfter(idlePeriods: number): IncompleteMessage[] {
    return [...this.#incomplete.values()].filter(({ releases, progress }) => {
      const times = releases?.get(progress.first.toString()) ?? 0;
      return times < MAX_STALL_RELEASES && idlePeriods >= 2 ** times;
    });
  }

  /** Reports the stalled messages whose next chunk may be in the backlog. */
  async #checkStalls(): Promise<void> {
    const isIdle = this.#idleFromNow();
    const [stats, answer] = await Promise.all([this.#partition.fetchStats(), this.#partition.fetchLastMessageId()]);
    const heldChunks = this.#progress.reduce((sum, { nextChunkId }) => sum + nextChunkId, 0);
    if (!isIdle() || stats.msgBacklog <= heldChunks) return;
    const end = toPosition(answer.lastMessageId);
    for (const message of this.#stalledAfter(this.#idlePeriods)) {
      // A `chunksDiscarded` listener may have dropped the later messages.
      if (!this.#incomplete.has(message.uuid)) continue;
      // An end before a delivered chunk is outdated, so more chunks may follow it.
      if (compareEntries(message.progress.last, end) !== 0) this.#onOverdue(message, "stalled");
    }
  }
}

function toPosition({ ledgerId, entryId }: MessageIdData): EntryPosition {
  return { ledger: ledgerId, entry: entryId };
}

/** Returns a lower bound on the number of entries from `start` to `end`, or a negative number if `end` is earlier. */
function entriesPast(start: EntryPosition, end: EntryPosition): number {
  if (end.ledger === start.ledger) return Number(BigInt(end.entry) - BigInt(start.entry));
  return end.ledger > start.ledger ? Number(end.entry) + 1 : -1;
}
