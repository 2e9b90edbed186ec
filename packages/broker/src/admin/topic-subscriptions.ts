import type { BrokerCore } from "../core/broker-core.ts";
import { isJsonObject } from "../storage/storage.ts";
import { isPersistent, type PersistentTopic } from "../topic/persistent-topic.ts";
import type { AdminRequest } from "./admin-request.ts";
import { httpError, subscriptionNotFound } from "./http-errors.ts";
import { type HttpResponse, json, NO_CONTENT } from "./http-exchange.ts";
import { positionFromJson } from "./position-json.ts";
import type { Route } from "./router.ts";
import { topicRoute } from "./topic-routes.ts";
import {
  partitionNames,
  requireEveryPartition,
  subscriptionNameOf,
  subscriptionsOf,
  topicOf,
  topicOrPartitions,
} from "./topic-target.ts";

export function topicSubscriptionRoutes(core: BrokerCore): Route[] {
  const one = "/subscription/:subscription";
  return [
    ...topicRoute("GET", "/subscriptions", "consume", (request) => list(core, request)),
    ...topicRoute("PUT", one, "consume", (request) => create(core, request)),
    ...topicRoute("DELETE", one, "consume", (request) => remove(core, request)),
    ...topicRoute("GET", `${one}/properties`, "consume", (request) => showProperties(core, request)),
    ...topicRoute("PUT", `${one}/properties`, "consume", (request) => setProperties(core, request)),
  ];
}

function list(core: BrokerCore, request: AdminRequest): HttpResponse {
  const names = new Set<string>();
  for (const topic of topicOrPartitions(core, topicOf(request))) {
    for (const name of topic.subscriptions.keys()) names.add(name);
  }
  return json([...names]);
}

function create(core: BrokerCore, request: AdminRequest): HttpResponse {
  const name = topicOf(request);
  const subscription = subscriptionNameOf(core, request);
  if (!name.isPersistent) {
    throw httpError(400, "Create subscription on non-persistent topic can only be done through client");
  }
  const { body } = request;
  const position = body.isNull ? "latest" : positionFromJson(body);
  const properties = isJsonObject(body.value) ? body.field("properties").properties() : {};
  const topics = topicsToSubscribe(core, request);
  const missing = topics.filter((topic) => !topic.subscriptions.has(subscription));
  // Like Pulsar, add the subscription to any partitions that lack it.
  if (missing.length === 0) throw httpError(409, "Subscription already exists for topic");
  for (const topic of missing) topic.createSubscription(subscription, position, properties);
  return NO_CONTENT;
}

/** Auto-creates the topic if the policies allow it, as subscribing does. */
function topicsToSubscribe(core: BrokerCore, request: AdminRequest): PersistentTopic[] {
  const name = topicOf(request);
  if (core.catalog.hasNamespace(name.namespace) && !core.topics.isKnownOrAllowed(name)) {
    throw httpError(412, "Topic does not exist and cannot be auto-created");
  }
  const count = core.topics.partitionsOrCreate(name, true);
  const names = count > 0 ? partitionNames(name, count) : [name];
  return names.map((each) => core.topics.getOrCreate(each, true)).filter(isPersistent);
}

function remove(core: BrokerCore, request: AdminRequest): HttpResponse {
  const name = topicOf(request);
  const subscription = subscriptionNameOf(core, request);
  const isPartitioned = core.catalog.partitions(name) !== undefined;
  if (!isPartitioned && !core.topics.has(name)) throw subscriptionNotFound(subscription, name);
  const topics = topicOrPartitions(core, name).filter((topic) => topic.subscriptions.has(subscription));
  if (topics.length === 0) {
    throw isPartitioned ? httpError(404, "Subscription not found") : subscriptionNotFound(subscription, name);
  }
  // Pulsar never requires force for a non-persistent subscription, which has no backlog to lose.
  const force = request.flag("force") || !name.isPersistent;
  const isBusy = topics.some((topic) => (topic.subscriptions.get(subscription)?.consumers.length ?? 0) > 0);
  if (isBusy && !force) throw httpError(412, "Subscription has active connected consumers");
  for (const topic of topics) topic.deleteSubscription(subscription, force);
  if (name.isPersistent) requireEveryPartition(core, name, subscription, topics.length);
  return NO_CONTENT;
}

function showProperties(core: BrokerCore, request: AdminRequest): HttpResponse {
  const found = subscriptionsOf(core, topicOf(request), subscriptionNameOf(core, request));
  return json(Object.assign({}, ...found.map(({ subscription }) => subscription.properties)) as Record<string, string>);
}

function setProperties(core: BrokerCore, request: AdminRequest): HttpResponse {
  const found = subscriptionsOf(core, topicOf(request), subscriptionNameOf(core, request));
  const properties = request.body.properties();
  for (const { subscription } of found) subscription.setProperties(properties);
  return NO_CONTENT;
}
