import { setTimeout as sleep } from "node:timers/promises";
import { type Consumer, ConsumerBusyError, type Message, type PulsarClient, PulsarError } from "@pulsewire/client";
import { reasonOf } from "../reason-of.ts";
import { consumerOptionsOf } from "./consumer-options.ts";
import { type DispatchServices, MessageDispatch } from "./message-dispatch.ts";
import { MessageSettlement, type SettlementServices } from "./message-settlement.ts";
import type { Outcome } from "./outcome.ts";
import type { ConsumerPlan } from "./plan-consumers.ts";
import { deadLetterTopicFor, retryTopicSuffix } from "./retry-topics.ts";
import { RunningCalls, StoppingError } from "./running-calls.ts";
import { MessageStatistics } from "./statistics/message-statistics.ts";
import type { ConsumerStatistics } from "./statistics/server-metrics.ts";

export interface ConsumerServices extends DispatchServices {
  readonly client: PulsarClient;
}

/**
 * Consumes a topic and settles each message from its handlers' outcome. Messages still unsettled on close stay in the
 * backlog.
 */
export class HandlerConsumer {
  readonly #plan: ConsumerPlan;
  readonly #services: ConsumerServices;
  readonly #statistics: MessageStatistics;
  readonly #dispatch: MessageDispatch;
  readonly #calls: RunningCalls = new RunningCalls();
  /** Backoff delays of inline retries. */
  readonly #waits: RunningCalls = new RunningCalls();
  #consumer: Consumer<unknown> | undefined;
  #settling: SettlementServices | undefined;
  #isDraining = false;
  #hasWarned = false;

  constructor(plan: ConsumerPlan, services: ConsumerServices) {
    this.#plan = plan;
    this.#services = services;
    this.#statistics = new MessageStatistics(String(plan.topic), plan.options.subscription);
    this.#dispatch = new MessageDispatch(plan, services, this.#calls, this.#statistics);
  }

  get statistics(): ConsumerStatistics {
    return { messages: this.#statistics, handlers: this.#dispatch.statistics };
  }

  /** Subscribes and starts dispatching. Rejects like `client.subscribe`. */
  async open(signal: AbortSignal): Promise<Consumer<unknown>> {
    const listener = (message: Message<unknown>, consumer: Consumer<unknown>): Promise<void> =>
      this.#onMessage(message, consumer);
    const options = consumerOptionsOf(this.#plan, listener);
    const consumer = await this.#services.client.subscribe(options, { signal }).catch((error: unknown) => {
      throw this.#explain(error);
    });
    this.#consumer = consumer;
    // Shutdown began while subscribing.
    if (this.#isDraining) await consumer.close();
    return consumer;
  }

  /** Stops dispatching and resolves when in-flight messages finish. */
  drain(): Promise<void> {
    this.#isDraining = true;
    this.#waits.abort(new StoppingError("retry cancelled by shutdown"));
    this.#consumer?.pause();
    this.#dispatch.flush();
    return this.#calls.idle();
  }

  /** Aborts in-flight calls. Their messages stay in the backlog. */
  abort(reason: StoppingError): void {
    this.#calls.abort(reason);
  }

  async close(): Promise<void> {
    await this.#consumer?.close();
  }

  /** Adds the subscription and topic, which the broker's ConsumerBusy error omits. */
  #explain(error: unknown): unknown {
    if (!PulsarError.isPulsarError(error) || error.code !== "CONSUMER_BUSY") return error;
    const { topic, options } = this.#plan;
    const place = `subscription ${options.subscription} on ${topic}`;
    const message = `${place} is in use and cannot be joined as ${options.subscriptionType}: ${error.message}`;
    return new ConsumerBusyError(message, { topic: error.topic, serverError: error.serverError, cause: error });
  }

  #onMessage(message: Message<unknown>, consumer: Consumer<unknown>): Promise<void> {
    return this.#isDraining ? Promise.resolve() : this.#calls.hold(() => this.#handle(message, consumer));
  }

  async #handle(message: Message<unknown>, consumer: Consumer<unknown>): Promise<void> {
    this.#settling ??= this.#settlementServices(consumer);
    const settlement = new MessageSettlement(message, this.#settling);
    const { maxAttempts } = this.#plan.options.retry;
    for (let attempt = this.#attemptOf(message); ; attempt++) {
      let outcome: Outcome;
      try {
        outcome = await this.#dispatch.try(message, { consumer, settlement, attempt, maxAttempts });
      } catch (error) {
        // An instrumentation hook may throw. Count it as an attempt so that retries stay bounded.
        outcome = { kind: "failed", reason: reasonOf(error), delayMs: undefined };
      }
      if (outcome.kind === "done") {
        this.#dispatch.forget(message);
        await settlement.ack();
        return;
      }
      if (this.#calls.isAborted) return;
      if (settlement.isSettled || (await this.#settle(message, settlement, outcome, attempt))) return;
      const delayMs = (outcome.kind === "failed" ? outcome.delayMs : undefined) ?? this.#delayMs(attempt);
      const wait = this.#waits.begin(0);
      const isWoken = await sleep(delayMs, true, { signal: wait.signal }).catch(() => false);
      this.#waits.end(wait);
      if (!isWoken) return;
    }
  }

  /** Resolves with false if the message must be retried inline. */
  async #settle(
    message: Message<unknown>,
    settlement: MessageSettlement,
    outcome: Exclude<Outcome, { readonly kind: "done" }>,
    attempt: number,
  ): Promise<boolean> {
    const { reports } = this.#services;
    const { retry, deadLetter } = this.#plan.options;
    if (outcome.kind === "unsettled") {
      if (!this.#hasWarned) reports.onUnsettled(message);
      this.#hasWarned = true;
      return true;
    }
    const { maxAttempts } = retry;
    reports.onFailed(message, { attempt, maxAttempts, reason: outcome.reason });
    const isExhausted = outcome.kind === "fatal" || attempt >= maxAttempts;
    if (isExhausted && (await settlement.tryDeadLetter(outcome.reason))) return true;
    if (isExhausted) reports.onExhausted(message, outcome.reason);
    if (isExhausted && deadLetter === false && retry.onExhausted === "ack") {
      await settlement.ack();
      return true;
    }
    const delayMs = outcome.kind === "failed" ? outcome.delayMs : undefined;
    switch (retry.mode) {
      case "inline":
        return false;
      case "nack":
        settlement.nack(delayMs);
        return true;
      case "retryTopic":
        try {
          await settlement.retryLater(delayMs ?? this.#delayMs(attempt));
        } catch (error) {
          reports.onSettleFailed(message.topic, error);
          settlement.nack();
        }
        return true;
    }
  }

  #settlementServices(consumer: Consumer<unknown>): SettlementServices {
    const { options, topic } = this.#plan;
    return {
      consumer,
      options,
      deadLetterTopic: deadLetterTopicFor(topic, options),
      events: this.#services.reports,
      statistics: this.#statistics,
    };
  }

  /** Returns the attempt number at which this delivery starts. */
  #attemptOf({ topic, properties, redeliveryCount }: Message<unknown>): number {
    const isRetried = topic.includes(retryTopicSuffix(this.#plan.options.subscription));
    const times = isRetried ? Number(properties["RECONSUMETIMES"] ?? 0) : 0;
    return redeliveryCount + times + 1;
  }

  #delayMs(attempt: number): number {
    const { minDelayMs, maxDelayMs, multiplier } = this.#plan.options.retry;
    return Math.min(minDelayMs * multiplier ** (attempt - 1), maxDelayMs);
  }
}
