// @module-tag long-on-pulsar
import { SubType } from "@pulsewire/protocol";
import { expect } from "vitest";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const { Shared, Key_Shared, Failover } = SubType;

onEachBroker("protocol: redelivery", (behaviour) => {
  behaviour("redelivers all unacknowledged messages in order on Exclusive", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    const [, b] = await consumer.receive(3);
    await consumer.ack(b === undefined ? [] : [b.id]);
    consumer.redeliver();
    expect(await consumer.receiveTexts(2)).toEqual(["a", "c"]);
  });

  behaviour("ignores the requested ids and redelivers everything on Exclusive", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    const ids = await (await createProducer(client, topic)).sendAll(["a", "b"]);
    await consumer.receive(2);
    consumer.redeliver(ids.slice(1));
    expect(await consumer.receiveTexts(2)).toEqual(["a", "b"]);
  });

  behaviour("does not count redeliveries on Exclusive", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    await (await createProducer(client, topic)).send("a");
    await consumer.next();
    consumer.redeliver();
    expect((await consumer.next()).redeliveryCount ?? 0).toBe(0);
  });

  for (const [name, subType] of [
    ["Shared", Shared],
    ["Key_Shared", Key_Shared],
  ] as const) {
    behaviour(`redelivers the requested ids and increments their count on ${name}`, async ({ connectRaw, topic }) => {
      const client = await connectRaw();
      const consumer = await subscribe(client, topic, { subType });
      consumer.flow(10);
      const producer = await createProducer(client, topic);
      const ids = [
        await producer.sendForId("a", { metadata: { partitionKey: "x" } }),
        await producer.sendForId("b", { metadata: { partitionKey: "y" } }),
      ];
      const first = await consumer.receive(2);
      expect(first.map(({ redeliveryCount }) => redeliveryCount ?? 0)).toEqual([0, 0]);
      for (const count of [1, 2]) {
        consumer.redeliver(ids.slice(1));
        const { texts, redeliveryCount } = await consumer.next();
        expect([texts, redeliveryCount]).toEqual([["b"], count]);
      }
      await consumer.expectNone();
    });
  }

  behaviour("redelivers all of a Shared consumer's messages when no ids are given", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: Shared });
    consumer.flow(10);
    await (await createProducer(client, topic)).sendAll(["a", "b"]);
    await consumer.receive(2);
    consumer.redeliver();
    const again = await consumer.receive(2);
    expect(again.map(({ texts, redeliveryCount }) => [texts, redeliveryCount])).toEqual([
      [["a"], 1],
      [["b"], 1],
    ]);
  });

  behaviour("includes the ack set of a partly acknowledged batch on Shared", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: Shared });
    consumer.flow(10);
    const id = await (await createProducer(client, topic)).sendBatch(["a", "b", "c"]);
    await consumer.next();
    await consumer.ack([{ ...id, ackSet: [0b110] }]);
    consumer.redeliver([id]);
    const { ackSet, redeliveryCount } = await consumer.next();
    expect([ackSet, redeliveryCount]).toEqual([[0b110], 1]);
  });

  behaviour("does not redeliver acknowledged messages on Shared", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: Shared });
    consumer.flow(10);
    const id = await (await createProducer(client, topic)).sendForId("a");
    await consumer.next();
    await consumer.ack([id]);
    consumer.redeliver([id]);
    await consumer.expectNone();
  });

  behaviour("does not increment the count when a Shared consumer closes", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const first = await subscribe(client, topic, { subType: Shared });
    const second = await subscribe(client, topic, { subType: Shared });
    first.flow(10);
    await (await createProducer(client, topic)).send("a");
    await first.next();
    second.flow(10);
    await first.close();
    expect((await second.next()).redeliveryCount ?? 0).toBe(0);
  });

  behaviour("resets the count when the last Shared consumer closes", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: Shared });
    consumer.flow(10);
    const id = await (await createProducer(client, topic)).sendForId("a");
    await consumer.next();
    consumer.redeliver([id]);
    expect((await consumer.next()).redeliveryCount).toBe(1);
    await consumer.close();
    await consumer.resubscribe();
    consumer.flow(10);
    expect((await consumer.next()).redeliveryCount ?? 0).toBe(0);
  });

  behaviour("requires new permits on Shared", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: Shared });
    consumer.flow(1);
    const id = await (await createProducer(client, topic)).sendForId("a");
    await consumer.next();
    consumer.redeliver([id]);
    await consumer.expectNone();
    consumer.flow(1);
    expect((await consumer.next()).texts).toEqual(["a"]);
  });

  behaviour("ignores an unknown consumer", async ({ connectRaw }) => {
    const client = await connectRaw();
    client.send("REDELIVER_UNACKNOWLEDGED_MESSAGES", { consumerId: 4711 });
    await client.barrier();
  });
});

onEachBroker("protocol: consumer epochs", (behaviour) => {
  for (const [name, subType] of [
    ["Exclusive", SubType.Exclusive],
    ["Failover", Failover],
  ] as const) {
    behaviour(
      `sends the epoch with each message and updates it on redelivery: ${name}`,
      async ({ connectRaw, topic }) => {
        const client = await connectRaw();
        const consumer = await subscribe(client, topic, { subType, consumerEpoch: 0 });
        consumer.flow(10);
        await (await createProducer(client, topic)).send("a");
        expect((await consumer.next()).consumerEpoch).toBe(0);
        consumer.redeliver([], 3);
        expect((await consumer.next()).consumerEpoch).toBe(3);
      },
    );
  }

  behaviour("never decreases the epoch", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { consumerEpoch: 5 });
    consumer.flow(10);
    const producer = await createProducer(client, topic);
    await producer.send("a");
    expect((await consumer.next()).consumerEpoch).toBe(5);
    consumer.redeliver([], 2);
    await client.barrier();
    await producer.send("b");
    const rest = await consumer.receiveRest();
    expect(new Set(rest.map(({ consumerEpoch }) => consumerEpoch))).toEqual(new Set([5]));
  });

  behaviour("omits the epoch if SUBSCRIBE had none", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    await (await createProducer(client, topic)).send("a");
    expect((await consumer.next()).consumerEpoch).toBeUndefined();
  });

  behaviour("omits the epoch on Shared", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: Shared, consumerEpoch: 0 });
    consumer.flow(10);
    await (await createProducer(client, topic)).send("a");
    expect((await consumer.next()).consumerEpoch).toBeUndefined();
  });
});
