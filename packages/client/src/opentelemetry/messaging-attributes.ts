import type { Attributes } from "@opentelemetry/api";
import { parseServiceUrl } from "@pulsewire/protocol";
import { parentTopicOf, partitionOf } from "@pulsewire/protocol/internal";
import type { Message } from "../message.ts";
import { isTemporaryTopic, subscriptionTemplateOf, topicTemplateOf } from "../monitoring/name-templates.ts";

/** Used as both the operation name and the operation type in the semantic conventions. */
export type Operation = "send" | "receive" | "process";

/** The producer or consumer that performs an operation. */
export interface Actor {
  /** Fully qualified topic or partition name. Undefined if the operation spans several topics. */
  readonly topic: string | undefined;
  /** Name of the producer or consumer. */
  readonly clientId?: string | undefined;
  /** Undefined for readers, whose subscription names are not meaningful. */
  readonly subscription?: string | undefined;
  readonly serviceUrl?: string | undefined;
}

/** Saves parsing the URL for each message. */
let lastServer: { readonly serviceUrl: string; readonly attributes: Attributes } | undefined;

export function spanName(operation: Operation, { topic }: Actor): string {
  return topic === undefined ? operation : `${operation} ${topicTemplateOf(parentTopicOf(topic))}`;
}

/** Returns the low-cardinality attributes shared by spans and metrics. */
export function operationAttributes(operation: Operation, { topic, subscription, serviceUrl }: Actor): Attributes {
  const partition = topic === undefined ? -1 : partitionOf(topic);
  return {
    "messaging.system": "pulsar",
    "messaging.operation.name": operation,
    "messaging.operation.type": operation,
    ...(serviceUrl === undefined ? {} : serverAttributes(serviceUrl)),
    ...(topic === undefined ? {} : destinationAttributes(parentTopicOf(topic))),
    ...(partition < 0 ? {} : { "messaging.destination.partition.id": String(partition) }),
    ...(subscription === undefined
      ? {}
      : { "messaging.destination.subscription.name": subscriptionTemplateOf(subscription) }),
  };
}

/** Uses the service URL's first host, so that a series stays the same when its topic moves to another broker. */
function serverAttributes(serviceUrl: string): Attributes {
  if (lastServer?.serviceUrl !== serviceUrl) {
    const [first] = parseServiceUrl(serviceUrl).hosts;
    lastServer = { serviceUrl, attributes: { "server.address": first?.host, "server.port": first?.port } };
  }
  return lastServer.attributes;
}

function destinationAttributes(topic: string): Attributes {
  const template = topicTemplateOf(topic);
  return template === topic ? { "messaging.destination.name": topic } : { "messaging.destination.template": template };
}

/** Unlike metrics, spans also have the random names and the tenants' ids. */
export function spanAttributes(operation: Operation, actor: Actor): Attributes {
  const { topic, subscription, clientId } = actor;
  const attributes = operationAttributes(operation, actor);
  if (topic !== undefined && "messaging.destination.template" in attributes) {
    attributes["messaging.destination.name"] = parentTopicOf(topic);
    if (isTemporaryTopic(parentTopicOf(topic))) {
      attributes["messaging.destination.temporary"] = true;
      attributes["messaging.destination.anonymous"] = true;
    }
  }
  if (subscription !== undefined) attributes["messaging.destination.subscription.name"] = subscription;
  if (clientId !== undefined) attributes["messaging.client.id"] = clientId;
  return attributes;
}

export function messageAttributes(message: Message<unknown>): Attributes {
  return {
    "messaging.message.id": message.messageId.toString(),
    "messaging.message.body.size": message.data.length,
  };
}

/** Returns the partition that all messages share, otherwise the topic they share, otherwise undefined. */
export function commonTopic(messages: readonly Message<unknown>[]): string | undefined {
  const partitions = new Set(messages.map(({ topic }) => topic));
  const common = partitions.size === 1 ? partitions : new Set([...partitions].map(parentTopicOf));
  return common.size === 1 ? [...common][0] : undefined;
}
