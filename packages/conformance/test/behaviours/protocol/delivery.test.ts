// @module-tag long-on-pulsar
import { SubType } from "@pulsewire/protocol";
import { expect } from "vitest";
import { subscribe, subscribeError } from "../../../src/raw/raw-consumer.ts";
import { createProducer, producerError } from "../../../src/raw/raw-producer.ts";
import { receiveWhenDue } from "../../../src/suite/delayed-messages.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

onEachBroker("protocol: delayed delivery", (behaviour) => {
  for (const [name, subType] of [
    ["Shared", SubType.Shared],
    ["Key_Shared", SubType.Key_Shared],
  ] as const) {
    behaviour(`holds a message until it is due on ${name}`, async ({ broker, connectRaw, topic }) => {
      const client = await connectRaw();
      const consumer = await subscribe(client, topic, { subType });
      consumer.flow(10);
      const producer = await createProducer(client, topic);
      await producer.send("not in this test", { metadata: { deliverAtTime: Date.now() + 3_600_000 } });
      const deliverAtTime = Date.now() + 1500;
      await producer.send("late", { metadata: { deliverAtTime } });
      await producer.send("now");
      const due = { now: 0, late: deliverAtTime };
      await receiveWhenDue(broker, due, async () => (await consumer.receiveTexts(1)).join());
    });
  }

  behaviour("ignores the delay on Exclusive", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    const producer = await createProducer(client, topic);
    await producer.send("late", { metadata: { deliverAtTime: Date.now() + 60_000 } });
    expect(await consumer.receiveTexts(1)).toEqual(["late"]);
  });

  behaviour("delivers immediately when the time is in the past", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: SubType.Shared });
    consumer.flow(10);
    await (await createProducer(client, topic)).send("x", { metadata: { deliverAtTime: Date.now() - 1000 } });
    expect(await consumer.receiveTexts(1)).toEqual(["x"]);
  });

  behaviour("delivers in order of due time, not send order", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: SubType.Shared });
    consumer.flow(10);
    const producer = await createProducer(client, topic);
    const now = Date.now();
    await producer.send("later", { metadata: { deliverAtTime: now + 3000 } });
    await producer.send("sooner", { metadata: { deliverAtTime: now + 1000 } });
    expect(await consumer.receiveTexts(2)).toEqual(["sooner", "later"]);
  });
});

onEachBroker("protocol: topic termination", (behaviour) => {
  behaviour("closes producers and rejects new ones", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    const { producerId } = await createProducer(client, topic);
    await admin.topics.terminateTopic(topic);
    expect((await client.expect("CLOSE_PRODUCER")).body.producerId).toBe(producerId);
    expect(await producerError(client, topic)).toBe("TopicTerminatedError");
  });

  behaviour("notifies a consumer once it has acknowledged everything", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    const id = await (await createProducer(client, topic)).sendForId("x");
    await admin.topics.terminateTopic(topic);
    await consumer.next();
    await consumer.ack([id]);
    const { consumerId } = (await client.expect("REACHED_END_OF_TOPIC")).body;
    expect(consumerId).toBe(consumer.consumerId);
  });

  behaviour("notifies a consumer without a backlog immediately", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    await admin.topics.terminateTopic(topic);
    await client.expect("REACHED_END_OF_TOPIC");
  });

  behaviour("does not notify a consumer that has a backlog", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    await subscribe(client, topic);
    await (await createProducer(client, topic)).send("x");
    await admin.topics.terminateTopic(topic);
    await client.expectNone("REACHED_END_OF_TOPIC");
  });

  behaviour("lets new consumers read the stored messages", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    await (await createProducer(client, topic)).sendAll(["a", "b"]);
    await admin.topics.terminateTopic(topic);
    const consumer = await subscribe(client, topic, { initialPosition: 1 });
    consumer.flow(10);
    expect(await consumer.receiveTexts(2)).toEqual(["a", "b"]);
  });
});

onEachBroker("protocol: non-persistent topics", (behaviour) => {
  const volatile = (topic: string): string => topic.replace("persistent://", "non-persistent://");

  behaviour("delivers to connected consumers", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, volatile(topic));
    consumer.flow(10);
    await (await createProducer(client, volatile(topic))).sendAll(["a", "b"]);
    expect(await consumer.receiveTexts(2)).toEqual(["a", "b"]);
  });

  behaviour("returns message id 0:0 for every send", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    (await subscribe(client, volatile(topic))).flow(10);
    const ids = await (await createProducer(client, volatile(topic))).sendAll(["a", "b"]);
    expect(ids).toEqual([
      { ledgerId: 0, entryId: 0 },
      { ledgerId: 0, entryId: 0 },
    ]);
  });

  behaviour("drops messages when no consumer has permits", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, volatile(topic));
    const producer = await createProducer(client, volatile(topic));
    await producer.send("lost");
    await client.barrier();
    consumer.flow(10);
    await client.barrier();
    await producer.send("seen");
    expect(await consumer.receiveTexts(1)).toEqual(["seen"]);
  });

  behaviour("adds no broker entry metadata", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, volatile(topic));
    consumer.flow(10);
    await (await createProducer(client, volatile(topic))).send("a");
    expect((await consumer.next()).entry.brokerEntryMetadata).toBeUndefined();
  });

  behaviour("delivers every message to each subscription", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const first = await subscribe(client, volatile(topic), { subscription: "a" });
    const second = await subscribe(client, volatile(topic), { subscription: "b" });
    first.flow(10);
    second.flow(10);
    await client.barrier();
    await (await createProducer(client, volatile(topic))).send("x");
    expect([await first.receiveTexts(1), await second.receiveTexts(1)]).toEqual([["x"], ["x"]]);
  });

  behaviour("rejects a second Exclusive consumer", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await subscribe(client, volatile(topic));
    expect(await subscribeError(await connectRaw(), volatile(topic))).toBe("ConsumerBusy");
  });

  behaviour("removes a subscription when its last consumer closes", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, volatile(topic));
    await consumer.close();
    await (await createProducer(client, volatile(topic))).send("lost");
    await consumer.resubscribe();
    consumer.flow(10);
    await consumer.expectNone();
  });
});

onEachBroker("protocol: broker entry metadata", (behaviour) => {
  behaviour("includes the broker timestamp and the index", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    const before = Date.now();
    await (await createProducer(client, topic)).sendAll(["a", "b"]);
    const [first, second] = await consumer.receive(2);
    expect(first?.entry.brokerEntryMetadata?.index).toBe(0);
    expect(second?.entry.brokerEntryMetadata?.index).toBe(1);
    const timestamp = Number(first?.entry.brokerEntryMetadata?.brokerTimestamp);
    expect(timestamp).toBeGreaterThanOrEqual(before - 1000);
    expect(timestamp).toBeLessThanOrEqual(Date.now() + 1000);
  });

  behaviour("counts messages and uses the last index for a batch", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(100);
    const producer = await createProducer(client, topic);
    await producer.sendBatch(["a", "b", "c"]);
    await producer.send("d");
    const indexes = (await consumer.receive(2)).map(({ entry }) => entry.brokerEntryMetadata?.index);
    expect(indexes).toEqual([2, 3]);
  });

  for (const [who, handshake] of [
    ["without the feature flag", { featureFlags: { supportsBrokerEntryMetadata: false } }],
    ["below version 18", { protocolVersion: 17 }],
  ] as const) {
    behaviour(`is omitted for a client ${who}`, async ({ connectRaw, topic }) => {
      const consumer = await subscribe(await connectRaw(handshake), topic);
      consumer.flow(10);
      await (await createProducer(await connectRaw(), topic)).send("a");
      const { entry } = await consumer.next();
      expect([entry.brokerEntryMetadata, entry.checksum === undefined]).toEqual([undefined, false]);
    });
  }
});
