import { createRequire } from "node:module";
import { Controller, Module } from "@nestjs/common";
import { NestFactory } from "@nestjs/core";
import { Payload } from "@nestjs/microservices";
import { type Attributes, metrics } from "@opentelemetry/api";
import { type DataPoint, MeterProvider, MetricReader } from "@opentelemetry/sdk-metrics";
import { EmbeddedBroker } from "@pulsewire/broker";
import { type BatchOptions, PrometheusMetrics, PulsarClient, Schema, type WorkerOptions } from "@pulsewire/client";
import type * as Telemetry from "@pulsewire/client/opentelemetry";
import { PulsarEvent, PulsarServer } from "@pulsewire/nestjs";
import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect, it, onTestFinished } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { recordSpans } from "../../src/suite/recorded-spans.ts";

type Kind = "worker" | "nestjs";
type Handler = (value: unknown) => unknown;
type Options = Pick<WorkerOptions<string>, "retry" | "circuitBreaker" | "maxCrashes"> & {
  readonly batch?: BatchOptions;
};

const topic = "orders";
const schema = Schema.string;
const logger = { debug() {}, info() {}, warn() {}, error() {} };

/** The Prometheus series and the OpenTelemetry metric and attributes of each measure. */
const MEASURES: Record<string, [series: string, metric: string, attributes?: Attributes]> = {
  handled: ["messages_handled_total", "handler.messages", { "pulsewire.outcome": "handled" }],
  retried: ["messages_retried_total", "handler.messages", { "pulsewire.outcome": "retried" }],
  dead: ["messages_dead_lettered_total", "handler.messages", { "pulsewire.outcome": "deadLettered" }],
  failed: ["handler_failures_total", "handler.failures"],
  calls: ["handler_duration_seconds_count", "handler.duration"],
  active: ["handler_calls_active", "handler.active"],
  closed: ['circuit_breaker_state.*"closed"', "circuit_breaker.state", { "pulsewire.state": "closed" }],
  open: ['circuit_breaker_state.*"open"', "circuit_breaker.state", { "pulsewire.state": "open" }],
  halfOpen: ['circuit_breaker_state.*"halfOpen"', "circuit_breaker.state", { "pulsewire.state": "halfOpen" }],
};

class Reader extends MetricReader {
  readonly provider = new MeterProvider({ readers: [this] });

  protected async onForceFlush(): Promise<void> {}
  protected async onShutdown(): Promise<void> {}

  async points() {
    const all = (await this.collect()).resourceMetrics.scopeMetrics.flatMap((scope) => scope.metrics);
    return all.flatMap(({ descriptor: { name }, dataPoints }) =>
      dataPoints.map(({ attributes, value }: DataPoint<number | { count: number }>) => ({
        name,
        attributes,
        value: typeof value === "number" ? value : value.count,
      })),
    );
  }

  /** Returns undefined if no series matches. */
  async sum(metric: string, wanted: Attributes = {}): Promise<number | undefined> {
    const points = (await this.points()).filter(
      ({ name, attributes }) => name === metric && Object.keys(wanted).every((key) => attributes[key] === wanted[key]),
    );
    return points.length === 0 ? undefined : points.reduce((sum, { value }) => sum + value, 0);
  }
}

async function startHandler(kind: Kind, client: PulsarClient, options: Options, handler: Handler) {
  const settings = { ...options, subscription: "billing", schema };
  if (kind === "worker") {
    const { batch, ...single } = { ...settings, topic, handler };
    const worker = await (batch ? client.createWorker({ ...single, batch }) : client.createWorker(single));
    return { prometheus: new PrometheusMetrics(client), close: () => worker.close({ drain: false }) };
  }
  @Controller()
  class Orders {
    @PulsarEvent(topic, settings)
    bill(@Payload() value: unknown): unknown {
      return handler(value);
    }
  }
  @Module({ controllers: [Orders] })
  class AppModule {}
  const strategy = new PulsarServer({ client, subscription: "billing", drainTimeoutMs: 1 });
  const app = await NestFactory.createMicroservice(AppModule, { strategy, logger: false });
  await app.listen();
  return { prometheus: new PrometheusMetrics(client, strategy), close: () => app.close() };
}

async function start(kind: Kind, options: Options, handler: Handler) {
  const { takeSpans } = recordSpans({ onEnd: (end) => onTestFinished(async () => void (await end())) });
  // An SDK registers its provider after the instrumentation is created.
  const reader = new Reader();
  metrics.setGlobalMeterProvider(reader.provider);
  const broker = await EmbeddedBroker.start();
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl, logger });
  const { prometheus, close } = await startHandler(kind, client, options, handler);
  onTestFinished(async () => {
    await close();
    await client.close();
    await broker.close();
    metrics.disable();
  });
  const producer = await client.createProducer({ topic, schema });
  const send = (...values: string[]) => producer.sendMany(values.map((value) => ({ value })));
  /** Waits until both exporters have these values, and Prometheus has exactly one series for each. */
  const expectBoth = (expected: Record<string, number>): Promise<void> =>
    eventually(async () => {
      for (const [name, value] of Object.entries(expected)) {
        const [series, metric, attributes] = MEASURES[name] ?? [];
        const lines = prometheus.text().matchAll(new RegExp(`^pulsar_${kind}_${series}.* (.*)$`, "gmu"));
        const values = [
          ...Array.from(lines, (line) => Number(line[1])),
          await reader.sum(`pulsewire.${metric}`, attributes),
        ];
        expect(values, name).toEqual([value, value]);
      }
    });
  return { broker, client, prometheus, reader, takeSpans, close, send, expectBoth };
}

function failIfBad(value: unknown): void {
  if (String(value).includes("bad")) throw new RangeError("down");
}

describe.each(["worker", "nestjs"] as const)("%s telemetry", (kind) => {
  it("leaves out the records of maxCrashes", async () => {
    const { send, expectBoth, takeSpans } = await start(kind, { maxCrashes: 3 }, failIfBad);
    await send("good");
    await expectBoth({ handled: 1 });
    expect(takeSpans().filter(({ name }) => !name.includes(topic))).toEqual([]);
  });

  it.each(["inline", "nack", "retryTopic"] as const)("counts attempts from zero in the %s mode", async (mode) => {
    const { send, expectBoth } = await start(kind, { retry: { mode, maxAttempts: 2, minDelayMs: 1 } }, failIfBad);
    await expectBoth({ handled: 0, retried: 0, dead: 0, failed: 0, active: 0 });
    await send("good", "bad", "good", "bad", "good");
    await expectBoth({ handled: 3, retried: 2, dead: 2, failed: 4, calls: 7, active: 0 });
  });

  it("counts a running call, which is no failure if a close aborts it", async () => {
    const { send, expectBoth, close } = await start(kind, {}, () => new Promise(() => {}));
    await send("slow");
    await expectBoth({ active: 1 });
    await close();
    await expectBoth({ calls: 1, failed: 0, retried: 0 });
  });

  it("shows an open circuit breaker until the handler closes", async () => {
    const circuitBreaker = { failureThreshold: 2, minDelayMs: 600_000, maxDelayMs: 600_000 };
    const { send, expectBoth, close, reader, prometheus } = await start(kind, { circuitBreaker }, failIfBad);
    await expectBoth({ closed: 1, open: 0, halfOpen: 0 });
    await send("bad", "bad");
    await expectBoth({ closed: 0, open: 1, halfOpen: 0, failed: 2, retried: 2 });
    await close();
    expect(await reader.sum("pulsewire.circuit_breaker.state")).toBe(0);
    expect(prometheus.text()).not.toContain("circuit_breaker_state{");
  });

  it("shows a probe and the recovery", async () => {
    const probe = new Deferred<void>();
    let calls = 0;
    const options = { circuitBreaker: { failureThreshold: 2, minDelayMs: 1 } };
    const { send, expectBoth } = await start(kind, options, () => (++calls > 2 ? probe.promise : failIfBad("bad")));
    await send("a", "b", "c");
    await expectBoth({ closed: 0, open: 0, halfOpen: 1 });
    probe.resolve();
    await expectBoth({ closed: 1, open: 0, halfOpen: 0 });
  });

  it("records a batch's links and error, and the server on every span and metric", async () => {
    const options = {
      batch: { maxMessages: 2, maxWaitMs: 60_000 },
      retry: { minDelayMs: 600_000, maxDelayMs: 600_000 },
    };
    const { send, expectBoth, reader, takeSpans, broker } = await start(kind, options, failIfBad);
    await send("good", "bad");
    await expectBoth({ calls: 1, failed: 1, retried: 2 });
    const failed = { "error.type": "RangeError" };
    await eventually(async () => expect(await reader.sum("messaging.process.duration", failed)).toBe(2));
    const spans = takeSpans();
    const processes = spans.filter(({ name }) => name.startsWith("process"));
    expect(processes).toMatchObject([{ attributes: failed }, { attributes: failed }]);
    const sends = spans.filter(({ name }) => /^send .*orders$/u.test(name)).map((span) => span.spanContext().spanId);
    expect(processes.map(({ links }) => links.map(({ context }) => context.spanId))).toContainEqual(sends);
    const { hostname, port } = new URL(broker.serviceUrl);
    for (const { name, attributes } of [...spans, ...(await reader.points())]) {
      expect(attributes, name).toMatchObject({ "server.address": hostname, "server.port": Number(port) });
    }
  });
});

it("keeps the totals of closed workers", async () => {
  const { client, send, expectBoth, close } = await start("worker", {}, failIfBad);
  await close();
  for (const handled of [1, 2]) {
    const next = await startHandler("worker", client, {}, failIfBad);
    await send("good");
    await expectBoth({ handled, calls: handled });
    await next.close();
    await expectBoth({ handled, calls: handled });
  }
});

it("finds an idle worker that started earlier, from another copy of the package", async () => {
  await start("worker", { circuitBreaker: true }, failIfBad);
  const copy = createRequire(import.meta.url)("@pulsewire/client/opentelemetry") as typeof Telemetry;
  const instrumentation = new copy.PulsarInstrumentation();
  const reader = new Reader();
  instrumentation.setMeterProvider(reader.provider);
  expect(await reader.sum("pulsewire.handler.failures")).toBe(0);
  expect(await reader.sum("pulsewire.circuit_breaker.state")).toBe(1);
  instrumentation.disable();
  expect(await reader.sum("pulsewire.circuit_breaker.state")).toBe(0);
});
