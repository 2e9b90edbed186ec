// A non-durable subscription retains nothing, so a broker may delete messages before it has sent them.
//
// Ids cannot prove that. They do not show where a ledger ends, and they also skip markers, aborted transactions and
// filtered entries. The proof is a witness: a message that the broker has named, and then deleted without sending it.

import { MessageId, type MessageIdData, type MessageMetadata } from "@pulsewire/protocol";
import { isSegment, type Timer } from "@pulsewire/protocol/internal";
import { nextTurn } from "../../util/sleep.ts";
import { compareEntries, type EntryPosition } from "../entry-map.ts";
import type { GapReports } from "../gap-reports.ts";
import type { PartitionContext } from "../partition-context.ts";
import { GapProbes } from "./gap-probes.ts";
import { entriesUpTo, isWithinBatch, lastWholeEntry } from "./gap-rules.ts";
import type { StartPosition } from "./start-position.ts";

/** No entry for this long means that the application is slow, or that the broker has nothing to send. */
const QUIET_MS = 50;
const MAX_DELAY_MS = 10_000;
const DELAY_FACTOR = 3;
/** Older brokers can report a marker as their last message. */
const EXACT_BROKERS = /^Pulsar Server\s*[4-9]\./;

/** The parts of the receiver queue that the check uses. */
export interface CheckedQueue {
  readonly load: { readonly isFollowing: boolean } | undefined;
  hasPermits(): boolean;
  /** Resolves once the application has taken every queued message, or they were dropped. */
  untilEmpty(): Promise<void>;
}

/** Whether a partition belongs to a reader or a broadcast handler that should get every message. */
export function checksGaps({ options, history, autoAcknowledge, taker }: PartitionContext<unknown>): boolean {
  if (history === undefined || options.readsOn || options.keySharedPolicy || isSegment(options.topic)) return false;
  // Consumers that share a subscription's name also share its messages.
  return autoAcknowledge || (options.hasGeneratedName === true && taker !== undefined);
}

/** Finds the gaps of one partition, and reports each after the messages before it. A reader that keeps up sends no requests. */
export class GapCheck {
  readonly #partition: PartitionContext<unknown>;
  readonly #queue: CheckedQueue;
  readonly #probes: GapProbes;
  readonly #reports: () => GapReports;
  /** The last entry that has arrived, or the one before the start. */
  #position: EntryPosition | undefined;
  /** The end of the latest gap. */
  #reported: EntryPosition | undefined;
  /** Messages after the position. */
  #witnesses: readonly EntryPosition[] = [];
  /** A position whose ledger is closed, so that another search would find the same. */
  #searchedFrom: EntryPosition | undefined;
  /** The position at which the broker last reported an empty partition. */
  #emptyAt: EntryPosition | undefined;
  /** Whether the broker has left out an entry, or is known to have transactions. */
  #hasHiddenEntries = false;
  /** The number of commit markers that probably follow the position. */
  #markers = 0;
  /** Set from a disconnect until it is known what followed the position. */
  #isResumed = false;
  #isAttached = false;
  /** Holds back later entries. */
  #checking: Promise<void> | undefined;
  /** Invalidates the checks in progress. */
  #epoch = 0;
  #timer: Timer | undefined;
  #isTicking = false;
  #delayMs = 1;
  #trustsLastId = false;

  constructor(partition: PartitionContext<unknown>, queue: CheckedQueue, reports: () => GapReports) {
    this.#partition = partition;
    this.#queue = queue;
    this.#probes = new GapProbes(partition);
    this.#reports = reports;
  }

  onSeek(target: StartPosition): void {
    this.#reports().forget(this.#partition.source.topic);
    this.moveTo(target);
  }

  /** Call at the start and after a change of history. */
  moveTo(start: StartPosition): void {
    this.#interrupt();
    this.#position = positionBefore(start);
    this.#reported = undefined;
    this.#isResumed = false;
    this.#markers = 0;
    // Any other id may have been made up.
    const isWitness = start.kind === "id" && isWithinBatch(start.id) && !this.#partition.options.readCompacted;
    this.#witnesses = isWitness ? [start.id] : [];
  }

  /** @param start where the subscription has resumed */
  onAttached(start: StartPosition): void {
    const arrived = this.#position;
    const resumed = positionBefore(start);
    this.#isAttached = true;
    this.#trustsLastId = EXACT_BROKERS.test(this.#partition.connection?.serverVersion ?? "");
    this.#position = this.#reported && !isAfter(resumed, this.#reported) ? this.#reported : resumed;
    // A worker drops its prefetched messages at a disconnect.
    if (arrived !== undefined && this.#isResumed && !this.#hasHiddenEntries) this.#addWitness(arrived);
    this.#delayMs = 1;
    if (this.#isWaitingForEntry) this.#schedule(this.#queue.hasPermits() ? QUIET_MS : 1);
  }

  /** @param isSeeking whether a seek caused the disconnect */
  onDetached(isSeeking: boolean): void {
    this.#interrupt();
    this.#isAttached = false;
    this.#isResumed ||= !isSeeking;
  }

  /** Call before decoding an entry. If this returns a promise, call it again after that. Never rejects. */
  beforeEntry({ ledgerId: ledger, entryId: entry }: MessageIdData): Promise<void> | undefined {
    if (this.#checking !== undefined) return this.#checking;
    const position = this.#position;
    const next = { ledger, entry };
    if (position !== undefined) {
      if (!isAfter(next, position)) return undefined;
      const isSameLedger = ledger === position.ledger;
      if (!isSameLedger || Number(entry) !== Number(position.entry) + 1) {
        const mayBeGap =
          this.#isResumed || (!isSameLedger && (this.#isStrict || this.#witnesses.some((each) => isAfter(next, each))));
        if (mayBeGap) return this.#hold(this.#checkJump(position, next));
        this.#hasHiddenEntries ||= isSameLedger;
      }
    }
    this.#advance(next);
    return undefined;
  }

  onMetadata({ txnidLeastBits }: MessageMetadata): void {
    this.#markers = txnidLeastBits === undefined ? 0 : 1;
    this.#hasHiddenEntries ||= txnidLeastBits !== undefined;
  }

  /** Call after each frame. */
  onFrame(): void {
    if (this.#timer !== undefined || this.#isTicking || !this.#needsWitness) return;
    // The broker may have stored a whole burst, and can delete it at any moment.
    if (this.#delayMs === 1 && this.#witnesses.length === 0) void this.#tick(1, false);
    else this.#schedule(this.#delayMs);
  }

  /** Call when the broker gets permits. */
  onFlow(): void {
    if (this.#witnesses.length > 0) this.#schedule(QUIET_MS);
  }

  /** Call when the broker reports no last message. A compaction may have replaced unread ones. */
  onEmpty(): void {
    if (!this.#isStrict) return;
    this.#isResumed ||= this.#position !== this.#emptyAt;
    this.#emptyAt = this.#position;
  }

  /** Looks for a gap that no message follows. Never rejects. */
  async checkEnd(): Promise<void> {
    const position = this.#position;
    if (this.#checking !== undefined || !this.#isWaitingForEntry || position === undefined) return this.#checking;
    const epoch = this.#epoch;
    const found = await this.#probes.deletedEnd(position).catch(() => undefined);
    if (found === undefined || epoch !== this.#epoch || position !== this.#position || this.#checking !== undefined)
      return this.#checking;
    const { end, isDeleted } = found;
    const isProven = isDeleted && this.#witnesses.some((each) => !isAfter(each, end));
    const isSkipped = this.#isStrict ? isAfter(end, position) : entriesUpTo(position, end) > this.#markers;
    if (isProven || (isDeleted && isSkipped && this.#isResumed)) await this.#hold(this.#reportGap(end, isProven));
    else if (isDeleted || !isAfter(end, position)) this.#isResumed = false;
  }

  /** A table view of a compacted topic can read again whatever it may have missed. */
  get #canReload(): boolean {
    return this.#queue.load !== undefined;
  }

  /** A table view that reads the originals reloads at any doubt. */
  get #isStrict(): boolean {
    return this.#queue.load?.isFollowing === true;
  }

  get #isWaitingForEntry(): boolean {
    return this.#witnesses.length > 0 || this.#isResumed;
  }

  /** Compaction removes messages on purpose, so a compacted read has no witnesses. */
  get #needsWitness(): boolean {
    if (this.#queue.hasPermits() || this.#partition.options.readCompacted) return false;
    return !this.#witnesses.some(({ ledger }) => ledger === this.#position?.ledger);
  }

  /** The last id may also be that of a filtered entry, or of a message that a compaction replaces. */
  get #isLastIdWitness(): boolean {
    return this.#trustsLastId && !this.#hasHiddenEntries && !this.#partition.options.readCompacted;
  }

  #advance(to: EntryPosition): void {
    this.#position = to;
    this.#isResumed = false;
    if (this.#witnesses[0] !== undefined && !isAfter(this.#witnesses[0], to))
      this.#witnesses = this.#witnesses.filter((each) => isAfter(each, to));
  }

  /** Keeps the last witness of each ledger. Returns whether this one is new. */
  #addWitness(found: EntryPosition): boolean {
    const { ledger } = found;
    if (!isAfter(found, this.#witnesses.find((each) => each.ledger === ledger) ?? this.#position)) return false;
    this.#witnesses = [...this.#witnesses.filter((each) => each.ledger !== ledger), found].sort(compareEntries);
    return true;
  }

  async #checkJump(position: EntryPosition, next: EntryPosition): Promise<void> {
    const epoch = this.#epoch;
    const end = { ledger: next.ledger, entry: Number(next.entry) - 1 };
    const witness = this.#witnesses.find(({ ledger }) => ledger < next.ledger);
    // A stored witness was skipped on purpose, as by a TTL. If the broker does not say, it is still missing.
    const isProven = witness !== undefined && !(await this.#probes.isStored(witness).catch(() => false));
    const isSuspected = !isProven && (await this.#hasSkipped(position, end).catch(() => this.#canReload));
    if (epoch !== this.#epoch) return;
    if (isProven || isSuspected) await this.#reportGap(end, isProven);
    else this.#advance(end);
  }

  /** Whether entries may have disappeared. They need not have been messages. */
  async #hasSkipped(position: EntryPosition, end: EntryPosition): Promise<boolean> {
    // Brokers delete whole ledgers from the start, so nothing is missing while they store the position's.
    // Apache Pulsar 4.0 also skips the compacted messages of deleted ledgers when a read resumes in one.
    if (this.#canReload && position.ledger !== end.ledger) {
      if (isAfter(await this.#probes.cursorAt(MessageId.earliest), position)) return true;
      if (this.#isStrict) return false;
    }
    if (!this.#isResumed) return false;
    // A compaction also removes the tombstones that the reader has yet to see.
    if (this.#partition.options.readCompacted && entriesUpTo(position, end) > this.#markers) return true;
    if (position.ledger === end.ledger) return false;
    return entriesUpTo(position, await this.#probes.cursorAt(position)) > this.#markers;
  }

  async #reportGap(end: EntryPosition, isProven: boolean): Promise<void> {
    const epoch = this.#epoch;
    await this.#queue.untilEmpty();
    // The application gets the last of those messages first.
    await nextTurn();
    if (epoch !== this.#epoch) return;
    this.#advance(end);
    this.#reported = end;
    const { topic, partitionIndex } = this.#partition.source;
    const resumesAfter = new MessageId(end.ledger, end.entry, partitionIndex, -1, 0, undefined, topic);
    const detail = isProven
      ? "The broker deleted messages before they were read."
      : "The broker deleted entries during a disconnect, so messages may be missing.";
    this.#reports().report({ code: "EXPIRED", detail, topic, resumesAfter, isProven });
  }

  #hold(check: Promise<void>): Promise<void> {
    const checking = check.finally(() => {
      if (this.#checking === checking) this.#checking = undefined;
    });
    this.#checking = checking;
    return checking;
  }

  #interrupt(): void {
    this.#epoch += 1;
    this.#checking = undefined;
    this.#partition.clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #schedule(delayMs: number): void {
    const { clock } = this.#partition;
    if (!this.#isAttached) return;
    const position = this.#position;
    clock.clearTimeout(this.#timer);
    this.#timer = clock.setTimeout(() => {
      this.#timer = undefined;
      if (!this.#isTicking) void this.#tick(delayMs, position === this.#position);
    }, delayMs);
  }

  /** @param isQuiet whether no entry has arrived during the delay */
  async #tick(delayMs: number, isQuiet: boolean): Promise<void> {
    const longerMs = Math.min(MAX_DELAY_MS, DELAY_FACTOR * delayMs);
    this.#isTicking = true;
    // The end of a deleted ledger is only known until the next message is stored.
    if (this.#isResumed && this.#needsWitness && delayMs === 1) await this.checkEnd();
    if (this.#needsWitness) {
      const isFound = await this.#findWitness(isQuiet && delayMs >= QUIET_MS).catch(() => false);
      // A slow reader that is at the end of its topic should not ask several times for each message.
      this.#delayMs = isFound ? 1 : Math.min(longerMs, 2 * QUIET_MS);
    } else if (isQuiet && this.#queue.hasPermits()) await this.checkEnd();
    this.#isTicking = false;
    if (this.#timer !== undefined) return;
    if (this.#needsWitness) this.#schedule(isQuiet ? longerMs : this.#delayMs);
    else if (this.#isWaitingForEntry && this.#queue.hasPermits()) this.#schedule(Math.max(QUIET_MS, longerMs));
  }

  /** @param isStalled whether the reader is slow enough to be worth a temporary subscription */
  async #findWitness(isStalled: boolean): Promise<boolean> {
    const epoch = this.#epoch;
    const add = (found: EntryPosition): boolean => epoch === this.#epoch && this.#addWitness(found);
    if (!isStalled && (!this.#isLastIdWitness || this.#witnesses.length > 0)) return false;
    const last = await this.#probes.lastMessage();
    const position = this.#position;
    if (position === undefined || !isAfter(last, position)) return false;
    const isNew = this.#isLastIdWitness && add(last);
    if (!isStalled || !this.#needsWitness || position === this.#searchedFrom) return isNew;
    const found = await this.#probes.messagesAfter(position, last);
    if (last.ledger !== position.ledger) this.#searchedFrom = position;
    return found.filter(add).length > 0 || isNew;
  }
}

function isAfter(entry: EntryPosition | undefined, other: EntryPosition | undefined): boolean {
  return entry !== undefined && other !== undefined && compareEntries(entry, other) > 0;
}

function positionBefore(start: StartPosition): EntryPosition | undefined {
  return start.kind === "id" ? lastWholeEntry(start.id, start.isInclusive) : undefined;
}
