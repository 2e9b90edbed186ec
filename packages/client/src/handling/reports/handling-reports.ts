import { type Clock, type LogFields, type Logger, reportEach, type WarningCode } from "@pulsewire/protocol/internal";
import type { Consumer, ConsumerStateChange } from "../../consumer/consumer.ts";
import { refusalIn } from "../../consumer/dead-letter/refused-copies.ts";
import { isDefaultLogger } from "../../faults/default-logger.ts";
import { FailureLog } from "../../faults/failure-log.ts";
import { explainFault } from "../../faults/operator-faults.ts";
import type { Message } from "../../message.ts";
import type { Failure } from "../calls/outcome.ts";
import { publishedPlaceOf } from "../jobs/as-published.ts";
import { type HandlingOptions, retriesForever } from "../plan/handling-options.ts";

type Level = "warn" | "error";

interface Source {
  /** The name that starts each log line, such as `worker "billing"`. */
  readonly name: string;
  readonly topic?: string;
  readonly subscription?: string;
}

interface Emitter {
  emit(name: "failed" | "deadLetter" | "stateChange", event: object): void;
  hasListeners?(name: "failed" | "deadLetter"): boolean;
}

/** Emits the events of a worker or NestJS consumer, and prints its failures. */
export class HandlingReports {
  protected readonly failures: FailureLog;
  readonly #source: Source;
  readonly #logger: Logger;
  readonly #emitter: Emitter;

  constructor(source: Source, { logger, clock }: { readonly logger: Logger; readonly clock: Clock }, emitter: Emitter) {
    this.#source = source;
    this.#logger = logger;
    this.#emitter = emitter;
    this.failures = new FailureLog(clock, (text) => this.#print("error", "PULSEWIRE_FAILURE_SUMMARY", text, {}));
  }

  /** Starts to report the failures that never reach the handler. A consumer with a logger logs them itself. */
  onSubscribed(consumer: Consumer<unknown>, isLogged: boolean = !isDefaultLogger(this.#logger)): void {
    // The log closed with the previous consumer, if any: a NestJS handler gets a new one after a pause.
    this.failures.reopen();
    consumer.on("unreadableMessage", ({ error }) => {
      if (!isLogged) this.#onError("unreadable message", consumer.topic, "could not read a message", error);
    });
  }

  onStateChange({ topic }: Consumer<unknown>, change: ConsumerStateChange): void {
    if (change.state === "closed") this.failures.close();
    else if (change.state !== "ready" && change.state !== "reconnecting") this.failures.flush();
    if (change.state === "failed") this.onConsumerFailed(topic, change.error);
    this.#emitter.emit("stateChange", change);
  }

  /**
   * Prints that a consumer can get no more messages.
   *
   * @param isOneTopic whether it has lost only one of its topics, without changing its state
   */
  onConsumerFailed(topic: string, error: unknown, isOneTopic = false): void {
    if (isOneTopic) this.#onError("lost topic", topic, "lost one of its topics", error);
    else this.#onError("stop", topic, "can get no more messages", error);
  }

  onFailed(
    message: Message<unknown>,
    { kind, reason, error }: Failure,
    attempt: number,
    options: HandlingOptions,
  ): void {
    const fields = { topic: message.topic, messageId: message.messageId.toString(), attempt, error };
    const { maxAttempts } = options.retry;
    // Retries also go past the limit if the broker refuses the dead letter.
    const count = retriesForever(options) || attempt > maxAttempts ? attempt : `${attempt} of ${maxAttempts}`;
    const what = kind === "fatal" ? "had a non-retryable failure" : `failed attempt ${count}`;
    const text = `${what} for message ${fields.messageId}`;
    if (this.#prints("failed")) this.log("error", "PULSEWIRE_HANDLER_FAILED", "failed attempt", text, reason, fields);
    this.#emitter.emit("failed", { ...publishedPlaceOf(message), reason, error, attempt });
  }

  onDeadLetter(message: Message<unknown>, deadLetterTopic: string, reason: string, decode: () => unknown): void {
    const fields = { topic: message.topic, messageId: message.messageId.toString() };
    const text = `moved message ${fields.messageId} to the dead letter topic ${deadLetterTopic}`;
    if (this.#prints("deadLetter")) this.log("warn", "PULSEWIRE_DEAD_LETTER", "dead letter", text, reason, fields);
    this.#emitter.emit("deadLetter", this.withValue({ ...publishedPlaceOf(message), reason, deadLetterTopic }, decode));
  }

  onDeadLetterFailed({ topic, messageId }: Message<unknown>, error: unknown): void {
    const text = `could not dead-letter message ${messageId.toString()} and will retry it`;
    this.#onError("unstored dead letter", topic, text, error);
  }

  /** Called when a message has used up its attempts, and dead-lettering is disabled or has failed. */
  onExhausted?(message: Message<unknown>, reason: string, decode: () => unknown): void;

  onSettleFailed(topic: string, error: unknown): void {
    this.#onError("unsettled message", topic, "could not settle a message, which will be redelivered", error);
  }

  /** Warns about the whole subscription. `text` continues a sentence that starts with its name. */
  onWarning(topic: string, code: WarningCode, text: string): void {
    this.#print("warn", code, text, { topic });
  }

  /**
   * Prints a failure, or counts it for a summary.
   *
   * @param kind a singular noun for the summary. Each kind has its own limit of printed failures.
   */
  protected log(level: Level, code: WarningCode, kind: string, text: string, reason: string, fields = {}): void {
    if (this.failures.record(kind, reason)) this.#print(level, code, `${text}: ${reason}`, fields);
  }

  /** Adds a `value` that is decoded when it is first read, because decoding it may be what crashed the process. */
  protected withValue(event: object, decode: () => unknown): object {
    let decoded: { readonly value: unknown } | undefined;
    const get = (): unknown => {
      decoded ??= { value: decode() };
      return decoded.value;
    };
    return Object.defineProperty(event, "value", { get, enumerable: true });
  }

  /** Whether to print the event. A listener replaces the default process warning, but not the user's logger. */
  #prints(event: "failed" | "deadLetter"): boolean {
    return !(isDefaultLogger(this.#logger) && this.#emitter.hasListeners?.(event));
  }

  #onError(kind: string, topic: string, text: string, error: unknown): void {
    this.log("error", "PULSEWIRE_WORKER_ERROR", kind, text, explainFault(refusalIn(error) ?? error), { topic, error });
  }

  #print(level: Level, code: WarningCode, text: string, given: LogFields): void {
    const { name, ...fields } = { ...this.#source, ...given };
    reportEach(this.#logger, level, code, `${name}${fields.topic ? ` on ${fields.topic}` : ""} ${text}`, fields);
  }
}
