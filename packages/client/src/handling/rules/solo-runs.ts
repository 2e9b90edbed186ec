import { type Clock, Deferred, resolvesWithin, type Timer } from "@pulsewire/protocol/internal";
import type { Call, Job } from "../jobs/job.ts";
import type { Rule, RuleContext } from "../rule.ts";
import type { Workload } from "../workload.ts";

/** How long a handler is assumed to keep running (overrun) after its timeout, which cannot stop its code. */
export const OVERRUN_MS = 20_000;

/** Limits each wait of a solo run, because a call may hang or wait for another handler. */
const LIMITS_MS = {
  /** The wait for other calls that may have caused the same crash. Ordinary calls can still start during it. */
  otherSuspects: 60_000,
  /** The wait for the running calls of the job's own handler. */
  ownCalls: 20_000,
  /** The total time for which a solo run holds up the client's other handlers. */
  otherHandlers: 5000,
  /**
   * How long a solo run may hold up the next solo run and its own handler. That handler is the most likely to get
   * another crashing message.
   */
  run: 900_000,
} as const;

/** The first of a series of solo runs waits this long, so that the other messages from the same crash can arrive. */
const ARRIVAL_MS = 1000;

const CHECK_INTERVAL_MS = 100;

const byClient: WeakMap<object, SoloRuns> = new WeakMap();

/**
 * Schedules a client's solo runs. In a solo run, one job runs while the client's other calls wait, so that a crash can
 * be blamed on its message.
 */
export class SoloRuns {
  /** The jobs that are not running alone, although a process has crashed with their entry. Solo runs wait for them. */
  readonly suspects: Set<Job> = new Set();
  readonly #clock: Clock;
  readonly #workloads: Set<Workload> = new Set();
  readonly #waiting: Set<RuleContext> = new Set();
  #last: Promise<void> = Promise.resolve();
  #requests = 0;
  #firstStartMs = 0;
  #run: { readonly job: Job; readonly workload: Workload; holdsOthers: boolean } | undefined;
  #callEnded: Deferred<void> | undefined;
  #wakeTimer: Timer | undefined;
  #overrunEndMs = Number.NEGATIVE_INFINITY;
  /**
   * The next solo run waits until this time, so that other handlers can catch up after the last one. They get half as
   * long as they have waited.
   */
  #catchUpEndMs = Number.NEGATIVE_INFINITY;

  private constructor(clock: Clock) {
    this.#clock = clock;
  }

  static of(client: object, clock: Clock): SoloRuns {
    const runs = byClient.get(client) ?? new SoloRuns(clock);
    byClient.set(client, runs);
    return runs;
  }

  /** Returns the rule that follows one scheduler's calls, and holds them up during a solo run. */
  ruleFor(context: RuleContext): Rule {
    return {
      onPhase: (phase) => {
        if (phase === "running") this.#workloads.add(context.workload);
        else if (phase === "stopped") this.#onStopped(context.workload);
      },
      mayStart: (jobs) => {
        const run = this.#run;
        if (run === undefined || run.job === jobs[0]) return true;
        // A closing handler's solo run holds up no call: its job may never start, and crashes in a close do not count.
        if (run.workload.drain !== undefined) return true;
        if (!run.holdsOthers && run.workload !== context.workload) return true;
        this.#waiting.add(context);
        return false;
      },
      onCallEnded: ({ running }) => {
        if (running.hasTimedOut) this.#overrunEndMs = this.#clock.monotonicNow() + OVERRUN_MS;
        this.#callEnded?.resolve();
      },
    };
  }

  /**
   * Queues a solo run for the job.
   *
   * @param ended resolves once the job has run or is dropped
   */
  request(job: Job, context: RuleContext, ended: Promise<void>): void {
    const isFirst = this.#requests++ === 0;
    if (isFirst) this.#firstStartMs = this.#clock.monotonicNow() + ARRIVAL_MS;
    const dueAtMs = Math.max(this.#clock.monotonicNow(), this.#firstStartMs);
    // Earlier calls get time to end. Another handler's message may have caused the crash, and not yet be due for a solo
    // run itself.
    const isEarlier = ({ running: { startedAtMs } }: Call): boolean =>
      startedAtMs <= dueAtMs && this.#clock.monotonicNow() - startedAtMs < LIMITS_MS.otherSuspects;
    const isClear = (): boolean => this.suspects.size === 0 && !this.#calls.some(isEarlier);
    this.#last = this.#last.then(async () => {
      await this.#until(job, dueAtMs, () => false);
      await this.#until(job, dueAtMs + LIMITS_MS.otherSuspects, isClear);
      if (isFirst) await this.#until(job, this.#overrunEndMs, () => false);
      await this.#runAlone(job, context, ended);
      this.#requests -= 1;
    });
  }

  async #runAlone(job: Job, { workload, commands }: RuleContext, ended: Promise<void>): Promise<void> {
    const clock = this.#clock;
    const run = { job, workload, holdsOthers: false };
    this.#run = run;
    await this.#until(job, clock.monotonicNow() + LIMITS_MS.ownCalls, () => workload.calls.length === 0);
    await this.#until(job, this.#catchUpEndMs, () => false);

    const heldAtMs = clock.monotonicNow();
    const leftOf = (limitMs: number): number => heldAtMs + limitMs - clock.monotonicNow();
    run.holdsOthers = true;
    await this.#until(job, heldAtMs + LIMITS_MS.otherHandlers / 2, () => this.#calls.length === 0);
    commands.runNext(job);
    await resolvesWithin(ended, leftOf(LIMITS_MS.otherHandlers), clock);
    run.holdsOthers = false;
    if ([...this.#waiting].some((other) => other.workload !== workload)) {
      this.#catchUpEndMs = clock.monotonicNow() + (clock.monotonicNow() - heldAtMs) / 2;
    }
    this.#wake();

    await resolvesWithin(ended, leftOf(LIMITS_MS.run), clock);
    this.#run = undefined;
    clock.clearTimeout(this.#wakeTimer);
    // The handler resumes after a timer, so that its next solo run does not have to wait for ordinary calls.
    if (this.#workloads.size > 0) this.#wakeTimer = clock.setTimeout(() => this.#wake(), 0);
  }

  /** Ends the waits of dropped jobs, so that a closed client has no timers. */
  #onStopped(workload: Workload): void {
    this.#workloads.delete(workload);
    this.#callEnded?.resolve();
    if (this.#workloads.size === 0) this.#clock.clearTimeout(this.#wakeTimer);
  }

  get #calls(): Call[] {
    return [...this.#workloads].flatMap(({ calls }) => calls);
  }

  /** Waits until `isDone` returns true, the time `endMs` has come, or the job is dropped. */
  async #until(job: Job, endMs: number, isDone: () => boolean): Promise<void> {
    while (job.state === "waiting" && this.#clock.monotonicNow() < endMs && !isDone()) {
      this.#callEnded = new Deferred();
      const waitMs = Math.min(CHECK_INTERVAL_MS, endMs - this.#clock.monotonicNow());
      await resolvesWithin(this.#callEnded.promise, waitMs, this.#clock);
    }
    this.#callEnded = undefined;
  }

  #wake(): void {
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const { commands } of waiting) commands.advance();
  }
}
