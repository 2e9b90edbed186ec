import { describe, expect, it } from "vitest";
import { reactions } from "../util/manual-clock.ts";
import { FakeConsumerBroker, takeAll, values } from "./consumer-fixture.ts";
import { batch, single, texts } from "./entries.ts";

describe("pausing", () => {
  it("withholds permits until resume(), but still delivers queued messages", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 4 });
    const { connection } = broker;
    consumer.pause();
    connection.deliver(batch(0, texts("a", 4)));
    expect(values(await takeAll(consumer))).toEqual(texts("a", 4));
    expect(connection.flows).toEqual([4]);
    consumer.resume();
    expect(connection.flows).toEqual([4, 4]);
    consumer.resume();
    expect(connection.flows).toEqual([4, 4]);
  });

  it("supports startPaused and survives a reconnect", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 4, startPaused: true });
    broker.connection.close();
    const connection = await broker.reconnect();
    expect(connection.log).toEqual(["SUBSCRIBE"]);
    consumer.resume();
    expect(connection.flows).toEqual([4]);
  });
});

describe("a consumer without a receiver queue", () => {
  it("grants one permit per pending receive", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 0 });
    const { connection } = broker;
    expect(connection.flows).toEqual([]);
    const first = consumer.receive();
    const second = consumer.receive();
    expect(connection.permits).toBe(2);
    connection.deliver(single(0, "a"), single(1, "b"));
    expect(values([await first, await second])).toEqual(["a", "b"]);
    expect(connection.permits).toBe(0);
  });

  it("delivers a whole batch, then makes up the overdrawn permits", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 0 });
    const { connection } = broker;
    const first = consumer.receive();
    connection.deliver(batch(0, texts("a", 10)));
    await first;
    expect(values(await takeAll(consumer))).toEqual(texts("a", 10).slice(1));
    expect(connection.permits).toBe(-9);
    const next = consumer.receive();
    expect(connection.permits).toBe(1);
    connection.deliver(single(1, "b"));
    expect((await next).value).toBe("b");
  });

  it("reuses the permit of a timed-out receive, and grants it again after a reconnect", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 0 });
    const cancelled = consumer.receive({ timeoutMs: 10 }).catch((error: { code: string }) => error.code);
    await broker.clock.advance(10);
    expect(await cancelled).toBe("TIMEOUT");
    const waits = consumer.receive();
    expect(broker.connection.permits).toBe(1);
    broker.connection.close();
    const connection = await broker.reconnect();
    expect(connection.permits).toBe(1);
    connection.deliver(single(0, "a"));
    expect((await waits).value).toBe("a");
  });

  it("grants another permit for a skipped message", async () => {
    const broker = new FakeConsumerBroker();
    const consumer = await broker.subscribe({ receiverQueueSize: 0 });
    const { connection } = broker;
    const waits = consumer.receive();
    connection.deliver(single(0, "marker", { metadata: { markerType: 1 } }));
    expect(connection.permits).toBe(1);
    connection.deliver(single(1, "a"));
    expect((await waits).value).toBe("a");
    await reactions();
    expect(connection.permits).toBe(0);
  });
});
