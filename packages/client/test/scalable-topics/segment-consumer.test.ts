import { expect, it } from "vitest";
import { resolveConsumerOptions } from "../../src/consumer/options/resolve-consumer-options.ts";
import { SegmentConsumer } from "../../src/scalable/segment-consumer.ts";
import { Schema } from "../../src/schema/schema.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { type Entry, single } from "../consumer/entries.ts";
import { outcome, TOPIC } from "../test-kit.ts";
import { FakeCoordinators, openTransaction } from "../transaction/transaction-fixture.ts";

const SEGMENT = "segment://public/default/orders/0000-ffff-0";

async function setUp(topic = TOPIC, isDelivering = true) {
  const broker = new FakeConsumerBroker();
  broker.prepare = (connection) => connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog: 1 }));
  let clusterEpoch = 0;
  const context = { ...broker.context, clusterEpoch: () => clusterEpoch };
  const options = resolveConsumerOptions(
    { topic, subscription: "s", schema: Schema.string, acknowledgmentGroupTimeMs: 0 },
    () => 0,
  );
  const consumer: SegmentConsumer<string> = new SegmentConsumer(
    { options, context, partitionIndex: 0 },
    () => [consumer],
    () => {},
  );
  await consumer.open();
  if (isDelivering) consumer.startDelivery();
  const receive = (entry: Entry) => {
    broker.connection.deliver(entry);
    const message = consumer.tryReceive();
    if (message === undefined) throw new Error("nothing was delivered");
    return message;
  };
  const switchCluster = (): Promise<unknown> => {
    clusterEpoch += 1;
    broker.connection.close();
    return broker.reconnect();
  };
  return { broker, consumer, receive, switchCluster };
}

it("ignores a cumulative acknowledgement of a message from the previous cluster", async () => {
  const { broker, consumer, receive, switchCluster } = await setUp();
  const stale = receive(single(5, "old"));
  await switchCluster();
  receive(single(0, "new"));
  await consumer.acknowledgeCumulative(stale);
  expect(broker.connection.acked).toEqual([]);
});

it("delays a handover for a message that has the id of one from the previous cluster", async () => {
  const { consumer, receive, switchCluster } = await setUp();
  const stale = receive(single(0, "old"));
  await switchCluster();
  const current = receive(single(0, "new"));
  const released = consumer.release();
  await consumer.acknowledge(stale);
  expect(await outcome(released)).toBe("pending");
  await consumer.acknowledge(current);
  expect(await outcome(released)).toBe("resolved");
});

it.each(["before", "after"])("recovers skipped messages after a negative acknowledgement %s a switch", async (when) => {
  const { broker, consumer, receive, switchCluster } = await setUp();
  const message = receive(single(0, "a"));
  if (when === "before") consumer.negativeAcknowledge(message);
  await switchCluster();
  if (when === "after") consumer.negativeAcknowledge(message);
  consumer.awaitDrained();
  await broker.clock.advance(5000);
  expect(broker.connection.redeliveries).toHaveLength(1);
});

it.each([
  ["a segment", "before", SEGMENT, true],
  ["a segment", "after", SEGMENT, true],
  ["a migrated partition", "before", TOPIC, false],
  ["a migrated partition", "after", TOPIC, false],
])("checks the backlog of %s whose end is reported %s its seal", async (_, when, topic, isPrompt) => {
  const { broker, consumer } = await setUp(topic);
  let msgBacklog = 0;
  broker.connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog }));
  const reportEnd = async (): Promise<void> => {
    broker.connection.reachEndOfTopic();
    await broker.clock.advance(1);
  };
  if (when === "before") await reportEnd();
  // A write that was in flight is stored.
  msgBacklog = 1;
  consumer.awaitDrained();
  if (when === "after") await reportEnd();
  await broker.clock.advance(1500);
  expect(consumer.isDrained).toBe(false);
  msgBacklog = 0;
  await reportEnd();
  expect(consumer.isDrained).toBe(isPrompt);
  await broker.clock.advance(1000);
  expect(consumer.isDrained).toBe(true);
});

it.each([
  ["a segment", SEGMENT, true],
  ["a partition that was migrated before it was attached", TOPIC, false],
])("checks the backlog of %s once for each report of its end, from the seal on", async (_, topic, isDelivering) => {
  const { broker, consumer } = await setUp(topic, isDelivering);
  let checks = 0;
  broker.connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog: ++checks }));
  broker.connection.reachEndOfTopic();
  consumer.awaitDrained();
  consumer.startDelivery();
  consumer.awaitDrained();
  await broker.clock.advance(1);
  expect(checks).toBe(1);
  broker.connection.reachEndOfTopic();
  await broker.clock.advance(1);
  expect(checks).toBe(2);
});

it("is no longer drained after a switch to another cluster", async () => {
  const { broker, consumer, switchCluster } = await setUp();
  broker.connection.answers.set("CONSUMER_STATS", () => ({ msgBacklog: 0 }));
  consumer.awaitDrained();
  await broker.clock.advance(1000);
  expect(consumer.isDrained).toBe(true);
  await switchCluster();
  expect(consumer.isDrained).toBe(false);
});

it.each([
  ["after the switch", undefined],
  ["shortly before the switch", 0],
  ["long before the switch", 10_000],
])("does not wait for the previous cluster's messages of a transaction that aborts %s", async (_, beforeMs) => {
  const { broker, consumer, receive, switchCluster } = await setUp();
  const transaction = openTransaction(broker.clock, new FakeCoordinators());
  await consumer.acknowledge(receive(single(5, "old")), { transaction });
  if (beforeMs !== undefined) await transaction.abort().then(() => broker.clock.advance(beforeMs));
  await switchCluster();
  if (beforeMs === undefined) await transaction.abort();
  await broker.clock.advance(60_000);
  expect(broker.connection.redeliveries).toEqual([]);
});
