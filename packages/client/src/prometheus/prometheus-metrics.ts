import { invalidOption, isScalable, parentTopicOf, parseMemberName } from "@pulsewire/protocol/internal";
import type { PulsarClient } from "../client.ts";
import type { StatisticsEvent } from "../client-parts/events.ts";
import { InvalidConfigurationError } from "../errors.ts";
import type { MessageStatistics } from "../handling/reports/message-statistics.ts";
import { subscriptionTemplateOf, topicTemplateOf } from "../monitoring/name-templates.ts";
import type { ConsumerStatistics } from "../statistics/consumer-statistics.ts";
import type { ProducerStatistics } from "../statistics/producer-statistics.ts";
import { CONTENT_TYPE, expose, type Metric, type MetricLabels, type MetricSource, merge } from "./exposition.ts";
import { handlingMetrics } from "./handling-metrics.ts";
import { type Counts, RunningTotals } from "./running-totals.ts";

/** Help text by counter name. Releases may add counters but never rename or redefine one. */
const COUNTERS = {
  pulsar_client_producer_messages_sent_total: "Messages confirmed by the broker.",
  pulsar_client_producer_bytes_sent_total: "Payload, key and property bytes sent, before compression.",
  pulsar_client_producer_send_errors_total: "Messages that failed after being queued.",
  pulsar_client_producer_receipts_total: "Send receipts, one per batch, chunk or unbatched message.",
  pulsar_client_consumer_messages_received_total: "Messages delivered to the application.",
  pulsar_client_consumer_bytes_received_total: "Payload bytes delivered to the application.",
  pulsar_client_consumer_acks_total: "Message ids acknowledged.",
  pulsar_client_consumer_ack_errors_total: "Message ids whose acknowledgement was rejected or got no response.",
  pulsar_client_consumer_redeliveries_requested_total: "Entries requested for redelivery.",
  pulsar_client_connections_opened_total: "Connections that completed the handshake.",
  pulsar_client_connections_closed_total: "Connections closed.",
} as const;

/** Help text by gauge name. As stable as the counters. */
const GAUGES = {
  pulsar_client_producers: "Open producers.",
  pulsar_client_producer_pending_messages: "Messages awaiting a send receipt.",
  pulsar_client_consumers: "Open consumers, readers and table views.",
  pulsar_client_consumer_queued_messages: "Messages in the receiver queue.",
} as const;

const LATENCY = "pulsar_client_producer_send_latency_seconds";
const QUANTILES = { p50: "0.5", p75: "0.75", p95: "0.95", p99: "0.99", p999: "0.999", max: "1" } as const;
const QUANTILE_NAMES = Object.keys(QUANTILES) as (keyof typeof QUANTILES)[];

type CounterName = keyof typeof COUNTERS;
type GaugeName = keyof typeof GAUGES;

type MeasuredClient = Pick<PulsarClient, "statistics" | "on">;

/**
 * Exposes client statistics and other metric sources to Prometheus. Metrics are computed on demand, so there is no
 * overhead between scrapes. Counters include producers, consumers and workers that closed after this object was created.
 */
export class PrometheusMetrics {
  /** The `Content-Type` header for the response. */
  readonly contentType: string = CONTENT_TYPE;
  readonly #clients: readonly MeasuredClient[];
  readonly #others: readonly MetricSource[];
  readonly #totals: RunningTotals = new RunningTotals();
  /** The counters and histograms of closed workers, by topic and subscription. */
  readonly #closedWorkers: Map<string, readonly Metric[]> = new Map();
  readonly #connections: { opened: number; closed: number } = { opened: 0, closed: 0 };

  /** @param sources the clients and other metric sources to expose on one endpoint */
  constructor(...sources: readonly (MeasuredClient | MetricSource)[]) {
    for (const source of sources) {
      if ("metrics" in Object(source) || "statistics" in Object(source)) continue;
      const problem = invalidOption("each argument", source, "a client or a source of metrics");
      throw new InvalidConfigurationError("PrometheusMetrics arguments", [problem]);
    }
    this.#others = sources.filter((source) => "metrics" in source);
    const clients = [...new Set(sources)].filter((source) => "statistics" in source);
    this.#clients = clients;
    for (const client of clients) {
      client.on("finalStatistics", (event) => this.#onClosed(event));
      client.on("connected", () => {
        this.#connections.opened += 1;
      });
      client.on("disconnected", () => {
        this.#connections.closed += 1;
      });
    }
  }

  /** Returns the current metrics in text format 0.0.4. */
  text(): string {
    const events = this.#clients.flatMap((client) => client.statistics());
    for (const event of events) this.#count(event);
    const { opened, closed } = this.#connections;
    const connections = {
      pulsar_client_connections_opened_total: opened,
      pulsar_client_connections_closed_total: closed,
    };
    this.#totals.add(this, "", {}, connections satisfies Partial<Record<CounterName, number>>);
    const counters = Object.entries(COUNTERS).map(
      ([name, help]): Metric => ({ name, help, type: "counter", samples: this.#totals.samples(name) }),
    );
    const others = this.#others.flatMap((source) => source.metrics());
    const workers = [...handlingMetrics("worker", events.flatMap(workersOf)), ...this.#closedWorkers.values()].flat();
    return expose([...counters, ...gaugesOf(events), latencyOf(events), ...merge([...workers, ...others])]);
  }

  #onClosed(event: StatisticsEvent): void {
    this.#count(event);
    for (const worker of workersOf(event)) {
      const key = JSON.stringify(labelsOf(worker.topic, worker.subscription));
      const totals = handlingMetrics("worker", [worker]).filter(({ type }) => type !== "gauge");
      this.#closedWorkers.set(key, merge([...(this.#closedWorkers.get(key) ?? []), ...totals]));
    }
  }

  #count({ of, topic, subscription, statistics }: StatisticsEvent): void {
    const parts = partsOf(topic, statistics);
    for (const [part, own] of parts) this.#totals.add(of, part, labelsOf(part, subscription), countsOf(own));
    // Tenants come and go without limit, and one that returns counts from zero.
    this.#totals.forget(of, (part) => !parts.has(part) && parseMemberName(part) !== undefined);
  }
}

function workersOf({ of }: StatisticsEvent): MessageStatistics[] {
  return "messageStatistics" in of ? [of.messageStatistics as MessageStatistics] : [];
}

function partsOf<S extends ProducerStatistics | ConsumerStatistics>(topic: string, statistics: S): Map<string, S> {
  // Segments come and go between scrapes, and only their topic's totals include those that have gone.
  if (isScalable(topic)) return new Map([[topic, statistics]]);
  const partitions = statistics.partitions as ReadonlyMap<string, S>;
  // A multi-topic consumer may have no topics, and its placeholder name must not become a label.
  return partitions.size === 0 && topic.includes("://") ? new Map([[topic, statistics]]) : new Map(partitions);
}

function labelsOf(part: string, subscription: string | undefined): MetricLabels {
  return { topic: topicLabelOf(part), subscription: subscription && subscriptionTemplateOf(subscription) };
}

function topicLabelOf(part: string): string {
  return topicTemplateOf(parentTopicOf(part));
}

function countsOf(statistics: ProducerStatistics | ConsumerStatistics): Counts {
  const counts: Partial<Record<CounterName, number>> =
    "totalMsgsSent" in statistics
      ? {
          pulsar_client_producer_messages_sent_total: statistics.totalMsgsSent,
          pulsar_client_producer_bytes_sent_total: statistics.totalBytesSent,
          pulsar_client_producer_send_errors_total: statistics.totalSendFailed,
          pulsar_client_producer_receipts_total: statistics.totalAcksReceived,
        }
      : {
          pulsar_client_consumer_messages_received_total: statistics.totalMsgsReceived,
          pulsar_client_consumer_bytes_received_total: statistics.totalBytesReceived,
          pulsar_client_consumer_acks_total: statistics.totalAcksSent,
          pulsar_client_consumer_ack_errors_total: statistics.totalAcksFailed,
          pulsar_client_consumer_redeliveries_requested_total: statistics.totalRedeliveriesRequested,
        };
  return counts as Counts;
}

function gaugesOf(events: readonly StatisticsEvent[]): Metric[] {
  const sums = new RunningTotals();
  const add = (labels: MetricLabels, values: Partial<Record<GaugeName, number>>): void =>
    sums.add({}, "", labels, values as Counts);
  for (const { topic, subscription, statistics } of events) {
    const isProducer = "totalMsgsSent" in statistics;
    const topics = new Set<string>();
    for (const [part, own] of partsOf(topic, statistics)) {
      topics.add(parentTopicOf(part));
      const labels = labelsOf(part, subscription);
      if ("totalMsgsSent" in own) add(labels, { pulsar_client_producer_pending_messages: own.pendingQueueSize });
      else add(labels, { pulsar_client_consumer_queued_messages: own.msgNumInReceiverQueue });
    }
    for (const name of topics) {
      add(labelsOf(name, subscription), isProducer ? { pulsar_client_producers: 1 } : { pulsar_client_consumers: 1 });
    }
  }
  return Object.entries(GAUGES).map(([name, help]) => ({ name, help, type: "gauge", samples: sums.samples(name) }));
}

/** Reports the current interval's latencies, using the slowest producer on each topic. */
function latencyOf(events: readonly StatisticsEvent[]): Metric {
  const slowest = new Map<string, Record<keyof typeof QUANTILES, number>>();
  for (const { topic: name, statistics } of events) {
    if (!("sendLatencyMs" in statistics) || statistics.sendLatencyMs.max === 0) continue;
    const topic = topicLabelOf(name);
    const known = slowest.get(topic) ?? { p50: 0, p75: 0, p95: 0, p99: 0, p999: 0, max: 0 };
    slowest.set(topic, known);
    for (const quantile of QUANTILE_NAMES) {
      known[quantile] = Math.max(known[quantile], statistics.sendLatencyMs[quantile]);
    }
  }
  const samples = [...slowest].flatMap(([topic, latencies]) =>
    QUANTILE_NAMES.map((name) => ({ labels: { topic, quantile: QUANTILES[name] }, value: latencies[name] / 1000 })),
  );
  return {
    name: LATENCY,
    help: "Time from send to receipt for the oldest message in each batch.",
    type: "summary",
    samples,
  };
}
