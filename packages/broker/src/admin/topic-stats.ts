import type { TopicName } from "@pulsewire/protocol";
import type { BrokerCore } from "../core/broker-core.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../storage/storage.ts";
import type { StatsOptions } from "../subscription/subscription.ts";
import { EMPTY_TOPIC_STATS } from "../topic/topic-stats.ts";
import type { AdminRequest } from "./admin-request.ts";
import { brokerName } from "./brokers.ts";
import { httpError } from "./http-errors.ts";
import { type HttpResponse, json } from "./http-exchange.ts";
import type { Route } from "./router.ts";
import { mergeTopicStats } from "./stats-merge.ts";
import { topicRoute } from "./topic-routes.ts";
import { existingTopic, topicOf, topicOrPartitions } from "./topic-target.ts";

/** The totals of a partitioned topic while none of its partitions exists. */
const NO_PARTITIONS: JsonObject = {
  ...EMPTY_TOPIC_STATS,
  msgRateIn: 0,
  msgRateOut: 0,
  msgThroughputIn: 0,
  msgThroughputOut: 0,
  msgInCounter: 0,
  msgOutCounter: 0,
  bytesInCounter: 0,
  bytesOutCounter: 0,
  averageMsgSize: 0,
  publishers: [],
  subscriptions: {},
};

export function topicStatsRoutes(core: BrokerCore): Route[] {
  const stats = (request: AdminRequest): HttpResponse => {
    const topic = existingTopic(core, topicOf(request));
    return json(withOwner(core, request, topic.name, applyExclusions(request, topic.stats(statsOptionsOf(request)))));
  };
  const internalStats = (request: AdminRequest): HttpResponse =>
    json(existingTopic(core, topicOf(request)).internalStats());
  const partitionedStats = (request: AdminRequest): HttpResponse => {
    const name = topicOf(request);
    const metadata = partitionedMetadata(core, name);
    const each = topicOrPartitions(core, name).map((topic) => ({
      name: topic.name,
      stats: applyExclusions(request, topic.stats(statsOptionsOf(request))),
    }));
    const partitions: Record<string, JsonValue> = {};
    if (request.flag("perPartition", true)) {
      for (const one of each) partitions[one.name.toString()] = withOwner(core, request, one.name, one.stats);
    }
    return json({ ...NO_PARTITIONS, ...mergeTopicStats(each.map((one) => one.stats)), metadata, partitions });
  };
  const partitionedInternalStats = (request: AdminRequest): HttpResponse => {
    const name = topicOf(request);
    const metadata = partitionedMetadata(core, name);
    const partitions = Object.fromEntries(
      topicOrPartitions(core, name).map((topic) => [topic.name.toString(), topic.internalStats()]),
    );
    return json({ metadata, partitions });
  };
  return [
    ...topicRoute("GET", "/stats", "lookup", stats),
    ...topicRoute("GET", "/internalStats", "lookup", internalStats),
    ...topicRoute("GET", "/partitioned-stats", "lookup", partitionedStats),
    ...topicRoute("GET", "/partitioned-internalStats", "lookup", partitionedInternalStats),
  ];
}

function statsOptionsOf(request: AdminRequest): StatsOptions {
  return { earliestTimeInBacklog: request.flag("getEarliestTimeInBacklog") };
}

/** Applies the `excludePublishers` and `excludeConsumers` query parameters. */
function applyExclusions(request: AdminRequest, stats: JsonObject): JsonObject {
  const overrides: Record<string, JsonValue> = {};
  if (request.flag("excludePublishers")) overrides["publishers"] = [];
  const subscriptions = stats["subscriptions"];
  if (request.flag("excludeConsumers") && isJsonObject(subscriptions)) {
    overrides["subscriptions"] = Object.fromEntries(
      Object.entries(subscriptions).map(([name, own]) => [name, isJsonObject(own) ? { ...own, consumers: [] } : own]),
    );
  }
  return { ...stats, ...overrides };
}

function withOwner({ ownership }: BrokerCore, request: AdminRequest, topic: TopicName, stats: JsonObject): JsonObject {
  const owner =
    ownership.ownerOf(topic) ?? ownership.brokers.find(({ brokerId }) => brokerId === request.http.brokerId);
  return owner === undefined ? stats : { ...stats, ownerBroker: brokerName(owner.webServiceUrl) };
}

function partitionedMetadata({ catalog }: BrokerCore, name: TopicName): JsonObject {
  const partitions = catalog.partitions(name);
  if (partitions === undefined) {
    const what =
      name.domain === "persistent"
        ? `Partitioned Topic ${name.toString()} not found`
        : `Partitioned topic not found ${name.toString()}`;
    throw httpError(404, what);
  }
  const properties = catalog.topicProperties(name);
  return { partitions, deleted: false, ...(properties === undefined ? {} : { properties }) };
}
