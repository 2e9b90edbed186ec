import {
  type Clock,
  escapeControls,
  type LogFields,
  type Logger,
  reportEach,
  systemClock,
  type WarningCode,
} from "@pulsewire/protocol/internal";
import { PulsarError } from "../errors.ts";
import { isDefaultLogger } from "./default-logger.ts";
import { FailureLog } from "./failure-log.ts";
import { explainFault, isOperatorFault } from "./operator-faults.ts";

interface LogEntry {
  /** Default `error`. */
  readonly level?: "warn" | "error";
  readonly fields?: LogFields;
}

/**
 * Prints the failures that an operator must fix, with their reason and remedy, and limits repeats. Without a logger,
 * they become process warnings. A caller's own mistake does not belong here.
 */
export class OperatorLog {
  readonly #logger: Logger;
  readonly #failures: FailureLog;

  /** @param source starts each summary, such as "the gateway" */
  constructor(source: string, logger: Logger, clock: Clock = systemClock) {
    this.#logger = logger;
    this.#failures = new FailureLog(clock, (text) =>
      reportEach(logger, "error", "PULSEWIRE_FAILURE_SUMMARY", `${source} ${text}`),
    );
  }

  /**
   * Prints the error if it is a refused credential, grant, schema or the like. Returns whether it is one.
   *
   * @param what says what failed, such as "could not publish to orders"
   */
  refusal(what: string, error: unknown): boolean {
    if (!isOperatorFault(error)) return false;
    this.failure(`${error.code} refusal`, "PULSEWIRE_REFUSED", what, error);
    return true;
  }

  /** Prints what one of the application's callbacks threw. @param name the callback's option */
  callbackFailure(name: string, error: unknown): void {
    this.failure(`${name} failure`, "PULSEWIRE_CALLBACK_FAILED", `${name} failed`, error);
  }

  /** @param kind a singular noun from a fixed set. Each kind has its own limit. */
  failure(kind: string, code: WarningCode, what: string, error: unknown, entry: LogEntry = {}): void {
    const reason = explainFault(error);
    if (!this.#failures.record(kind, reason)) return;
    // A client error's stack would add nothing to a process warning.
    const isBare = typeof error === "string" || (isDefaultLogger(this.#logger) && PulsarError.isPulsarError(error));
    const thrown = isBare ? {} : { error: printable(error, reason) };
    reportEach(this.#logger, entry.level ?? "error", code, `${what}: ${reason}`, { ...thrown, ...entry.fields });
  }

  /** Prints a warning. Beyond the limit for its kind, a summary counts the warnings by topic. */
  topicWarning(kind: string, code: WarningCode, text: string, fields: LogFields & { topic: string }): void {
    if (this.#failures.record(kind, fields.topic)) reportEach(this.#logger, "warn", code, text, fields);
  }

  /** Prints the pending summaries. */
  close(): void {
    this.#failures.close();
  }
}

/** `console` prints an error's message as it is, so a caller's line breaks and escape sequences need a copy. */
function printable(error: unknown, reason: string): unknown {
  const text = escapeControls(reason);
  if (text === reason) return error;
  const stack = error instanceof Error ? (error.stack?.replace(error.message, "") ?? "") : "";
  const frames = stack.split("\n").filter((line) => line.startsWith("    at "));
  return Object.assign(new Error(text), { stack: [`Error: ${text}`, ...frames.map(escapeControls)].join("\n") });
}
