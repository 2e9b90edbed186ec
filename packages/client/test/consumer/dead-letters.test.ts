import { Deferred } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { TimeoutError } from "../../src/errors.ts";
import { Limiter } from "../../src/util/limiter.ts";
import { FakeConsumerBroker, takeAll, values } from "./consumer-fixture.ts";
import { batch, single } from "./entries.ts";

it("withholds a redelivered message while its dead letter is in flight", async () => {
  const broker = new FakeConsumerBroker();
  // Blocks the dead letter on its schema lookup.
  Object.assign(broker.context.lookup, { schema: () => new Promise(() => {}) });
  const consumer = await broker.subscribe({
    deadLetterPolicy: { maxRedeliverCount: 1 },
    negativeAckRedeliveryDelayMs: 100,
    receiverQueueSize: 2,
  });
  const { connection } = broker;
  const deliver = (consumerEpoch: number): void => {
    const metadata = { schemaVersion: new Uint8Array(8) };
    connection.deliver(single(0, "a", { metadata, consumerEpoch }), single(1, "b", { consumerEpoch }));
  };
  deliver(0);
  for (const epoch of [1, 2]) {
    const [a] = await takeAll(consumer);
    if (a !== undefined) consumer.negativeAcknowledge(a);
    await broker.clock.advance(500);
    expect(connection.redeliveries).toHaveLength(1);
    if (epoch === 1) deliver(epoch);
  }
  consumer.redeliverUnacknowledgedMessages();
  deliver(2);
  expect(values(await takeAll(consumer))).toEqual(["b"]);
  expect(connection.permits).toBe(2);
});

it("redelivers a message while too many automatic dead letters are pending", async () => {
  const broker = new FakeConsumerBroker();
  const lookup = new Deferred<never>();
  const deadLetterLimiter = new Limiter(1);
  Object.assign(broker.context, { deadLetterLimiter });
  Object.assign(broker.context.lookup, { schema: () => lookup.promise });
  await broker.subscribe({
    subscriptionType: "Shared",
    deadLetterPolicy: { maxRedeliverCount: 1 },
    negativeAckRedeliveryDelayMs: 100,
  });
  const exhausted = { metadata: { schemaVersion: new Uint8Array(8) }, redeliveryCount: 2 };
  broker.connection.deliver(single(0, "a", exhausted), single(1, "b", exhausted));
  await broker.clock.advance(500);
  expect(broker.connection.redeliveries).toHaveLength(1);
  lookup.reject(new TimeoutError("timed out"));
  await broker.clock.advance(500);
  expect(deadLetterLimiter.used).toBe(0);
});

it("rejects useLegacyTopics without retryEnable", async () => {
  const deadLetterPolicy = { maxRedeliverCount: 1, useLegacyTopics: true };
  await expect(async () => new FakeConsumerBroker().subscribe({ deadLetterPolicy })).rejects.toThrow(
    "deadLetterPolicy.useLegacyTopics must be false unless retryEnable is set",
  );
});

it("a cumulative acknowledgement leaves out withheld messages whose dead letters are not stored", async () => {
  const broker = new FakeConsumerBroker();
  Object.assign(broker.context.lookup, { schema: () => Promise.reject(new TimeoutError("timed out")) });
  const consumer = await broker.subscribe({
    deadLetterPolicy: { maxRedeliverCount: 1 },
    negativeAckRedeliveryDelayMs: 100,
    acknowledgmentGroupTimeMs: 0,
  });
  const { connection } = broker;
  const metadata = { schemaVersion: new Uint8Array(8) };
  for (const consumerEpoch of [0, 1]) {
    connection.deliver(batch(0, ["bad", "worse"], { metadata, consumerEpoch }));
    consumer.negativeAcknowledge(await takeAll(consumer));
    await broker.clock.advance(1000);
  }
  expect(connection.redeliveries).toHaveLength(2);
  connection.deliver(batch(0, ["bad", "worse"], { metadata, consumerEpoch: 2 }));
  connection.deliver(single(1, "next", { consumerEpoch: 2 }));
  await consumer.acknowledgeCumulative(await consumer.receive());
  expect(connection.acked).toEqual(["1:1"]);
});

it("redelivers a message whose dead letter failed, although the rest of its batch is dead-lettered", async () => {
  const broker = new FakeConsumerBroker();
  const failure = new Deferred<never>();
  const lookups = [failure.promise, new Promise(() => {})];
  Object.assign(broker.context.lookup, { schema: () => lookups.shift() });
  const consumer = await broker.subscribe({
    subscriptionType: "Shared",
    deadLetterPolicy: { maxRedeliverCount: 1 },
    negativeAckRedeliveryDelayMs: 100,
  });
  const { connection } = broker;
  const metadata = { schemaVersion: new Uint8Array(8) };
  connection.deliver(batch(0, ["first", "second"], { metadata, redeliveryCount: 1 }));
  consumer.negativeAcknowledge(await consumer.receive());
  await broker.clock.advance(500);
  consumer.negativeAcknowledge(await consumer.receive());
  failure.reject(new TimeoutError("timed out"));
  await broker.clock.advance(500);
  expect(lookups).toEqual([]);
  expect(connection.redeliveries).toHaveLength(1);
});
