import { expect, it } from "vitest";
import { FakeConsumerBroker, takeAll, values } from "./consumer-fixture.ts";
import { single } from "./entries.ts";

it("a message that comes again while its dead letter is under way is not handed out, or it would have two", async () => {
  const broker = new FakeConsumerBroker();
  // The letter waits for what its message was written with.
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

it("rejects useLegacyTopics without retryEnable", async () => {
  const deadLetterPolicy = { maxRedeliverCount: 1, useLegacyTopics: true };
  await expect(async () => new FakeConsumerBroker().subscribe({ deadLetterPolicy })).rejects.toThrow(
    "deadLetterPolicy.useLegacyTopics must be false unless retryEnable is set",
  );
});
