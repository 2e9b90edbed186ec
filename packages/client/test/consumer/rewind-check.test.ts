import { expect, it } from "vitest";
import { FakeConsumerBroker, takeAll, values } from "./consumer-fixture.ts";
import { single } from "./entries.ts";

it.each([
  ["requests nothing more when the broker resends an entry of the old epoch", [0, 1, 2], 0, ["0", "1", "2"], 1],
  ["redelivers again when the broker skips it", [0, 2], 0, [], 2],
  ["redelivers again when it never arrives", [0], 10_000, [], 2],
])("%s", async (_, entries, waitMs, expected, redeliveries) => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe();
  consumer.redeliverUnacknowledgedMessages();
  broker.connection.deliver(single(1, "1", { consumerEpoch: 0 }));
  broker.connection.deliver(...entries.map((entry) => single(entry, String(entry), { consumerEpoch: 1 })));
  await broker.clock.advance(waitMs);
  expect(values(await takeAll(consumer))).toEqual(expected);
  broker.connection.deliver(...[0, 1, 2].map((entry) => single(entry, "", { consumerEpoch: redeliveries })));
  await broker.clock.advance(60_000);
  expect(broker.connection.redeliveries).toHaveLength(redeliveries);
});

it.each([[[0, 4]], [[3]]])("expects every entry of several old epochs, not just %j", async (entries) => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe();
  consumer.redeliverUnacknowledgedMessages();
  consumer.redeliverUnacknowledgedMessages();
  broker.connection.deliver(single(3, "3", { consumerEpoch: 0 }), single(0, "0", { consumerEpoch: 1 }));
  broker.connection.deliver(...entries.map((entry) => single(entry, "", { consumerEpoch: 2 })));
  expect(broker.connection.redeliveries).toHaveLength(3);
});

it.each([1, 2])("detects a skip over prefetched messages after %i redelivery requests", async (requests) => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe();
  const deliver = (consumerEpoch: number, ...entries: number[]) =>
    broker.connection.deliver(...entries.map((entry) => single(entry, String(entry), { consumerEpoch })));
  deliver(0, 0, 1);
  for (let i = 0; i < requests; i++) consumer.redeliverUnacknowledgedMessages();
  deliver(requests, 2);
  expect(values(await takeAll(consumer))).toEqual([]);
  deliver(requests + 1, 0, 1, 2);
  expect(values(await takeAll(consumer))).toEqual(["0", "1", "2"]);
  await broker.clock.advance(60_000);
  expect(broker.connection.redeliveries).toHaveLength(requests + 1);
});

it.each([
  ["redelivers again when the broker skips the last received message", "never", [0, 5], ["0"], 2],
  ["redelivers again when that message never arrives", "never", [0], ["0"], 2],
  ["requests nothing more when it arrives", "never", [0, 1, 2, 3], ["0", "1", "2", "3"], 1],
  ["does not expect it if it was acknowledged before the request", "before", [0, 1, 3], ["0", "1", "3"], 1],
  ["does not expect it if it is acknowledged after the request", "after", [0, 1, 3], ["0", "1", "3"], 1],
  ["does not wait for it once it is acknowledged", "after", [0, 1], ["0", "1"], 1],
])("%s", async (_, acknowledged, entries, expected, redeliveries) => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({ acknowledgmentGroupTimeMs: 0 });
  broker.connection.deliver(...[0, 1, 2].map((entry) => single(entry, String(entry), { consumerEpoch: 0 })));
  const last = (await takeAll(consumer)).slice(2);
  if (acknowledged === "before") await consumer.acknowledge(last);
  consumer.redeliverUnacknowledgedMessages();
  if (acknowledged === "after") await consumer.acknowledge(last);
  const received = [];
  for (const entry of entries) {
    broker.connection.deliver(single(entry, String(entry), { consumerEpoch: 1 }));
    received.push(...values(await takeAll(consumer)));
  }
  expect(received).toEqual(expected);
  if (!entries.includes(5)) await broker.clock.advance(10_000);
  expect(broker.connection.redeliveries).toHaveLength(redeliveries);
});

it("expects nothing from a broker that sends no epochs", async () => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe();
  broker.connection.deliver(single(0, "0"));
  consumer.redeliverUnacknowledgedMessages();
  broker.connection.deliver(single(0, "0"));
  await broker.clock.advance(60_000);
  expect(broker.connection.redeliveries).toHaveLength(1);
});

it("drops what a Failover standby gets before the broker rewinds for it", async () => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({ subscriptionType: "Failover" });
  const deliver = (consumerEpoch: number, ...entries: number[]) =>
    broker.connection.deliver(...entries.map((entry) => single(entry, String(entry), { consumerEpoch })));
  broker.connection.setActive(false);
  deliver(0, 2, 3);
  // The broker takes the new epoch, but does not rewind until its failover delay has passed.
  deliver(1, 4);
  expect(values(await takeAll(consumer))).toEqual([]);
  broker.connection.setActive(true);
  deliver(2, 0, 1, 2, 3, 4);
  expect(values(await takeAll(consumer))).toEqual(["0", "1", "2", "3", "4"]);
  await broker.clock.advance(60_000);
  expect(broker.connection.redeliveries).toHaveLength(2);
});

it("requests no redelivery when a Failover standby is activated first", async () => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({ subscriptionType: "Failover" });
  broker.connection.setActive(false);
  broker.connection.setActive(true);
  broker.connection.deliver(single(0, "0", { consumerEpoch: 0 }));
  expect(values(await takeAll(consumer))).toEqual(["0"]);
  expect(broker.connection.redeliveries).toEqual([]);
});
