import type { ServerError } from "@pulsewire/protocol";
import { serverErrorName } from "@pulsewire/protocol";
import {
  AuthenticationError,
  AuthorizationError,
  BrokerMetadataError,
  BrokerPersistenceError,
  ChecksumError,
  ConsumerAssignError,
  ConsumerBusyError,
  ConsumerNotFoundError,
  IncompatibleSchemaError,
  InvalidTopicNameError,
  InvalidTransactionStatusError,
  NotAllowedError,
  ProducerBlockedQuotaExceededError,
  ProducerBusyError,
  ProducerFencedError,
  type PulsarError,
  type PulsarErrorContext,
  ServiceNotReadyError,
  SubscriptionNotFoundError,
  TooManyRequestsError,
  TopicNotFoundError,
  TopicTerminatedError,
  TransactionConflictError,
  TransactionCoordinatorNotFoundError,
  TransactionNotFoundError,
  UnknownServerError,
  UnsupportedVersionError,
} from "../errors.ts";
import { explainConflict } from "./explain-conflict.ts";
import { remedyOf, withoutJavaNames } from "./refusals.ts";

type ErrorClass = new (message: string, context?: PulsarErrorContext) => PulsarError;

// The type requires an entry for every ServerError.
const CLASS_OF: Readonly<Record<keyof typeof ServerError, ErrorClass>> = {
  UnknownError: UnknownServerError,
  MetadataError: BrokerMetadataError,
  PersistenceError: BrokerPersistenceError,
  AuthenticationError: AuthenticationError,
  AuthorizationError: AuthorizationError,
  ConsumerBusy: ConsumerBusyError,
  ServiceNotReady: ServiceNotReadyError,
  ProducerBlockedQuotaExceededError: ProducerBlockedQuotaExceededError,
  ProducerBlockedQuotaExceededException: ProducerBlockedQuotaExceededError,
  ChecksumError: ChecksumError,
  UnsupportedVersionError: UnsupportedVersionError,
  TopicNotFound: TopicNotFoundError,
  SubscriptionNotFound: SubscriptionNotFoundError,
  ConsumerNotFound: ConsumerNotFoundError,
  TooManyRequests: TooManyRequestsError,
  TopicTerminatedError: TopicTerminatedError,
  ProducerBusy: ProducerBusyError,
  InvalidTopicName: InvalidTopicNameError,
  IncompatibleSchema: IncompatibleSchemaError,
  ConsumerAssignError: ConsumerAssignError,
  TransactionCoordinatorNotFound: TransactionCoordinatorNotFoundError,
  InvalidTxnStatus: InvalidTransactionStatusError,
  NotAllowedError: NotAllowedError,
  TransactionConflict: TransactionConflictError,
  TransactionNotFound: TransactionNotFoundError,
  ProducerFenced: ProducerFencedError,
};

// Pulsar's proxy adds its request id and addresses to a broker's text, without escaping it.
const RELAYED = /\{"errorMsg":"(.*)","reqId":/s;

/** Returns the broker's text, if this is a broker's error that Pulsar's proxy has relayed. */
export function relayedText(serverMessage: string): string | undefined {
  return RELAYED.exec(serverMessage)?.[1];
}

/**
 * Converts a broker's ServerError to a PulsarError. Unrecognised codes become UnknownServerError.
 *
 * @param message the broker's error text, which may be empty
 */
export function fromServerError(
  code: number,
  message: string | undefined,
  context: Omit<PulsarErrorContext, "serverError"> = {},
): PulsarError {
  const serverError = serverErrorName(code);
  const serverMessage = message || serverError;
  const relayed = relayedText(serverMessage);
  const name = (serverError === "ServiceNotReady" ? hiddenError(relayed) : undefined) ?? serverError;
  const Class = CLASS_OF[name as keyof typeof ServerError] ?? UnknownServerError;
  const fullText = (relayed ?? serverMessage) || name;
  const text = (name === "IncompatibleSchema" ? explainConflict(fullText) : undefined) ?? fullText;
  const target = describeTarget(context);
  const remedy = remedyOf(name, text, context.topic);
  const explained = remedy === undefined ? text + target : `${withoutJavaNames(text)}${target}; ${remedy}`;
  return new Class(explained, { ...context, serverError, serverMessage });
}

/**
 * Recognises the final errors that Pulsar's proxy may report as ServiceNotReady, which would be retried. The proxy uses
 * that code for most failed lookups, and its message has the broker's reason. A missing topic rejects at once. A proxy
 * without apache/pulsar#24181, such as one older than 3.0.12, hides a missing namespace, which is then retried until
 * `operationTimeoutMs`.
 */
function hiddenError(relayed: string | undefined): keyof typeof ServerError | undefined {
  // Before 5.0, a broker gives no text when it is asked for the partitions of a missing topic.
  if (relayed === "" || /^Topic \S+ not found$/.test(relayed ?? "")) return "TopicNotFound";
  return relayed?.startsWith("Invalid topic name") === true ? "InvalidTopicName" : undefined;
}

/** Returns the suffix that names the topic and subscription, which brokers usually omit from their error texts. */
export function describeTarget({ topic, subscription }: PulsarErrorContext): string {
  if (topic === undefined) return "";
  // A pattern consumer's requests are for `tenant/namespace`.
  const target = `${topic.split("/").length === 2 ? "namespace" : "topic"} ${JSON.stringify(topic)}`;
  return subscription === undefined ? ` (${target})` : ` (${target}, subscription ${JSON.stringify(subscription)})`;
}
