// @module-tag long-on-pulsar
import { namespacePath } from "@pulsewire/admin";
import { afterAll, expect } from "vitest";
import { startFaultProxy } from "../../../src/fault-proxy/fault-proxy.ts";
import { subscribe, subscribeError } from "../../../src/raw/raw-consumer.ts";
import { createProducer, producerError } from "../../../src/raw/raw-producer.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { onOwnBroker } from "../../../src/suite/on-each-broker.ts";
import { namedListener } from "../pulsar-client/named-listener.ts";

// Retargeted to the broker once it has started.
const outside = await startFaultProxy({ target: "pulsar://127.0.0.1:1" });
afterAll(() => outside.close());

const settings = {
  config: {
    keepAliveIntervalSeconds: 1,
    backlogQuotaCheckIntervalInSeconds: 1,
    exposingBrokerEntryMetadataToClientEnabled: false,
    maxMessageSize: 100_000,
  },
  advertisedListeners: { outside: outside.serviceUrl },
};

onOwnBroker("a broker with custom settings", settings, (behaviour) => {
  behaviour("reports its maximum message size", async ({ connectRaw }) => {
    expect((await connectRaw()).connected?.maxMessageSize).toBe(100_000);
  });

  behaviour("disconnects a client that does not respond to PING", async ({ connectRaw }) => {
    const client = await connectRaw();
    client.answersPings = false;
    await client.expect("PING");
    await client.untilClosed();
  });

  behaviour("keeps a client that responds to PING", async ({ connectRaw }) => {
    const client = await connectRaw();
    for (let ping = 0; ping < 3; ping++) await client.expect("PING");
    expect(client.isClosed).toBe(false);
  });

  behaviour("disconnects a client when the handshake times out", async ({ openRaw }) => {
    await (await openRaw()).untilClosed();
  });

  behaviour("does not expose broker entry metadata", async ({ connectRaw, topic }) => {
    const client = await connectRaw();
    const consumer = await subscribe(client, topic);
    consumer.flow(1);
    await (await createProducer(client, topic)).send("x");
    expect((await consumer.next()).entry.brokerEntryMetadata).toBeUndefined();
  });

  behaviour(
    "rejects producers when the backlog quota is exceeded",
    async ({ connectRaw, newTopic, admin, namespace }) => {
      const quota = { limitSize: 2000, limitTime: -1, policy: "producer_exception" } as const;
      await admin.namespaces.setBacklogQuota(namespace, quota);
      const topic = newTopic(namespace);
      const client = await connectRaw();
      await subscribe(client, topic);
      const producer = await createProducer(client, topic);
      // One message, because the broker closes the producer as soon as it notices the backlog.
      await producer.send(Buffer.alloc(5000));
      await eventually(async () => {
        const refused = producerError(client, topic);
        expect(await refused).toBe("ProducerBlockedQuotaExceededException");
      });
    },
  );

  behaviour(
    "evicts the oldest messages with consumer_backlog_eviction",
    async ({ connectRaw, newTopic, admin, namespace }) => {
      const quota = { limitSize: 2000, limitTime: -1, policy: "consumer_backlog_eviction" } as const;
      await admin.namespaces.setBacklogQuota(namespace, quota);
      const topic = newTopic(namespace);
      const client = await connectRaw();
      await subscribe(client, topic);
      const producer = await createProducer(client, topic);
      for (let sent = 0; sent < 5; sent++) await producer.send(Buffer.alloc(1000));
      await eventually(async () => {
        const { subscriptions } = await admin.topics.getStats(topic);
        expect(subscriptions["s"]?.msgBacklog).toBeLessThan(5);
      });
    },
  );

  behaviour("enforces the producer and consumer limits", async ({ connectRaw, newTopic, admin, namespace }) => {
    await admin.request("POST", `${namespacePath(namespace)}/maxProducersPerTopic`, { body: 1 });
    await admin.request("POST", `${namespacePath(namespace)}/maxConsumersPerTopic`, { body: 1 });
    const topic = newTopic(namespace);
    const client = await connectRaw();
    await createProducer(client, topic);
    await subscribe(client, topic);
    expect(await producerError(client, topic)).toBe("ProducerBusy");
    expect(await subscribeError(client, topic, { subscription: "other" })).toBe("ConsumerBusy");
  });

  behaviour(
    "does not create topics when auto-creation is off",
    async ({ connect, connectRaw, newTopic, admin, namespace }) => {
      await admin.request("POST", `${namespacePath(namespace)}/autoTopicCreation`, {
        body: { allowAutoTopicCreation: false },
      });
      expect(await producerError(await connectRaw(), newTopic(namespace))).toBe("TopicNotFound");
      const client = connect();
      for (const topic of [newTopic(namespace), `${newTopic(namespace)}-partition-0`]) {
        await expect(client.getPartitionsForTopic(topic)).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
      }
    },
  );

  // Runs last because a freshly started broker can be slow to deliver its first message.
  namedListener(behaviour, outside);
});
