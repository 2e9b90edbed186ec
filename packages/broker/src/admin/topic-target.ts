import { NamespaceName, TopicName } from "@pulsewire/protocol";
import type { BrokerCore } from "../core/broker-core.ts";
import type { Subscription } from "../subscription/subscription.ts";
import { isPersistent, type PersistentTopic } from "../topic/persistent-topic.ts";
import type { Topic } from "../topic/topic.ts";
import { httpError, subscriptionNotFound, topicNotFound } from "./http-errors.ts";
import type { AdminRequest } from "./http-exchange.ts";

/** @throws ProtocolError if the namespace in the path is invalid */
export function namespaceOf(request: AdminRequest): NamespaceName {
  return NamespaceName.of(request.param("tenant"), request.param("namespace"));
}

/** @throws ProtocolError if the topic in the path is invalid */
export function topicOf(request: AdminRequest): TopicName {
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
  if (!core.topics.has(name) && core.catalog.partitions(name) === undefined)
    throw subscriptionNotFound(subscription, name);
  const found = topicOrPartitions(core, name).flatMap((topic) => {
    const one = topic.subscriptions.get(subscription);
    return one === undefined ? [] : [{ topic, subscription: one }];
  });
  if (found.length === 0) throw subscriptionNotFound(subscription, name);
  return found;
}

export function isSystemTopic(name: string): boolean {
  return name.slice(name.lastIndexOf("/") + 1).startsWith("__");
}
