// @module-tag quick
import { runInNewContext } from "node:vm";
import { SpanKind, SpanStatusCode, trace } from "@opentelemetry/api";
import type { ReadableSpan } from "@opentelemetry/sdk-trace-node";
import { afterAll, beforeEach, describe, expect, it } from "vitest";
import type { MessageListener } from "../../src/consumer/receiving/message-listener.ts";
import { HandlerStatistics } from "../../src/handling/reports/handler-statistics.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { single } from "../consumer/entries.ts";
import { FakeBroker } from "../producer/producer-fixture.ts";
import { outcome, TOPIC } from "../test-kit.ts";
import { reactions } from "../util/manual-clock.ts";
import { TelemetryFixture } from "./telemetry-fixture.ts";

const telemetry = new TelemetryFixture();
const TRACE = "0af7651916cd43dd8448eb211c80319c";
const SPAN = "b7ad6b7169203331";
const traceparent = `00-${TRACE}-${SPAN}-01`;
const traced = { metadata: { properties: [{ key: "traceparent", value: traceparent }] } };

beforeEach(async () => {
  telemetry.takeSpans();
  await telemetry.takeMetrics();
});

afterAll(() => {
  telemetry.instrumentation.disable();
});

/** Returns the named span or throws. */
function spanOf(spans: ReadonlyMap<string, ReadableSpan>, name: string): ReadableSpan {
  const span = spans.get(name);
  if (span === undefined) throw new Error(`no span ${name} among ${[...spans.keys()].join(", ")}`);
  return span;
}

describe("a send", () => {
  it("creates a span in the active trace and propagates its context", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    const messageId = await trace.getTracer("test").startActiveSpan("request", async (request) => {
      const sent = producer.send({ value: "a", properties: { mine: "1" } });
      broker.connection.receiptAll();
      return sent.finally(() => request.end());
    });
    const spans = telemetry.takeSpans();
    const send = spanOf(spans, `send ${TOPIC}`);
    expect(send.kind).toBe(SpanKind.PRODUCER);
    expect(send.parentSpanContext?.spanId).toBe(spanOf(spans, "request").spanContext().spanId);
    expect(send.attributes).toEqual({
      "messaging.system": "pulsar",
      "messaging.operation.name": "send",
      "messaging.operation.type": "send",
      "messaging.destination.name": TOPIC,
      "messaging.client.id": producer.name,
      "messaging.message.id": messageId.toString(),
    });
    const { traceId, spanId } = send.spanContext();
    const frame = Buffer.from(broker.connection.frames[0] ?? []);
    expect(frame.includes(`00-${traceId}-${spanId}-01`)).toBe(true);
    expect(frame.includes("mine")).toBe(true);
  });

  it("rejects an invalid message or invalid properties without crashing", async () => {
    const producer = await new FakeBroker().create();
    for (const message of [undefined, null, "a", { value: "a", properties: null }]) {
      expect(await outcome(producer.send(message as never))).toBe("INVALID_MESSAGE");
    }
    await reactions();
  });

  it("keeps a message's existing context and links to it", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    const sent = producer.send({ value: "a", properties: { traceparent } });
    broker.connection.receiptAll();
    await sent;
    const send = spanOf(telemetry.takeSpans(), `send ${TOPIC}`);
    expect(send.kind).toBe(SpanKind.CLIENT);
    expect(send.links).toMatchObject([{ context: { traceId: TRACE, spanId: SPAN } }]);
    expect(Buffer.from(broker.connection.frames[0] ?? []).includes(traceparent)).toBe(true);
  });

  it("records failures and metrics", async () => {
    const broker = new FakeBroker();
    const producer = await broker.create({ batchingEnabled: false });
    const sent = producer.send({ value: "a" });
    broker.connection.receiptAll();
    await sent;
    await producer.close();
    await expect(producer.send({ value: "b" })).rejects.toThrow();
    const send = spanOf(telemetry.takeSpans(), `send ${TOPIC}`);
    expect(send.status.code).toBe(SpanStatusCode.ERROR);
    expect(send.attributes["error.type"]).toBe("ALREADY_CLOSED");
    expect(send.events).toMatchObject([{ name: "exception" }]);
    const metrics = await telemetry.takeMetrics();
    const common = {
      "messaging.system": "pulsar",
      "messaging.operation.name": "send",
      "messaging.operation.type": "send",
      "messaging.destination.name": TOPIC,
    };
    expect(metrics.get("messaging.client.sent.messages")).toEqual([{ attributes: common, value: 1 }]);
    expect(metrics.get("messaging.client.operation.duration")).toMatchObject([
      { value: { count: 1 } },
      { value: { count: 1 } },
    ]);
  });
});

describe("a failed send", () => {
  const counted = async (): Promise<unknown[]> => {
    await reactions();
    const metrics = await telemetry.takeMetrics();
    return ["sent.messages", "operation.duration"].map((name) =>
      (metrics.get(`messaging.client.${name}`) ?? []).map(({ attributes }) => attributes["error.type"]),
    );
  };

  it("counts as sent only if it was written", async () => {
    const broker = new FakeBroker();
    const options = { batchingEnabled: false, maxPendingMessages: 1, blockIfQueueFull: false, sendTimeoutMs: 100 };
    const producer = await broker.create(options);
    const { signal } = new AbortController();
    for (const value of [1 as never, "written", "no room"]) producer.send({ value }, { signal }).catch(() => {});
    await broker.clock.advance(100);
    expect(await counted()).toEqual([["TIMEOUT"], ["SCHEMA_SERIALIZATION", "PRODUCER_QUEUE_IS_FULL", "TIMEOUT"]]);
  });

  it("does not count as sent if it failed in a batch that was still open", async () => {
    const producer = await new FakeBroker().create();
    producer.send({ value: "a" }).catch(() => {});
    await producer.close({ drain: false });
    expect(await counted()).toEqual([[], ["ALREADY_CLOSED"]]);
  });

  it("counts as sent after an abort, unless that withdraws it", async () => {
    const producer = await new FakeBroker().create({ maxPendingMessages: 1, blockIfQueueFull: true });
    for (const reason of [new RangeError("queued"), new TypeError("blocked")]) {
      const abort = new AbortController();
      producer.send({ value: "a" }, { signal: abort.signal }).catch(() => {});
      abort.abort(reason);
    }
    expect(await counted()).toEqual([["RangeError"], ["RangeError", "TypeError"]]);
  });
});

it("links the span of a handler's batch of two to the second message", async () => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe();
  broker.connection.deliver(single(0, "a"), single(1, "b", traced));
  const batch = [await consumer.receive(), await consumer.receive()] as const;
  const handler = new HandlerStatistics({ topic: TOPIC, subscription: "s" }, "batch");
  telemetry.instrumentation.process(batch[0], () => {
    const call = handler.start(0, () => [...batch]);
    handler.end(call, 0);
  });
  expect(spanOf(telemetry.takeSpans(), `process ${TOPIC}`).links).toMatchObject([{ context: { spanId: SPAN } }]);
});

class Declined extends Error {
  override readonly name: string = "Declined";
}

it.each<[string, unknown]>([
  ["OutOfStock", new (class OutOfStock extends Error {})()],
  ["CardExpired", new (class CardExpired extends Declined {})()],
  ["Renamed", Object.assign(new Error(), { name: "Renamed" })],
  ["RangeError", new (class extends RangeError {})()],
  ["AbortError", AbortSignal.abort().reason],
  ["TypeError", runInNewContext("new TypeError()")],
  ["_OTHER", "a string"],
  ["_OTHER", Object.create(null)],
])("reports error.type %s on the span and the metric (%#)", async (type, error) => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe();
  broker.connection.deliver(single(0, "a"));
  await telemetry.instrumentation.process(await consumer.receive(), () => Promise.reject(error)).catch(() => {});
  const failed = { attributes: { "error.type": type } };
  expect(spanOf(telemetry.takeSpans(), `process ${TOPIC}`)).toMatchObject(failed);
  expect((await telemetry.takeMetrics()).get("messaging.process.duration")).toMatchObject([failed]);
});

describe("a receive", () => {
  it("creates a span linked to the sender only when a message arrives", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    const late = consumer.receive({ timeoutMs: 5 });
    await broker.clock.advance(5);
    expect([await outcome(late), telemetry.takeSpans().size]).toEqual(["TIMEOUT", 0]);
    broker.connection.deliver(single(0, "abc", traced));
    const message = await consumer.receive();
    const receive = spanOf(telemetry.takeSpans(), `receive ${TOPIC}`);
    expect(receive.kind).toBe(SpanKind.CLIENT);
    expect(receive.links).toMatchObject([{ context: { traceId: TRACE, spanId: SPAN } }]);
    expect(receive.attributes).toMatchObject({
      "messaging.operation.type": "receive",
      "messaging.destination.subscription.name": "s",
      "messaging.client.id": consumer.name,
      "messaging.message.id": message.messageId.toString(),
      "messaging.message.body.size": 3,
    });
    const metrics = await telemetry.takeMetrics();
    expect(metrics.get("messaging.client.consumed.messages")).toMatchObject([{ value: 1 }]);
    expect(metrics.get("messaging.client.operation.duration")).toMatchObject([{ value: { count: 1 } }]);
  });

  it("creates one span per batch, linked to each message", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ batchReceivePolicy: { maxNumMessages: 3 } });
    broker.connection.deliver(single(0, "a", traced), single(1, "b", traced), single(2, "c"));
    const messages = await consumer.batchReceive();
    const receive = spanOf(telemetry.takeSpans(), `receive ${TOPIC}`);
    expect(receive.attributes["messaging.batch.message_count"]).toBe(3);
    expect(receive.attributes["messaging.message.id"]).toBeUndefined();
    const ids = messages.slice(0, 2).map(({ messageId }) => messageId.toString());
    expect(receive.links.map(({ attributes }) => attributes?.["messaging.message.id"])).toEqual(ids);
  });

  it("creates spans for iterators but not readers, and counts both", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(single(0, "a", traced));
    for await (const _ of consumer) break;
    expect([...telemetry.takeSpans().keys()]).toEqual([`receive ${TOPIC}`]);
    const reader = await broker.read();
    broker.connection.deliver(single(0, "a", traced));
    await reader.readNext();
    expect(telemetry.takeSpans().size).toBe(0);
    const consumed = (await telemetry.takeMetrics()).get("messaging.client.consumed.messages");
    expect(
      consumed?.map(({ attributes, value }) => [attributes["messaging.destination.subscription.name"], value]),
    ).toEqual([
      ["s", 1],
      [undefined, 1],
    ]);
  });
});

describe("processing a message", () => {
  /** Delivers a traced message to the listener and returns the process span. */
  async function listened(listener: MessageListener<string>): Promise<ReadableSpan> {
    const broker = new FakeConsumerBroker();
    // The span that is active during subscribe() must not become the messages' parent.
    await trace.getTracer("test").startActiveSpan("startup", async (startup) => {
      await broker.subscribe({ messageListener: listener });
      startup.end();
    });
    broker.connection.deliver(single(0, "a", traced));
    await reactions();
    return spanOf(telemetry.takeSpans(), `process ${TOPIC}`);
  }

  it("runs a listener in an active span in the sender's trace", async () => {
    const active: unknown[] = [];
    const span = await listened(async () => {
      active.push(trace.getActiveSpan()?.spanContext());
      await Promise.resolve();
      active.push(trace.getActiveSpan()?.spanContext());
    });
    expect(active).toEqual([span.spanContext(), span.spanContext()]);
    expect(span.spanContext().traceId).toBe(TRACE);
    expect(span.parentSpanContext?.spanId).toBe(SPAN);
    expect(span.links).toHaveLength(1);
    expect(span.status.code).toBe(SpanStatusCode.UNSET);
    const metrics = await telemetry.takeMetrics();
    expect(metrics.get("messaging.process.duration")).toMatchObject([{ value: { count: 1 } }]);
    expect(metrics.get("messaging.client.consumed.messages")).toMatchObject([{ value: 1 }]);
  });

  it.each([
    [
      "throws",
      () => {
        throw new RangeError("no");
      },
    ],
    ["rejects", () => Promise.reject(new RangeError("no"))],
  ] as const)("records the error when a listener %s", async (_, listener) => {
    const span = await listened(listener);
    expect(span.status).toEqual({ code: SpanStatusCode.ERROR, message: "no" });
    expect(span.attributes["error.type"]).toBe("RangeError");
  });

  it("continues the message's trace in process(), falling back to the active trace", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(single(0, "a", traced), single(1, "b"));
    const [first, second] = [await consumer.receive(), await consumer.receive()];
    telemetry.takeSpans();
    const { instrumentation } = telemetry;
    expect(instrumentation.process(first, () => trace.getActiveSpan()?.spanContext().traceId)).toBe(TRACE);
    const span = spanOf(telemetry.takeSpans(), `process ${TOPIC}`);
    expect(span.attributes["messaging.destination.subscription.name"]).toBe("s");
    await trace.getTracer("test").startActiveSpan("loop", async (loop) => {
      expect(await instrumentation.process(second, async () => second.value)).toBe("b");
      loop.end();
    });
    const spans = telemetry.takeSpans();
    expect(spanOf(spans, `process ${TOPIC}`).parentSpanContext).toEqual(spanOf(spans, "loop").spanContext());
    expect(spanOf(spans, `process ${TOPIC}`).links).toEqual([]);
  });

  it("links to the active span if the sender's span is the parent", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe();
    broker.connection.deliver(single(0, "a", traced));
    const message = await consumer.receive();
    const active = trace.getTracer("test").startActiveSpan("request", (request) => {
      telemetry.instrumentation.process(message, () => {});
      return request.spanContext().spanId;
    });
    const { links } = spanOf(telemetry.takeSpans(), `process ${TOPIC}`);
    expect(links.map(({ context }) => context.spanId)).toEqual([SPAN, active]);
  });
});

it("names the first host of the current service URL", async () => {
  const broker = new FakeConsumerBroker();
  let serviceUrl = "pulsar://east:6650,east-2:6650";
  Object.assign(broker.context, { serviceUrl: () => serviceUrl });
  const consumer = await broker.subscribe();
  const messages = consumer.messages();
  broker.connection.deliver(single(0, "a"), single(1, "b"));
  await consumer.receive();
  serviceUrl = "pulsar+ssl://[::1]:6651";
  await messages.next();
  expect((await telemetry.takeMetrics()).get("messaging.client.consumed.messages")).toMatchObject([
    { attributes: { "server.address": "east", "server.port": 6650 } },
    { attributes: { "server.address": "::1", "server.port": 6651 } },
  ]);
});

it("adds no spans or properties once disabled", async () => {
  telemetry.instrumentation.disable();
  const broker = new FakeBroker();
  const producer = await broker.create({ batchingEnabled: false });
  const sent = producer.send({ value: "a" });
  broker.connection.receiptAll();
  await sent;
  expect(telemetry.takeSpans().size).toBe(0);
  expect(Buffer.from(broker.connection.frames[0] ?? []).includes("traceparent")).toBe(false);
  telemetry.instrumentation.enable();
});
