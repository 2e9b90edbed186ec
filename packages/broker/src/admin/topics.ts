import type { NamespaceName, TopicName } from "@pulsewire/protocol";
import { isSystemTopic } from "@pulsewire/protocol/internal";
import { bundleRangeOf, DEFAULT_BUNDLES } from "../catalog/bundles.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import type { Topic } from "../topic/topic.ts";
import type { AdminRequest } from "./admin-request.ts";
import { httpError, topicNotFound } from "./http-errors.ts";
import { type HttpResponse, json, NO_CONTENT } from "./http-exchange.ts";
import type { Route } from "./router.ts";
import { topicRoute } from "./topic-routes.ts";
import { existingNamespace, topicOf } from "./topic-target.ts";

export function topicRoutes(core: BrokerCore): Route[] {
  const create = (request: AdminRequest): HttpResponse => {
    const topic = topicOf(request);
    const properties = request.body.properties();
    core.topics.create(topic);
    if (topic.isPersistent && Object.keys(properties).length > 0) core.catalog.setTopicProperties(topic, properties);
    return NO_CONTENT;
  };
  const remove = (request: AdminRequest): HttpResponse => {
    const topic = topicOf(request);
    if (core.catalog.partitions(topic) !== undefined) {
      throw httpError(
        409,
        `${topic.toString()} is a partitioned topic, instead of calling delete topic, please call delete-partitioned-topic.`,
      );
    }
    deleteTopic(core, topic, request.flag("force"));
    return NO_CONTENT;
  };
  return [
    ...["persistent", "non-persistent"].flatMap((domain) => listRoutes(core, domain as TopicName["domain"])),
    ...topicRoute("PUT", "", "tenant-admin", create),
    ...topicRoute("DELETE", "", "tenant-admin", remove),
  ];
}

/**
 * Deletes a topic and its subscriptions. @throws ServerFailure 404, or 412 if clients are connected and `force` is
 * false
 */
export function deleteTopic(core: Pick<BrokerCore, "topics">, name: TopicName, force: boolean): void {
  const topic = core.topics.get(name);
  // Pulsar reports success for a non-persistent topic that does not exist.
  if (topic === undefined && !name.isPersistent) return;
  if (topic === undefined) throw topicNotFound(name);
  requireNoClients(topic, force);
  core.topics.delete(name, true);
}

/** @throws ServerFailure 412 if clients are connected and `force` is false */
export function requireNoClients(topic: Topic, force: boolean): void {
  if (force) return;
  let connected = topic.producers.length;
  for (const { consumers } of topic.subscriptions.values()) connected += consumers.length;
  if (connected > 0) throw httpError(412, `Topic has ${connected} connected producers/consumers`);
}

function listRoutes(core: BrokerCore, domain: TopicName["domain"]): Route[] {
  const list = (request: AdminRequest): HttpResponse => {
    const namespace: NamespaceName = existingNamespace(core, request);
    const names = core.topics.list(namespace, domain === "persistent" ? "PERSISTENT" : "NON_PERSISTENT");
    const bundle = request.query("bundle");
    const inBundle = bundle === undefined ? undefined : namesInBundle(core, names, bundle);
    return json(visible(request, inBundle ?? names));
  };
  const listPartitioned = (request: AdminRequest): HttpResponse => {
    const names = core.catalog.partitionedTopics(existingNamespace(core, request), domain);
    return json(
      visible(
        request,
        // Pulsar hides the transaction coordinator topic.
        names.map((name) => name.toString()).filter((name) => !name.endsWith("/transaction_coordinator_assign")),
      ),
    );
  };
  const pattern = `/admin/v2/${domain}/:tenant/:namespace`;
  return [
    { method: "GET", pattern, access: "list", handle: list },
    { method: "GET", pattern: `${pattern}/partitioned`, access: "list", handle: listPartitioned },
  ];
}

function namesInBundle({ topics }: BrokerCore, names: readonly string[], bundle: string): string[] {
  const loaded = new Map([...topics.loaded].map(({ name }) => [name.toString(), name]));
  return names.filter((text) => {
    const name = loaded.get(text);
    return name !== undefined && bundleRangeOf(name, DEFAULT_BUNDLES) === bundle;
  });
}

function visible(request: AdminRequest, names: readonly string[]): string[] {
  return names.filter((name) => request.flag("includeSystemTopic") || !isSystemTopic(name));
}
