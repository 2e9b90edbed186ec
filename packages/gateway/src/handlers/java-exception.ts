import { PulsarError, type PulsarErrorCode } from "@pulsewire/client";
import { reasonOf } from "@pulsewire/protocol/internal";

const PREFIX = "org.apache.pulsar.client.api.PulsarClientException";

/** Java client exception names. Other codes use the base class. */
const NAMES: Readonly<Partial<Record<PulsarErrorCode, string>>> = {
  ALREADY_CLOSED: "AlreadyClosedException",
  AUTHENTICATION: "AuthenticationException",
  AUTHORIZATION: "AuthorizationException",
  BROKER_METADATA: "BrokerMetadataException",
  BROKER_PERSISTENCE: "BrokerPersistenceException",
  CHECKSUM: "ChecksumException",
  CONNECT: "ConnectException",
  CRYPTO: "CryptoException",
  INCOMPATIBLE_SCHEMA: "IncompatibleSchemaException",
  INVALID_MESSAGE: "InvalidMessageException",
  LOOKUP: "LookupException",
  MEMORY_BUFFER_IS_FULL: "MemoryBufferIsFullError",
  MESSAGE_TOO_BIG: "InvalidMessageException",
  NOT_ALLOWED: "NotAllowedException",
  NOT_CONNECTED: "NotConnectedException",
  NOT_SUPPORTED: "NotSupportedException",
  PRODUCER_BLOCKED_QUOTA_EXCEEDED: "ProducerBlockedQuotaExceededException",
  PRODUCER_BUSY: "ProducerBusyException",
  PRODUCER_FENCED: "ProducerFencedException",
  PRODUCER_QUEUE_IS_FULL: "ProducerQueueIsFullError",
  TIMEOUT: "TimeoutException",
  TOO_MANY_REQUESTS: "TooManyRequestsException",
  TOPIC_NOT_FOUND: "TopicDoesNotExistException",
  TOPIC_TERMINATED: "TopicTerminatedException",
};

/** Formats an error like Pulsar's WebSocket service. Clients match on the leading Java exception name. */
export function javaExceptionText(error: unknown): string {
  if (!PulsarError.isPulsarError(error)) return `${PREFIX}: ${error instanceof Error ? error.message : String(error)}`;
  const name = NAMES[error.code];
  return `${PREFIX}${name === undefined ? "" : `$${name}`}: ${error.serverMessage ?? error.message}`;
}

/** Formats a producer's error. The producer refuses a value that does not fit another client's schema. */
export function sendFailureText(error: unknown): string {
  const isMisfit = PulsarError.isPulsarError(error) && error.code === "SCHEMA_SERIALIZATION";
  return isMisfit ? definitionMismatchText(reasonOf(error.cause ?? error)) : javaExceptionText(error);
}

/** Formats the refusal of a message by its topic's definition. Every release of our client knows not to retry it. */
export function definitionMismatchText(reason: string): string {
  // The reason may quote the value, and clients look for exception names in the whole text.
  const safe = reason.replace(/Exception|QuotaExceeded/g, (word) => word.toLowerCase());
  return `${PREFIX}$${NAMES.INCOMPATIBLE_SCHEMA}: the topic's definition refuses the message: ${safe}`;
}
