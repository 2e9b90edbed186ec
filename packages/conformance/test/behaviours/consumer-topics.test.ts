import { MessageId } from "@pulsewire/client";
import { expect } from "vitest";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, receiveRest, texts } from "../../src/suite/receiving.ts";
import { publish } from "../../src/suite/sending.ts";

const earliest = { subscription: "s", subscriptionInitialPosition: "Earliest" } as const;

onEachBroker("a multi-topic consumer", (behaviour) => {
  behaviour(
    "receives from plain, partitioned and non-persistent topics and reports each message's topic",
    async (context) => {
      const { connect, newTopic, admin } = context;
      const client = connect();
      const [plain, partitioned] = [newTopic(), newTopic()];
      const volatile = newTopic().replace("persistent://", "non-persistent://");
      await admin.topics.createPartitionedTopic(partitioned, 2);
      const consumer = await client.subscribe({ topics: [plain, partitioned, volatile], ...earliest });
      expect([...consumer.topics.keys()].sort()).toEqual([plain, partitioned, volatile].sort());
      for (const topic of [plain, partitioned, volatile]) await publish(client, topic, [`${topic}#0`, `${topic}#1`]);
      const messages = await receive(consumer, 6);
      for (const message of messages) {
        const [topic] = message.data.toString().split("#");
        expect(message.topic.replace(/-partition-\d$/, "")).toBe(topic);
        expect(message.messageId.topic).toBe(message.topic);
      }
      for (const topic of [plain, partitioned]) expect(await admin.topics.getSubscriptions(topic)).toEqual(["s"]);
    },
  );

  behaviour("disconnects from every topic when one subscribe fails", async ({ connect, newTopic }) => {
    const client = connect();
    const [free, taken] = [newTopic(), newTopic()];
    await client.subscribe({ topic: taken, subscription: "s" });
    await expect(client.subscribe({ topics: [free, taken], subscription: "s" })).rejects.toMatchObject({
      code: "CONSUMER_BUSY",
      topic: taken,
    });
    await client.subscribe({ topic: free, subscription: "s" });
  });

  behaviour("applies individual and cumulative acknowledgements only to the message's topic", async (context) => {
    const { connect, newTopic } = context;
    const client = connect();
    const topics = [newTopic(), newTopic()];
    const first = await client.subscribe({ topics, ...earliest });
    for (const topic of topics) await publish(client, topic, numbered(6));
    const messages = await receive(first, 12);
    const [ofA, ofB] = topics.map((topic) => messages.filter((message) => message.topic === topic));
    const fourth = ofA?.[3];
    const third = ofB?.[2];
    if (fourth === undefined || third === undefined) throw new Error("expected six messages per topic");
    await first.acknowledgeCumulative(fourth);
    await first.acknowledge(MessageId.fromBytes(third.messageId.toBytes()).withTopic(third.topic));
    await expect(first.acknowledge(MessageId.fromBytes(third.messageId.toBytes()))).rejects.toMatchObject({
      code: "INVALID_MESSAGE",
    });
    await first.close();
    const second = await client.subscribe({ topics, ...earliest });
    const again = await receive(second, 7);
    expect(texts(again.filter(({ topic }) => topic === topics[0]))).toEqual(numbered(2, 4));
    expect(texts(again.filter(({ topic }) => topic === topics[1]))).toEqual(["m-0", "m-1", "m-3", "m-4", "m-5"]);
    expect(texts(await receiveRest(second))).toEqual([]);
  });

  behaviour("redelivers after a negative acknowledgement and on request", async ({ connect, newTopic }) => {
    const client = connect();
    const topics = [newTopic(), newTopic()];
    const consumer = await client.subscribe({
      topics,
      ...earliest,
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 100,
    });
    for (const topic of topics) await publish(client, topic, [topic]);
    const messages = await receive(consumer, 2);
    consumer.negativeAcknowledge(messages);
    const again = await receive(consumer, 2);
    expect(again.map(({ topic }) => topic).sort()).toEqual([...topics].sort());
    expect(again.map(({ redeliveryCount }) => redeliveryCount)).toEqual([1, 1]);
    consumer.redeliverUnacknowledgedMessages();
    await consumer.acknowledge(await receive(consumer, 2));
  });

  behaviour(
    "seeks one topic by id, all topics by time and selected topics by function",
    async ({ connect, newTopic }) => {
      const client = connect();
      const [a, b] = [newTopic(), newTopic()];
      const consumer = await client.subscribe({ topics: [a, b], ...earliest });
      for (const topic of [a, b]) await publish(client, topic, numbered(4));
      const messages = await receive(consumer, 8);
      await consumer.acknowledge(messages);
      const second = messages.filter(({ topic }) => topic === a)[1];
      if (second === undefined) throw new Error("expected four messages per topic");
      await consumer.seek(second.messageId);
      const afterId = await receive(consumer, 2);
      expect(afterId.map(({ topic }) => topic)).toEqual([a, a]);
      expect(texts(afterId)).toEqual(numbered(2, 2));
      await consumer.seek({ timestamp: 1 });
      expect(await receive(consumer, 8)).toHaveLength(8);
      await consumer.seek((topic) => (topic === b ? MessageId.earliest : undefined));
      expect((await receive(consumer, 4)).map(({ topic }) => topic)).toEqual([b, b, b, b]);
      expect(texts(await receiveRest(consumer))).toEqual([]);
    },
  );

  behaviour("requests no messages while paused", async ({ connect, newTopic }) => {
    const client = connect();
    const topics = [newTopic(), newTopic()];
    const consumer = await client.subscribe({ topics, ...earliest, startPaused: true });
    for (const topic of topics) await publish(client, topic, [topic]);
    expect(texts(await receiveRest(consumer))).toEqual([]);
    consumer.resume();
    expect(texts(await receive(consumer, 2)).sort()).toEqual([...topics].sort());
  });

  behaviour("adds and removes topics at runtime", async ({ connect, newTopic, admin }) => {
    const client = connect();
    const [a, b] = [newTopic(), newTopic()];
    await admin.topics.createPartitionedTopic(b, 2);
    const consumer = await client.subscribe({ topics: [a], ...earliest });
    await consumer.addTopic(b);
    await publish(client, b, numbered(4));
    await consumer.acknowledge(await receive(consumer, 4));
    await consumer.removeTopic(b, { unsubscribe: true });
    expect(await admin.topics.getSubscriptions(b)).toEqual([]);
    await publish(client, b, ["unheard"]);
    await publish(client, a, ["heard"]);
    expect(texts(await receive(consumer, 1))).toEqual(["heard"]);
    expect(texts(await receiveRest(consumer))).toEqual([]);
  });

  behaviour("unsubscribes from every topic", async ({ connect, newTopic, admin }) => {
    const client = connect();
    const topics = [newTopic(), newTopic()];
    const consumer = await client.subscribe({ topics, subscription: "s" });
    await consumer.unsubscribe();
    for (const topic of topics) expect(await admin.topics.getSubscriptions(topic)).toEqual([]);
    expect(consumer.state).toBe("closed");
  });

  behaviour("continues after a topic is unloaded", async ({ connect, newTopic, admin }) => {
    const client = connect();
    const topics = [newTopic(), newTopic()];
    // An acknowledgement that is still on its way during the unload would be lost.
    const consumer = await client.subscribe({ topics, ...earliest, ackReceiptEnabled: true });
    for (const topic of topics) await publish(client, topic, ["before"]);
    await consumer.acknowledge(await receive(consumer, 2));
    // Apache Pulsar confirms a subscription's first acknowledgement before it has a ledger to store it in.
    await eventually(async () => {
      expect((await admin.topics.getInternalStats(topics[0] ?? "")).cursors["s"]).not.toMatchObject({
        state: "SwitchingLedger",
      });
    });
    await admin.topics.unload(topics[0] ?? "");
    for (const topic of topics) await publish(client, topic, ["after"]);
    expect(texts(await receive(consumer, 2))).toEqual(["after", "after"]);
    await eventually(async () => expect(consumer.state).toBe("ready"));
  });
});
