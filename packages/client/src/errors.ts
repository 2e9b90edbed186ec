import type { MessageId } from "@pulsewire/protocol";
import { formatProblem, type OptionProblem } from "@pulsewire/protocol/internal";

/** Stable error codes. A release may add codes but never changes existing ones. */
export type PulsarErrorCode =
  | "ALREADY_CLOSED"
  | "AUTHENTICATION"
  | "AUTHORIZATION"
  | "BROKER_METADATA"
  | "BROKER_PERSISTENCE"
  | "CHECKSUM"
  | "CONNECT"
  | "CONSUMER_ASSIGN"
  | "CONSUMER_BUSY"
  | "CONSUMER_NOT_FOUND"
  | "CRYPTO"
  | "GAP"
  | "INCOMPATIBLE_SCHEMA"
  | "INVALID_CONFIGURATION"
  | "INVALID_MESSAGE"
  | "INVALID_SERVICE_URL"
  | "INVALID_TOPIC_NAME"
  | "LOOKUP"
  | "MEMORY_BUFFER_IS_FULL"
  | "MESSAGE_TOO_BIG"
  | "NOT_ALLOWED"
  | "NOT_CONNECTED"
  | "NOT_SUPPORTED"
  | "PRODUCER_BLOCKED_QUOTA_EXCEEDED"
  | "PRODUCER_BUSY"
  | "PRODUCER_FENCED"
  | "PRODUCER_QUEUE_IS_FULL"
  | "REQUEST_FAILED"
  | "SCHEMA_SERIALIZATION"
  | "SEND_MANY"
  | "SERVICE_NOT_READY"
  | "SUBSCRIPTION_NOT_FOUND"
  | "TIMEOUT"
  | "TLS"
  | "TOO_MANY_REQUESTS"
  | "TOPIC_NOT_FOUND"
  | "TOPIC_TERMINATED"
  | "TRANSACTION_CONFLICT"
  | "TRANSACTION_COORDINATOR_NOT_FOUND"
  | "TRANSACTION_HAS_OPERATION_FAILED"
  | "TRANSACTION_INVALID_STATUS"
  | "TRANSACTION_NOT_FOUND"
  | "UNKNOWN_SERVER_ERROR"
  | "UNSUPPORTED_VERSION";

/** Optional details attached to an error. */
export interface PulsarErrorContext {
  readonly topic?: string | undefined;
  readonly subscription?: string | undefined;
  readonly producerName?: string | undefined;
  readonly consumerName?: string | undefined;
  /** Name of the broker's ServerError, e.g. `ServiceNotReady`. */
  readonly serverError?: string | undefined;
  /** The broker's own error text. */
  readonly serverMessage?: string | undefined;
  readonly cause?: unknown;
}

// A registered symbol, so that the ES module and the CommonJS copy recognise one another's errors.
const BRAND = Symbol.for("pulsewire.PulsarError");

/**
 * Base class for the errors of this package. Match on {@link PulsarError.code}: messages may change, and `instanceof`
 * fails when two copies of the package are loaded.
 */
export abstract class PulsarError extends Error {
  /** Stable error code. */
  abstract readonly code: PulsarErrorCode;
  /** Whether retrying the same call may succeed. */
  abstract readonly retryable: boolean;
  /** Name of the broker's ServerError; undefined when the failure did not come from a broker. */
  readonly serverError: string | undefined;
  /** The broker's own error text, without the topic and subscription that `message` adds. */
  readonly serverMessage?: string | undefined;
  /** The affected topic, if any. */
  readonly topic: string | undefined;
  /** The affected subscription, if any. */
  readonly subscription?: string | undefined;
  /** The affected producer, if any. */
  readonly producerName: string | undefined;
  /** The affected consumer, if any. */
  readonly consumerName: string | undefined;

  constructor(message: string, context: PulsarErrorContext = {}) {
    super(message, context.cause === undefined ? undefined : { cause: context.cause });
    this.serverError = context.serverError;
    this.serverMessage = context.serverMessage;
    this.topic = context.topic;
    this.subscription = context.subscription;
    this.producerName = context.producerName;
    this.consumerName = context.consumerName;
  }

  /** True for a PulsarError of this or any other loaded copy of the package. */
  static isPulsarError(value: unknown): value is PulsarError {
    return typeof value === "object" && value !== null && BRAND in value;
  }
}

// On the prototype, not as a field: isolated declarations cannot name a computed member.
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

/** The connection was lost before the response arrived. */
export class NotConnectedError extends PulsarError {
  override readonly name = "NotConnectedError";
  readonly code = "NOT_CONNECTED";
  readonly retryable = true;
}

/** Connecting failed, or the peer violated the protocol. */
export class ConnectError extends PulsarError {
  override readonly name = "ConnectError";
  readonly code = "CONNECT";
  readonly retryable = true;
}

/** The topic lookup failed, e.g. because of too many redirects. */
export class LookupError extends PulsarError {
  override readonly name = "LookupError";
  readonly code = "LOOKUP";
  readonly retryable = true;
}

/** Too many lookups are pending. */
export class TooManyRequestsError extends PulsarError {
  override readonly name = "TooManyRequestsError";
  readonly code = "TOO_MANY_REQUESTS";
  readonly retryable = true;
}

/** The broker is starting, or does not serve the topic at the moment. */
export class ServiceNotReadyError extends PulsarError {
  override readonly name = "ServiceNotReadyError";
  readonly code = "SERVICE_NOT_READY";
  readonly retryable = true;
}

/** The broker rejected the credentials, or the client could not obtain them. */
export class AuthenticationError extends PulsarError {
  override readonly name = "AuthenticationError";
  readonly code = "AUTHENTICATION";
  readonly retryable = false;
}

/**
 * The TLS handshake failed: the broker's certificate is untrusted or does not match the host, the broker rejected the
 * client certificate, or the port does not use TLS.
 */
export class TlsError extends PulsarError {
  override readonly name = "TlsError";
  readonly code = "TLS";
  readonly retryable = false;
}

/** The principal lacks permission for the operation. */
export class AuthorizationError extends PulsarError {
  override readonly name = "AuthorizationError";
  readonly code = "AUTHORIZATION";
  readonly retryable = false;
}

/** The topic or its namespace does not exist and was not auto-created. */
export class TopicNotFoundError extends PulsarError {
  override readonly name = "TopicNotFoundError";
  readonly code = "TOPIC_NOT_FOUND";
  readonly retryable = false;
}

/** The subscription does not exist and was not auto-created. */
export class SubscriptionNotFoundError extends PulsarError {
  override readonly name = "SubscriptionNotFoundError";
  readonly code = "SUBSCRIPTION_NOT_FOUND";
  readonly retryable = false;
}

/** The broker does not know the consumer. */
export class ConsumerNotFoundError extends PulsarError {
  override readonly name = "ConsumerNotFoundError";
  readonly code = "CONSUMER_NOT_FOUND";
  readonly retryable = true;
}

/** Another consumer on the subscription prevents this one from joining. */
export class ConsumerBusyError extends PulsarError {
  override readonly name = "ConsumerBusyError";
  readonly code = "CONSUMER_BUSY";
  readonly retryable = false;
}

/** The broker could not assign the consumer, e.g. because hash ranges overlap. */
export class ConsumerAssignError extends PulsarError {
  override readonly name = "ConsumerAssignError";
  readonly code = "CONSUMER_ASSIGN";
  readonly retryable = false;
}

/** Another producer has the same name or exclusive access to the topic. */
export class ProducerBusyError extends PulsarError {
  override readonly name = "ProducerBusyError";
  readonly code = "PRODUCER_BUSY";
  readonly retryable = false;
}

/** Another producer took exclusive access to the topic. This producer cannot recover. */
export class ProducerFencedError extends PulsarError {
  override readonly name = "ProducerFencedError";
  readonly code = "PRODUCER_FENCED";
  readonly retryable = false;
}

/** The topic's backlog quota is exceeded. */
export class ProducerBlockedQuotaExceededError extends PulsarError {
  override readonly name = "ProducerBlockedQuotaExceededError";
  readonly code = "PRODUCER_BLOCKED_QUOTA_EXCEEDED";
  readonly retryable = true;
}

/** The producer has reached `maxPendingMessages`. */
export class ProducerQueueIsFullError extends PulsarError {
  override readonly name = "ProducerQueueIsFullError";
  readonly code = "PRODUCER_QUEUE_IS_FULL";
  readonly retryable = true;
}

/** Pending messages have reached the client's `memoryLimitBytes`, or their share of the heap. */
export class MemoryBufferIsFullError extends PulsarError {
  override readonly name = "MemoryBufferIsFullError";
  readonly code = "MEMORY_BUFFER_IS_FULL";
  readonly retryable = true;
}

/** The message and its metadata exceed the broker's maximum message size. */
export class MessageTooBigError extends PulsarError {
  override readonly name = "MessageTooBigError";
  readonly code = "MESSAGE_TOO_BIG";
  readonly retryable = false;
}

/** An outgoing message is invalid, or a received message is malformed. */
export class InvalidMessageError extends PulsarError {
  override readonly name = "InvalidMessageError";
  readonly code = "INVALID_MESSAGE";
  readonly retryable = false;
}

/** At least one message of a `sendMany()` call failed. `cause` is the error of the first. */
export class SendManyError extends PulsarError {
  override readonly name = "SendManyError";
  readonly code = "SEND_MANY";
  /** Repeating the call would duplicate the stored messages. Each error in `results` has its own `retryable`. */
  readonly retryable = false;
  /**
   * Each message's id or error, by index, as `Promise.allSettled` reports them. As with `send()`, a message that timed
   * out, was aborted or was pending when the producer closed or failed may still have been stored.
   */
  readonly results: readonly PromiseSettledResult<MessageId>[];

  constructor(message: string, context: PulsarErrorContext & Pick<SendManyError, "results">) {
    super(message, context);
    this.results = context.results;
  }
}

/** The topic is terminated and permanently rejects new messages. */
export class TopicTerminatedError extends PulsarError {
  override readonly name = "TopicTerminatedError";
  readonly code = "TOPIC_TERMINATED";
  readonly retryable = false;
}

/** Payload of a reader's `gap` event. */
export interface ReaderGap {
  /** The WebSocket client's code for deleted messages. */
  readonly code: "EXPIRED";
  /** A sentence for logs. */
  readonly detail: string;
  /** Full name of the topic or partition. */
  readonly topic: string;
  /** The end of the gap. To resume there later, pass it as `startMessageId`. */
  readonly resumesAfter: MessageId;
  /** False if the deleted entries may have been markers, aborted transactions or compacted values instead. */
  readonly isProven: boolean;
}

/** The broker deleted messages before a reader without a `gap` listener had read them. The next read continues. */
export class GapError extends PulsarError {
  override readonly name = "GapError";
  readonly code = "GAP";
  readonly retryable = true;
  readonly gap: ReaderGap;

  constructor(message: string, gap: ReaderGap) {
    super(message, { topic: gap.topic });
    this.gap = gap;
  }
}

/** The schema is incompatible with the topic's schema. */
export class IncompatibleSchemaError extends PulsarError {
  override readonly name = "IncompatibleSchemaError";
  readonly code = "INCOMPATIBLE_SCHEMA";
  readonly retryable = false;
  /** The topic's latest schema version, starting at 0, or undefined if unknown. */
  readonly schemaVersion: bigint | undefined;

  constructor(message: string, context: PulsarErrorContext & { readonly schemaVersion?: bigint | undefined } = {}) {
    super(message, context);
    this.schemaVersion = context.schemaVersion;
  }
}

/** A schema failed to encode or decode a value. */
export class SchemaSerializationError extends PulsarError {
  override readonly name = "SchemaSerializationError";
  readonly code = "SCHEMA_SERIALIZATION";
  readonly retryable = false;
}

/** A message was corrupted in transit. */
export class ChecksumError extends PulsarError {
  override readonly name = "ChecksumError";
  readonly code = "CHECKSUM";
  readonly retryable = false;
}

/** A message could not be encrypted or decrypted. */
export class CryptoError extends PulsarError {
  override readonly name = "CryptoError";
  readonly code = "CRYPTO";
  readonly retryable = false;
}

/** The service URL is invalid. A valid one looks like `pulsar://host:6650`. */
export class InvalidServiceUrlError extends PulsarError {
  override readonly name = "InvalidServiceUrlError";
  readonly code = "INVALID_SERVICE_URL";
  readonly retryable = false;
}

/** The topic name is invalid. */
export class InvalidTopicNameError extends PulsarError {
  override readonly name = "InvalidTopicNameError";
  readonly code = "INVALID_TOPIC_NAME";
  readonly retryable = false;
}

/** The operation is not allowed. */
export class NotAllowedError extends PulsarError {
  override readonly name = "NotAllowedError";
  readonly code = "NOT_ALLOWED";
  readonly retryable = false;
}

/** The client or the broker does not support the operation. */
export class NotSupportedError extends PulsarError {
  override readonly name = "NotSupportedError";
  readonly code = "NOT_SUPPORTED";
  readonly retryable = false;
}

/** The broker failed to read or write metadata. */
export class BrokerMetadataError extends PulsarError {
  override readonly name = "BrokerMetadataError";
  readonly code = "BROKER_METADATA";
  readonly retryable = true;
}

/** The broker failed to store or load messages. */
export class BrokerPersistenceError extends PulsarError {
  override readonly name = "BrokerPersistenceError";
  readonly code = "BROKER_PERSISTENCE";
  readonly retryable = true;
}

/** The broker requires a newer protocol version. */
export class UnsupportedVersionError extends PulsarError {
  override readonly name = "UnsupportedVersionError";
  readonly code = "UNSUPPORTED_VERSION";
  readonly retryable = false;
}

/** The message is already acknowledged, either permanently or in another transaction. */
export class TransactionConflictError extends PulsarError {
  override readonly name = "TransactionConflictError";
  readonly code = "TRANSACTION_CONFLICT";
  readonly retryable = false;
}

/** The transaction coordinator is not on this broker. */
export class TransactionCoordinatorNotFoundError extends PulsarError {
  override readonly name = "TransactionCoordinatorNotFoundError";
  readonly code = "TRANSACTION_COORDINATOR_NOT_FOUND";
  readonly retryable = true;
}

/** The transaction was aborted because one of its operations failed. See `cause`. */
export class TransactionHasOperationFailedError extends PulsarError {
  override readonly name = "TransactionHasOperationFailedError";
  readonly code = "TRANSACTION_HAS_OPERATION_FAILED";
  readonly retryable = false;
}

/** The transaction has ended or is ending. */
export class InvalidTransactionStatusError extends PulsarError {
  override readonly name = "InvalidTransactionStatusError";
  readonly code = "TRANSACTION_INVALID_STATUS";
  readonly retryable = false;
}

/** No such transaction: it expired or has ended. */
export class TransactionNotFoundError extends PulsarError {
  override readonly name = "TransactionNotFoundError";
  readonly code = "TRANSACTION_NOT_FOUND";
  readonly retryable = false;
}

/** The broker returned an unspecified or unrecognised error. */
export class UnknownServerError extends PulsarError {
  override readonly name = "UnknownServerError";
  readonly code = "UNKNOWN_SERVER_ERROR";
  readonly retryable = true;
}

export type { OptionProblem };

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
