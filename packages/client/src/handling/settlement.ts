import type { MessageId } from "@pulsewire/protocol";
import {
  deadLetterTopicOf,
  isNonPersistent,
  parentTopicOf,
  parseMemberName,
  retryTopicOf,
} from "@pulsewire/protocol/internal";
import { retriedRefusalOf } from "../client-internals.ts";
import { DEAD_LETTER_PROPERTIES } from "../consumer/dead-letter/dead-letter-message.ts";
import { readDelay } from "../consumer/dead-letter/reconsume-later.ts";
import { type Copy, RefusedCopies } from "../consumer/dead-letter/refused-copies.ts";
import { redeliveryDelayMs } from "../consumer/options/redelivery-backoff.ts";
import { isOrdered } from "../consumer/subscription/subscribe-command.ts";
import { reasonProperty } from "../faults/failure-reason.ts";
import type { Message } from "../message.ts";
import { type Failure, isFinal, isRateLimited, type Outcome } from "./calls/outcome.ts";
import { AttemptHistory } from "./jobs/attempt-history.ts";
import type { HeldPartition } from "./jobs/held-entry.ts";
import { HeldMessages } from "./jobs/held-messages.ts";
import { classOf, type Job, type Retry, receivedEntryOf } from "./jobs/job.ts";
import type { HandlingPlan } from "./plan/handling-plan.ts";
import { BreakerAdvice } from "./reports/breaker-advice.ts";
import type { Services } from "./services.ts";

/** The minimum delay of a negative acknowledgement. A redelivery in process has the same one as the broker's. */
const MIN_NACK_DELAY_MS = 100;

/**
 * Settles jobs: acknowledges a message, copies it to the retry or dead letter topic, or leaves it to the broker. A job
 * that is left unsettled with a `retry` waits in process.
 */
export class Settlement {
  readonly held: HeldMessages;
  readonly history: AttemptHistory;
  readonly refused: RefusedCopies;
  readonly #plan: HandlingPlan;
  readonly #services: Services;
  readonly #keepsOrder: boolean;
  readonly #advice: BreakerAdvice;
  /** The number of failed requests for each job's schema. */
  readonly #schemaFailures: WeakMap<Job, number> = new WeakMap();
  #lastReceipt: Promise<void> | undefined;

  constructor(plan: HandlingPlan, services: Services) {
    this.#plan = plan;
    this.#services = services;
    this.#keepsOrder = plan.options.ordering !== "none";
    this.#advice = new BreakerAdvice(plan, services.reports);
    this.held = new HeldMessages(plan.options, services.clock, (partition, message) => this.#send(partition, message));
    this.history = new AttemptHistory(plan, services.clock);
    this.refused = new RefusedCopies({
      clock: services.clock,
      retriedRefusalOf: (topic) => retriedRefusalOf(services.client, topic),
      // A delayed job does not count as stuck on its refused retry, because it would have had to wait anyway.
      held: (kind) =>
        this.held.jobs
          .filter(({ state, entry }) => !entry.isLost && (kind === "dead letter" || state !== "delayed"))
          .map(({ received }) => received),
    });
  }

  /** Acts on an attempt's outcome, unless the handler has settled the job. Never rejects. */
  conclude(job: Job, outcome: Outcome): Promise<void> | undefined {
    const { storing } = job;
    job.storing = undefined;
    if (storing !== undefined) return Promise.allSettled([storing]).then(() => this.conclude(job, outcome));
    if (job.isSettled || job.retry !== undefined) return undefined;
    if (outcome.kind === "done") void this.ack(job);
    else if (outcome.kind === "duplicate" && this.#claim(job)) {
      // The broker may redeliver the message's batch once more.
      if (!this.#keepsOrder) this.history.onCopied(job);
      void this.#acknowledge(job);
    } else if (outcome.kind === "abandoned") this.abandon(job);
    // The topic's pause holds the job, so it needs no delay of its own.
    else if (isRateLimited(outcome)) this.#excuse(job, 0);
    else if ("reason" in outcome) return this.#fail(job, outcome);
    return undefined;
  }

  ack(job: Job): Promise<void> | undefined {
    if (!this.#claim(job)) return undefined;
    this.#advice.onHandled();
    this.refused.onFinished(job.received);
    this.#services.statistics.count(job.message, "handled");
    return this.#acknowledge(job);
  }

  /** Leaves the message to the broker, which redelivers it without being asked, or has no more use for it. */
  abandon(job: Job): void {
    if (!this.#claim(job)) return;
    job.entry.expectRedelivery();
    this.history.remember(job);
    job.entry.partition.incoming.abandon?.(job.received);
    this.held.onSettled(job);
  }

  nack(job: Job, givenMs: number = this.#backoffMs(job), confirmation?: Promise<boolean>): void {
    const delayMs = readDelay("negativeAcknowledge", givenMs);
    this.#postpone(job, Math.max(MIN_NACK_DELAY_MS, delayMs));
    if (this.#redeliversInProcess(job)) job.received = classOf(job.received).redeliver(job.received);
    else if (confirmation === undefined || job.isOverdue) this.#requestRedelivery(job, delayMs);
    else job.retry &&= { ...job.retry, via: "nack", confirmation };
  }

  #requestRedelivery(job: Job, delayMs: number): void {
    const { entry, received, isRequested } = job;
    if (!entry.isRevoked && !isRequested) entry.partition.consumer.negativeAcknowledge(received, { delayMs });
    this.abandon(job);
  }

  /**
   * Copies the message to the retry topic. Rejects like `reconsumeLater`. If the publish fails, the broker redelivers
   * the message.
   */
  async retryLater(job: Job, givenMs: number): Promise<void> {
    const { consumer } = job.entry.partition;
    if (this.#plan.options.retry.mode !== "retryTopic") return consumer.reconsumeLater(job.received, givenMs);
    const delayMs = readDelay("reconsumeLater", givenMs);
    this.#postpone(job, delayMs);
    await this.#copy(job, delayMs);
  }

  /** Plans a retry, at no cost in attempts, if the broker may still provide the message's missing schema. */
  postponeForSchema(job: Job): boolean {
    const { retry } = this.#plan.options;
    if (receivedEntryOf(job.received).writer?.isUnavailable !== true) return false;
    const failures = (this.#schemaFailures.get(job) ?? 0) + 1;
    this.#schemaFailures.set(job, failures);
    // A schema that the broker has lost looks like one that is briefly unavailable, so the wait must end. Each
    // further failed request for the schema counts as an attempt.
    if (failures >= retry.maxAttempts) return false;
    const dueAtMs = this.#services.clock.monotonicNow() + redeliveryDelayMs(retry, failures - 1);
    job.retry = { dueAtMs, via: "process" };
    return true;
  }

  /** Passes a job's planned retry to the broker. Never rejects. */
  publishRetry(job: Job, delayMs: number): Promise<void> | void {
    if (job.retry?.via === "nack") return this.#requestRedelivery(job, delayMs);
    return this.#copy(job, delayMs).catch((error: unknown) => {
      if (!mayBeErased(job)) this.#services.reports.onSettleFailed(job.received.topic, error);
    });
  }

  /** Moves a job to the retry topic, at no cost in attempts. If that fails, it leaves the job unsettled. */
  async share(job: Job): Promise<void> {
    try {
      await job.entry.partition.incoming.storeRetry(job.received, job.attempt - 1);
    } catch (error) {
      return this.#services.reports.onSettleFailed(job.received.topic, error);
    }
    this.#claim(job);
    this.history.onCopied(job);
    void this.#acknowledge(job);
  }

  /** Resolves with false, and leaves the job unsettled, if dead-lettering is disabled or fails. */
  async deadLetter(job: Job, reason: string): Promise<boolean> {
    const { options, deadLetterTopic = job.entry.partition.incoming.deadLetterTopic } = this.#plan;
    const { reports, statistics } = this.#services;
    const { received, entry } = job;
    if (options.deadLetter === false || !this.#claim(job)) return job.isSettled;
    const topic = deadLetterTopic ?? deadLetterTopicOf(received.topic, options.subscription);
    const store = (): Promise<void> => entry.partition.incoming.storeDeadLetter(received, reasonProperty(reason));
    job.resetValue();
    try {
      await this.#watch(job, "dead letter", topic, store());
    } catch (error) {
      job.isSettled = false;
      statistics.held += 1;
      if (!mayBeErased(job)) reports.onDeadLetterFailed(received, error);
      return false;
    }
    this.history.onCopied(job);
    void this.#acknowledge(job);
    statistics.count(job.message, "deadLettered");
    reports.onDeadLetter(received, topic, reason, () => this.#valueOf(job));
    return true;
  }

  async #fail(job: Job, failure: Failure): Promise<void> {
    const { reports } = this.#services;
    const { retry, deadLetter } = this.#plan.options;
    const { received, attempt, entry } = job;
    const { reason, confirmation } = failure;
    reports.onFailed(received, failure, attempt, this.#plan.options);
    // An aborted transaction makes the broker redeliver.
    if (failure.isTransient) entry.expectRedelivery();
    if (isFinal(failure, attempt, retry.maxAttempts)) {
      // No dead letter if another instance may have the message, because that instance may still succeed.
      if (entry.isLost) return this.abandon(job);
      if (await this.deadLetter(job, reason)) return this.#advice.onDeadLetter(failure);
      reports.onExhausted?.(received, reason, () => this.#valueOf(job));
      if (deadLetter === false && retry.onExhausted === "ack") return void this.ack(job);
    }
    if (failure.isExcused) return this.#excuse(job, chosenDelayMs(failure.delayMs) ?? 0);
    const delayMs = this.delayAfter(job.attempt, failure.delayMs);
    // In the retry topic, an undecodable entry's bytes would pass for a message.
    const cannotCopy = retry.mode === "retryTopic" && receivedEntryOf(received).decodeError !== undefined;
    if (retry.mode === "nack" || job.isOverdue || cannotCopy) return this.nack(job, delayMs, confirmation);
    if (retry.mode === "inline") return this.#postpone(job, delayMs);
    this.#postpone(job, delayMs, "retryTopic");
    if (confirmation !== undefined) job.retry &&= { ...job.retry, confirmation };
    else if (delayMs > (this.#plan.maxLocalDelayMs ?? -1)) await this.publishRetry(job, delayMs);
  }

  /** Returns a copy of the job's value as it was sent, or undefined if it is invalid. */
  #valueOf(job: Job): unknown {
    if (receivedEntryOf(job.received).decodeError !== undefined) return undefined;
    job.resetValue();
    try {
      return this.#services.dispatch.decode?.(job.message);
    } catch {
      return undefined;
    } finally {
      // A listener's changes must not reach a later attempt.
      job.resetValue();
    }
  }

  /** Plans the retry of a job that failed in an outage or met a rate limit, at no cost in attempts. */
  #excuse(job: Job, delayMs: number): void {
    this.#postpone(job, delayMs, "process", 0);
    // The ack timeout counts an attempt before its call has ended, so that attempt must be given back.
    this.history.refund(job, job.attempt);
    if (job.isOverdue) this.#requestRedelivery(job, delayMs);
  }

  async #copy(job: Job, delayMs: number): Promise<void> {
    // The broker redelivers a revoked message, so a copy would start a second chain of retries.
    if (job.entry.isRevoked) return this.abandon(job);
    this.#claim(job);
    // `reconsumeLater` adds one to this count, and the copy then has the number of failed attempts.
    const properties = { [DEAD_LETTER_PROPERTIES.reconsumeTimes]: String(job.attempt - 2) };
    const { consumer, incoming } = job.entry.partition;
    const topic = incoming.retryTopic ?? retryTopicOf(job.received.topic, consumer.subscription);
    try {
      await this.#watch(job, "retry", topic, consumer.reconsumeLater(job.received, delayMs, { properties }));
      this.history.onCopied(job);
    } catch (error) {
      job.entry.expectRedelivery();
      this.history.remember(job);
      throw error;
    }
  }

  #watch(job: Job, kind: Copy["kind"], topic: string, storing: Promise<void>): Promise<void> {
    const copy = { kind, topic, backoffMs: this.#backoffMs(job), delivery: job.entry };
    return this.refused.watch(job.received, copy, storing);
  }

  #postpone(job: Job, delayMs: number, via: Retry["via"] = "process", usedAttempts: number = 1): void {
    job.attempt += usedAttempts;
    job.retries += 1;
    job.retry = { dueAtMs: this.#services.clock.monotonicNow() + delayMs, via };
    this.#services.statistics.count(job.message, "retried");
    job.resetValue();
  }

  /**
   * Whether a negatively acknowledged message is redelivered in process. It is if the broker would break the order,
   * miscount the attempts, repeat a batch's other messages, or has not stored it.
   */
  #redeliversInProcess(job: Job): boolean {
    const { state, isOverdue, attempt, entry } = job;
    const { retry, subscriptionType } = this.#plan.options;
    if (state === "released" || isOverdue) return false;
    // A handler that asks for retries beyond its last attempt may be waiting for a later message.
    if (this.#keepsOrder) return attempt <= retry.maxAttempts;
    if (isNonPersistent(entry.partition.topic)) return true;
    return !this.history.isCountedByBroker(job) && !isOrdered(subscriptionType);
  }

  /** Returns the delay that follows a failed attempt. @param wantedMs replaces the backoff */
  delayAfter(attempt: number, wantedMs?: number): number {
    return chosenDelayMs(wantedMs) ?? redeliveryDelayMs(this.#plan.options.retry, attempt - 1);
  }

  #backoffMs({ attempt }: Job): number {
    return this.delayAfter(attempt);
  }

  /** Marks the job as settled. Returns false if it already was. */
  #claim(job: Job): boolean {
    if (job.isSettled) return false;
    job.isSettled = true;
    this.#services.statistics.held -= 1;
    return true;
  }

  #acknowledge(job: Job): Promise<void> | undefined {
    // Another instance may repeat an earlier message of the lane, so it must repeat this one too.
    if (this.#keepsOrder && job.entry.isLost) return undefined;
    this.history.finish(job);
    const receipt = this.held.acknowledge(job);
    this.held.onSettled(job);
    return receipt;
  }

  #send(partition: HeldPartition, message: Message<unknown> | MessageId): Promise<void> {
    const { consumer, epoch } = partition;
    const receipt = consumer.acknowledge(message);
    // Without receipts, every acknowledgement returns the same resolved promise.
    if (receipt === this.#lastReceipt && this.#plan.consumer.ackReceiptEnabled !== true) return receipt;
    this.#lastReceipt = receipt;
    receipt.catch((error: unknown) => {
      if (partition.epoch !== epoch || isDeleted(partition)) return;
      this.#services.reports.onSettleFailed(partition.topic, error);
      if (!this.#keepsOrder) consumer.negativeAcknowledge(message);
    });
    return receipt;
  }
}

/** Whether a pattern or family has let go of the topic, so that nothing is left to redeliver. */
function isDeleted({ topic, consumer: { topics } }: HeldPartition): boolean {
  return !topics.has(topic) && !topics.has(parentTopicOf(topic));
}

/** An erase disconnects a tenant's consumer, and then fails its copies. After any other disconnect, the job runs again. */
function mayBeErased({ entry }: Job): boolean {
  return entry.isLost && parseMemberName(entry.partition.topic) !== undefined;
}

/** Returns the delay that a handler has asked for, unless it is negative or not finite. */
function chosenDelayMs(wantedMs: number | undefined): number | undefined {
  const delayMs = Math.ceil(wantedMs ?? Number.NaN);
  return Number.isSafeInteger(delayMs) && delayMs >= 0 ? delayMs : undefined;
}
