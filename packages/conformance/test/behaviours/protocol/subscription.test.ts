// @module-tag long-on-pulsar
import { InitialPosition, KeySharedMode, SubType } from "@pulsewire/protocol";
import { expect } from "vitest";
import { errorName } from "../../../src/raw/error-name.ts";
import { sticky, subscribe, subscribeError } from "../../../src/raw/raw-consumer.ts";
import { createProducer } from "../../../src/raw/raw-producer.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const { Exclusive, Shared, Failover, Key_Shared } = SubType;

onEachBroker("protocol: subscriptions", (behaviour) => {
  behaviour("starts a new subscription at latest by default", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic);
    await producer.send("before");
    const consumer = await subscribe(client, topic);
    consumer.flow(10);
    await producer.send("after");
    expect((await consumer.next()).texts).toEqual(["after"]);
  });

  behaviour("starts a new subscription at earliest on request", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await (await createProducer(client, topic)).sendAll(["a", "b"]);
    const consumer = await subscribe(client, topic, { initialPosition: InitialPosition.Earliest });
    consumer.flow(10);
    expect(await consumer.receiveTexts(2)).toEqual(["a", "b"]);
  });

  behaviour("ignores the initial position for an existing subscription", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic);
    const first = await subscribe(client, topic);
    await first.ack([await producer.sendForId("a")]);
    await first.close();
    await producer.send("b");
    const again = await subscribe(client, topic, { initialPosition: InitialPosition.Earliest });
    again.flow(10);
    expect(await again.receiveTexts(1)).toEqual(["b"]);
    await again.expectNone();
  });

  behaviour("rejects a missing topic when forceTopicCreation is false", async ({ connectRaw, topic }) => {
    const refused = subscribeError(await connectRaw(), topic, { forceTopicCreation: false });
    expect(await refused).toBe("TopicNotFound");
  });

  behaviour("accepts a repeated SUBSCRIBE with the same id", async ({ connectRaw, topic }) => {
    const consumer = await subscribe(await connectRaw(), topic);
    await consumer.resubscribe();
  });

  behaviour("pings the first Exclusive consumer before rejecting a second", async (context) => {
    const holder = await context.connectRaw();
    holder.answersPings = false;
    await subscribe(holder, context.topic);
    const refused = subscribeError(await context.connectRaw(), context.topic);
    await holder.expect("PING");
    holder.send("PONG", {});
    expect(await refused).toBe("ConsumerBusy");
  });

  behaviour("releases an Exclusive subscription when its consumer closes", async ({ connectRaw, topic }) => {
    await (await subscribe(await connectRaw(), topic)).close();
    await subscribe(await connectRaw(), topic);
  });

  behaviour("releases an Exclusive subscription when its connection closes", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await subscribe(client, topic);
    await client.close();
    await subscribe(await connectRaw(), topic);
  });

  for (const [first, second] of [
    ["Exclusive", "Shared"],
    ["Shared", "Exclusive"],
    ["Shared", "Failover"],
    ["Failover", "Key_Shared"],
    ["Key_Shared", "Shared"],
  ] as const) {
    behaviour(`rejects type ${second} while the subscription is ${first}`, async ({ connectRaw, topic }) => {
      const client = await connectRaw();
      await subscribe(client, topic, { subType: SubType[first] });
      expect(await subscribeError(await connectRaw(), topic, { subType: SubType[second] })).toBe("ConsumerBusy");
    });
  }

  behaviour("allows a type change when there are no consumers", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    for (const subType of [Exclusive, Shared, Failover, Key_Shared]) {
      await (await subscribe(client, topic, { subType })).close();
    }
  });

  for (const [name, subType] of [
    ["Shared", Shared],
    ["Key_Shared", Key_Shared],
  ] as const) {
    behaviour(`rejects readCompacted on ${name}`, async ({ connectRaw, topic }) => {
      const refused = subscribeError(await connectRaw(), topic, { subType, readCompacted: true });
      expect(await refused).toBe("NotAllowedError");
    });
  }

  behaviour("rejects sticky mode without ranges", async ({ connectRaw, topic }) => {
    const keySharedMeta = { keySharedMode: KeySharedMode.STICKY };
    const refused = subscribeError(await connectRaw(), topic, { subType: Key_Shared, keySharedMeta });
    expect(await refused).toBe("ConsumerAssignError");
  });

  behaviour("rejects overlapping sticky ranges", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await subscribe(client, topic, sticky(0, 99));
    expect(await subscribeError(client, topic, sticky(99, 200))).toBe("ConsumerAssignError");
    await subscribe(client, topic, sticky(100, 200));
  });

  behaviour("rejects a mix of sticky and auto-split consumers", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    await subscribe(client, topic, { subType: Key_Shared });
    const keySharedMeta = { keySharedMode: KeySharedMode.STICKY, hashRanges: [{ start: 0, end: 10 }] };
    expect(await subscribeError(client, topic, { subType: Key_Shared, keySharedMeta })).toBe("ConsumerBusy");
  });

  behaviour("accepts CLOSE_CONSUMER for an unknown consumer", async ({ connectRaw }) => {
    await (await connectRaw()).ask("CLOSE_CONSUMER", { consumerId: 4711 }, "SUCCESS");
  });

  behaviour("redelivers a closed Shared consumer's messages to the others", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const first = await subscribe(client, topic, { subType: Shared, consumerName: "a" });
    first.flow(10);
    await (await createProducer(client, topic)).sendAll(["a", "b", "c"]);
    await first.receive(3);
    const second = await subscribe(client, topic, { subType: Shared, consumerName: "b" });
    second.flow(10);
    await first.close();
    expect((await second.receiveTexts(3)).toSorted()).toEqual(["a", "b", "c"]);
  });

  behaviour("closes consumers and producers with request id -1 on unload", async (context) => {
    const { connectRaw, topic, admin } = context;
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const producer = await createProducer(client, topic);
    await admin.topics.unload(topic);
    const consumerClosed = (await client.expect("CLOSE_CONSUMER")).body;
    const producerClosed = (await client.expect("CLOSE_PRODUCER")).body;
    expect([consumerClosed.consumerId, consumerClosed.requestId]).toEqual([consumer.consumerId, -1]);
    expect([producerClosed.producerId, producerClosed.requestId]).toEqual([producer.producerId, -1]);
  });

  behaviour("silently drops a SEND after an unload", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    const producer = await createProducer(client, topic);
    await admin.topics.unload(topic);
    await client.expect("CLOSE_PRODUCER");
    producer.write("lost");
    await client.barrier();
    await client.expectNone("SEND_RECEIPT");
    expect(client.isClosed).toBe(false);
  });

  behaviour("disconnects a client below version 5 on unload", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw({ protocolVersion: 4 });
    await createProducer(client, topic);
    await admin.topics.unload(topic);
    await client.untilClosed();
  });
});

onEachBroker("protocol: unsubscribing", (behaviour) => {
  behaviour("removes the subscription", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    const { consumerId } = await subscribe(client, topic);
    await client.ask("UNSUBSCRIBE", { consumerId }, "SUCCESS");
    expect(await admin.topics.getSubscriptions(topic)).toEqual([]);
  });

  behaviour("discards the backlog", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    const producer = await createProducer(client, topic);
    await producer.send("a");
    await client.ask("UNSUBSCRIBE", { consumerId: consumer.consumerId }, "SUCCESS");
    const again = await subscribe(client, topic);
    again.flow(10);
    await again.expectNone();
  });

  behaviour("fails while another consumer is connected", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const { consumerId } = await subscribe(client, topic, { subType: Shared });
    await subscribe(client, topic, { subType: Shared });
    expect(await errorName(client.request("UNSUBSCRIBE", { consumerId }))).toBe("MetadataError");
  });

  behaviour("closes the other consumers when forced", async ({ connectRaw, topic, admin }) => {
    const client = await connectRaw();
    const { consumerId } = await subscribe(client, topic, { subType: Shared });
    const other = await connectRaw();
    const cut = await subscribe(other, topic, { subType: Shared });
    await client.ask("UNSUBSCRIBE", { consumerId, force: true }, "SUCCESS");
    expect((await other.expect("CLOSE_CONSUMER")).body.consumerId).toBe(cut.consumerId);
    expect(await admin.topics.getSubscriptions(topic)).toEqual([]);
  });

  behaviour("rejects an unknown consumer", async ({ connectRaw }) => {
    const client = await connectRaw();
    expect(await errorName(client.request("UNSUBSCRIBE", { consumerId: 4711 }))).toBe("MetadataError");
  });
});
