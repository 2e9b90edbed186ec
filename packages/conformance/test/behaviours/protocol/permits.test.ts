// @module-tag long-on-pulsar
import { SubType } from "@pulsewire/protocol";
import { expect } from "vitest";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const ten = ["0", "1", "2", "3", "4", "5", "6", "7", "8", "9"];

onEachBroker("protocol: permits", (behaviour) => {
  behaviour("delivers nothing without permits", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    await (await createProducer(client, topic)).send("x");
    await consumer.expectNone();
  });

  behaviour("delivers one message per permit", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(3);
    await (await createProducer(client, topic)).sendAll(ten);
    expect(await consumer.receiveTexts(3)).toEqual(["0", "1", "2"]);
    await consumer.expectNone();
  });

  behaviour("accumulates permits", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(2);
    consumer.flow(3);
    await (await createProducer(client, topic)).sendAll(ten);
    expect(await consumer.receiveTexts(5)).toEqual(["0", "1", "2", "3", "4"]);
    await consumer.expectNone();
  });

  for (const [name, subType] of [
    ["Exclusive", SubType.Exclusive],
    ["Shared", SubType.Shared],
  ] as const) {
    behaviour(
      `delivers a batch of ten for one permit and goes nine negative on ${name}`,
      async ({ connectRaw, topic }) => {
        const client = await connectRaw();
        const consumer = await subscribe(client, topic, { subType });
        const producer = await createProducer(client, topic);
        await producer.sendBatch(ten);
        await producer.send("next");
        consumer.flow(1);
        expect((await consumer.next()).texts).toEqual(ten);
        await consumer.expectNone();
        consumer.flow(9);
        await consumer.expectNone();
        consumer.flow(1);
        expect((await consumer.next()).texts).toEqual(["next"]);
      },
    );
  }

  behaviour("reports available permits in consumer statistics", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic, { subType: SubType.Shared, consumerName: "counted" });
    consumer.flow(10);
    await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    await consumer.receive(3);
    const { consumerId } = consumer;
    const stats = await client.ask("CONSUMER_STATS", { consumerId }, "CONSUMER_STATS_RESPONSE");
    expect(stats).toMatchObject({
      availablePermits: 7,
      unackedMessages: 3,
      consumerName: "counted",
      type: "Shared",
      blockedConsumerOnUnackedMsgs: false,
    });
  });

  behaviour("closes the connection on a FLOW with zero permits", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    (await subscribe(client, topic)).flow(0);
    await client.untilClosed();
  });

  behaviour("ignores permits for an unknown consumer", async ({ connectRaw }) => {
    const client = await connectRaw();
    client.send("FLOW", { consumerId: 4711, messagePermits: 10 });
    await client.barrier();
  });

  behaviour("resets permits on resubscribe", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    await consumer.close();
    await consumer.resubscribe();
    await (await createProducer(client, topic)).send("x");
    await consumer.expectNone();
    consumer.flow(1);
    expect((await consumer.next()).texts).toEqual(["x"]);
  });

  behaviour("divides messages among Shared consumers by their permits", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const first = await subscribe(client, topic, { subType: SubType.Shared, consumerName: "a" });
    const second = await subscribe(client, topic, { subType: SubType.Shared, consumerName: "b" });
    first.flow(2);
    second.flow(3);
    await (await createProducer(client, topic)).sendAll(ten);
    const got = [...(await first.receiveTexts(2)), ...(await second.receiveTexts(3))];
    expect(new Set(got).size).toBe(5);
    await first.expectNone();
    await second.expectNone(1);
  });

  behaviour("uses the permits of the higher-priority Shared consumer first", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const shared = { subType: SubType.Shared };
    const worse = await subscribe(client, topic, { ...shared, priorityLevel: 1, consumerName: "worse" });
    const better = await subscribe(client, topic, { ...shared, priorityLevel: 0, consumerName: "better" });
    worse.flow(100);
    better.flow(5);
    await client.barrier();
    await (await createProducer(client, topic)).sendAll(ten);
    expect(await better.receiveTexts(5)).toHaveLength(5);
    expect(await worse.receiveTexts(5)).toHaveLength(5);
    await better.expectNone();
  });
});
