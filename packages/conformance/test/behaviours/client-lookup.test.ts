import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, sendAll, texts } from "../../src/suite/receiving.ts";

onEachBroker("HTTP lookup", (behaviour) => {
  behaviour("resolves a topic", async ({ broker, connect, topic }) => {
    const client = connect({ serviceUrl: broker.adminUrl });
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic });
    await sendAll(producer, numbered(100));
    expect(texts(await receive(consumer, 100))).toEqual(numbered(100));
  });

  behaviour(
    "resolves a partitioned topic and a name that needs URL encoding",
    async ({ admin, broker, connect, topic }) => {
      const odd = `${topic}%25 ä?`;
      await admin.topics.createPartitionedTopic(topic, 3);
      const client = connect({ serviceUrl: broker.adminUrl });
      expect(await client.getPartitionsForTopic(topic)).toEqual(
        [0, 1, 2].map((index) => `${topic}-partition-${index}`),
      );
      for (const name of [topic, odd]) {
        const consumer = await client.subscribe({ topic: name, subscription: "s" });
        const producer = await client.createProducer({ topic: name });
        await sendAll(producer, numbered(30));
        expect(texts(await receive(consumer, 30)).sort()).toEqual(numbered(30).sort());
      }
    },
  );

  behaviour("finds the topics that match a pattern", async ({ broker, connect, topic }) => {
    const client = connect({ serviceUrl: broker.adminUrl });
    const producers = await Promise.all([1, 2].map((n) => client.createProducer({ topic: `${topic}-${n}` })));
    const consumer = await client.subscribe({
      topicsPattern: new RegExp(`${topic}-.*`),
      subscription: "s",
      subscriptionInitialPosition: "Earliest",
    });
    for (const producer of producers) await sendAll(producer, ["x"]);
    expect(texts(await receive(consumer, 2))).toEqual(["x", "x"]);
  });

  behaviour("reports a missing namespace", async ({ broker, connect }) => {
    const client = connect({ serviceUrl: broker.adminUrl, operationTimeoutMs: 2000 });
    const creating = client.createProducer({ topic: "persistent://public/no-such-namespace/t" });
    await expect(creating).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
  });
});

onEachBroker("an unknown listener", (behaviour) => {
  behaviour("is named in the error of both binary and HTTP lookups", async ({ broker, connect, topic }) => {
    for (const serviceUrl of [broker.serviceUrl, broker.adminUrl]) {
      const client = connect({ serviceUrl, listenerName: "no-such-listener", operationTimeoutMs: 1000 });
      const refused = client.createProducer({ topic });
      await expect(refused).rejects.toMatchObject({ message: expect.stringContaining("no-such-listener") });
    }
  });
});

onEachBroker("an idle connection", (behaviour) => {
  behaviour("is closed once unused and reopened on demand", async ({ connect, topic }) => {
    const client = connect({ connectionMaxIdleMs: 300 });
    const ends: string[] = [];
    const released = new Promise<void>((resolve) => {
      client.on("disconnected", ({ error }) => {
        ends.push(error.message);
        resolve();
      });
    });
    const producer = await client.createProducer({ topic });
    await sendAll(producer, numbered(10));
    await new Promise((resolve) => setTimeout(resolve, 1500));
    // The producer keeps its original connection open.
    await sendAll(producer, numbered(10));
    await producer.close();
    await released;
    expect(ends[0]).toContain("the connection was idle");
    const again = await client.createProducer({ topic });
    await sendAll(again, numbered(10));
  });
});

onEachBroker("updateServiceUrl", (behaviour) => {
  behaviour(
    "switches URLs of the same cluster under load without losing messages",
    async ({ broker, connect, topic }) => {
      const client = connect();
      const producer = await client.createProducer({ topic, sendTimeoutMs: 0 });
      const consumer = await client.subscribe({ topic, subscription: "s" });
      const sends: Promise<unknown>[] = [];
      for (const [index, value] of numbered(500).entries()) {
        sends.push(producer.send({ value: Buffer.from(value) }));
        if (index % 100 === 50) client.updateServiceUrl(index % 200 === 50 ? broker.adminUrl : broker.serviceUrl);
        if (index % 10 === 0) await new Promise((resolve) => setTimeout(resolve, 1));
      }
      await Promise.all(sends);
      const values = new Set<string>();
      while (values.size < 500) {
        const message = await consumer.receive();
        values.add(message.data.toString());
        await consumer.acknowledge(message);
      }
      expect([...values]).toEqual(numbered(500));
    },
  );
});
