import { EventEmitter } from "node:events";
import type { LoggerService } from "@nestjs/common";
import type { Consumer, ConsumerStateChange, Message, MessageId } from "@pulsewire/client";
import {
  type FailedAttempt,
  FailureLog,
  type HandlingReports,
  publishedPlaceOf,
  refusalOf,
} from "@pulsewire/client/internal";
import { escapeControls, systemClock } from "@pulsewire/protocol/internal";
import { Advice, listenerAdvice } from "../migration/advice.ts";
import { explain } from "../reason-of.ts";

/** Fields common to server events about a message. */
export interface PulsarMessageEvent {
  /** The topic or partition that the message was published to. */
  readonly topic: string;
  /** The message's id in that topic. It stays the same when a retry comes through the retry topic. */
  readonly messageId: MessageId;
  readonly reason: string;
}

/** Events emitted by the server. See {@link PulsarServer.on}. */
export interface PulsarServerEvents {
  /** A handler failed. The message will be retried or dead-lettered. */
  readonly failed: PulsarMessageEvent & { readonly attempt: number };
  /** A message was sent to the dead letter topic. */
  readonly deadLetter: PulsarMessageEvent & { readonly deadLetterTopic: string };
  /**
   * Attempts are exhausted and dead-lettering is disabled or failed. The message is retried unless `retry.onExhausted`
   * discards it.
   */
  readonly exhausted: PulsarMessageEvent;
  /** A consumer can get no more messages from a topic, e.g. because it was deleted or terminated. */
  readonly consumerFailed: { readonly topic: string; readonly subscription: string; readonly error: unknown };
}

const EVENTS: readonly string[] = Object.keys({
  failed: true,
  deadLetter: true,
  exhausted: true,
  consumerFailed: true,
} satisfies Record<keyof PulsarServerEvents, true>);

/** Each consumer's failure log, for Nest's exception filter, which only has the message's context. */
export const failureLogs: WeakMap<object, FailureLog> = new WeakMap();

/** Logs message outcomes and emits the server's events. */
export class ServerReports implements HandlingReports {
  readonly advice: Advice;
  readonly #logger: LoggerService;
  readonly #emitter: EventEmitter;
  readonly #failures: FailureLog;
  readonly #afterStateChange: (() => void) | undefined;

  constructor(
    logger: LoggerService,
    name = "the server",
    emitter: EventEmitter = new EventEmitter(),
    afterStateChange?: () => void,
  ) {
    this.advice = new Advice(logger);
    this.#logger = logger;
    this.#emitter = emitter;
    this.#afterStateChange = afterStateChange;
    this.#failures = new FailureLog(systemClock, (text) =>
      logger.error(escapeControls(`${name} ${text} [PULSEWIRE_FAILURE_SUMMARY]`)),
    );
  }

  /** Returns reports with their own log limits, so that one consumer's failures cannot hide another's. */
  forConsumer(topic: string, subscription: string, afterStateChange: () => void): ServerReports {
    const name = `consumer "${subscription}" for ${topic}`;
    return new ServerReports(this.#logger, name, this.#emitter, afterStateChange);
  }

  /** Prints the pending summaries. */
  flush(): void {
    this.#failures.flush();
  }

  /** Starts to report the failures that never reach a handler. */
  onSubscribed(consumer: Consumer<unknown>): void {
    failureLogs.set(consumer, this.#failures);
    consumer.on("unreadableMessage", ({ error }) =>
      this.#log("error", "unreadable message", `a message from ${consumer.topic} could not be read`, explain(error)),
    );
  }

  onStateChange({ topic, subscription }: Consumer<unknown>, { state, error }: ConsumerStateChange): void {
    if (state !== "ready" && state !== "reconnecting") this.#failures.flush();
    if (state === "failed") this.onConsumerFailed(topic, subscription, error);
    this.#afterStateChange?.();
  }

  onTopicFailed({ subscription }: Consumer<unknown>, topic: string, error: unknown): void {
    this.onConsumerFailed(topic, subscription, error);
  }

  on(event: string, listener: (event: never) => void): void {
    this.advice.warn(`on("${String(event)}")`, listenerAdvice(event, EVENTS));
    this.#emitter.on(event, listener as (event: unknown) => void);
  }

  onFailed(message: Message<unknown>, { attempt, maxAttempts, reason }: FailedAttempt): void {
    const text = `${describeMessage(message)}: attempt ${attempt} of ${maxAttempts} failed`;
    this.#log("error", "failed attempt", text, reason);
    this.#emit("failed", { ...toEvent(message, reason), attempt });
  }

  onDeadLetter(message: Message<unknown>, deadLetterTopic: string, reason: string): void {
    this.#log("warn", "dead letter", `${describeMessage(message)} was dead-lettered to ${deadLetterTopic}`, reason);
    this.#emit("deadLetter", { ...toEvent(message, reason), deadLetterTopic });
  }

  onDeadLetterFailed(message: Message<unknown>, error: unknown): void {
    const text = `${describeMessage(message)} could not be dead-lettered and will be retried`;
    this.#log("error", "unstored dead letter", text, explain(error));
  }

  onExhausted(message: Message<unknown>, reason: string): void {
    this.#emit("exhausted", toEvent(message, reason));
  }

  onUnhandled(message: Message<unknown>, reason: string): void {
    this.#log("warn", "unhandled message", describeMessage(message), reason);
  }

  onSwallowedError(message: Message<unknown>, explanation: string, error: unknown): void {
    const text = `${describeMessage(message)} failed but is acknowledged, because ${explanation}`;
    this.#log("warn", "acknowledged failure", text, explain(error));
  }

  onUnsettled(message: Message<unknown>): void {
    const advice = "a handler with ackMode manual returned without settling the message and must settle it later";
    this.#logger.warn?.(`${describeMessage(message)}: ${advice} (logged once)`);
  }

  /** Unless the broker has refused the reply, the caller is gone or will time out. */
  onReplyFailed(replyTopic: string, error: unknown): void {
    const text = `failed to reply to ${replyTopic}`;
    const refusal = refusalOf(error);
    // A reply topic is deleted once its caller has gone.
    if (refusal === undefined || refusal.code === "TOPIC_NOT_FOUND")
      this.#logger.debug?.(escapeControls(`${text}: ${explain(error)}`));
    else this.#log("error", "refused reply attempt", text, `${explain(refusal)} [PULSEWIRE_REFUSED]`);
  }

  onInvalidReply(error: unknown): void {
    this.#log("error", "encoding failure", "failed to encode a reply", explain(error));
  }

  onEndHookFailed(error: unknown): void {
    this.#log("error", "hook error", "onProcessingEndHook threw", explain(error));
  }

  /** Reports a step of the start that is about to be repeated. */
  onStartDelayed(text: string, error: unknown): void {
    this.#log("warn", "failed start attempt", text, explain(error));
  }

  onCallerSilent(replyTopic: string): void {
    const action = "skipping its requests that have expired by this machine's clock";
    this.#logger.warn?.(`the caller at ${JSON.stringify(replyTopic)} did not report its time; ${action}`);
  }

  onCancellationUnavailable(topic: string, error: unknown): void {
    const advice =
      "check the brokers' enableNonPersistentTopics, create it as a partitioned topic and grant access to it, or some abandoned reply streams never end";
    this.#logger.warn?.(`the control topic ${topic} is unavailable; ${advice}: ${explain(error)}`);
  }

  onSettleFailed(topic: string, error: unknown): void {
    const text = `a message from ${topic} could not be settled and will be redelivered`;
    this.#log("error", "unsettled message", text, explain(error));
  }

  onWarning(topic: string, code: string, text: string): void {
    this.#logger.warn?.(`consumer for ${topic} ${text} [${code}]`);
  }

  onConsumerFailed(topic: string, subscription: string, error: unknown): void {
    this.#log("error", "lost topic", `consumer for ${topic} can get no more messages`, explain(error));
    this.#emit("consumerFailed", { topic, subscription, error });
  }

  #log(level: "warn" | "error", kind: string, text: string, reason: string): void {
    if (this.#failures.record(kind, reason)) this.#logger[level]?.(escapeControls(`${text}: ${reason}`));
  }

  /** Errors thrown by listeners are only logged. */
  #emit<K extends keyof PulsarServerEvents>(event: K, value: PulsarServerEvents[K]): void {
    try {
      this.#emitter.emit(event, value);
    } catch (error) {
      this.#log("error", "listener error", `listener for "${event}" threw`, explain(error));
    }
  }
}

function toEvent(message: Message<unknown>, reason: string): PulsarMessageEvent {
  return { ...publishedPlaceOf(message), reason };
}

function describeMessage({ topic, messageId }: Message<unknown>): string {
  return `${topic} ${messageId.toString()}`;
}
