import querystring from "node:querystring";
import { NamespaceName, TopicName } from "@pulsewire/protocol";
import type { BrokerCore } from "../core/broker-core.ts";
import type { Subscription } from "../subscription/subscription.ts";
import { isPersistent, type PersistentTopic } from "../topic/persistent-topic.ts";
import type { Topic } from "../topic/topic.ts";
import type { AdminRequest } from "./admin-request.ts";
import { httpError, subscriptionNotFound, topicNotFound } from "./http-errors.ts";

/**
 * Decodes path parameters. As in Pulsar, `+` in a topic name is a space, and the schema routes decode the name twice.
 * An existing name takes precedence.
 */
export function decodeParams(
  { topics, catalog, schemas }: BrokerCore,
  pattern: string,
  encoded: ReadonlyMap<string, string>,
): Map<string, string> {
  const params = new Map(Array.from(encoded, ([name, value]) => [name, decodeURIComponent(value)]));
  const isSchema = pattern.startsWith("/admin/v2/schemas/");
  const topic = (isSchema ? params : encoded).get("topic");
  if (topic === undefined || formDecode(topic) === params.get("topic")) return params;
  const literal = topicOf({ param: (name) => params.get(name) ?? "" });
  const hasSchema = isSchema && schemas.latest(literal.toString()) !== undefined;
  if (hasSchema || topics.has(literal) || catalog.partitions(literal) !== undefined) return params;
  return params.set("topic", formDecode(topic));
}

/** Decodes the name a second time, because Java's admin client encodes it twice. An existing name takes precedence. */
export function subscriptionNameOf({ topics, catalog }: BrokerCore, request: AdminRequest): string {
  const literal = request.param("subscription");
  const decoded = formDecode(literal);
  if (decoded === literal) return literal;
  const topic = topicOf(request);
  const names = [topic, ...partitionNames(topic, catalog.partitions(topic) ?? 0)];
  return names.some((name) => topics.get(name)?.subscriptions.has(literal)) ? literal : decoded;
}

function formDecode(text: string): string {
  return querystring.unescape(text.replaceAll("+", " "));
}

/** @throws ProtocolError if the namespace in the path is invalid */
export function namespaceOf(request: Pick<AdminRequest, "param">): NamespaceName {
  return NamespaceName.of(request.param("tenant"), request.param("namespace"));
}

/** @throws ProtocolError if the topic in the path is invalid */
export function topicOf(request: Pick<AdminRequest, "param">): TopicName {
  const domain = request.param("domain");
  return TopicName.of(
    domain === "non-persistent" ? domain : "persistent",
    namespaceOf(request),
    request.param("topic"),
  );
}

/** @throws ServerFailure 404 if the namespace does not exist */
export function existingNamespace(core: Pick<BrokerCore, "catalog">, request: AdminRequest): NamespaceName {
  const namespace = namespaceOf(request);
  if (!core.catalog.hasNamespace(namespace)) throw httpError(404, "Namespace does not exist");
  return namespace;
}

/** Loads a topic. @throws ServerFailure 404 if it does not exist or is partitioned */
export function existingTopic(core: Pick<BrokerCore, "topics">, name: TopicName): Topic {
  const topic = core.topics.get(name);
  if (topic === undefined) throw topicNotFound(name);
  return topic;
}

/** @throws ServerFailure 404, or 405 for a non-persistent topic */
export function existingPersistentTopic(core: Pick<BrokerCore, "topics">, name: TopicName): PersistentTopic {
  const topic = existingTopic(core, name);
  if (!isPersistent(topic)) throw httpError(405, "This operation is not allowed on a non-persistent topic");
  return topic;
}

/** Returns the topic, or its existing partitions. @throws ServerFailure 404 if it does not exist */
export function topicOrPartitions(core: Pick<BrokerCore, "topics" | "catalog">, name: TopicName): Topic[] {
  const count = core.catalog.partitions(name);
  if (count === undefined) return [existingTopic(core, name)];
  return partitionNames(name, count).flatMap((partition) => core.topics.get(partition) ?? []);
}

export function partitionNames(name: TopicName, count: number): TopicName[] {
  return Array.from({ length: count }, (_, index) => name.partition(index));
}

/** @throws ServerFailure 405 if the topic is partitioned */
export function requireNonPartitioned(core: Pick<BrokerCore, "catalog">, name: TopicName, reason: string): void {
  if (core.catalog.partitions(name) !== undefined) throw httpError(405, reason);
}

/** Finds the subscription on the topic or its partitions. @throws ServerFailure 404 if none has it */
export function subscriptionsOf(
  core: Pick<BrokerCore, "topics" | "catalog">,
  name: TopicName,
  subscription: string,
): { readonly topic: Topic; readonly subscription: Subscription }[] {
  const found = topicOrPartitions(core, name).flatMap((topic) => {
    const one = topic.subscriptions.get(subscription);
    return one === undefined ? [] : [{ topic, subscription: one }];
  });
  if (found.length === 0) throw subscriptionNotFound(subscription, name);
  return found;
}

/**
 * Call after changing a subscription on `changed` partitions. Like Pulsar, it fails only then.
 *
 * @throws ServerFailure 404 if a partition is missing or lacks the subscription
 */
export function requireEveryPartition(
  core: Pick<BrokerCore, "catalog">,
  name: TopicName,
  subscription: string,
  changed: number,
): void {
  if (changed < (core.catalog.partitions(name) ?? 0)) throw subscriptionNotFound(subscription, name);
}
