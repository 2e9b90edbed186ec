// @module-tag quick
import { AsyncLocalStorage } from "node:async_hooks";
import { Deferred, silentLogger } from "@pulsewire/protocol/internal";
import { expect, it, vi } from "vitest";
import { neverCloses } from "../../src/consumer/receiving/message-listener.ts";
import { outcome } from "../test-kit.ts";
import { FakeConsumerBroker } from "./consumer-fixture.ts";
import { batch, single, texts } from "./entries.ts";

it("close() waits for the listener when a message arrives in the same tick", async () => {
  const broker = new FakeConsumerBroker();
  const handled = new Deferred<void>();
  const values: (string | null)[] = [];
  const consumer = await broker.subscribe({
    messageListener: async (message, own) => {
      values.push(message.value);
      await handled.promise;
      await own.acknowledge(message);
    },
  });
  await broker.clock.advance(0);
  broker.connection.deliver(single(0, "a"));
  const closed = consumer.close();
  expect(await outcome(closed)).toBe("pending");
  expect(values).toEqual(["a"]);
  handled.resolve();
  await closed;
  expect(broker.connection.acked).toEqual(["1:0"]);
});

it("calls a listener that never closes its consumer without AsyncLocalStorage", async () => {
  using run = vi.spyOn(AsyncLocalStorage.prototype, "run");
  using enterWith = vi.spyOn(AsyncLocalStorage.prototype, "enterWith");
  const broker = new FakeConsumerBroker();
  const received = new Deferred<string | null>();
  await broker.subscribe({ messageListener: neverCloses(({ value }) => received.resolve(value)) });
  broker.connection.deliver(single(0, "a"));
  expect(await received.promise).toBe("a");
  expect(run).not.toHaveBeenCalled();
  expect(enterWith).not.toHaveBeenCalled();
});

it.each([1, 3])("starts each call with the subscriber's async context at concurrency %i", async (concurrency) => {
  const broker = new FakeConsumerBroker();
  const storage = new AsyncLocalStorage<string | null>();
  const atStart: unknown[] = [];
  const atError: unknown[] = [];
  const consumer = await storage.run("subscriber", () =>
    broker.subscribe({
      subscriptionType: "Key_Shared",
      listenerConcurrency: concurrency,
      messageListener: async ({ value }) => {
        atStart.push(storage.getStore());
        storage.enterWith(value);
        await Promise.resolve();
        throw new Error("failed");
      },
    }),
  );
  consumer.on("listenerError", () => atError.push(storage.getStore()));
  broker.connection.deliver(batch(0, ["a", "b"], { singles: [{ partitionKey: "k" }, { partitionKey: "k" }] }));
  await broker.clock.advance(10);
  expect(atStart).toEqual(["subscriber", "subscriber"]);
  expect(atError).toEqual(["a", "b"]);
});

it("handles thousands of messages that wait for one key without overflowing the stack", async () => {
  const broker = new FakeConsumerBroker();
  const first = new Deferred<void>();
  const values = texts("m", 5000);
  const handled: (string | null)[] = [];
  await broker.subscribe({
    subscriptionType: "Key_Shared",
    listenerConcurrency: values.length,
    messageListener: ({ value }) => (handled.push(value) === 1 ? first.promise : undefined),
  });
  broker.connection.deliver(batch(0, values, { singles: values.map(() => ({ partitionKey: "k" })) }));
  await broker.clock.advance(0);
  first.resolve();
  await broker.clock.advance(0);
  expect(handled).toEqual(values);
});

it("close() from one listener call waits for the others", async () => {
  const broker = new FakeConsumerBroker();
  const slow = new Deferred<void>();
  const closed = new Deferred<void>();
  await broker.subscribe({
    listenerConcurrency: 2,
    messageListener: async (message, own) => {
      if (message.value === "closes") return closed.resolve(await own.close());
      await slow.promise;
      await own.acknowledge(message);
    },
  });
  broker.connection.deliver(single(0, "slow"), single(1, "closes"));
  expect(await outcome(closed.promise)).toBe("pending");
  slow.resolve();
  await closed.promise;
  expect(broker.connection.acked).toEqual(["1:0"]);
});

it.each([{}, 42, "text"])("redelivers the original if beforeConsume returns %j and the listener fails", async (odd) => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({
    negativeAckRedeliveryDelayMs: 100,
    interceptors: [{ beforeConsume: () => odd as never }],
    messageListener: () => Promise.reject(new Error("failed")),
  });
  const failed: string[] = [];
  consumer.on("listenerError", ({ messageId }) => failed.push(`${messageId.ledger}:${messageId.entry}`));
  broker.connection.deliver(single(0, "a"));
  await broker.clock.advance(200);
  expect([failed, broker.connection.redeliveries.length]).toEqual([["1:0"], 1]);
});

it("starts the ack timeout of a message that waits for its key when the listener gets it", async () => {
  const broker = new FakeConsumerBroker();
  const first = new Deferred<void>();
  await broker.subscribe({
    subscriptionType: "Key_Shared",
    listenerConcurrency: 2,
    ackTimeoutMs: 1000,
    messageListener: async (message, own) => {
      if (message.value === "b") return;
      await own.acknowledge(message);
      await first.promise;
    },
  });
  const metadata = { partitionKey: "k" };
  broker.connection.deliver(single(0, "a", { metadata }), single(1, "b", { metadata }));
  await broker.clock.advance(5000);
  expect(broker.connection.redeliveries).toEqual([]);
  first.resolve();
  await broker.clock.advance(1000);
  expect(broker.connection.redeliveries).toMatchObject([{ messageIds: [{ entryId: 1 }] }]);
});

it("drops a message that waits for its key after a seek", async () => {
  const broker = new FakeConsumerBroker();
  const first = new Deferred<void>();
  const values: (string | null)[] = [];
  const consumer = await broker.subscribe({
    subscriptionType: "Key_Shared",
    listenerConcurrency: 2,
    messageListener: ({ value }) => {
      values.push(value);
      return first.promise;
    },
  });
  const metadata = { partitionKey: "k" };
  broker.connection.deliver(single(0, "a", { metadata }), single(1, "old", { metadata }));
  await broker.clock.advance(0);
  await consumer.seek("latest");
  first.resolve();
  broker.connection.deliver(single(2, "new", { metadata }));
  await broker.clock.advance(0);
  expect(values).toEqual(["a", "new"]);
});

it("warns once about a listener's error, unless the error event has a listener", async () => {
  using emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const broker = new FakeConsumerBroker();
  Object.assign(broker.context, { logger: silentLogger });
  const consumer = await broker.subscribe({ messageListener: ({ value }) => Promise.reject(new Error(`no ${value}`)) });
  broker.connection.deliver(single(0, "tea"), single(1, "tea"));
  await broker.clock.advance(1);
  consumer.on("listenerError", () => {});
  broker.connection.deliver(single(2, "milk"));
  await broker.clock.advance(1);
  expect(emit.mock.calls).toMatchObject([[expect.stringContaining("no tea"), { code: "PULSEWIRE_LISTENER_ERROR" }]]);
});
