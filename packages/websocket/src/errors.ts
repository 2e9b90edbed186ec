import { formatProblem, type OptionProblem } from "@pulsewire/protocol/internal";
import type { WebSocketErrorCode } from "@pulsewire/protocol/websocket";

/** Stable error codes, a subset of those in `@pulsewire/client`. */
export type PulsarErrorCode =
  | "ALREADY_CLOSED"
  | "AUTHENTICATION"
  | "AUTHORIZATION"
  | "CONNECT"
  | "CONSUMER_BUSY"
  | "CRYPTO"
  | "INCOMPATIBLE_SCHEMA"
  | "INVALID_CONFIGURATION"
  | "INVALID_MESSAGE"
  | "MESSAGE_TOO_BIG"
  | "NOT_ALLOWED"
  | "NOT_CONNECTED"
  | "NOT_SUPPORTED"
  | "PRODUCER_BLOCKED_QUOTA_EXCEEDED"
  | "PRODUCER_BUSY"
  | "PRODUCER_QUEUE_IS_FULL"
  | "SCHEMA_SERIALIZATION"
  | "SERVICE_NOT_READY"
  | "TIMEOUT"
  | "TOO_MANY_REQUESTS"
  | "TOPIC_NOT_FOUND"
  | "TOPIC_TERMINATED"
  | "UNKNOWN_SERVER_ERROR";

/** Details attached to an error. */
export interface PulsarErrorContext {
  readonly topic?: string | undefined;
  readonly subscription?: string | undefined;
  readonly producerName?: string | undefined;
  readonly consumerName?: string | undefined;
  /** Name of the service's exception, e.g. `TopicTerminatedException`. */
  readonly serverError?: string | undefined;
  /** WebSocket API error code of a rejected publish. */
  readonly apiErrorCode?: WebSocketErrorCode | undefined;
  /** HTTP status of a rejected upgrade. */
  readonly httpStatus?: number | undefined;
  /** WebSocket close code. */
  readonly closeCode?: number | undefined;
  readonly cause?: unknown;
}

// A global symbol shared with @pulsewire/client, so all copies of both packages recognize each other's errors.
const BRAND = Symbol.for("pulsewire.PulsarError");

/**
 * Base class for this package's errors. Match on the stable {@link PulsarError.code}. Messages can change, and
 * `instanceof` fails if two copies of the package are loaded.
 */
export abstract class PulsarError extends Error {
  /** Stable error code. */
  abstract readonly code: PulsarErrorCode;
  /** Whether retrying the same call may succeed. */
  abstract readonly retryable: boolean;
  /** Name of the service's exception, if it reported one. */
  readonly serverError: string | undefined;
  /** The affected topic, if any. */
  readonly topic: string | undefined;
  /** The affected subscription, if any. */
  readonly subscription?: string | undefined;
  /** Name of the affected producer, if known. */
  readonly producerName: string | undefined;
  /** Name of the affected consumer, if known. */
  readonly consumerName: string | undefined;
  /** WebSocket API error code (3, 7 or 8) of a rejected publish. */
  readonly apiErrorCode: WebSocketErrorCode | undefined;
  /** HTTP status of a rejected upgrade. Unavailable in browsers. */
  readonly httpStatus: number | undefined;
  /** WebSocket close code. */
  readonly closeCode: number | undefined;

  constructor(message: string, context: PulsarErrorContext = {}) {
    super(message + describeTarget(context), context.cause === undefined ? undefined : { cause: context.cause });
    this.serverError = context.serverError;
    this.topic = context.topic;
    this.subscription = context.subscription;
    this.producerName = context.producerName;
    this.consumerName = context.consumerName;
    this.apiErrorCode = context.apiErrorCode;
    this.httpStatus = context.httpStatus;
    this.closeCode = context.closeCode;
  }

  /** Recognizes a PulsarError from any loaded copy of this package or `@pulsewire/client`. */
  static isPulsarError(value: unknown): value is PulsarError {
    return typeof value === "object" && value !== null && BRAND in value;
  }
}

/** Returns a suffix that names the topic and subscription, or an empty string. */
export function describeTarget({ topic, subscription }: PulsarErrorContext): string {
  const parts = Object.entries({ topic, subscription }).flatMap(([name, value]) =>
    value === undefined ? [] : `${name} ${JSON.stringify(value)}`,
  );
  return parts.length === 0 ? "" : ` (${parts.join(", ")})`;
}

/** Replaces the stack of an error from a socket event with that of the awaiting caller. Call it after an `await`. */
export function withCallerStack(error: unknown): unknown {
  // Older browsers lack it.
  if (error instanceof PulsarError) Error.captureStackTrace?.(error, withCallerStack);
  return error;
}

// Set on the prototype because `isolatedDeclarations` does not allow computed members.
Object.defineProperty(PulsarError.prototype, BRAND, { value: true });

/** The operation timed out. */
export class TimeoutError extends PulsarError {
  override readonly name = "TimeoutError";
  readonly code = "TIMEOUT";
  readonly retryable = true;
}

/** The client, producer, consumer or reader is closed. */
export class AlreadyClosedError extends PulsarError {
  override readonly name = "AlreadyClosedError";
  readonly code = "ALREADY_CLOSED";
  readonly retryable = false;
}

/** The connection was lost. */
export class NotConnectedError extends PulsarError {
  override readonly name = "NotConnectedError";
  readonly code = "NOT_CONNECTED";
  readonly retryable = true;
}

/** The connection failed. In browsers, which hide the HTTP status, this includes rejected upgrades. */
export class ConnectError extends PulsarError {
  override readonly name = "ConnectError";
  readonly code = "CONNECT";
  readonly retryable = true;
}

/** The service is overloaded. */
export class TooManyRequestsError extends PulsarError {
  override readonly name = "TooManyRequestsError";
  readonly code = "TOO_MANY_REQUESTS";
  readonly retryable = true;
}

/** The topic is temporarily unavailable. */
export class ServiceNotReadyError extends PulsarError {
  override readonly name = "ServiceNotReadyError";
  readonly code = "SERVICE_NOT_READY";
  readonly retryable = true;
}

/** The service rejected the token, or the client could not obtain one. */
export class AuthenticationError extends PulsarError {
  override readonly name = "AuthenticationError";
  readonly code = "AUTHENTICATION";
  readonly retryable = false;
}

/** The role lacks permission for this operation. */
export class AuthorizationError extends PulsarError {
  override readonly name = "AuthorizationError";
  readonly code = "AUTHORIZATION";
  readonly retryable = false;
}

/** The topic or namespace does not exist and is not created automatically. */
export class TopicNotFoundError extends PulsarError {
  override readonly name = "TopicNotFoundError";
  readonly code = "TOPIC_NOT_FOUND";
  readonly retryable = false;
}

/** The subscription has a conflicting consumer or has reached its consumer limit. */
export class ConsumerBusyError extends PulsarError {
  override readonly name = "ConsumerBusyError";
  readonly code = "CONSUMER_BUSY";
  readonly retryable = false;
}

/** The producer name is in use, or the topic has reached its producer limit. */
export class ProducerBusyError extends PulsarError {
  override readonly name = "ProducerBusyError";
  readonly code = "PRODUCER_BUSY";
  readonly retryable = false;
}

/** The topic's backlog quota is exceeded. */
export class ProducerBlockedQuotaExceededError extends PulsarError {
  override readonly name = "ProducerBlockedQuotaExceededError";
  readonly code = "PRODUCER_BLOCKED_QUOTA_EXCEEDED";
  readonly retryable = true;
}

/** The producer has reached `maxPendingMessages` or `maxPendingBytes`, or its share of the heap. */
export class ProducerQueueIsFullError extends PulsarError {
  override readonly name = "ProducerQueueIsFullError";
  readonly code = "PRODUCER_QUEUE_IS_FULL";
  readonly retryable = true;
}

/** The base64-encoded message and its metadata exceed the service's size limit. */
export class MessageTooBigError extends PulsarError {
  override readonly name = "MessageTooBigError";
  readonly code = "MESSAGE_TOO_BIG";
  readonly retryable = false;
}

/** An outgoing message is invalid, or an argument is not a received message. */
export class InvalidMessageError extends PulsarError {
  override readonly name = "InvalidMessageError";
  readonly code = "INVALID_MESSAGE";
  readonly retryable = false;
}

/** The topic is terminated and will never accept more messages. */
export class TopicTerminatedError extends PulsarError {
  override readonly name = "TopicTerminatedError";
  readonly code = "TOPIC_TERMINATED";
  readonly retryable = false;
}

/** The topic has a schema and its namespace requires producers to declare one, which the WebSocket API cannot do. */
export class IncompatibleSchemaError extends PulsarError {
  override readonly name = "IncompatibleSchemaError";
  readonly code = "INCOMPATIBLE_SCHEMA";
  readonly retryable = false;
}

/** A schema failed to encode or decode a value. */
export class SchemaSerializationError extends PulsarError {
  override readonly name = "SchemaSerializationError";
  readonly code = "SCHEMA_SERIALIZATION";
  readonly retryable = false;
}

/** A message could not be encrypted or decrypted. */
export class CryptoError extends PulsarError {
  override readonly name = "CryptoError";
  readonly code = "CRYPTO";
  readonly retryable = false;
}

/** The service does not allow this operation. */
export class NotAllowedError extends PulsarError {
  override readonly name = "NotAllowedError";
  readonly code = "NOT_ALLOWED";
  readonly retryable = false;
}

/** The WebSocket API does not support this operation. */
export class NotSupportedError extends PulsarError {
  override readonly name = "NotSupportedError";
  readonly code = "NOT_SUPPORTED";
  readonly retryable = false;
}

/** The service returned an unspecified or unrecognized error. */
export class UnknownServerError extends PulsarError {
  override readonly name = "UnknownServerError";
  readonly code = "UNKNOWN_SERVER_ERROR";
  readonly retryable = true;
}

/** One or more options are invalid. The error lists all of them. */
export class InvalidConfigurationError extends PulsarError {
  override readonly name = "InvalidConfigurationError";
  readonly code = "INVALID_CONFIGURATION";
  readonly retryable = false;
  /** Every problem found, in the order of the options. */
  readonly problems: readonly OptionProblem[];

  constructor(subject: string, problems: readonly OptionProblem[]) {
    super(`invalid ${subject}: ${problems.map(formatProblem).join("; ")}`);
    this.problems = problems;
  }
}
