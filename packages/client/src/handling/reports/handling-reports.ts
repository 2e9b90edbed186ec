import type { WarningCode } from "@pulsewire/protocol/internal";
import type { Consumer, ConsumerStateChange } from "../../consumer/consumer.ts";
import type { PulsarError } from "../../errors.ts";
import type { Message } from "../../message.ts";

export interface FailedAttempt {
  readonly attempt: number;
  readonly maxAttempts: number;
  readonly reason: string;
  readonly error?: unknown;
}

/** Turns what happens in the engine into the logs and events of a worker or NestJS server. */
export interface HandlingReports {
  onSubscribed(consumer: Consumer<unknown>): void;
  onStateChange(consumer: Consumer<unknown>, change: ConsumerStateChange): void;
  /** One of the consumer's topics has failed, and the state has not changed because of it. */
  onTopicFailed(consumer: Consumer<unknown>, topic: string, error: PulsarError): void;
  onFailed(message: Message<unknown>, attempt: FailedAttempt): void;
  onDeadLetter(message: Message<unknown>, topic: string, reason: string): void;
  /** The dead letter could not be stored, so the message will be retried. */
  onDeadLetterFailed(message: Message<unknown>, error: unknown): void;
  onSettleFailed(topic: string, error: unknown): void;
  /** Warns about the whole subscription. `text` continues a sentence that starts with its name. */
  onWarning(topic: string, code: WarningCode, text: string): void;
  /** The attempts are used up, and dead-lettering is disabled or failed. */
  onExhausted?(message: Message<unknown>, reason: string): void;
}
