import { silentLogger, TypedEmitter } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import type { ClientEvents, StatisticsEvent } from "../../src/client-parts/events.ts";
import { expose } from "../../src/prometheus/exposition.ts";
import { PrometheusMetrics } from "../../src/prometheus/prometheus-metrics.ts";
import { type ConsumerStatistics, ConsumerStatisticsRecorder } from "../../src/statistics/consumer-statistics.ts";
import { type ProducerStatistics, ProducerStatisticsRecorder } from "../../src/statistics/producer-statistics.ts";
import { ManualClock, reactions } from "../util/manual-clock.ts";

const TOPIC = "persistent://public/default/t";

const clock = new ManualClock();
const nothing = new ConsumerStatisticsRecorder(clock).snapshot(0);
const idle = new ProducerStatisticsRecorder(clock).snapshot({
  pendingMessages: 0,
  pendingBytes: 0,
  waitingMessages: 0,
});

const received = (totalMsgsReceived: number, more: Partial<ConsumerStatistics> = {}): ConsumerStatistics => ({
  ...nothing,
  totalMsgsReceived,
  ...more,
});
const sent = (totalMsgsSent: number, more: Partial<ProducerStatistics> = {}): ProducerStatistics => ({
  ...idle,
  totalMsgsSent,
  ...more,
});

/** A client with preset statistics. */
class FakeClient {
  readonly emitter: TypedEmitter<ClientEvents> = new TypedEmitter<ClientEvents>(silentLogger);
  events: StatisticsEvent[] = [];

  on: TypedEmitter<ClientEvents>["on"] = (name, listener) => this.emitter.on(name, listener);
  statistics = (): StatisticsEvent[] => this.events;

  has(of: object, statistics: StatisticsEvent["statistics"], subscription?: string, topic = TOPIC): StatisticsEvent {
    const event = { of, topic, name: "n", subscription, statistics };
    this.events = [...this.events.filter((known) => known.of !== of), event];
    return event;
  }
}

/** Returns a metric's sample lines. */
function samples(metrics: PrometheusMetrics, name: string): string[] {
  return metrics
    .text()
    .split("\n")
    .filter((line) => line.startsWith(name));
}

describe("the text format", () => {
  it("escapes special characters and omits empty labels", () => {
    const samplesOfEach = [
      { labels: { topic: 'a"b\\c\nd', subscription: "" }, value: 1.5 },
      { labels: {}, value: Number.POSITIVE_INFINITY },
    ];
    expect(expose([{ name: "m", help: 'back\\slash "quoted"\nline', type: "gauge", samples: samplesOfEach }])).toBe(
      '# HELP m back\\\\slash "quoted"\\nline\n# TYPE m gauge\nm{topic="a\\"b\\\\c\\nd"} 1.5\nm +Inf\n',
    );
  });

  it("exposes exactly these metric names", () => {
    const names = new PrometheusMetrics().text().matchAll(/^# TYPE (.*)$/gm);
    expect([...names].map(([, name]) => name)).toEqual([
      "pulsar_client_producer_messages_sent_total counter",
      "pulsar_client_producer_bytes_sent_total counter",
      "pulsar_client_producer_send_errors_total counter",
      "pulsar_client_producer_receipts_total counter",
      "pulsar_client_consumer_messages_received_total counter",
      "pulsar_client_consumer_bytes_received_total counter",
      "pulsar_client_consumer_acks_total counter",
      "pulsar_client_consumer_ack_errors_total counter",
      "pulsar_client_consumer_redeliveries_requested_total counter",
      "pulsar_client_connections_opened_total counter",
      "pulsar_client_connections_closed_total counter",
      "pulsar_client_producers gauge",
      "pulsar_client_producer_pending_messages gauge",
      "pulsar_client_consumers gauge",
      "pulsar_client_consumer_queued_messages gauge",
      "pulsar_client_producer_send_latency_seconds summary",
      "pulsar_worker_messages_handled_total counter",
      "pulsar_worker_messages_retried_total counter",
      "pulsar_worker_messages_dead_lettered_total counter",
      "pulsar_worker_messages_held gauge",
      "pulsar_worker_handler_failures_total counter",
      "pulsar_worker_handler_calls_active gauge",
      "pulsar_worker_handler_duration_seconds histogram",
      "pulsar_worker_circuit_breaker_state gauge",
    ]);
    expect(new PrometheusMetrics().contentType).toBe("text/plain; version=0.0.4; charset=utf-8");
  });
});

describe("counters", () => {
  const MESSAGES = "pulsar_client_consumer_messages_received_total";

  it("sum by topic and subscription, and do not decrease when a consumer closes", async () => {
    const client = new FakeClient();
    const metrics = new PrometheusMetrics(client);
    const [first, second] = [{}, {}];
    client.has(first, received(5), "s");
    client.has(second, received(2), "s");
    expect(samples(metrics, MESSAGES)).toEqual([`${MESSAGES}{topic="${TOPIC}",subscription="s"} 7`]);
    const last = client.has(first, received(6), "s");
    client.events = client.events.filter(({ of }) => of !== first);
    client.emitter.emit("finalStatistics", last);
    await reactions();
    expect(samples(metrics, MESSAGES)).toEqual([`${MESSAGES}{topic="${TOPIC}",subscription="s"} 8`]);
    client.has(second, received(3), "s");
    expect(samples(metrics, MESSAGES)).toEqual([`${MESSAGES}{topic="${TOPIC}",subscription="s"} 9`]);
  });

  it("sum a topic's partitions and survive a partition reset", () => {
    const client = new FakeClient();
    const metrics = new PrometheusMetrics(client);
    const consumer = {};
    const partitions = (...counts: readonly number[]): ReadonlyMap<string, ConsumerStatistics> =>
      new Map(counts.map((count, index) => [`${TOPIC}-partition-${index}`, received(count)]));
    const several = "MultiTopicsConsumer-abcde";
    client.has(consumer, received(0), "s", several);
    expect(samples(metrics, MESSAGES)).toEqual([]);
    client.has(consumer, received(10, { partitions: partitions(4, 6) }), "s", several);
    expect(samples(metrics, MESSAGES)).toEqual([`${MESSAGES}{topic="${TOPIC}",subscription="s"} 10`]);
    client.has(consumer, received(5, { partitions: partitions(5) }), "s", several);
    expect(samples(metrics, MESSAGES)).toEqual([`${MESSAGES}{topic="${TOPIC}",subscription="s"} 11`]);
    client.has(consumer, received(3, { partitions: partitions(5, 2) }), "s", several);
    expect(samples(metrics, MESSAGES)).toEqual([`${MESSAGES}{topic="${TOPIC}",subscription="s"} 13`]);
  });

  it("count connections", async () => {
    const client = new FakeClient();
    const metrics = new PrometheusMetrics(client);
    client.emitter.emit("connected", { connectionId: 1, remote: "r" });
    client.emitter.emit("connected", { connectionId: 2, remote: "r" });
    client.emitter.emit("disconnected", { connectionId: 1, remote: "r", error: new Error("lost") });
    await reactions();
    expect(samples(metrics, "pulsar_client_connections")).toEqual([
      "pulsar_client_connections_opened_total 2",
      "pulsar_client_connections_closed_total 1",
    ]);
  });
});

describe("gauges", () => {
  it("report current values across all clients", () => {
    const [one, other] = [new FakeClient(), new FakeClient()];
    const metrics = new PrometheusMetrics(one, other);
    const latency = { p50: 1, p75: 2, p95: 3, p99: 4, p999: 5, max: 10 };
    one.has({}, sent(1, { pendingQueueSize: 3, sendLatencyMs: latency }));
    other.has({}, sent(1, { pendingQueueSize: 4, sendLatencyMs: { ...latency, p50: 2, max: 5 } }));
    other.has({}, received(1, { msgNumInReceiverQueue: 9 }), "s");
    expect(samples(metrics, "pulsar_client_producers")).toEqual([`pulsar_client_producers{topic="${TOPIC}"} 2`]);
    expect(samples(metrics, "pulsar_client_producer_pending")).toEqual([
      `pulsar_client_producer_pending_messages{topic="${TOPIC}"} 7`,
    ]);
    expect(samples(metrics, "pulsar_client_consumers")).toEqual([
      `pulsar_client_consumers{topic="${TOPIC}",subscription="s"} 1`,
    ]);
    expect(samples(metrics, "pulsar_client_consumer_queued")).toEqual([
      `pulsar_client_consumer_queued_messages{topic="${TOPIC}",subscription="s"} 9`,
    ]);
    const latencies = samples(metrics, "pulsar_client_producer_send_latency_seconds");
    expect(latencies[0]).toBe(`pulsar_client_producer_send_latency_seconds{topic="${TOPIC}",quantile="0.5"} 0.002`);
    expect(latencies.at(-1)).toBe(`pulsar_client_producer_send_latency_seconds{topic="${TOPIC}",quantile="1"} 0.01`);
  });
});

describe("series", () => {
  it("keeps a user's subscriptions apart when they end in a UUID", () => {
    const client = new FakeClient();
    const ids = ["0b9f6c1e-52d4-4c7a-9d3e-1f2a3b4c5d6e", "7c1d2e3f-4a5b-4c6d-8e9f-0a1b2c3d4e5f"];
    for (const id of ids) for (const name of ["tenant", "s-broadcast"]) client.has({}, received(1), `${name}-${id}`);
    const name = "pulsar_client_consumer_messages_received_total";
    expect(samples(new PrometheusMetrics(client), name)).toEqual([
      `${name}{topic="${TOPIC}",subscription="tenant-${ids[0]}"} 1`,
      `${name}{topic="${TOPIC}",subscription="s-broadcast-{id}"} 2`,
      `${name}{topic="${TOPIC}",subscription="tenant-${ids[1]}"} 1`,
    ]);
  });

  it("adds up samples with the same labels, of which Prometheus would keep only one", () => {
    const sample = { labels: { topic: "t" }, value: 2 };
    const all = [sample, { ...sample, labels: { topic: "t", handler: undefined } }, { labels: {}, value: 1 }];
    const source = { metrics: () => [{ name: "held", help: "Held.", type: "gauge", samples: all }] as const };
    expect(samples(new PrometheusMetrics(source, source), "held")).toEqual(['held{topic="t"} 8', "held 2"]);
  });
});
