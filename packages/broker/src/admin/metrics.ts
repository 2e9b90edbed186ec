import type { BrokerCore } from "../core/broker-core.ts";
import { isJsonObject, type JsonObject, type JsonValue } from "../storage/storage.ts";
import type { Topic } from "../topic/topic.ts";
import { PULSAR_VERSION } from "../versions.ts";
import type { HttpResponse } from "./http-exchange.ts";
import { PrometheusText } from "./prometheus-text.ts";
import type { Route } from "./router.ts";

const TOPIC_METRICS: readonly (readonly [metric: string, stat: string])[] = [
  ["pulsar_rate_in", "msgRateIn"],
  ["pulsar_rate_out", "msgRateOut"],
  ["pulsar_throughput_in", "msgThroughputIn"],
  ["pulsar_throughput_out", "msgThroughputOut"],
  ["pulsar_average_msg_size", "averageMsgSize"],
  ["pulsar_in_bytes_total", "bytesInCounter"],
  ["pulsar_in_messages_total", "msgInCounter"],
  ["pulsar_storage_size", "storageSize"],
  ["pulsar_storage_logical_size", "storageSize"],
  ["pulsar_storage_backlog_size", "backlogSize"],
  ["pulsar_storage_backlog_quota_limit", "backlogQuotaLimitSize"],
  ["pulsar_storage_backlog_quota_limit_time", "backlogQuotaLimitTime"],
  ["pulsar_publish_rate_limit_times", "publishRateLimitedTimes"],
  ["pulsar_txn_tb_active_total", "ongoingTxnCount"],
  ["pulsar_txn_tb_aborted_total", "abortedTxnCount"],
  ["pulsar_txn_tb_committed_total", "committedTxnCount"],
];

const SUBSCRIPTION_METRICS: readonly (readonly [metric: string, stat: string])[] = [
  ["pulsar_subscription_back_log", "msgBacklog"],
  ["pulsar_subscription_back_log_no_delayed", "msgBacklogNoDelayed"],
  ["pulsar_subscription_delayed", "msgDelayed"],
  ["pulsar_subscription_in_replay", "msgInReplay"],
  ["pulsar_subscription_msg_rate_redeliver", "msgRateRedeliver"],
  ["pulsar_subscription_msg_rate_out", "msgRateOut"],
  ["pulsar_subscription_msg_throughput_out", "msgThroughputOut"],
  ["pulsar_subscription_msg_ack_rate", "messageAckRate"],
  ["pulsar_subscription_msg_rate_expired", "msgRateExpired"],
  ["pulsar_subscription_total_msg_expired", "totalMsgExpired"],
  ["pulsar_subscription_unacked_messages", "unackedMessages"],
  ["pulsar_subscription_blocked_on_unacked_messages", "blockedSubscriptionOnUnackedMsgs"],
  ["pulsar_subscription_last_expire_timestamp", "lastExpireTimestamp"],
  ["pulsar_subscription_last_acked_timestamp", "lastAckedTimestamp"],
  ["pulsar_subscription_last_consumed_flow_timestamp", "lastConsumedFlowTimestamp"],
  ["pulsar_subscription_last_consumed_timestamp", "lastConsumedTimestamp"],
  ["pulsar_subscription_last_mark_delete_advanced_timestamp", "lastMarkDeleteAdvancedTimestamp"],
  ["pulsar_out_bytes_total", "bytesOutCounter"],
  ["pulsar_out_messages_total", "msgOutCounter"],
];

/** Sums over all topics. */
const BROKER_METRICS: readonly (readonly [metric: string, topicMetric: string])[] = [
  ["pulsar_broker_rate_in", "pulsar_rate_in"],
  ["pulsar_broker_rate_out", "pulsar_rate_out"],
  ["pulsar_broker_throughput_in", "pulsar_throughput_in"],
  ["pulsar_broker_throughput_out", "pulsar_throughput_out"],
  ["pulsar_broker_storage_size", "pulsar_storage_size"],
  ["pulsar_broker_msg_backlog", "pulsar_msg_backlog"],
  ["pulsar_broker_subscriptions_count", "pulsar_subscriptions_count"],
  ["pulsar_broker_producers_count", "pulsar_producers_count"],
  ["pulsar_broker_consumers_count", "pulsar_consumers_count"],
];

/** `/metrics`: Prometheus text format, with Pulsar's metric names. */
export function metricsRoutes(core: BrokerCore): Route[] {
  return [{ method: "GET", pattern: "/metrics", access: "public", handle: () => metricsResponse(core) }];
}

function metricsResponse(core: BrokerCore): HttpResponse {
  const text = new PrometheusText();
  const cluster = core.config.clusterName;
  const perNamespace = new Map<string, number>();
  for (const topic of core.topics.loaded) {
    const namespace = topic.name.namespace.toString();
    perNamespace.set(namespace, (perNamespace.get(namespace) ?? 0) + 1);
    addTopic(text, topic, { cluster, namespace, topic: topic.name.toString() });
  }
  for (const [namespace, count] of perNamespace) text.add("pulsar_topics_count", { cluster, namespace }, count);
  for (const [metric, topicMetric] of BROKER_METRICS) text.add(metric, { cluster }, text.sum(topicMetric));
  text.add("pulsar_broker_topics_count", { cluster }, text.sum("pulsar_topics_count"));
  text.add("pulsar_version_info", { cluster, version: PULSAR_VERSION, commit: "embedded" }, 1);
  return {
    status: 200,
    headers: { "content-type": "text/plain; version=0.0.4; charset=utf-8" },
    body: text.toString(),
  };
}

type Labels = Readonly<Record<string, string>>;

function addTopic(text: PrometheusText, topic: Topic, labels: Labels): void {
  const stats = topic.stats();
  for (const [metric, stat] of TOPIC_METRICS) text.add(metric, labels, numberOf(stats[stat]));
  let consumers = 0;
  let backlog = 0;
  for (const subscription of topic.subscriptions.values()) {
    consumers += subscription.consumers.length;
    backlog += subscription.backlog;
    const own = { ...labels, subscription: subscription.name };
    text.add("pulsar_subscription_consumers_count", own, subscription.consumers.length);
  }
  text.add("pulsar_subscriptions_count", labels, topic.subscriptions.size);
  text.add("pulsar_producers_count", labels, topic.producers.length);
  text.add("pulsar_consumers_count", labels, consumers);
  text.add("pulsar_msg_backlog", labels, backlog);
  for (const [subscription, own] of Object.entries(subscriptionStats(stats))) {
    if (!isJsonObject(own)) continue;
    for (const [metric, stat] of SUBSCRIPTION_METRICS)
      text.add(metric, { ...labels, subscription }, numberOf(own[stat]));
  }
}

function subscriptionStats(stats: JsonObject): JsonObject {
  const subscriptions = stats["subscriptions"];
  return isJsonObject(subscriptions) ? subscriptions : {};
}

function numberOf(value: JsonValue | undefined): number {
  if (typeof value === "boolean") return value ? 1 : 0;
  return typeof value === "number" ? value : 0;
}
