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
