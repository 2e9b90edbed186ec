import { EventEmitter } from "node:events";
import type { LoggerService } from "@nestjs/common";
import type { Message, MessageId } from "@pulsewire/client";
import type { FailedAttempt, HandlingReports } from "@pulsewire/client/internal";
import { reasonOf } from "../reason-of.ts";

/** Fields common to server events about a message. */
export interface PulsarMessageEvent {
  readonly topic: string;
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
  /** A consumer failed permanently, e.g. because its topic was deleted or its permission revoked. */
  readonly consumerFailed: { readonly topic: string; readonly subscription: string; readonly error: unknown };
}

/** Logs message outcomes and emits the server's events. */
export class ServerReports implements HandlingReports {
  readonly #logger: LoggerService;
  readonly #emitter: EventEmitter = new EventEmitter();

  constructor(logger: LoggerService) {
    this.#logger = logger;
  }

  on(event: string, listener: (event: never) => void): void {
    this.#emitter.on(event, listener as (event: unknown) => void);
  }

  onFailed(message: Message<unknown>, { attempt, maxAttempts, reason }: FailedAttempt): void {
    this.#logger.error(`${describeMessage(message)}: attempt ${attempt} of ${maxAttempts} failed: ${reason}`);
    this.#emit("failed", { ...toEvent(message, reason), attempt });
  }

  onDeadLetter(message: Message<unknown>, deadLetterTopic: string, reason: string): void {
    this.#logger.warn?.(`${describeMessage(message)} was dead-lettered to ${deadLetterTopic}: ${reason}`);
    this.#emit("deadLetter", { ...toEvent(message, reason), deadLetterTopic });
  }

  onDeadLetterFailed(message: Message<unknown>, error: unknown): void {
    this.#logger.error(
      `${describeMessage(message)} could not be dead-lettered and will be retried: ${reasonOf(error)}`,
    );
  }

  onExhausted(message: Message<unknown>, reason: string): void {
    this.#emit("exhausted", toEvent(message, reason));
  }

  onUnhandled(message: Message<unknown>, reason: string): void {
    this.#logger.warn?.(`${describeMessage(message)}: ${reason}`);
  }

  onUnsettled(message: Message<unknown>): void {
    const advice = "a handler with ackMode manual returned without settling the message and must settle it later";
    this.#logger.warn?.(`${describeMessage(message)}: ${advice} (logged once)`);
  }

  onReplyFailed(message: Message<unknown>, error: unknown): void {
    this.#logger.debug?.(`${describeMessage(message)}: failed to reply: ${reasonOf(error)}`);
  }

  onCallerSilent(replyTopic: string): void {
    const action = "skipping its requests that have expired by this machine's clock";
    this.#logger.warn?.(`the caller at ${JSON.stringify(replyTopic)} did not report its time; ${action}`);
  }

  onCancellationUnavailable(topic: string, error: unknown): void {
    const advice = "create it as a partitioned topic and grant access to it, or some abandoned reply streams never end";
    this.#logger.warn?.(`the control topic ${topic} is unavailable; ${advice}: ${reasonOf(error)}`);
  }

  onUnreadable(topic: string, error: unknown): void {
    this.#logger.error(`a message from ${topic} could not be read: ${reasonOf(error)}`);
  }

  onSettleFailed(topic: string, error: unknown): void {
    this.#logger.error(`a message from ${topic} could not be settled and will be redelivered: ${reasonOf(error)}`);
  }

  onWarning(topic: string, _code: string, text: string): void {
    this.#logger.warn?.(`consumer for ${topic} ${text}`);
  }

  onConsumerFailed(topic: string, subscription: string, error: unknown): void {
    this.#logger.error(`consumer for ${topic} failed permanently: ${reasonOf(error)}`);
    this.#emit("consumerFailed", { topic, subscription, error });
  }

  /** Errors thrown by listeners are only logged. */
  #emit<K extends keyof PulsarServerEvents>(event: K, value: PulsarServerEvents[K]): void {
    try {
      this.#emitter.emit(event, value);
    } catch (error) {
      this.#logger.error(`listener for "${event}" threw: ${reasonOf(error)}`);
    }
  }
}

function toEvent({ topic, messageId }: Message<unknown>, reason: string): PulsarMessageEvent {
  return { topic, messageId, reason };
}

function describeMessage({ topic, messageId }: Message<unknown>): string {
  return `${topic} ${messageId.toString()}`;
}
