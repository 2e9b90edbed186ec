import {
  type Clock,
  type Logger,
  reportEach,
  silentLogger,
  type TypedEmitter,
  type WarningCode,
} from "@pulsewire/protocol/internal";
import type { Consumer, ConsumerStateChange } from "../consumer/consumer.ts";
import { refusalIn } from "../consumer/dead-letter/refused-copies.ts";
import { FailureLog } from "../faults/failure-log.ts";
import { explainFault } from "../faults/operator-faults.ts";
import { publishedPlaceOf } from "../handling/jobs/as-published.ts";
import type { FailedAttempt, HandlingReports } from "../handling/reports/handling-reports.ts";
import type { Message } from "../message.ts";
import type { WorkerEvents } from "./worker.ts";

/** Emits a worker's events and logs its failures. Without a logger or a listener, they become process warnings. */
export class WorkerReports implements HandlingReports {
  readonly #subscription: string;
  readonly #logger: Logger;
  readonly #emitter: TypedEmitter<WorkerEvents>;
  readonly #failures: FailureLog;

  constructor(
    topic: string,
    subscription: string,
    { logger, clock }: { readonly logger: Logger; readonly clock: Clock },
    emitter: TypedEmitter<WorkerEvents>,
  ) {
    this.#subscription = subscription;
    this.#logger = logger;
    this.#emitter = emitter;
    this.#failures = new FailureLog(clock, (text) => this.#log("error", "PULSEWIRE_FAILURE_SUMMARY", topic, text, {}));
  }

  /** Starts to report the failures that never reach the handler. */
  onSubscribed(consumer: Consumer<unknown>): void {
    consumer.on("unreadableMessage", ({ error }) => {
      // With a logger, the consumer logs this itself.
      if (this.#logger !== silentLogger) return;
      this.#onError("unreadable message", consumer.topic, "could not read a message", error);
    });
  }

  onStateChange({ topic }: Consumer<unknown>, change: ConsumerStateChange): void {
    if (change.state === "closed") this.#failures.close();
    else if (change.state !== "ready" && change.state !== "reconnecting") this.#failures.flush();
    if (change.state === "failed") this.#onError("stop", topic, "can get no more messages", change.error);
    this.#emitter.emit("stateChange", change);
  }

  onTopicFailed(_consumer: Consumer<unknown>, topic: string, error: unknown): void {
    this.#onError("lost topic", topic, "lost one of its topics", error);
  }

  onFailed(message: Message<unknown>, { attempt, maxAttempts, reason, error }: FailedAttempt): void {
    const { topic, messageId } = message;
    this.#emitter.emit("failed", { ...publishedPlaceOf(message), reason, error, attempt });
    if (this.#isOnlyEmitted("failed") || !this.#failures.record("failed attempt", reason)) return;
    const text = `failed attempt ${attempt} of ${maxAttempts} for message ${messageId.toString()}: ${reason}`;
    this.#log("error", "PULSEWIRE_HANDLER_FAILED", topic, text, { messageId: messageId.toString(), attempt, error });
  }

  onDeadLetter(message: Message<unknown>, deadLetterTopic: string, reason: string): void {
    const { topic, messageId } = message;
    this.#emitter.emit("deadLetter", { ...publishedPlaceOf(message), reason, deadLetterTopic });
    if (this.#isOnlyEmitted("deadLetter") || !this.#failures.record("dead letter", reason)) return;
    const text = `moved message ${messageId.toString()} to the dead letter topic ${deadLetterTopic}: ${reason}`;
    this.#log("warn", "PULSEWIRE_DEAD_LETTER", topic, text, { messageId: messageId.toString() });
  }

  onDeadLetterFailed({ topic, messageId }: Message<unknown>, error: unknown): void {
    const text = `could not dead-letter message ${messageId.toString()} and will retry it`;
    this.#onError("unstored dead letter", topic, text, error);
  }

  onSettleFailed(topic: string, error: unknown): void {
    this.#onError("unsettled message", topic, "could not settle a message, which will be redelivered", error);
  }

  onWarning(topic: string, code: WarningCode, text: string): void {
    this.#log("warn", code, topic, text, {});
  }

  #isOnlyEmitted(event: keyof WorkerEvents): boolean {
    return this.#logger === silentLogger && this.#emitter.hasListeners(event);
  }

  #onError(kind: string, topic: string, text: string, error: unknown): void {
    const reason = explainFault(refusalIn(error) ?? error);
    if (!this.#failures.record(kind, reason)) return;
    this.#log("error", "PULSEWIRE_WORKER_ERROR", topic, `${text}: ${reason}`, { error });
  }

  #log(level: "warn" | "error", code: WarningCode, topic: string, text: string, fields: object): void {
    const subscription = this.#subscription;
    const message = `worker "${subscription}" on ${topic} ${text}`;
    reportEach(this.#logger, level, code, message, { topic, subscription, ...fields });
  }
}
