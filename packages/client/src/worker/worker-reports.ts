import { type Logger, reportEach, silentLogger, type TypedEmitter } from "@pulsewire/protocol/internal";
import type { Consumer } from "../consumer/consumer.ts";
import { failureReasonOf } from "../consumer/dead-letter/failure-reason.ts";
import type { Message } from "../message.ts";
import type { FailedAttempt, HandlingReports } from "./settlement.ts";
import type { WorkerEvents } from "./worker.ts";

/** Emits a worker's events and logs its failures. Without a logger or a listener, they become process warnings. */
export class WorkerReports implements HandlingReports {
  readonly #subscription: string;
  readonly #logger: Logger;
  readonly #emitter: TypedEmitter<WorkerEvents>;

  constructor(subscription: string, logger: Logger, emitter: TypedEmitter<WorkerEvents>) {
    this.#subscription = subscription;
    this.#logger = logger;
    this.#emitter = emitter;
  }

  /** Reports the failures that never reach the handler. */
  watch(consumer: Consumer<unknown>): void {
    consumer.on("stateChange", (change) => {
      if (change.state === "failed") this.#onError(consumer.topic, "stopped permanently", change.error);
      this.#emitter.emit("stateChange", change);
    });
    consumer.on("topicFailed", ({ topic, error }) => this.#onError(topic, "lost one of its topics", error));
    // The consumer tells a logger itself.
    if (this.#logger !== silentLogger) return;
    consumer.on("unreadableMessage", ({ error }) => this.#onError(consumer.topic, "could not read a message", error));
  }

  onFailed({ topic, messageId }: Message<unknown>, { attempt, maxAttempts, reason, error }: FailedAttempt): void {
    this.#emitter.emit("failed", { topic, messageId, reason, error, attempt });
    if (this.#isOnlyEmitted("failed")) return;
    const text = `failed attempt ${attempt} of ${maxAttempts} for message ${messageId.toString()}: ${reason}`;
    this.#log("error", "PULSEWIRE_HANDLER_FAILED", topic, text, { messageId: messageId.toString(), attempt, error });
  }

  onDeadLetter({ topic, messageId }: Message<unknown>, deadLetterTopic: string, reason: string): void {
    this.#emitter.emit("deadLetter", { topic, messageId, reason, deadLetterTopic });
    if (this.#isOnlyEmitted("deadLetter")) return;
    const text = `moved message ${messageId.toString()} to the dead letter topic ${deadLetterTopic}: ${reason}`;
    this.#log("warn", "PULSEWIRE_DEAD_LETTER", topic, text, { messageId: messageId.toString() });
  }

  onDeadLetterFailed({ topic, messageId }: Message<unknown>, error: unknown): void {
    this.#onError(topic, `could not dead-letter message ${messageId.toString()} and will retry it`, error);
  }

  onSettleFailed(topic: string, error: unknown): void {
    this.#onError(topic, "could not settle a message, which will be redelivered", error);
  }

  onWarning(topic: string, code: `PULSEWIRE_${string}`, text: string): void {
    this.#log("warn", code, topic, text, {});
  }

  #isOnlyEmitted(event: keyof WorkerEvents): boolean {
    return this.#logger === silentLogger && this.#emitter.hasListeners(event);
  }

  #onError(topic: string, text: string, error: unknown): void {
    this.#log("error", "PULSEWIRE_WORKER_ERROR", topic, `${text}: ${failureReasonOf(error)}`, { error });
  }

  #log(level: "warn" | "error", code: `PULSEWIRE_${string}`, topic: string, text: string, fields: object): void {
    const subscription = this.#subscription;
    const message = `worker "${subscription}" on ${topic} ${text}`;
    reportEach(this.#logger, level, code, message, { topic, subscription, ...fields });
  }
}
