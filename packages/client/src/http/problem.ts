// The HTTP responses to the client's errors, for Express and NestJS.
import { TooCostlyError } from "@pulsewire/protocol/internal";
import type { PulsarError, PulsarErrorCode } from "../errors.ts";
import { isInvalidReply } from "../requests/wire/defined-payload.ts";
import { http } from "../util/on-demand.cjs";

type Headers = Readonly<Record<string, string>>;

/** An error response. All but `cause` is safe to show to the caller. */
export interface Problem {
  readonly status: number;
  readonly code: string;
  readonly detail: string;
  readonly headers?: Headers | undefined;
  /** Additional members of the JSON body. */
  readonly members?: Readonly<Record<string, unknown>> | undefined;
  readonly cause?: unknown;
}

/** In seconds. */
export const RETRY_LATER: Headers = { "Retry-After": "1" };
const CLOSE: Headers = { ...RETRY_LATER, Connection: "close" };

type ProblemTemplate = readonly [status: number, detail: string, headers?: Headers];

const UNAVAILABLE: ProblemTemplate = [503, "The message service is unavailable.", RETRY_LATER];
const SHUTTING_DOWN: ProblemTemplate = [503, "The server is shutting down.", CLOSE];
const REFUSED: ProblemTemplate = [502, "The message service rejected this server's connection."];
const NO_ANSWER: ProblemTemplate = [502, "Another service could not answer the request."];
const FULL: ProblemTemplate = [429, "Too many messages are pending.", RETRY_LATER];

/** Codes not listed here are treated as programming errors. */
const PROBLEMS: Readonly<Partial<Record<PulsarErrorCode, ProblemTemplate>>> = {
  INVALID_TOPIC_NAME: [400, "Invalid topic name."],
  AUTHORIZATION: [403, "The message service denied the operation."],
  NOT_ALLOWED: [403, "The message service denied the operation."],
  TOPIC_NOT_FOUND: [404, "Topic not found."],
  SUBSCRIPTION_NOT_FOUND: [404, "Subscription not found."],
  PRODUCER_BUSY: [409, "Another producer has exclusive access to the topic."],
  PRODUCER_FENCED: [409, "Another producer has exclusive access to the topic."],
  CONSUMER_BUSY: [409, "Another consumer has exclusive access to the subscription."],
  INCOMPATIBLE_SCHEMA: [409, "The message is incompatible with the topic's schema."],
  TOPIC_TERMINATED: [410, "The topic has been terminated."],
  MESSAGE_TOO_BIG: [413, "The message exceeds the message service's size limit."],
  INVALID_MESSAGE: [422, "The message is invalid."],
  SCHEMA_SERIALIZATION: [422, "The body does not match the schema."],
  PRODUCER_QUEUE_IS_FULL: FULL,
  MEMORY_BUFFER_IS_FULL: FULL,
  AUTHENTICATION: REFUSED,
  TLS: REFUSED,
  PRODUCER_BLOCKED_QUOTA_EXCEEDED: [503, "The topic is full.", RETRY_LATER],
  TOO_MANY_REQUESTS: UNAVAILABLE,
  CONNECT: UNAVAILABLE,
  NOT_CONNECTED: UNAVAILABLE,
  LOOKUP: UNAVAILABLE,
  SERVICE_NOT_READY: UNAVAILABLE,
  BROKER_METADATA: UNAVAILABLE,
  BROKER_PERSISTENCE: UNAVAILABLE,
  ALREADY_CLOSED: SHUTTING_DOWN,
  REQUEST_FAILED: NO_ANSWER,
  TIMEOUT: [504, "The message service timed out."],
};

export const UNAVAILABLE_PROBLEM: Problem = fromTemplate("CONNECT", UNAVAILABLE);
export const SHUTDOWN_PROBLEM: Problem = fromTemplate("ALREADY_CLOSED", SHUTTING_DOWN);

/** Returns undefined for a programming error. */
export function problemOfError(error: PulsarError): Problem | undefined {
  // The service that replied is at fault, not the caller's body.
  if (isInvalidReply(error)) return { ...fromTemplate("REQUEST_FAILED", NO_ANSWER), cause: error };
  const template = PROBLEMS[error.code];
  if (template === undefined) return undefined;
  const problem = { ...fromTemplate(error.code, template), cause: error };
  // Unlike other errors of a schema, this one quotes nothing of the value.
  if (!(error.cause instanceof TooCostlyError)) return problem;
  return { ...problem, detail: `${problem.detail} Reason: ${error.cause.message}.` };
}

/** Returns the problem details of RFC 9457. */
export function bodyOfProblem({ status, detail, code, members }: Problem): Record<string, unknown> {
  return { type: "about:blank", title: http().STATUS_CODES[status] ?? "Error", status, detail, code, ...members };
}

/** Returns the headers of a response with {@link bodyOfProblem}. */
export function headersOfProblem({ headers = {} }: Problem, httpVersionMajor: number): [string, string][] {
  return [
    // HTTP/2 forbids the Connection header.
    ...Object.entries(headers).filter(([name]) => name !== "Connection" || httpVersionMajor < 2),
    // The body may quote the caller.
    ["X-Content-Type-Options", "nosniff"],
    ["Content-Type", "application/problem+json"],
  ];
}

function fromTemplate(code: PulsarErrorCode, [status, detail, headers]: ProblemTemplate): Problem {
  return { status, code, detail, headers };
}
