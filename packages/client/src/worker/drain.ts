import { type Clock, Deferred } from "@pulsewire/protocol/internal";
import type { HandlingPlan } from "./consumer-options.ts";
import type { HeldMessages } from "./held-messages.ts";
import type { Job, Jobs } from "./job.ts";
import type { Lanes } from "./lanes.ts";

/** A call only starts if the time left is this many times what it needs, so that the timeout seldom interrupts one. */
const MARGIN = 1.25;

/** With this many acknowledgements withheld, the handler works, and leaving a failed message would repeat them all. */
const MANY_WITHHELD = 100;

/** Estimates how long handler calls take. A few slow calls do not count, because giving up too early repeats messages. */
export class CallTimes {
  /** The faster of the last two calls. */
  nextMs = 0;
  /** Falls at once, and rises slowly. 0 until there have been two first attempts. */
  fastestMs = 0;
  #lastMs = Number.POSITIVE_INFINITY;
  #count = 0;

  get isKnown(): boolean {
    return this.#lastMs !== Number.POSITIVE_INFINITY;
  }

  add(durationMs: number, isRetry: boolean): void {
    this.nextMs = Math.min(this.#lastMs, durationMs);
    this.#lastMs = durationMs;
    // One message that keeps timing out says nothing about the rest of its batch.
    if (isRetry) return;
    if (this.#count > 0) this.fastestMs += (this.nextMs - this.fastestMs) / Math.min(this.#count, 32);
    this.fastestMs = Math.min(this.fastestMs, durationMs);
    this.#count += 1;
  }
}

/** Says what a closing scheduler still runs: the rest of its started entries, which the broker may redeliver whole. */
export class Drain {
  readonly ended: Deferred<void> = new Deferred();
  /** Calls that are ready but not needed. A later message of their key can change that. */
  readonly parked: Jobs[] = [];
  /** Whether an open circuit breaker may still move the rest of its started batches to the retry topic. */
  mayShare = true;
  readonly #plan: HandlingPlan;
  readonly #clock: Clock;
  readonly #lanes: Lanes;
  readonly #held: HeldMessages;
  readonly #times: CallTimes;
  #deadlineMs = Number.POSITIVE_INFINITY;

  constructor(plan: HandlingPlan, clock: Clock, lanes: Lanes, held: HeldMessages, times: CallTimes) {
    this.#plan = plan;
    this.#clock = clock;
    this.#lanes = lanes;
    this.#held = held;
    this.#times = times;
  }

  /** Can only shorten the time. */
  limitTo(timeoutMs: number): void {
    this.#deadlineMs = Math.min(this.#deadlineMs, this.#clock.monotonicNow() + timeoutMs);
  }

  hasTime(dueAtMs: number = Number.NEGATIVE_INFINITY, laterCalls: number = 0): boolean {
    const neededMs = MARGIN * this.#times.nextMs + laterCalls * this.#times.fastestMs;
    return Math.max(dueAtMs, this.#clock.monotonicNow()) + neededMs < this.#deadlineMs;
  }

  readonly needs = (job: Job): boolean => {
    const lane = this.#lanes.get(job.lane);
    const jobs = lane?.[0] === job ? lane : [job];
    if (!this.hasTime(job.dueAtMs, this.#callsAfter(job, jobs))) return false;
    if (job.dueAtMs === undefined) return jobs.some(({ entry }) => entry.isStarted);
    // The shutdown itself may be why the handler fails, so the last attempt is left to the next instance.
    const spared = this.#held.withheldAcks < MANY_WITHHELD ? 1 : 0;
    return job.attempt + spared <= this.#plan.options.retry.maxAttempts && jobs.some(({ entry }) => entry.hasProgress);
  };

  /** The calls in a row that the rest of the job's entry needs. If they do not fit, going on only adds repeats. */
  #callsAfter({ entry, received }: Job, lane: readonly Job[]): number {
    const { options, batch } = this.#plan;
    if (options.ordering === "topic") return Math.max(0, entry.batchSize - 1 - received.messageId.batchIndex);
    const hasOneKey = lane[entry.jobs.length - 1]?.entry === entry;
    return Math.floor((entry.jobs.length - 1) / (hasOneKey ? 1 : options.concurrency * (batch?.maxMessages ?? 1)));
  }
}
