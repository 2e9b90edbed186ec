import { type Clock, Deferred } from "@pulsewire/protocol/internal";
import type { CallTimes } from "./calls/call-times.ts";
import type { HeldEntry } from "./jobs/held-entry.ts";
import type { HeldMessages } from "./jobs/held-messages.ts";
import { type Call, type Job, type Jobs, receivedEntryOf } from "./jobs/job.ts";
import type { Lanes } from "./jobs/lanes.ts";
import { PartialBatches } from "./jobs/partial-batches.ts";
import { type HandlingPlan, retriesKeepSlots } from "./plan/handling-plan.ts";
import type { Services } from "./services.ts";
import type { Workload } from "./workload.ts";

/**
 * A call only starts if the time left is this many times its expected duration, so that the close timeout seldom
 * interrupts one.
 */
const MARGIN = 1.25;

/**
 * From this many withheld acknowledgements, a close also runs a failed message's last attempt. They show that the
 * handler works, and leaving the failed message would repeat all their messages.
 */
const MANY_WITHHELD = 100;

/**
 * How long a close with `ordering` waits idly for retries, in total. No other instance gets the keys or partitions
 * meanwhile.
 */
const MAX_IDLE_MS = 2000;

/**
 * The longest wait for a broker to show whether it redelivers batches whole. If the broker confirms batch index
 * acknowledgement within this time, the rest of a batch is left to the next instance.
 */
const MAX_ASK_MS = 1000;

/**
 * Decides which jobs a closing scheduler still runs. It finishes the producer's batches that it has started, if leaving
 * them to the broker would repeat their finished messages.
 */
export class Drain {
  readonly ended: Deferred<void> = new Deferred();
  /** Whether a drain was requested with a timeout of 0. */
  isForced = false;
  readonly #plan: HandlingPlan;
  readonly #clock: Clock;
  readonly #perSecond: number;
  readonly #lanes: Lanes;
  readonly #held: HeldMessages;
  readonly #times: CallTimes;
  readonly #calls: readonly Call[];
  readonly #batches: PartialBatches;
  /** Ready calls that the close does not need to run. A later message with their key can make them necessary. */
  readonly #parked: Jobs[] = [];
  readonly #ranks: Map<HeldEntry, number> = new Map();
  #deadlineMs = Number.POSITIVE_INFINITY;
  #idleMs = 0;
  #idleUntilMs = 0;

  constructor(
    plan: HandlingPlan,
    { clock, rate }: Services,
    { lanes, held, times, calls }: Workload,
    advance: () => void,
  ) {
    this.#plan = plan;
    this.#clock = clock;
    this.#perSecond = rate?.perSecond ?? Number.POSITIVE_INFINITY;
    this.#lanes = lanes;
    this.#held = held;
    this.#times = times;
    this.#calls = calls;
    this.#batches = new PartialBatches(clock, advance);
  }

  /** Sets the deadline, unless it is already earlier. */
  limitTo(timeoutMs: number): void {
    this.#deadlineMs = Math.min(this.#deadlineMs, this.#clock.monotonicNow() + timeoutMs);
  }

  /** Whether a call that is due at `dueAtMs`, and `entryMs` of work on its entry, can end before the deadline. */
  hasTime(dueAtMs: number = Number.NEGATIVE_INFINITY, entryMs: number = 0): boolean {
    const neededMs = Math.max(MARGIN * this.#times.nextMs, entryMs);
    return Math.max(dueAtMs, this.#clock.monotonicNow()) + neededMs < this.#deadlineMs;
  }

  /** Whether a wait of this length still leaves time for a call. */
  canWait(waitMs: number): boolean {
    return this.hasTime(this.#clock.monotonicNow() + waitMs);
  }

  /** Whether to take more of the entry's messages. */
  continues(entry: HeldEntry | undefined): boolean {
    if (entry?.isUnderWay !== true || this.#repeatsIfLeft(entry) !== true) return false;
    return !(retriesKeepSlots(this.#plan) && entry.jobs.some(this.#waitsForSkippedCall));
  }

  /** Whether the rest of the entry is left to the broker, because that repeats nothing. */
  leaves(entry: HeldEntry): boolean {
    return this.#repeatsIfLeft(entry) === false;
  }

  /** Whether leaving the entry unfinished may repeat finished messages. Undefined until the broker has answered. */
  #repeatsIfLeft(entry: HeldEntry): boolean | undefined {
    const leftMs = this.#deadlineMs - this.#clock.monotonicNow();
    if (entry.batchSize <= 1 || leftMs <= 0) return true;
    // On any broker, withheld acknowledgements are only sent once the batches before them are finished.
    const isWithholding = this.#held.withheldAcks > 0 || this.#calls.some(({ jobs }) => jobs[0].entry.blockers > 0);
    if (isWithholding && entry.blocked !== undefined) return true;
    return this.#batches.repeatsWhole(entry, Math.min(MAX_ASK_MS, Math.ceil(leftMs / 10)));
  }

  /** The number of jobs in entries that the close takes no more of. Their slots must be free for the other entries. */
  get unneededJobs(): number {
    return this.#held.entries.reduce((sum, entry) => sum + (this.continues(entry) ? 0 : entry.jobs.length), 0);
  }

  readonly #waitsForSkippedCall = (job: Job): boolean => {
    const first = this.#lanes.get(job.lane)?.[0] ?? job;
    return (first.state === "waiting" || first.state === "delayed") && !this.needs(first);
  };

  /**
   * Returns the calls that the close needs, sorted by entry, and parks the others. If the entries took turns, the time
   * could run out with none finished.
   */
  select(ready: readonly Jobs[]): Jobs[] {
    const needed: Jobs[] = [];
    for (const jobs of [...this.#parked.splice(0), ...ready]) {
      if (!this.#ranks.has(jobs[0].entry)) this.#ranks.set(jobs[0].entry, this.#ranks.size);
      (jobs.some(this.needs) ? needed : this.#parked).push(jobs);
    }
    // A job that must run alone goes first, because all other calls may be waiting for it.
    const rankOf = ([job]: Jobs): number => (job.skipsBatching ? -1 : (this.#ranks.get(job.entry) ?? 0));
    return needed.sort((a, b) => rankOf(a) - rankOf(b));
  }

  /** Whether the close should still run the job. */
  readonly needs = (job: Job): boolean => {
    const lane = this.#lanes.get(job.lane);
    const jobs = lane?.[0] === job ? lane : [job];
    if (!this.hasTime(job.retry?.dueAtMs, this.#timeToFinish(job, jobs))) return false;
    // Batches that withheld acknowledgements wait for are finished oldest first. Work on a later one would repeat if an
    // earlier one were given up.
    const isAwaited = jobs.some(({ entry }) => entry.blockers === 0 && this.#held.isAwaited(entry));
    if (job.retry === undefined)
      return isAwaited || jobs.some(({ entry }) => entry.isStarted && this.#repeatsIfLeft(entry));
    // The shutdown itself may be why the handler fails, so the last attempt is left to the next instance.
    const spared = this.#held.withheldAcks < MANY_WITHHELD ? 1 : 0;
    return (
      job.attempt + spared <= this.#plan.options.retry.maxAttempts && (isAwaited || jobs.some(this.#preventsRepeats))
    );
  };

  /**
   * Whether the close should wait for a delayed retry, or for a broker to show whether it redelivers batches whole.
   * Call it only when nothing runs, because it counts the wait towards `MAX_IDLE_MS`.
   */
  keepsWaiting(): boolean {
    const delayed = this.#held.jobs.filter((job) => job.state === "delayed" && this.needs(job));
    // `needs` may have asked a broker, whose answer can make more calls necessary.
    if (this.#batches.isAsking && this.hasTime()) return true;
    if (delayed.length === 0 || this.#plan.options.ordering === "none") return delayed.length > 0;
    const dueAtMs = delayed.reduce(
      (first, { retry }) => Math.min(first, retry?.dueAtMs ?? 0),
      Number.POSITIVE_INFINITY,
    );
    this.#idleMs += Math.max(0, dueAtMs - Math.max(this.#idleUntilMs, this.#clock.monotonicNow()));
    this.#idleUntilMs = Math.max(this.#idleUntilMs, dueAtMs);
    return this.#idleMs <= MAX_IDLE_MS;
  }

  readonly #preventsRepeats = ({ entry }: Job): boolean => entry.hasProgress && this.#repeatsIfLeft(entry) === true;

  /**
   * Estimates the least time that the job and the rest of its entry need. If that is more than the close has left,
   * continuing only adds repeats.
   */
  #timeToFinish({ entry, received }: Job, lane: readonly Job[]): number {
    const { ordering, concurrency } = this.#plan.options;
    const { nextMs, fastestMs, firstAttempts } = this.#times;
    const fromJob = entry.batchSize - Math.max(0, received.messageId.batchIndex);
    const rest = (ordering === "topic" ? fromJob : entry.jobs.length + this.#queuedOf(entry)) - 1;
    const isSerial = ordering === "topic" || lane[rest]?.entry === entry;
    const width = isSerial ? 1 : concurrency * (this.#plan.batch?.maxMessages ?? 1);
    const callsMs = Math.floor(rest / width) * fastestMs + MARGIN * Math.min(nextMs, fastestMs);
    // One slow message is no reason to give up a long batch.
    const lastCallMs = firstAttempts > 1 ? MARGIN * nextMs : 0;
    return Math.max(callsMs, (1000 * (rest - width)) / this.#perSecond + lastCallMs);
  }

  /** The least number of the entry's messages in the receiver queue. A partly acknowledged batch may have gaps. */
  #queuedOf(entry: HeldEntry): number {
    const next = entry.partition.incoming.peek();
    if (next === undefined || this.#held.entryOf(next) !== entry) return 0;
    return receivedEntryOf(next).ackSet === undefined ? entry.batchSize - next.messageId.batchIndex : 1;
  }
}
