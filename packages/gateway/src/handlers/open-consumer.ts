import type { ConsumerSettings, DeadLetterPolicy, SubscriptionMode, SubscriptionType } from "@pulsewire/client";
import { READS_ALL_MATCHES } from "@pulsewire/client/internal";
import { isScalable, isSegment, MAX_RECEIVER_QUEUE_SIZE, type SessionNames } from "@pulsewire/protocol/internal";
import { type ConsumerParameters, ProtocolError, parseConsumerParameters } from "@pulsewire/protocol/websocket";
import { untrustedPattern } from "../patterns/untrusted-pattern.ts";
import { DefinedReading } from "../topics/defined-reading.ts";
import { RefusedError } from "../upgrade/refusal.ts";
import { ConsumerHandler } from "./consumer-handler.ts";
import type { OpenHandlerOptions } from "./open-handler.ts";

/** Creates a session's consumer with the parameters and defaults of Pulsar's WebSocket service. */
export async function openConsumer(
  names: SessionNames,
  { client, faults, query, memory, cryptoKeyReader, allowTopics, signal, forceClose }: OpenHandlerOptions,
  { isMultiTopic }: { readonly isMultiTopic: boolean } = { isMultiTopic: false },
): Promise<ConsumerHandler> {
  const parameters = parseConsumerParameters(query);
  const reading = DefinedReading.of(names.topics, allowTopics, faults);
  const settings = {
    ...toSettings(parameters, names),
    cryptoKeyReader,
    schema: reading?.schema,
  };
  const selected = isMultiTopic ? selectTopics(names, query) : { topic: names.topics[0] ?? "" };
  const consumer = await client.subscribe({ ...settings, ...memory.limits, ...selected }, { signal });
  return new ConsumerHandler({
    ...toDelivery(parameters),
    consumer,
    reading,
    reportsNull: query.get("reportNull") === "true",
    reportsGateway: query.get("reportGateway") === "true",
    account: memory.account,
    forceClose,
    faults,
    isMultiTopic,
    hasPattern: names.pattern !== undefined,
  });
}

function selectTopics({ topics, pattern }: SessionNames, query: URLSearchParams) {
  if (query.has("topics") === query.has("topicsPattern")) {
    throw new RefusedError({ status: 400, reason: "exactly one of topics and topicsPattern must be set" });
  }
  if (pattern === undefined && topics.length === 0) {
    throw new ProtocolError("INVALID_WEBSOCKET_URL", "topic names must not be empty");
  }
  for (const topic of topics) requireClassic(topic);
  if (pattern === undefined) return { topics };
  return { ...untrustedPattern(pattern), [READS_ALL_MATCHES]: query.get("skipCopies") !== "true" };
}

function toSettings(given: ConsumerParameters, names: SessionNames): ConsumerSettings {
  const { subscription = "" } = names;
  // The broker reports these as an unknown error, which the client retries until it times out.
  if (subscription === "pulsar.dedup" || subscription.startsWith("pulsar.repl")) {
    throw new RefusedError({ status: 400, reason: "subscription must not be pulsar.dedup or start with pulsar.repl" });
  }
  return {
    subscription,
    subscriptionType: given.subscriptionType,
    subscriptionMode: given.subscriptionMode,
    // The default of Pulsar's WebSocket API, which other clients rely on.
    subscriptionInitialPosition: given.subscriptionInitialPosition ?? "Latest",
    receiverQueueSize: queueSize(given),
    consumerName: given.consumerName,
    priorityLevel: given.priorityLevel,
    ackTimeoutMs: given.ackTimeoutMillis,
    negativeAckRedeliveryDelayMs: given.negativeAckRedeliveryDelay,
    deadLetterPolicy: toDeadLetterPolicy(given, names),
    cryptoFailureAction: given.cryptoFailureAction,
    // Don't prefetch messages away from other consumers before the first permit.
    startPaused: given.pullMode,
  };
}

function toDeadLetterPolicy(
  { maxRedeliverCount }: ConsumerParameters,
  names: SessionNames,
): DeadLetterPolicy | undefined {
  // Pulsar's API creates no subscription on the dead letter topic, and `authorize` has seen only the names in the URL.
  const { deadLetterTopic, initialSubscriptionName = false } = names;
  if (deadLetterTopic !== undefined) requireClassic(deadLetterTopic);
  return maxRedeliverCount === undefined ? undefined : { maxRedeliverCount, deadLetterTopic, initialSubscriptionName };
}

/** A `topic://` name also reaches the classic topic of that name, which `authorize` may have meant to deny. */
function requireClassic(topic: string): void {
  if (!isScalable(topic) && !isSegment(topic)) return;
  throw new RefusedError({ status: 400, reason: "scalable topics need Pulsar 5 and the binary protocol" });
}

function toDelivery(given: ConsumerParameters): {
  readonly subscriptionType: SubscriptionType;
  readonly subscriptionMode: SubscriptionMode;
  readonly pullMode: boolean;
  readonly receiverQueueSize: number;
  readonly ackTimeoutMs: number;
} {
  const {
    subscriptionType = "Exclusive",
    subscriptionMode = "Durable",
    pullMode = false,
    ackTimeoutMillis: ackTimeoutMs = 0,
  } = given;
  return { subscriptionType, subscriptionMode, pullMode, receiverQueueSize: queueSize(given), ackTimeoutMs };
}

function queueSize({ receiverQueueSize = MAX_RECEIVER_QUEUE_SIZE }: ConsumerParameters): number {
  return Math.min(Math.max(receiverQueueSize, 1), MAX_RECEIVER_QUEUE_SIZE);
}
