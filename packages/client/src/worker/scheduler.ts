import { AsyncLocalStorage } from "node:async_hooks";
import { type Clock, Deferred } from "@pulsewire/protocol/internal";
import type { Consumer } from "../consumer/consumer.ts";
import { failureReasonOf } from "../consumer/dead-letter/failure-reason.ts";
import { callListener, isListenerObserved } from "../consumer/diagnostics.ts";
import type { Incoming } from "../consumer/receiving/incoming.ts";
import type { Invalidation, MessageTaker } from "../consumer/receiving/message-taker.ts";
import type { Message } from "../message.ts";
import { RingQueue } from "../util/ring-queue.ts";
import { inRootContext, newRootScope, newScope } from "../util/root-context.ts";
import { activeMessagesOf, type HandlingPlan } from "./consumer-options.ts";
import { CallTimes, Drain } from "./drain.ts";
import type { HandlerStatistics } from "./handler-statistics.ts";
import { HeldLimits } from "./held-limits.ts";
import type { HeldMessages } from "./held-messages.ts";
import { type Call, type Job, type Jobs, receivedEntryOf, remove } from "./job.ts";
import { Lanes } from "./lanes.ts";
import { addLocalWorker } from "./local-worker.ts";
import { MessageBatches } from "./message-batches.ts";
import { ABANDONED, DUPLICATE, isFinal, type Outcome } from "./outcome.ts";
import { Pacing } from "./pacing.ts";
import { Protections } from "./protection/protections.ts";
import type { RateLimit } from "./rate-limit.ts";
import { RunningCall, StoppingError } from "./running-call.ts";
import { Settlement, type SettlementServices } from "./settlement.ts";

/** Calls the application's handlers. */
export interface Dispatch {
  /** Must end once `call` is aborted. */
  call(jobs: Jobs, call: RunningCall, settlement: Settlement): Outcome | Promise<Outcome>;
  /** Returns an outcome if the message needs no call, so it waits for neither a batch nor the rate limit. Never fails. */
  screen(message: Message<unknown>, lane: unknown): Outcome | undefined | Promise<Outcome | undefined>;
  /** Starts the batches that the dispatch is collecting itself. Urgent ones do not wait for the rate limit. */
  flush?(isUrgent: boolean): void;
}

export interface SchedulerServices extends SettlementServices {
  readonly rate: RateLimit | undefined;
  readonly dispatch: Dispatch;
  /** Identifies the schedulers that share a process. */
  readonly client: object;
  /** Omitted if the dispatch measures its handlers itself. */
  readonly handler?: HandlerStatistics;
}

const current: AsyncLocalStorage<Call> = new AsyncLocalStorage();

/**
 * Takes a consumer's messages and decides when each one runs, for workers and NestJS alike. It is the only owner of
 * concurrency, order, the rate limit, pausing and draining. Every event changes a job's state and calls {@link #advance}.
 */
export class Scheduler implements MessageTaker {
  readonly keepsOrder: boolean;
  readonly mayUseTransactions: boolean;
  /** The scheduler's owner opens and closes their crash guard. */
  readonly protections: Protections;
  readonly #plan: HandlingPlan;
  readonly #services: SchedulerServices;
  readonly #clock: Clock;
  readonly #limits: HeldLimits;
  readonly #pacing: Pacing;
  readonly #settlement: Settlement;
  readonly #held: HeldMessages;
  readonly #lanes: Lanes = new Lanes();
  readonly #times: CallTimes = new CallTimes();
  readonly #batches: MessageBatches<Job> | undefined;
  readonly #ready: RingQueue<Jobs> = new RingQueue();
  readonly #calls: Call[] = [];
  #source:
    | { readonly incoming: Incoming<unknown>; readonly consumer: Consumer<unknown>; isWatched: boolean }
    | undefined;
  #drain: Drain | undefined;
  /** Jobs that wait for the broker to store a copy, or for {@link Dispatch.screen}. */
  #settling = 0;
  #isPaused = false;
  #isAdvancing = false;

  constructor(plan: HandlingPlan, services: SchedulerServices) {
    this.keepsOrder = plan.options.ordering !== "none";
    this.mayUseTransactions = plan.isManual === true || plan.isTransactional === true;
    this.#plan = plan;
    this.#services = services;
    this.#clock = services.clock;
    this.#settlement = new Settlement(plan, services);
    this.#held = this.#settlement.held;
    const workload = { held: this.#held, lanes: this.#lanes, calls: this.#calls };
    this.#limits = new HeldLimits(plan, workload, services.clock, this.#advance);
    this.#pacing = new Pacing(services.clock, services.rate, () => {
      this.#advance();
      if (this.#drain !== undefined) this.#flushDispatch();
    });
    this.protections = new Protections(plan, services, {
      ...workload,
      times: this.#times,
      maxAttempts: plan.options.retry.maxAttempts,
      advance: this.#advance,
      queued: this.#queued,
      accepts: (next) => !this.#isPaused && this.#drain === undefined && this.#accepts(next),
      shareQueued: (accepts) => this.#takeSurplus(accepts),
      share: (job) => this.#share(job),
      isBusy: () => this.#isPaused || this.#calls.length + this.#ready.length > 0,
      isBlocked: () => {
        const isFull = plan.options.ordering === "topic" || this.#limits.areReached();
        return this.#ready.length === 0 && (this.#lanes.queued > 0 || (isFull && this.#queued() > 0));
      },
      retry: (jobs) => {
        for (const job of jobs.filter(isWaiting)) this.#queue(job);
        queueMicrotask(this.#advance);
      },
      runNext: (job) => {
        for (const jobs of [[job] as const, ...this.#ready.drain()]) this.#ready.push(jobs);
        this.#advance();
      },
    });
    if (plan.batch === undefined) return;
    this.#batches = new MessageBatches(plan.batch, services.clock, services.rate, (jobs) => {
      this.#ready.push(jobs);
      queueMicrotask(this.#advance);
    });
  }

  /** Only a prefetch that can be returned, or it would delay other instances once the handler slows down. */
  get growsQueue(): boolean {
    const { receiverQueueSize, maxTotalReceiverQueueSizeAcrossPartitions: total } = this.#plan.consumer;
    return this.protections.prefetch !== undefined && (receiverQueueSize ?? total) === undefined;
  }

  get hasConsumer(): boolean {
    return this.#source !== undefined;
  }

  get isCallingHandler(): boolean {
    return this.#calls.length > 0;
  }

  /** Whether the caller is one of this scheduler's running handlers. */
  get isInHandler(): boolean {
    return this.#calls.includes(current.getStore() as Call);
  }

  /** Identifies the producer batches that are partly finished. */
  get unfinishedBatches(): string[] {
    const started = this.#held.entries.filter(({ hasProgress }) => hasProgress);
    return started.map(({ partition, ledger, entry }) => `${partition.topic} ${ledger}:${entry}`);
  }

  /** Can be called again after {@link reset}. */
  start(incoming: Incoming<unknown>, consumer: Consumer<unknown>): void {
    this.#services.statistics.watch(consumer);
    addLocalWorker(this.#plan, consumer, {
      isCircuitOpen: () => this.protections.breaker?.isOpen === true,
      isCallingHandler: () => this.isCallingHandler,
      pendingMessages: () => this.#held.count + this.#queued(),
      skipDelays: () => this.#skipDelays(),
    });
    this.#source = { incoming, consumer, isWatched: false };
    if (this.protections.breaker !== undefined) this.#services.statistics.breaker = "closed";
    this.#advance();
  }

  /** Prepares for another consumer, once the previous one is closed. Attempt counts carry over, but not backoffs. */
  reset(): void {
    this.#settlement.attempts.clearDelays();
    this.#source = undefined;
    this.#drain = undefined;
  }

  pause(): void {
    this.#isPaused = true;
    this.#source?.consumer.pause();
    if (this.#drain !== undefined) void this.drain(0);
    // A batch that is filling would otherwise start during the pause.
    this.#flushDispatch();
  }

  resume(): void {
    this.#isPaused = false;
    if (this.#drain === undefined) this.#source?.consumer.resume();
    this.#advance();
  }

  /** Takes no new entries, and resolves once the started work has ended. No call starts after `timeoutMs`. */
  drain(timeoutMs: number): Promise<void> {
    if (this.#drain === undefined && this.#batches !== undefined && timeoutMs > 0) {
      this.#batches.flush();
      this.#advance();
    }
    const drain = this.#drain ?? new Drain(this.#plan, this.#services, this.#lanes, this.#held, this.#times);
    this.#drain = drain;
    drain.limitTo(this.#isPaused || this.isInHandler ? 0 : timeoutMs);
    drain.mayShare &&= timeoutMs > 0;
    this.protections.onDraining();
    this.#source?.consumer.pause();
    for (const job of this.#held.jobs) if (job.state === "delayed" && job.needsCopy) this.#delay(job);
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
    for (const { running } of this.#calls) running.abort(reason);
    for (const source of this.#held.partitions.keys()) this.onRevoked(source, "close");
  }

  onRevoked(source: object, cause: Invalidation): void {
    for (const entry of this.#held.revoke(source, cause)) {
      this.#settlement.attempts.onRevoked(entry);
      if (entry.crashKey !== undefined) this.protections.crashGuard?.clearCounts(entry.crashKey);
      for (const job of entry.jobs.filter(({ state }) => state === "waiting" || state === "delayed")) this.#drop(job);
    }
    const lost = this.#calls.filter(({ jobs }) => this.keepsOrder && jobs[0].entry.isLost);
    // Abort listeners are the application's code, which must not run while the consumer changes its state.
    queueMicrotask(() => {
      for (const { running } of lost) running.interrupt(new StoppingError("the broker has taken the message back"));
      this.#advance();
    });
  }

  /** Takes and starts as much as the limits allow. */
  readonly #advance = (): void => {
    if (this.#isAdvancing) return;
    this.#isAdvancing = true;
    try {
      if (this.#drain === undefined) this.protections.prefetch?.advance();
      else if (this.protections.breaker?.isOpen) this.#drain.limitTo(0);
      do {
        this.#take();
        if (this.#drain !== undefined) this.#park(this.#drain);
      } while (this.#startNext());
    } finally {
      this.#isAdvancing = false;
    }
    if (this.#drain !== undefined) this.#endIfDrained(this.#drain);
  };

  #take(): void {
    const source = this.#source;
    while (source !== undefined && this.#hasRoom) {
      const { incoming, consumer } = source;
      const message = incoming.queue.tryTake(this.#accepts);
      if (message !== undefined) {
        this.#add(this.#held.add(message, incoming, consumer));
        continue;
      }
      // Waiting makes an auto-scaled receiver queue grow.
      if (source.isWatched || this.#limits.areReached()) return;
      source.isWatched = true;
      const onQueued = (): void => {
        source.isWatched = false;
        this.#advance();
      };
      return void incoming.queue.untilQueued({}).then(onQueued, () => {});
    }
  }

  readonly #queued = (): number =>
    [...(this.#source?.incoming.partitions() ?? [])].reduce((sum, { queuedMessages }) => sum + queuedMessages, 0);

  #takeSurplus(accepts: (next: Message<unknown>) => boolean): void {
    if (this.#source === undefined) return;
    const { incoming, consumer } = this.#source;
    for (let message = incoming.queue.tryTake(accepts); message; message = incoming.queue.tryTake(accepts)) {
      const job = this.#held.add(message, incoming, consumer);
      job.isSurplus = true;
      this.#add(job);
    }
  }

  get #hasRoom(): boolean {
    const { options, batch } = this.#plan;
    // Without `ordering`, an inline retry keeps its slot, so that later messages wait.
    if (!this.keepsOrder && options.retry.mode === "inline" && !this.protections.breaker?.isOpen) {
      if (this.#held.count - (this.#drain?.unneededJobs ?? 0) >= activeMessagesOf(this.#plan)) return false;
    }
    if (this.#drain !== undefined) return this.#drain.hasTime();
    return this.#ready.length === 0 && (batch !== undefined || this.#calls.length < options.concurrency);
  }

  /** The rest of a producer's batch is in memory anyway, so the limits do not keep it out. */
  readonly #accepts = (next: Message<unknown>): boolean => {
    // A partition's receiver queue serves as its lane, so a blocked partition cannot crowd out the others.
    if (this.#plan.options.ordering === "topic" && this.#lanes.get(next.topic) !== undefined) return false;
    if (this.#drain !== undefined) return this.#drain.continues(this.#held.entryOf(next));
    if (this.protections.prefetch?.holdsBack(next)) return false;
    return !this.#limits.areReached() || this.#held.entryOf(next) !== undefined;
  };

  #add(job: Job): void {
    const { ackTimeoutMs } = this.#plan.consumer;
    this.#services.statistics.held += 1;
    this.protections.onTaken(job);
    if (ackTimeoutMs) job.entry.partition.incoming.setAside(job.received);
    const earlier = this.keepsOrder && job.lane !== undefined ? undefined : this.#held.earlierDeliveryOf(job);
    // An ack timeout asks for a second call while the first one is running.
    const isRetriable = earlier !== undefined && earlier.attempt < this.#plan.options.retry.maxAttempts;
    const isOverdue = isRetriable && this.#calls.some((call) => this.#isOverdue(call) && call.jobs.includes(earlier));
    if (earlier === undefined || isOverdue) this.#enqueue(job);
    else earlier.redelivery = job;
  }

  #enqueue(job: Job): void {
    job.state = "waiting";
    if (this.#lanes.join(job)) this.#prepare(job);
    else if (this.#lanes.get(job.lane)?.[0]?.attempt !== 1) this.#held.isolate(job);
  }

  /** Called when a job gets the turn in its lane. */
  #prepare(job: Job | undefined): void {
    if (job === undefined || job.entry.isRevoked) return;
    const isNew = job.attempt === 0;
    const { writer, decodeError: error } = receivedEntryOf(job.received);
    if (isNew && !this.#settlement.attempts.resume(job)) this.#screen(job, DUPLICATE);
    else if (isNew && job.dueAtMs !== undefined && job.dueAtMs > this.#clock.monotonicNow()) this.#delay(job);
    else if (error !== undefined) this.#screen(job, { kind: "fatal", reason: error.message, error });
    else if (isNew && job.isSurplus) this.#share(job);
    else if (writer?.isUnavailable) void this.#loadSchema(job);
    else this.#decode(job);
  }

  #share(job: Job): void {
    this.#clock.clearTimeout(job.timer);
    void this.#await(job, this.#settlement.share(job), () => {
      if (job.isSettled || job.entry.isRevoked) return this.#drop(job);
      this.protections.sharing?.onPublishFailed();
      this.#enqueue(job);
    });
  }

  async #loadSchema(job: Job): Promise<void> {
    await receivedEntryOf(job.received).writer?.refresh();
    if (job.entry.isRevoked) return;
    if (this.#settlement.postponeForSchema(job)) this.#delay(job);
    else this.#decode(job);
    this.#advance();
  }

  #decode(job: Job): void {
    job.message = job.received;
    const interception = this.#source?.incoming.interception;
    if (interception !== undefined) {
      inRootContext(() => {
        job.message = interception.beforeConsume(job.received);
        job.scope = newScope();
      });
    }
    const outcome = this.protections.crashGuard?.screen(job) ?? this.#services.dispatch.screen(job.message, job.lane);
    if (outcome === undefined) this.#makeReady(job);
    else this.#screen(job, outcome);
  }

  /** Asynchronous, because a long lane of messages that need no call would overflow the stack. */
  #screen(job: Job, screening: Outcome | Promise<Outcome | undefined>): void {
    void this.#await(job, screening, (outcome) => {
      job.dueAtMs = undefined;
      if (job.entry.isRevoked) this.#drop(job);
      else if (outcome === undefined) this.#makeReady(job);
      else void this.#settle(job, outcome);
    });
  }

  #makeReady(job: Job): void {
    job.state = "waiting";
    if (!this.protections.breaker?.keeps(job)) this.#queue(job);
  }

  #queue(job: Job): void {
    if (this.protections.requestSoloRun(job)) return;
    if (this.#batches === undefined) this.#ready.push([job]);
    else this.#batches.add(job, job.attempt > 1 || job.isSuspect);
  }

  /** Returns false if no call can start now. */
  #startNext(): boolean {
    const ready = this.#ready.peek();
    if (ready === undefined || this.#isPaused || this.#calls.length >= this.#plan.options.concurrency) return false;
    const nowMs = this.#clock.monotonicNow();
    const jobs = (ready.length === 1 && isWaiting(ready[0]) ? ready : ready.filter(isWaiting)) as Jobs;
    if (jobs.length > 0 && (this.#pacing.mustYield(nowMs) || !this.#isAllowed(jobs) || !this.#pacing.reserve(ready)))
      return false;
    this.#ready.shift();
    if (jobs.length === 0 || this.#source?.incoming.queue.closedWith !== undefined) return true;
    this.#pacing.onCallStarted(nowMs);
    const call: Call = {
      jobs,
      running: new RunningCall(0, this.#clock, nowMs),
      isAwaited: true,
      diagnostics: undefined,
    };
    this.#calls.push(call);
    this.protections.onCallStarted(call);
    for (const job of jobs) {
      job.state = "running";
      job.dueAtMs = undefined;
      job.entry.isStarted = true;
      // With ordering, the redelivery would come after later messages.
      if (!this.keepsOrder) this.#startAckTimeout(job);
    }
    void (jobs[0].scope ?? newRootScope()).runInAsyncScope(() =>
      isListenerObserved() ? this.#trace(call) : this.#run(call),
    );
    return true;
  }

  #isAllowed(jobs: Jobs): boolean {
    return this.protections.allowsCall(jobs, this.#drain !== undefined);
  }

  #isOverdue({ running }: Call): boolean {
    const { ackTimeoutMs = 0 } = this.#plan.consumer;
    return ackTimeoutMs > 0 && !this.keepsOrder && this.#clock.monotonicNow() - running.startedAtMs >= ackTimeoutMs;
  }

  #startAckTimeout(job: Job): void {
    if (!this.#plan.consumer.ackTimeoutMs) return;
    job.entry.partition.incoming.handOver(job.received);
    if (!job.entry.isCountedByBroker) this.#settlement.attempts.remember(job, job.attempt + 1);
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
    this.#services.handler?.end(
      call.diagnostics,
      nowMs - running.startedAtMs,
      "reason" in outcome ? outcome : undefined,
    );
    this.#times.add(nowMs - running.startedAtMs, jobs[0].attempt > 1);
    this.protections.onCallEnded(call, outcome, nowMs);
    let settled: Promise<void> | undefined;
    for (const job of jobs) {
      if (this.#plan.consumer.ackTimeoutMs) {
        job.entry.partition.incoming.setAside(job.received);
        job.isOverdue = this.#isOverdue(call);
        job.entry.mayReturn ||= this.#calls.some((other) => this.#isOverdue(other));
      }
      // Only a message that has failed alone may become a dead letter.
      job.isSuspect = jobs.length > 1 && isFinal(outcome, job.attempt, this.#plan.options.retry.maxAttempts);
      if (!job.isSuspect) settled = this.#settle(job, outcome);
      else if (job.entry.isRevoked) this.#drop(job);
      else {
        job.resetValue();
        this.#enqueue(job);
      }
    }
    remove(this.#calls, call);
    if (outcome.kind === "failed") this.protections.onFailed(settled);
    this.#advance();
    return settled;
  }

  #settle(job: Job, outcome: Outcome): Promise<void> | undefined {
    job.state = "settling";
    // A listener of the `failed` event may close the worker.
    this.#settling += 1;
    const settled = this.#conclude(job, outcome);
    this.#settling -= 1;
    if (settled !== undefined) return this.#await(job, settled, () => this.#onSettled(job));
    this.#onSettled(job);
    return undefined;
  }

  #conclude(job: Job, outcome: Outcome): Promise<void> | undefined {
    const breaker = this.protections.breaker;
    if (breaker === undefined || outcome.kind !== "failed") return this.#settlement.conclude(job, outcome);
    const conclude = (): Promise<void> | undefined =>
      this.#settlement.conclude(job, breaker.excusesFailures ? { ...outcome, isExcused: true } : outcome);
    const isLast = this.#drain === undefined && isFinal(outcome, job.attempt, this.#plan.options.retry.maxAttempts);
    return (isLast ? breaker.confirm(job)?.then(conclude) : undefined) ?? conclude();
  }

  async #await<T>(job: Job, work: T | Promise<T>, next: (result: T) => void): Promise<void> {
    job.state = "settling";
    this.#settling += 1;
    next(await work);
    this.#settling -= 1;
    this.#advance();
  }

  #onSettled(job: Job): void {
    this.protections.crashGuard?.onSettled(job);
    if (job.isSettled) this.#release(job);
    else if (job.dueAtMs === undefined) {
      // The handler settles the message later.
      this.#startAckTimeout(job);
      this.#held.awaitSettlement(job, this.#clock);
      this.#release(job);
    } else if (job.entry.isRevoked) this.#drop(job);
    else this.#delay(job);
  }

  #skipDelays(): void {
    const nowMs = this.#clock.monotonicNow();
    this.protections.breaker?.skipDelays();
    this.#settlement.attempts.clearDelays();
    for (const { incoming } of this.#held.partitions.values()) incoming.skipNegativeAckDelays?.();
    for (const job of this.#held.jobs) {
      if (job.state !== "delayed" || (job.dueAtMs ?? 0) <= nowMs) continue;
      job.dueAtMs = nowMs;
      this.#delay(job);
    }
  }

  #delay(job: Job): void {
    const delayMs = Math.max(1, Math.ceil((job.dueAtMs ?? 0) - this.#clock.monotonicNow()));
    const publish = (remainingMs: number): void =>
      void this.#await(job, this.#settlement.publishRetry(job, remainingMs), () => this.#release(job));
    const onDue = (): void => {
      if (job.needsCopy) publish(0);
      else this.#enqueue(job);
      this.#advance();
    };
    job.state = "delayed";
    this.#held.isolate(job);
    this.#clock.clearTimeout(job.timer);
    if (job.needsCopy && this.#drain !== undefined) publish(delayMs);
    else job.timer = this.#clock.setTimeout(onDue, delayMs, true);
    if (this.#plan.options.retry.mode !== "inline") this.#prepare(this.#lanes.leave(job));
  }

  #drop(job: Job): void {
    this.#clock.clearTimeout(job.timer);
    this.protections.crashGuard?.onSettled(job);
    this.#settlement.abandon(job);
    this.#release(job);
  }

  #release(job: Job): void {
    job.state = "released";
    this.#held.release(job);
    this.#prepare(this.#lanes.leave(job));
    if (job.redelivery?.state === "waiting") this.#enqueue(job.redelivery);
  }

  /** Keeps only the calls that the drain needs in the ready queue. */
  #park(drain: Drain): void {
    this.#batches?.flush();
    for (const jobs of drain.select(this.#ready.drain())) this.#ready.push(jobs);
  }

  #flushDispatch(): void {
    // A collected batch waits at most a second for the rate limit.
    this.#services.dispatch.flush?.(this.#drain?.canWait(1000) !== true);
  }

  #endIfDrained(drain: Drain): void {
    if (this.#ready.length + this.#settling > 0 || this.#calls.some(({ isAwaited }) => isAwaited)) return;
    if (this.#held.jobs.some((job) => job.state === "delayed" && drain.needs(job))) return;
    if (drain.mayShare && this.protections.breaker?.isOpen) {
      drain.mayShare = false;
      this.protections.shareStartedBatches();
      if (this.#settling > 0) return;
    }
    this.#pacing.stop();
    this.#limits.stopTimer();
    this.protections.stop();
    drain.limitTo(0);
    drain.ended.resolve();
  }
}

function messagesOf({ jobs }: Call): Message<unknown>[] {
  return jobs.map(({ message }) => message);
}

function isWaiting({ state }: Job): boolean {
  return state === "waiting";
}
