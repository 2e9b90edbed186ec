import { deadLetterTopicOf, isRetryTopic } from "@pulsewire/protocol/internal";
import type { Consumer } from "../consumer/consumer.ts";
import { DEAD_LETTER_PROPERTIES, reconsumeTimesOf } from "../consumer/dead-letter/dead-letter-message.ts";
import { reasonProperty } from "../consumer/dead-letter/failure-reason.ts";
import { PulsarError } from "../errors.ts";
import type { Message } from "../message.ts";
import type { HandlingOptions } from "./handling-options.ts";
import type { MessageStatistics } from "./message-statistics.ts";

export interface SettlementEvents {
  onDeadLetter(message: Message<unknown>, topic: string, reason: string): void;
  /** The message will be redelivered. */
  onDeadLetterFailed(message: Message<unknown>, error: unknown): void;
}

export interface SettlementServices {
  readonly consumer: Consumer<unknown>;
  readonly options: Pick<HandlingOptions, "deadLetter" | "subscription">;
  /** Undefined if it depends on the message's topic. */
  readonly deadLetterTopic: string | undefined;
  readonly events: SettlementEvents;
  readonly statistics: MessageStatistics;
}

/** Settles a message once. The first call wins, whether from the handler or from its outcome. */
export class MessageSettlement {
  readonly #message: Message<unknown>;
  readonly #services: SettlementServices;
  #isSettled = false;
  #isAcknowledged = false;

  constructor(message: Message<unknown>, services: SettlementServices) {
    this.#message = message;
    this.#services = services;
    services.statistics.held += 1;
  }

  get isSettled(): boolean {
    return this.#isSettled;
  }

  /** Whether the message was acknowledged or dead-lettered. */
  get isAcknowledged(): boolean {
    return this.#isAcknowledged;
  }

  ack(): Promise<void> {
    if (!this.#settle()) return Promise.resolve();
    this.#isAcknowledged = true;
    this.#services.statistics.count(this.#message, "handled");
    return this.#services.consumer.acknowledge(this.#message);
  }

  nack(delayMs?: number): void {
    if (!this.#settle()) return;
    this.#services.statistics.count(this.#message, "retried");
    this.#services.consumer.negativeAcknowledge(this.#message, { delayMs });
  }

  /** Neither acknowledges nor retries the message, e.g. because another transaction has acknowledged it. */
  release(): void {
    this.#settle();
  }

  async retryLater(delayMs: number): Promise<void> {
    if (!this.#settle()) return;
    const { consumer, options } = this.#services;
    const properties = {
      [DEAD_LETTER_PROPERTIES.reconsumeTimes]: String(retriesOf(this.#message, options.subscription)),
    };
    try {
      await consumer.reconsumeLater(this.#message, delayMs, { properties });
    } catch (error) {
      // If the publish itself failed, the message is redelivered automatically.
      if (isRefused(error)) this.#unsettle();
      throw error;
    } finally {
      if (this.#isSettled) this.#services.statistics.count(this.#message, "retried");
    }
  }

  async deadLetter(reason: string): Promise<void> {
    if (this.#isSettled || (await this.tryDeadLetter(reason))) return;
    this.nack();
  }

  /** Like {@link deadLetter}, but leaves the message unsettled on failure. */
  async tryDeadLetter(reason: string): Promise<boolean> {
    const { consumer, options, events, statistics } = this.#services;
    if (options.deadLetter === false || !this.#settle()) return this.#isSettled;
    const message = this.#message;
    try {
      await consumer.deadLetter(message, { properties: reasonProperty(reason) });
    } catch (error) {
      this.#unsettle();
      events.onDeadLetterFailed(message, error);
      return false;
    }
    this.#isAcknowledged = true;
    statistics.count(message, "deadLettered");
    events.onDeadLetter(
      message,
      this.#services.deadLetterTopic ?? deadLetterTopicOf(message.topic, options.subscription),
      reason,
    );
    return true;
  }

  /** Returns false if the message was already settled. */
  #settle(): boolean {
    if (this.#isSettled) return false;
    this.#isSettled = true;
    this.#services.statistics.held -= 1;
    return true;
  }

  /** Rolls back a failed settlement so that another can be tried. */
  #unsettle(): void {
    this.#isSettled = false;
    this.#services.statistics.held += 1;
  }
}

/** Counts a message's trips through this subscription's retry topic. A forwarded message may carry another's count. */
export function retriesOf(message: Message<unknown>, subscription: string): number {
  return isRetryTopic(message.topic, subscription) ? reconsumeTimesOf(message.properties) : 0;
}

/** Whether the call was rejected up front, because there is no retry topic or the delay is invalid. */
function isRefused(error: unknown): boolean {
  return PulsarError.isPulsarError(error) && ["NOT_ALLOWED", "INVALID_CONFIGURATION"].includes(error.code);
}
