import { type Clock, isNonPersistent, isRetryTopic } from "@pulsewire/protocol/internal";
import type { Consumer } from "../consumer/consumer.ts";
import { failureReasonOf } from "../consumer/dead-letter/failure-reason.ts";
import type { ConsumerOptions } from "../consumer/options/consumer-options.ts";
import { redeliveryDelayMs } from "../consumer/options/redelivery-backoff.ts";
import { inFreshContext } from "../consumer/receiving/message-listener.ts";
import { ReceivedMessage } from "../consumer/receiving/received-message.ts";
import { AuthorizationError, ConsumerBusyError, PulsarError, TopicNotFoundError } from "../errors.ts";
import type { Message } from "../message.ts";
import type { RateLimiter } from "../util/rate-limiter.ts";
import { BatchProgress } from "./batch-progress.ts";
import { consumerOptionsOf, type HandlingPlan } from "./consumer-options.ts";
import { FlowControl } from "./flow-control.ts";
import { MessageSettlement, retriesOf, type SettlementEvents, type SettlementServices } from "./message-settlement.ts";
import type { MessageStatistics } from "./message-statistics.ts";
import { DONE, type Outcome } from "./outcome.ts";
import { RunningCalls, StoppingError } from "./running-calls.ts";

/** Entries are left behind if the redelivery goes to another instance. */
const MAX_INTERRUPTED = 1000;

/** One attempt to handle a message. */
export interface Delivery {
  readonly consumer: Consumer<unknown>;
  readonly settlement: MessageSettlement;
  /** Starts at 1. */
  readonly attempt: number;
  readonly maxAttempts: number;
}

/** Calls the application's handlers. */
export interface Dispatch {
  try(message: Message<unknown>, delivery: Delivery): Outcome | Promise<Outcome>;
  /** Counts an expired message and resolves with true, so that it need not wait for the rate limit. */
  skipExpired?(message: Message<unknown>): Promise<boolean>;
  /** Called once the message will not be redelivered. */
  forget?(message: Message<unknown>): void;
  /** Starts the batches that are not yet full. */
  flush(): void;
}

export interface DispatchTools {
  readonly calls: RunningCalls;
  /** Only the calls that go through it observe `pause()` and the rate limit. */
  readonly flow: FlowControl;
}

export interface FailedAttempt extends Pick<Delivery, "attempt" | "maxAttempts"> {
  readonly reason: string;
  readonly error?: unknown;
}

export interface HandlingReports extends SettlementEvents {
  onFailed(message: Message<unknown>, attempt: FailedAttempt): void;
  onSettleFailed(topic: string, error: unknown): void;
  /** The attempts are used up, and dead-lettering is disabled or failed. */
  onExhausted?(message: Message<unknown>, reason: string): void;
  /** Called for the first message that is left unsettled. */
  onUnsettled?(message: Message<unknown>): void;
}

export interface HandlingServices {
  readonly clock: Clock;
  readonly reports: HandlingReports;
  readonly statistics: MessageStatistics;
  readonly rateLimiter: RateLimiter | undefined;
}

/**
 * Consumes a subscription and settles each message from its handlers' outcome, for workers and NestJS alike. Messages
 * still unsettled on close stay in the backlog.
 */
export class HandlerConsumer<D extends Dispatch> {
  readonly dispatch: D;
  readonly flow: FlowControl;
  readonly statistics: MessageStatistics;
  readonly #plan: HandlingPlan;
  readonly #clock: Clock;
  readonly #reports: HandlingReports;
  readonly #calls: RunningCalls;
  /** Retry delays that pass in process. */
  #waits: RunningCalls;
  /** The next attempt of messages whose count can be lost in a reconnect or {@link detach}. */
  readonly #interrupted: Map<string, number> = new Map();
  readonly #progress: BatchProgress | undefined;
  #consumer: Consumer<unknown> | undefined;
  #settling: SettlementServices | undefined;
  #lastDispatched: Message<unknown> | undefined;
  /** The batch that the last {@link detach} left partly handled. */
  #abandonedBatch: string | undefined;
  #isDraining = false;
  #isDetaching = false;
  #dispatched = 0;
  #hasWarned = false;

  constructor(
    plan: HandlingPlan,
    { clock, reports, statistics, rateLimiter }: HandlingServices,
    createDispatch: (tools: DispatchTools) => D,
  ) {
    this.#plan = plan;
    this.#clock = clock;
    this.#reports = reports;
    this.#calls = new RunningCalls(clock);
    this.#waits = new RunningCalls(clock);
    this.statistics = statistics;
    this.flow = new FlowControl(clock, plan.options.concurrency, rateLimiter);
    this.dispatch = createDispatch({ calls: this.#calls, flow: this.flow });
    // An ack timeout asks for a second call while the first one is running.
    const { ackTimeoutMs } = plan.consumer as { readonly ackTimeoutMs?: number };
    if (plan.options.retry.mode === "nack" && this.#isRedeliverable && !ackTimeoutMs) {
      this.#progress = new BatchProgress((message, consumer) => this.#handle(message, consumer));
    }
  }

  /**
   * False while a handler runs, and in the middle of a batch that was already abandoned once. Without batch index
   * acknowledgements the broker redelivers a batch whole, so frequent pauses would never reach its end.
   */
  get canDetach(): boolean {
    if (this.#dispatched > 0) return false;
    return this.#abandonedBatch === undefined || this.#abandonedBatch !== unfinishedBatchOf(this.#lastDispatched);
  }

  /** Subscribes and starts dispatching. Rejects like `subscribe`. */
  async open<C extends Consumer<unknown>>(subscribe: (options: ConsumerOptions<unknown>) => Promise<C>): Promise<C> {
    const listener = inFreshContext<unknown>((message, consumer) => this.#onMessage(message, consumer));
    const consumer = await subscribe(consumerOptionsOf(this.#plan, listener)).catch((error: unknown) => {
      throw this.#explain(error);
    });
    this.#consumer = consumer;
    // Shutdown began while subscribing.
    if (this.#isDraining) await consumer.close();
    return consumer;
  }

  pause(): void {
    this.flow.pause();
    this.#consumer?.pause();
  }

  resume(): void {
    if (this.#isStopping) return;
    this.#consumer?.resume();
    this.flow.resume();
  }

  /** Stops dispatching and resolves when in-flight messages finish. */
  drain(): Promise<void> {
    this.#isDraining = true;
    return this.#stop();
  }

  /**
   * Waits for in-flight messages and closes the consumer, which returns the others to the broker without counting an
   * attempt. Afterwards, {@link open} can be called again.
   */
  async detach(): Promise<void> {
    this.#isDetaching = true;
    await this.#stop();
    await this.close();
    this.#abandonedBatch = unfinishedBatchOf(this.#lastDispatched);
    this.#consumer = undefined;
    this.#settling = undefined;
    this.statistics.held = 0;
    if (this.#isDraining) return;
    this.#isDetaching = false;
    this.#waits = new RunningCalls(this.#clock);
    this.flow.restart();
  }

  /** Stops {@link drain} from waiting for a call's messages while the call runs. */
  excuse(call: { messages: number; readonly outcome: Promise<unknown> }): void {
    const { messages } = call;
    call.messages = 0;
    this.#calls.adjust(-messages);
    void call.outcome.then(() => this.#calls.adjust(messages));
  }

  /** Aborts in-flight calls. Their messages stay in the backlog. */
  abort(reason: StoppingError): void {
    this.#calls.abort(reason);
  }

  async close(): Promise<void> {
    await this.#consumer?.close();
  }

  get #isRedeliverable(): boolean {
    const { subscriptionMode } = this.#plan.consumer as { readonly subscriptionMode?: string };
    return subscriptionMode !== "NonDurable" && !this.#plan.readsNonPersistent;
  }

  get #isStopping(): boolean {
    return this.#isDraining || this.#isDetaching;
  }

  #stop(): Promise<void> {
    this.#waits.abort(new StoppingError("retry cancelled by shutdown"));
    this.#consumer?.pause();
    this.dispatch.flush();
    this.flow.stop();
    return this.#calls.idle();
  }

  /** Adds what the broker's errors omit. */
  #explain(error: unknown): unknown {
    if (!PulsarError.isPulsarError(error)) return error;
    const { subscription, subscriptionType, retry } = this.#plan.options;
    const context = { topic: error.topic, serverError: error.serverError, cause: error };
    if (error.code === "CONSUMER_BUSY") {
      const place = `subscription ${subscription} on ${this.statistics.topic}`;
      const message = `${place} is in use and cannot be joined as ${subscriptionType}: ${error.message}`;
      return new ConsumerBusyError(message, context);
    }
    if (retry.mode !== "retryTopic" || !isRetryTopic(error.topic ?? "", subscription)) return error;
    const advice = 'and the dead letter topic, or set retry.mode to "inline" to need only the latter';
    if (error.code === "TOPIC_NOT_FOUND") {
      return new TopicNotFoundError(`the retry topic does not exist: create it ${advice}: ${error.message}`, context);
    }
    return error.code === "AUTHORIZATION"
      ? new AuthorizationError(
          `the retry topic is not permitted: grant access to it ${advice}: ${error.message}`,
          context,
        )
      : error;
  }

  #onMessage(message: Message<unknown>, consumer: Consumer<unknown>): Promise<void> {
    if (this.#isStopping) return Promise.resolve();
    const handle = (): Promise<unknown> => this.#progress?.handle(message, consumer) ?? this.#handle(message, consumer);
    // The listener's result is ignored.
    return this.#calls.hold(handle) as Promise<void>;
  }

  /** Resolves with whether the message was acknowledged. */
  async #handle(message: Message<unknown>, consumer: Consumer<unknown>): Promise<boolean> {
    if (this.#isStopping) return false;
    this.#settling ??= this.#settlementServices(consumer);
    const settlement = new MessageSettlement(message, this.#settling);
    const { maxAttempts } = this.#plan.options.retry;
    const delivered = this.#attemptOf(message);
    for (let attempt = Math.max(this.#resumedAttemptOf(message) ?? 0, delivered); ; attempt++) {
      // The message may be valid, and only the request for its schema has failed.
      const lacksSchema = ReceivedMessage.entryOf(message)?.writer?.refresh() === true;
      if (this.#plan.controlsEachMessage === true && !this.flow.isOpen) {
        if (await this.dispatch.skipExpired?.(message)) {
          await settlement.ack();
          break;
        }
        if (!(await this.#waitForTurn(message))) {
          this.#remember(message, attempt);
          break;
        }
      }
      let outcome: Outcome;
      this.#lastDispatched = message;
      this.#dispatched += 1;
      try {
        outcome = await this.dispatch.try(message, { consumer, settlement, attempt, maxAttempts });
      } catch (error) {
        // An instrumentation hook may throw. Count it as an attempt so that retries stay bounded.
        outcome = { kind: "failed", reason: failureReasonOf(error), error, delayMs: undefined };
      }
      this.#dispatched -= 1;
      if (outcome.kind === "done") {
        this.dispatch.forget?.(message);
        await settlement.ack();
        break;
      }
      if (this.#calls.isAborted) break;
      if (outcome.kind === "fatal" && lacksSchema) outcome = { ...outcome, kind: "failed", delayMs: undefined };
      if (outcome.kind === "unsettled" && attempt > delivered) this.#remember(message, attempt);
      if (settlement.isSettled || (await this.#settle(message, settlement, outcome, attempt))) break;
      const delayMs = (outcome.kind === "failed" ? outcome.delayMs : undefined) ?? this.#delayMs(attempt);
      if (await this.#waits.sleep(delayMs)) continue;
      this.#remember(message, attempt + 1);
      break;
    }
    return settlement.isAcknowledged;
  }

  /** Waits while paused or over the rate limit. Resolves with false if the message is left to be redelivered. */
  async #waitForTurn(message: Message<unknown>): Promise<boolean> {
    let isDue = false;
    // A handler that started just before may have paused the consumer again.
    do isDue = (await this.flow.run(1, async () => DONE)) === DONE;
    while (isDue && this.flow.isPaused);
    // After a reconnect, another instance may have the message, or already a later one of its key.
    const isSuperseded = this.#isRedeliverable && ReceivedMessage.isSuperseded(message);
    if (isDue && !this.#isStopping && !isSuperseded) return true;
    this.statistics.held -= 1;
    return false;
  }

  /** Resolves with false if the message must be retried inline. */
  async #settle(
    message: Message<unknown>,
    settlement: MessageSettlement,
    outcome: Exclude<Outcome, { readonly kind: "done" }>,
    attempt: number,
  ): Promise<boolean> {
    const reports = this.#reports;
    const { retry, deadLetter } = this.#plan.options;
    if (outcome.kind === "unsettled") {
      if (!this.#hasWarned) reports.onUnsettled?.(message);
      this.#hasWarned = true;
      return true;
    }
    const { maxAttempts } = retry;
    reports.onFailed(message, { attempt, maxAttempts, reason: outcome.reason, error: outcome.error });
    const isExhausted = outcome.kind === "fatal" || (attempt >= maxAttempts && outcome.isTransient !== true);
    if (isExhausted && (await settlement.tryDeadLetter(outcome.reason))) return true;
    if (isExhausted) reports.onExhausted?.(message, outcome.reason);
    if (isExhausted && deadLetter === false && retry.onExhausted === "ack") {
      await settlement.ack();
      return true;
    }
    const delayMs = outcome.kind === "failed" ? outcome.delayMs : undefined;
    switch (retry.mode) {
      case "inline":
        return false;
      case "nack":
        // The broker forgets its counts when the subscription's last consumer leaves, as it can during a pause.
        if (this.#plan.controlsEachMessage === true) this.#remember(message, attempt + 1);
        settlement.nack(delayMs);
        return true;
      case "retryTopic":
        await this.#retryLater(message, settlement, delayMs ?? this.#delayMs(attempt));
        return true;
    }
  }

  /** Does not wait for a delay that passes in process, which would hold up other messages. */
  async #retryLater(message: Message<unknown>, settlement: MessageSettlement, delayMs: number): Promise<void> {
    const publish = (remainingMs: number): Promise<void> =>
      settlement.retryLater(remainingMs).catch((error: unknown) => {
        this.#reports.onSettleFailed(message.topic, error);
        settlement.nack();
      });
    if (delayMs > (this.#plan.maxLocalDelayMs ?? -1)) return publish(delayMs);
    void this.#calls.hold(async () => {
      const isDue = await this.#waits.sleep(delayMs);
      if (!this.#calls.isAborted) await publish(isDue ? 0 : delayMs);
    });
  }

  #settlementServices(consumer: Consumer<unknown>): SettlementServices {
    const { options, deadLetterTopic } = this.#plan;
    return { consumer, options, deadLetterTopic, events: this.#reports, statistics: this.statistics };
  }

  #remember(message: Message<unknown>, attempt: number): void {
    // Non-persistent messages all have the same id.
    if (attempt === 1 || isNonPersistent(message.topic)) return;
    const [oldest] = this.#interrupted.set(idOf(message), attempt).keys();
    if (this.#interrupted.size > MAX_INTERRUPTED && oldest !== undefined) this.#interrupted.delete(oldest);
  }

  #resumedAttemptOf(message: Message<unknown>): number | undefined {
    if (this.#interrupted.size === 0) return undefined;
    const attempt = this.#interrupted.get(idOf(message));
    this.#interrupted.delete(idOf(message));
    return attempt;
  }

  /** Returns the attempt number at which this delivery starts. */
  #attemptOf(message: Message<unknown>): number {
    return message.redeliveryCount + retriesOf(message, this.#plan.options.subscription) + 1;
  }

  #delayMs(attempt: number): number {
    return redeliveryDelayMs(this.#plan.options.retry, attempt - 1);
  }
}

/** Identifies the message's batch, unless the message is its last. */
function unfinishedBatchOf(message: Message<unknown> | undefined): string | undefined {
  if (message === undefined) return undefined;
  const { ledgerId, entryId, batchIndex, batchSize } = message.messageId;
  return batchIndex >= 0 && batchIndex < batchSize - 1 ? `${message.topic} ${ledgerId}:${entryId}` : undefined;
}

function idOf({ topic, messageId }: Message<unknown>): string {
  return `${topic} ${messageId.toString()}`;
}
