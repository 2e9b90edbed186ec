import { PulsarError, type PulsarErrorCode } from "@pulsewire/client";
import { TooCostlyError } from "@pulsewire/protocol/internal";
import { HttpProblem } from "./http-problem.ts";

/** In seconds. */
const RETRY_LATER = { "Retry-After": "1" } as const;
const CLOSE = { ...RETRY_LATER, Connection: "close" } as const;

type ProblemTemplate = readonly [status: number, detail: string, headers?: Readonly<Record<string, string>>];

const UNAVAILABLE: ProblemTemplate = [503, "The message service is unavailable.", RETRY_LATER];
const REFUSED: ProblemTemplate = [502, "The message service rejected this server's connection."];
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
  ALREADY_CLOSED: [503, "The server is shutting down.", CLOSE],
  REQUEST_FAILED: [502, "Another service could not answer the request."],
  TIMEOUT: [504, "The message service timed out."],
};

/** Maps a client error to an HttpProblem. Returns undefined for unknown errors. */
export function problemOf(error: unknown, members?: Readonly<Record<string, unknown>>): HttpProblem | undefined {
  if (HttpProblem.isHttpProblem(error)) return error;
  if (!PulsarError.isPulsarError(error)) return undefined;
  const template = PROBLEMS[error.code];
  if (template === undefined) return undefined;
  const [status, detail, headers] = template;
  // Unlike other errors of a schema, this one quotes nothing of the value.
  const text = error.cause instanceof TooCostlyError ? `${detail} Reason: ${error.cause.message}.` : detail;
  return new HttpProblem(status, error.code, text, { headers, members, cause: error });
}

/** No broker serves the request. Nothing was sent. */
export function unavailable(cause?: unknown): HttpProblem {
  const [status, detail, headers] = UNAVAILABLE;
  return new HttpProblem(status, "CONNECT", detail, { headers, cause });
}

/** Nothing was sent. */
export function shuttingDown(): HttpProblem {
  return new HttpProblem(503, "ALREADY_CLOSED", "The server is shutting down.", { headers: CLOSE });
}

/** One of this package's limits was exceeded. */
export function tooMany(status: 429 | 503, detail: string): HttpProblem {
  return new HttpProblem(status, "TOO_MANY_REQUESTS", detail, { headers: RETRY_LATER });
}
