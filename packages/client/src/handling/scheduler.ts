import { AsyncLocalStorage } from "node:async_hooks";
import { type Clock, Deferred } from "@pulsewire/protocol/internal";
import type { Consumer } from "../consumer/consumer.ts";
import { failureReasonOf } from "../consumer/dead-letter/failure-reason.ts";
import { callListener, isListenerObserved } from "../consumer/diagnostics.ts";
import type { Incoming } from "../consumer/receiving/incoming.ts";
import type { Invalidation, MessageTaker } from "../consumer/receiving/message-taker.ts";
import type { Message } from "../message.ts";
import { inRootContext, newRootScope } from "../util/root-context.ts";
import { ABANDONED, type Outcome } from "./calls/outcome.ts";
import { Pacing } from "./calls/pacing.ts";
import { RunningCall, StoppingError } from "./calls/running-call.ts";
import type { SchedulerServices } from "./dispatch.ts";
import { Drain } from "./drain.ts";
import { Intake } from "./intake.ts";
import { JobFlow } from "./job-flow.ts";
import { type Call, isWaiting, type Jobs, remove } from "./jobs/job.ts";
import { canReturnPrefetch, type HandlingPlan } from "./plan/consumer-options.ts";
import { addLocalWorker } from "./reports/local-worker.ts";
import type { Commands, Phase, Rule } from "./rule.ts";
import type { CrashLogClient } from "./rules/crash-log.ts";
import { rulesOf } from "./rules/rules-of.ts";
import { Settlement } from "./settlement.ts";
import { Workload } from "./workload.ts";

const current: AsyncLocalStorage<Call> = new AsyncLocalStorage();

/**
 * Starts and ends handler calls, for workers and NestJS alike. {@link Intake} supplies the jobs, {@link JobFlow} moves
 * them between calls, and each optional behaviour is a {@link Rule}. Every event ends in {@link #advance}.
 */
export class Scheduler implements MessageTaker {
  readonly keepsOrder: boolean;
  readonly mayUseTransactions: boolean;
  readonly #plan: HandlingPlan;
  readonly #services: SchedulerServices;
  readonly #clock: Clock;
  readonly #settlement: Settlement;
  readonly #work: Workload;
  readonly #intake: Intake;
  readonly #flow: JobFlow;
  readonly #pacing: Pacing;
  readonly #rules: readonly Rule[];
  #isAdvancing = false;

  constructor(plan: HandlingPlan, services: SchedulerServices) {
    this.keepsOrder = plan.options.ordering !== "none";
    this.mayUseTransactions = plan.isManual === true || plan.isTransactional === true;
    this.#plan = plan;
    this.#services = services;
    this.#clock = services.clock;
    this.#settlement = new Settlement(plan, services);
    this.#work = new Workload(plan, this.#settlement.held, services.clock, this.#advance);
    this.#rules = rulesOf(plan, services, this.#work, this.#commands(), this.#settlement.attempts);
    this.#intake = new Intake(plan, this.#work, this.#rules, this.#advance);
    this.#flow = new JobFlow(plan, services, this.#settlement, this.#work, this.#rules, this.#advance);
    this.#pacing = new Pacing(services.clock, services.rate, () => {
      this.#advance();
      if (this.#work.drain !== undefined) this.#flushDispatch();
    });
  }

  /** Only a prefetch that can be returned, or it would delay other instances once the handler slows down. */
  get growsQueue(): boolean {
    const { receiverQueueSize, maxTotalReceiverQueueSizeAcrossPartitions: total } = this.#plan.consumer;
    return canReturnPrefetch(this.#plan) && (receiverQueueSize ?? total) === undefined;
  }

  get hasConsumer(): boolean {
    return this.#work.source !== undefined;
  }

  get isCallingHandler(): boolean {
    return this.#work.calls.length > 0;
  }

  /** Whether the caller is one of this scheduler's running handlers. */
  get isInHandler(): boolean {
    return this.#work.calls.includes(current.getStore() as Call);
  }

  /** Identifies the producer batches that are partly finished. */
  get unfinishedBatches(): string[] {
    const started = this.#work.held.entries.filter(({ hasProgress }) => hasProgress);
    return started.map(({ partition, ledger, entry }) => `${partition.topic} ${ledger}:${entry}`);
  }

  /** Call before subscribing. Rejects like `subscribe`. */
  async open(client: CrashLogClient, signal: AbortSignal): Promise<void> {
    for (const rule of this.#rules) if (rule.open !== undefined) await rule.open(client, signal);
  }

  /** Call once the last consumer is closed. */
  async close(): Promise<void> {
    for (const rule of this.#rules) if (rule.close !== undefined) await rule.close();
  }

  /** Can be called again after {@link reset}. */
  start(incoming: Incoming<unknown>, consumer: Consumer<unknown>): void {
    const work = this.#work;
    this.#services.statistics.watch(consumer);
    addLocalWorker(this.#plan, consumer, {
      isCircuitOpen: () => work.outageSinceMs !== undefined,
      isCallingHandler: () => this.isCallingHandler,
      pendingMessages: () => work.held.count + work.queued,
      skipDelays: () => this.#flow.skipDelays(),
    });
    work.source = { incoming, consumer };
    this.#announce("running");
    this.#advance();
  }

  /** Prepares for another consumer, once the previous one is closed. Attempt counts carry over, but not backoffs. */
  reset(): void {
    this.#settlement.attempts.clearDelays();
    this.#work.source = undefined;
    this.#work.drain = undefined;
  }

  pause(): void {
    this.#work.isPaused = true;
    this.#work.source?.consumer.pause();
    if (this.#work.drain !== undefined) void this.drain(0);
    // A batch that is filling would otherwise start during the pause.
    this.#flushDispatch();
  }

  resume(): void {
    this.#work.isPaused = false;
    if (this.#work.drain === undefined) this.#work.source?.consumer.resume();
    this.#advance();
  }

  /** Takes no new entries, and resolves once the started work has ended. No call starts after `timeoutMs`. */
  drain(timeoutMs: number): Promise<void> {
    const work = this.#work;
    if (work.drain === undefined && this.#flow.batches !== undefined && timeoutMs > 0) {
      this.#flow.batches.flush();
      this.#advance();
    }
    const drain = work.drain ?? new Drain(this.#plan, this.#services, work.lanes, work.held, work.times);
    work.drain = drain;
    drain.limitTo(work.isPaused || this.isInHandler ? 0 : timeoutMs);
    drain.mayShare &&= timeoutMs > 0;
    this.#announce("draining");
    work.source?.consumer.pause();
    this.#flow.publishDelayed();
    this.#advance();
    this.#flushDispatch();
    return drain.ended.promise;
  }

  /** Like {@link drain}, for a `close()` that the calling handler may be waiting for. */
  stop(timeoutMs: number): Promise<void> {
    const call = current.getStore();
    const excuse = (): void => {
      (call as Call).isAwaited = false;
      this.#advance();
    };
    // A handler that does not await the close gets a turn of the event loop to return.
    if (this.isInHandler) this.#clock.setTimeout(excuse, 0, true);
    return this.drain(timeoutMs);
  }

  /** Aborts the running calls. Their messages stay in the backlog. */
  abort(reason: StoppingError): void {
    void this.drain(0);
    for (const { running } of this.#work.calls) running.abort(reason);
    for (const source of this.#work.held.partitions.keys()) this.onRevoked(source, "close");
  }

  onRevoked(source: object, cause: Invalidation): void {
    for (const entry of this.#work.held.revoke(source, cause)) this.#flow.onRevoked(entry);
    const lost = this.#work.calls.filter(({ jobs }) => this.keepsOrder && jobs[0].entry.isLost);
    // Abort listeners are the application's code, which must not run while the consumer changes its state.
    queueMicrotask(() => {
      for (const { running } of lost) running.interrupt(new StoppingError("the broker has taken the message back"));
      this.#advance();
    });
  }

  /** Takes and starts as much as the limits allow. */
  readonly #advance = (): void => {
    if (this.#isAdvancing) return;
    const work = this.#work;
    this.#isAdvancing = true;
    try {
      for (const rule of this.#rules) rule.onAdvance?.();
      do {
        for (let job = this.#intake.next(); job !== undefined; job = this.#intake.next()) this.#flow.add(job);
        if (work.drain !== undefined) this.#park(work.drain);
      } while (this.#startNext());
    } finally {
      this.#isAdvancing = false;
    }
    if (work.drain !== undefined) this.#endIfDrained(work.drain);
  };

  /** Returns false if no call can start now. */
  #startNext(): boolean {
    const { ready, calls, isPaused, source } = this.#work;
    const next = ready.peek();
    if (next === undefined || isPaused || calls.length >= this.#plan.options.concurrency) return false;
    const nowMs = this.#clock.monotonicNow();
    const jobs = (next.length === 1 && isWaiting(next[0]) ? next : next.filter(isWaiting)) as Jobs;
    if (jobs.length > 0 && (this.#pacing.mustYield(nowMs) || !this.#mayStart(jobs) || !this.#pacing.reserve(next)))
      return false;
    ready.shift();
    if (jobs.length === 0 || source?.incoming.queue.closedWith !== undefined) return true;
    this.#pacing.onCallStarted(nowMs);
    const running = new RunningCall(0, this.#clock, nowMs);
    const call: Call = { jobs, running, isAwaited: true, diagnostics: undefined };
    calls.push(call);
    this.#flow.onCallStarted(jobs);
    for (const rule of this.#rules) rule.onCallStarted?.(call);
    void (jobs[0].scope ?? newRootScope()).runInAsyncScope(() =>
      isListenerObserved() ? this.#trace(call) : this.#run(call),
    );
    return true;
  }

  #mayStart(jobs: Jobs): boolean {
    for (const rule of this.#rules) if (rule.mayStart?.(jobs) === false) return false;
    return true;
  }

  /** Gives each message a span. A batch runs in that of its first message. */
  #trace(call: Call): undefined {
    const [first, ...others] = call.jobs;
    const { consumer } = first.entry.partition;
    const ended = new Deferred<void>();
    for (const { message } of others) void inRootContext(() => callListener(() => ended.promise, message, consumer));
    const run = async (): Promise<void> => {
      await this.#run(call);
      ended.resolve();
    };
    void callListener(run, first.message, consumer);
  }

  #run(call: Call): Promise<unknown> | undefined {
    current.enterWith(call);
    call.diagnostics = this.#services.handler?.start(call, messagesOf);
    const outcome = this.#services.dispatch.call(call.jobs, call.running, this.#settlement);
    if ("kind" in outcome) return this.#end(call, outcome);
    return outcome.then(
      (ended) => this.#end(call, ended),
      // An instrumentation hook may throw. Count it as an attempt so that retries stay bounded.
      (error: unknown) => this.#end(call, { kind: "failed", reason: failureReasonOf(error), error }),
    );
  }

  #end(call: Call, result: Outcome): Promise<unknown> | undefined {
    const { jobs, running } = call;
    const isStopped = running.reason instanceof StoppingError || running.isInterrupted;
    const outcome = isStopped && result.kind !== "done" ? ABANDONED : result;
    running.end();
    const nowMs = this.#clock.monotonicNow();
    const durationMs = nowMs - running.startedAtMs;
    this.#services.handler?.end(call.diagnostics, durationMs, "reason" in outcome ? outcome : undefined);
    this.#work.times.add(durationMs, jobs[0].attempt > 1);
    for (const rule of this.#rules) rule.onCallEnded?.(call, outcome, nowMs);
    const settled = this.#flow.onCallEnded(jobs, outcome);
    remove(this.#work.calls, call);
    if (outcome.kind === "failed") for (const rule of this.#rules) rule.onFailed?.(settled);
    this.#advance();
    return settled;
  }

  /** Keeps only the calls that the drain needs in the ready queue. */
  #park(drain: Drain): void {
    const { ready } = this.#work;
    this.#flow.batches?.flush();
    for (const jobs of drain.select(ready.drain())) ready.push(jobs);
  }

  #flushDispatch(): void {
    // A collected batch waits at most a second for the rate limit.
    this.#services.dispatch.flush?.(this.#work.drain?.canWait(1000) !== true);
  }

  #endIfDrained(drain: Drain): void {
    const { ready, calls, held, limits } = this.#work;
    if (ready.length > 0 || this.#flow.isSettling || calls.some(({ isAwaited }) => isAwaited)) return;
    if (held.jobs.some((job) => job.state === "delayed" && drain.needs(job))) return;
    this.#announce("drained");
    if (this.#flow.isSettling) return;
    this.#pacing.stop();
    limits.stopTimer();
    this.#announce("stopped");
    drain.limitTo(0);
    drain.ended.resolve();
  }

  #announce(phase: Phase): void {
    for (const rule of this.#rules) rule.onPhase?.(phase);
  }

  #commands(): Commands {
    const work = this.#work;
    return {
      advance: this.#advance,
      handBack: (rule, jobs) => {
        const later = this.#rules.slice(this.#rules.indexOf(rule) + 1);
        for (const job of jobs.filter(isWaiting)) this.#flow.makeReady(job, later);
        queueMicrotask(this.#advance);
      },
      runNext: (job) => {
        for (const jobs of [[job] as const, ...work.ready.drain()]) work.ready.push(jobs);
        this.#advance();
      },
      share: (job) => this.#flow.share(job),
      shareQueued: (accepts) => {
        for (let job = this.#intake.take(accepts); job !== undefined; job = this.#intake.take(accepts)) {
          job.isSurplus = true;
          this.#flow.add(job);
        }
      },
      wouldTake: (next) => !work.isPaused && work.drain === undefined && this.#intake.accepts(next),
    };
  }
}

function messagesOf({ jobs }: Call): Message<unknown>[] {
  return jobs.map(({ message }) => message);
}
