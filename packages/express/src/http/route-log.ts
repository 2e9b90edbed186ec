import type { Logger, Message } from "@pulsewire/client";
import { isOperatorFault, OperatorLog } from "@pulsewire/client/internal";
import { escapedIdIn, isInvalidTenantId, silentLogger } from "@pulsewire/protocol/internal";
import type { HttpProblem } from "./http-problem.ts";
import { problemOf } from "./problem-of.ts";

/** Problems whose status blames the caller, although the application's own code has thrown. */
export const applicationFaults: WeakSet<HttpProblem> = new WeakSet();

/** Where a failure happened. */
export interface Origin {
  /** Starts a sentence, such as "the publish route for orders". */
  readonly name: string;
  /** Whether callers can name any topic, so that a missing one is their mistake. */
  readonly isTopicOpen?: boolean | undefined;
  /** Whether the caller has already been told of a success. */
  readonly isAnswered?: boolean | undefined;
}

/** Prints the routes' failures, except for a caller's own mistakes. */
export class RouteLog extends OperatorLog {
  readonly #hasLogger: boolean;
  /** An error can pass a route and then `errorHandler()`. */
  readonly #seen: WeakSet<object> = new WeakSet();

  constructor(logger: Logger) {
    super("the Express routes", logger);
    this.#hasLogger = logger !== silentLogger;
  }

  /** Prints why a stream could not send a message. */
  skipped(what: string, reason: unknown, fields: Readonly<Record<string, unknown>>): void {
    this.failure("skipped message", "PULSEWIRE_SKIPPED_MESSAGE", what, reason, { level: "warn", fields });
  }

  skippedMessage(what: string, { topic, messageId }: Message<unknown>, reason: unknown): void {
    const id = messageId.toString();
    this.skipped(`${what}, ${id} of ${topic}`, reason, { topic, messageId: id });
  }

  /** Has its own limit, so that invalid messages cannot hide a row. */
  skippedRows(what: string, reason: unknown, fields: Readonly<Record<string, unknown>>): void {
    this.failure("incomplete snapshot", "PULSEWIRE_SKIPPED_MESSAGE", escaped(what), reason, { level: "warn", fields });
  }

  /** @param what such as "an event stream of news" */
  evicted(what: string): void {
    const remedy = "raise --max-old-space-size, or allow fewer streams";
    this.failure("eviction", "PULSEWIRE_REQUEST_FAILED", `closed ${what} at the memory limit`, remedy, {
      level: "warn",
    });
  }

  report({ name, isTopicOpen, isAnswered }: Origin, error: unknown): void {
    if (typeof error === "object" && error !== null) {
      if (this.#seen.has(error)) return;
      this.#seen.add(error);
    }
    const what = isAnswered ? `${name} lost a message that it had accepted` : `${name} failed`;
    const problem = problemOf(error);
    const { cause = error } = problem ?? {};
    // A tenant's topic is missing only if the cluster may not create it.
    const isCallersTopic = isTopicOpen && escapedIdIn(String(Object(cause).topic)) === undefined;
    if (problem?.code === "TOPIC_NOT_FOUND" && isCallersTopic && !isAnswered) return;
    // A tenant's id should come from authentication, so an invalid one is the application's fault too.
    const isFault =
      problem === undefined ? !hasCallersStatus(error) : applicationFaults.has(problem) || isInvalidTenantId(cause);
    if (isOperatorFault(cause)) this.refusal(what, cause);
    else if (isFault) {
      this.failure("exception", "PULSEWIRE_CALLBACK_FAILED", what, cause);
    } else if (isAnswered || (problem !== undefined && isServersProblem(problem))) {
      const reason = problem === undefined ? error : (problem.cause ?? escaped(problem.message));
      this.failure("failed request", "PULSEWIRE_REQUEST_FAILED", what, reason, {
        level: isAnswered ? "error" : "warn",
      });
    } else if (problem?.code === "BODY_NOT_READ" && this.#hasLogger) {
      // The caller's type may be wrong just as well, so only a logger gets this.
      this.failure("unread request", "PULSEWIRE_REQUEST_FAILED", what, problem.message, { level: "warn" });
    }
  }
}

/** Express's convention, which libraries such as http-errors follow. */
export function hasCallersStatus(error: unknown): boolean {
  const { status, statusCode }: { readonly status?: unknown; readonly statusCode?: unknown } = Object(error);
  const given = status ?? statusCode;
  return typeof given === "number" && given >= 400 && given < 500;
}

/** A shutdown is deliberate, and a callback's timeout has its own warning. */
function isServersProblem({ status, code }: HttpProblem): boolean {
  return status >= 500 && code !== "ALREADY_CLOSED" && code !== "CALLBACK_TIMEOUT";
}

/** The application may have built a problem's message from the caller's text, and `console` reads `%` as a format. */
function escaped(message: string): string {
  return message.replace(/[\p{Cc}\p{Zl}\p{Zp}%]/gu, encodeURIComponent);
}
