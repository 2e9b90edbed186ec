import { channel } from "node:diagnostics_channel";
import { type Attributes, context, createContextKey, propagation, ROOT_CONTEXT } from "@opentelemetry/api";
import {
  AggregationTemporality,
  AggregationType,
  InMemoryMetricExporter,
  MeterProvider,
  MetricReader,
  PeriodicExportingMetricReader,
  type ViewOptions,
} from "@opentelemetry/sdk-metrics";
import { NodeTracerProvider } from "@opentelemetry/sdk-trace-node";
import { afterEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { HandlerStatistics } from "../../src/handling/reports/handler-statistics.ts";
import { attributesOf, MAX_CACHED } from "../../src/opentelemetry/attribute-cache.ts";
import { BatchedCounter } from "../../src/opentelemetry/batched-counter.ts";
import { PulsarInstrumentation } from "../../src/opentelemetry/index.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { single } from "../consumer/entries.ts";
import { TOPIC } from "../test-kit.ts";

const TENANT = createContextKey("tenant");
const asTenant = <R>(tenant: string, action: () => R): R => context.with(ROOT_CONTEXT.setValue(TENANT, tenant), action);
const nextTick = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve));
new NodeTracerProvider().register();
const instrumentation = new PulsarInstrumentation();

class ManualReader extends MetricReader {
  protected override async onShutdown(): Promise<void> {}
  protected override async onForceFlush(): Promise<void> {}

  /** Returns a metric's values by one attribute. */
  async valuesOf(name: string, attribute: string): Promise<Record<string, unknown>> {
    const { resourceMetrics } = await this.collect();
    const all = resourceMetrics.scopeMetrics.flatMap(({ metrics }) => metrics);
    const points = all.find(({ descriptor }) => descriptor.name === name)?.dataPoints ?? [];
    return Object.fromEntries(points.map(({ attributes, value }) => [String(attributes[attribute]), value]));
  }
}

function record(temporality: AggregationTemporality, views: ViewOptions[] = []): ManualReader {
  const reader = new ManualReader({ aggregationTemporalitySelector: () => temporality });
  instrumentation.setMeterProvider(new MeterProvider({ readers: [reader], views }));
  return reader;
}

async function consumerWith(count: number) {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe();
  broker.connection.deliver(...Array.from({ length: count }, (_, entry) => single(entry, "a")));
  return consumer;
}

const handlerOf = (name: string): HandlerStatistics => new HandlerStatistics({ topic: TOPIC, subscription: "s" }, name);

afterEach(() => {
  vi.restoreAllMocks();
});

describe.each([
  ["cumulative", AggregationTemporality.CUMULATIVE, 3, 0],
  ["delta", AggregationTemporality.DELTA, 1, -1],
])("with %s temporality", (_, temporality, consumedLater, activeLater) => {
  it("counts the messages consumed just before a collection", async () => {
    const reader = record(temporality);
    const consumer = await consumerWith(3);
    const consumed = () => reader.valuesOf("messaging.client.consumed.messages", "messaging.system");
    await consumer.receive();
    await consumer.receive();
    expect(await consumed()).toEqual({ pulsar: 2 });
    await consumer.receive();
    expect(await consumed()).toEqual({ pulsar: consumedLater });
  });

  it("reports a running call, and 0 for a handler whose calls have ended", async () => {
    const reader = record(temporality);
    const active = () => reader.valuesOf("pulsewire.handler.active", "pulsewire.handler");
    const [slow, quick] = [handlerOf("slow"), handlerOf("quick")];
    // Within a microtask, the collection ends before the next tick.
    await Promise.resolve();
    const call = slow.start(0, () => []);
    for (const tenant of ["a", "b"])
      asTenant(tenant, () =>
        quick.end(
          quick.start(0, () => []),
          0,
        ),
      );
    expect(await active()).toEqual({ slow: 1, quick: 0 });
    slow.end(call, 0);
    expect(await active()).toMatchObject({ slow: activeLater });
  });
});

it.each(["forceFlush", "shutdown"] as const)(
  "exports pending sums on %s() if the next tick never comes",
  async (end) => {
    const exporter = new InMemoryMetricExporter(AggregationTemporality.CUMULATIVE);
    const exported = vi.spyOn(exporter, "export");
    // The callback of a dropped instrument must still pass on the sums.
    const views = [
      { instrumentName: "pulsewire.circuit_breaker.state", aggregation: { type: AggregationType.DROP } } as const,
    ];
    const provider = new MeterProvider({ readers: [new PeriodicExportingMetricReader({ exporter })], views });
    instrumentation.setMeterProvider(provider);
    // Jest's fake timers replace it.
    const faked = vi.spyOn(process, "nextTick").mockImplementation(() => {});
    handlerOf("slow").start(0, () => []);
    for (const messageId of ["1:0", "1:1"]) {
      const send = { topic: TOPIC, producerName: "p", message: {}, messageId };
      for (const step of ["start", "end"]) channel(`pulsewire:send:${step}`).publish(send);
    }
    faked.mockRestore();
    instrumentation.disable();
    onTestFinished(() => instrumentation.enable());
    await provider[end]();
    const all = exported.mock.lastCall?.[0].scopeMetrics.flatMap(({ metrics }) => metrics);
    const active = all?.find(({ descriptor }) => descriptor.name === "pulsewire.handler.active");
    expect(active?.dataPoints).toMatchObject([{ value: 1 }]);
    const sent = all?.find(({ descriptor }) => descriptor.name === "messaging.client.sent.messages");
    expect(sent?.dataPoints).toMatchObject([{ value: 2 }]);
  },
);

it("counts each message of a batch under its own topic", async () => {
  const reader = record(AggregationTemporality.CUMULATIVE);
  const messages = ["a", "a", "b", "a"].map((name) => ({ topic: `${TOPIC}-${name}` }));
  const receive = { topic: TOPIC, subscription: "s", consumerName: "c", isDurable: false, isBatch: true, messages };
  for (const step of ["start", "end"]) channel(`pulsewire:receive:${step}`).publish(receive);
  expect(await reader.valuesOf("messaging.client.consumed.messages", "messaging.destination.name")).toEqual({
    [`${TOPIC}-a`]: 3,
    [`${TOPIC}-b`]: 1,
  });
});

it("hides a view's change to a histogram's attributes from other metrics", async () => {
  const tag: ViewOptions = {
    instrumentName: "messaging.client.operation.duration",
    attributesProcessors: [{ process: (given) => Object.assign(given, { tag: "x" }) }],
  };
  const reader = record(AggregationTemporality.CUMULATIVE, [tag]);
  const consumer = await consumerWith(2);
  await consumer.receive();
  await consumer.receive();
  expect(await reader.valuesOf("messaging.client.consumed.messages", "tag")).toEqual({ undefined: 2 });
});

it("gives a view each measurement's context, and attributes that it may change", async () => {
  const addTenant: ViewOptions = {
    instrumentName: "messaging.client.consumed.messages",
    attributesProcessors: [{ process: (given, active) => Object.assign(given, { tenant: active?.getValue(TENANT) }) }],
  };
  const reader = record(AggregationTemporality.CUMULATIVE, [addTenant]);
  const consumer = await consumerWith(3);
  for (const tenant of ["a", "b", "a"]) await asTenant(tenant, () => consumer.receive());
  expect(await reader.valuesOf("messaging.client.consumed.messages", "tenant")).toEqual({ a: 2, b: 1 });
  expect(Object.keys(await reader.valuesOf("messaging.client.operation.duration", "tenant"))).toEqual(["undefined"]);
});

it("adds a burst to a counter once, without waiting for a collection", async () => {
  const add = vi.fn<(value: number, attributes?: Attributes) => void>();
  const counter = new BatchedCounter({ add });
  const attributes = { topic: "a" };
  for (const burst of [100, 5]) {
    for (let added = 0; added < burst; added++) counter.add(1, attributes);
    await nextTick();
  }
  expect(add.mock.calls.map(([value]) => value)).toEqual([100, 5]);
});

it("extracts the trace context once", async () => {
  const message = await (await consumerWith(1)).receive();
  const extract = vi.spyOn(propagation, "extract");
  expect(instrumentation.process(message, () => "done")).toBe("done");
  expect(extract).toHaveBeenCalledOnce();
});

describe("the attribute cache", () => {
  const actor = { topic: TOPIC, subscription: "s", serviceUrl: "pulsar://east:6650" };

  it.each([
    ["topic", `${TOPIC}-partition-1`, "messaging.destination.partition.id", "1"],
    ["subscription", "other", "messaging.destination.subscription.name", "other"],
    ["serviceUrl", "pulsar://west:6650", "server.address", "west"],
  ])("separates actors by %s", (field, value, attribute, expected) => {
    attributesOf("process", actor);
    expect(attributesOf("process", { ...actor, [field]: value }).ofMetrics[attribute]).toBe(expected);
  });

  it("keeps an entry until there are too many", () => {
    for (const round of ["a", "b"]) {
      const first = attributesOf("send", actor);
      expect(attributesOf("send", { ...actor })).toBe(first);
      for (let tenant = 0; tenant < MAX_CACHED; tenant++)
        attributesOf("send", { topic: `${TOPIC}=${round}${tenant}=` });
      expect(attributesOf("send", actor)).not.toBe(first);
      expect(attributesOf("send", actor)).toEqual(first);
    }
  });
});
