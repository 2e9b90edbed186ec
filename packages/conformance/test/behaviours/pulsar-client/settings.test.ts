// @module-tag long-on-pulsar
import { Client, LogLevel, MessageId } from "@pulsewire/pulsar-client";
import { expect } from "vitest";
import { pass } from "../../../src/fault-proxy/frame-hook.ts";
import { connectClient, receiveTexts, sendTexts } from "../../../src/pulsar-client/connect-client.ts";
import { TcpProxy } from "../../../src/pulsar-client/tcp-proxy.ts";
import { subscribe } from "../../../src/raw/raw-consumer.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { numbered } from "../../../src/suite/receiving.ts";

onEachBroker("pulsar-client: options", (behaviour) => {
  behaviour("sends names, properties and subscription options to the broker", async (context) => {
    const { admin, topic } = context;
    const client = connectClient(context);
    const properties = { team: "orders" };
    await client.createProducer({ topic, producerName: "p", properties });
    const subscription = { topic, subscription: "s", consumerName: "c", properties };
    await client.subscribe({ ...subscription, subscriptionType: "Failover", replicateSubscriptionState: true });
    const startMessageId = MessageId.latest();
    await client.createReader({ topic, startMessageId, readerName: "r", subscriptionRolePrefix: "role" });
    const { publishers, subscriptions } = await admin.topics.getStats(topic);
    expect(publishers).toMatchObject([{ producerName: "p", metadata: properties }]);
    expect(subscriptions["s"]).toMatchObject({
      type: "Failover",
      isReplicated: true,
      consumers: [{ consumerName: "c", metadata: properties }],
    });
    const [reader = ""] = Object.keys(subscriptions).filter((name) => name !== "s");
    expect(reader).toMatch(/^role-reader-/u);
    expect(subscriptions[reader]).toMatchObject({
      type: "Exclusive",
      isReplicated: false,
      consumers: [{ consumerName: "r" }],
    });
  });

  behaviour("enforces sendTimeoutMs while disconnected", async (context) => {
    const proxy = new TcpProxy(context.broker.serviceUrl);
    await proxy.open();
    context.onEnd(() => proxy.close());
    const client = connectClient(context, { serviceUrl: proxy.serviceUrl });
    const producer = await client.createProducer({ topic: context.topic, sendTimeoutMs: 500 });
    await sendTexts(producer, ["x"]);
    await proxy.close();
    const start = performance.now();
    await expect(producer.send({ data: Buffer.from("y") })).rejects.toThrow("Failed to send message: TimeOut");
    expect(performance.now() - start).toBeGreaterThan(490);
  });

  behaviour("retries a stalled handshake after connectionTimeoutMs", async (context) => {
    const proxy = await context.startProxy();
    const remove = proxy.onFrame(({ type }) => {
      if (type !== "CONNECT") return pass;
      remove();
      return { kind: "drop" };
    });
    // The default connection timeout is longer than this operation timeout.
    const limits = { connectionTimeoutMs: 500, operationTimeoutSeconds: 9 };
    const client = connectClient(context, { serviceUrl: proxy.serviceUrl, ...limits });
    await sendTexts(await client.createProducer({ topic: context.topic }), ["x"]);
  });

  behaviour("redelivers after ackTimeoutMs", async (context) => {
    const { topic } = context;
    const client = connectClient(context);
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      ackTimeoutMs: 10_000,
    });
    await sendTexts(await client.createProducer({ topic }), ["x"]);
    const start = performance.now();
    expect(await receiveTexts(consumer, 1)).toEqual(["x"]);
    const again = await consumer.receive(30_000);
    expect(performance.now() - start).toBeGreaterThan(8000);
    expect(again.getRedeliveryCount()).toBe(1);
  });

  behaviour("limits the batch size and the pending messages across partitions", async (context) => {
    const topic = context.newTopic();
    await context.admin.topics.createPartitionedTopic(topic, 3);
    const client = connectClient(context, { ioThreads: 2, messageListenerThreads: 2, connectionTimeoutMs: 20_000 });
    const held = { topic, messageRoutingMode: "UseSinglePartition", batchingMaxPublishDelayMs: 3_600_000 } as const;
    const small = await client.createProducer({ ...held, batchingMaxAllowedSizeInBytes: 10 });
    const sent = sendTexts(small, ["12345678", "12345678"]);
    await small.flush();
    const entries = (await sent).map((id) => id.toString().split(",")[1]);
    expect(new Set(entries).size).toBe(2);
    const narrow = await client.createProducer({ ...held, maxPendingMessagesAcrossPartitions: 3 });
    const first = sendTexts(narrow, ["x"]);
    await expect(sendTexts(narrow, ["y"])).rejects.toThrow("Failed to send message: ProducerQueueIsFull");
    await narrow.flush();
    await first;
  });

  behaviour("divides receiverQueueSizeAcrossPartitions among the partitions", async (context) => {
    const { admin } = context;
    const topic = context.newTopic();
    await admin.topics.createPartitionedTopic(topic, 4);
    const client = connectClient(context);
    await client.subscribe({ topic, subscription: "s", receiverQueueSizeAcrossPartitions: 8 });
    const partitions = await client.getPartitionsForTopic(topic);
    expect(partitions).toHaveLength(4);
    // FLOW reaches the broker after subscribe() resolves.
    const consumers = [{ availablePermits: 2 }];
    await eventually(async () => {
      for (const partition of partitions) {
        expect(await admin.topics.getStats(partition)).toMatchObject({ subscriptions: { s: { consumers } } });
      }
    });
  });

  behaviour("stores replication clusters in the message metadata", async (context) => {
    const { topic } = context;
    const consumer = await subscribe(await context.connectRaw(), topic);
    consumer.flow(10);
    const producer = await connectClient(context).createProducer({ topic });
    const data = Buffer.from("x");
    const clusters = [{ replicationClusters: ["standalone", "elsewhere"] }, { replicationClusters: [] }];
    for (const where of [...clusters, { disableReplication: true }, {}]) await producer.send({ data, ...where });
    const stored = await consumer.receive(4);
    expect(stored.map(({ entry }) => entry.metadata.replicateTo ?? [])).toEqual([
      ["standalone", "elsewhere"],
      ["__local__"],
      ["__local__"],
      [],
    ]);
  });

  behaviour("logs statistics every statsIntervalInSeconds", async (context) => {
    const { topic } = context;
    const lines: string[] = [];
    Client.setLogHandler((level, _file, _line, message) => void (level === LogLevel.INFO && lines.push(message)));
    context.onEnd(async () => Client.setLogHandler(null));
    const client = connectClient(context, { statsIntervalInSeconds: 1 });
    const quiet = connectClient(context, { statsIntervalInSeconds: 0 });
    await quiet.createProducer({ topic, producerName: "quiet" });
    const consumer = await client.subscribe({ topic, subscription: "s", consumerName: "c" });
    await sendTexts(await client.createProducer({ topic, producerName: "p" }), numbered(3));
    await receiveTexts(consumer, 3);
    const shown = (name: string): number =>
      lines.filter((line) => line.startsWith(`statistics topic=${topic} name=${name} `)).length;
    await eventually(async () => expect(Math.min(shown("p"), shown("c"))).toBeGreaterThanOrEqual(2));
    expect(shown("quiet")).toBe(0);
  });

  behaviour("filters pattern topics by regexSubscriptionMode", async (context) => {
    const { topic } = context;
    const client = connectClient(context, { concurrentLookupRequest: 1 });
    const names = { PersistentOnly: `${topic}-p`, NonPersistentOnly: `non-${topic}-v` } as const;
    const producers = await Promise.all(Object.values(names).map((name) => client.createProducer({ topic: name })));
    for (const mode of ["PersistentOnly", "NonPersistentOnly"] as const) {
      const topicsPattern = `${mode === "PersistentOnly" ? "" : "non-"}${topic}-.*`;
      const consumer = await client.subscribe({ topicsPattern, subscription: "s", regexSubscriptionMode: mode });
      await Promise.all(producers.map((producer) => sendTexts(producer, [producer.getTopic()])));
      expect(await receiveTexts(consumer, 1)).toEqual([names[mode]]);
      await expect(consumer.receive(200)).rejects.toThrow("TimeOut");
      await consumer.close();
    }
  });

  behaviour("honours log and logLevel", async (context) => {
    const { topic } = context;
    const levels = new Set<LogLevel>();
    const log = (level: LogLevel): void => void levels.add(level);
    context.onEnd(async () => Client.setLogHandler(null));
    for (const [logLevel, expected] of [
      [undefined, []],
      [LogLevel.DEBUG, [LogLevel.DEBUG]],
      [LogLevel.ERROR, []],
    ] as const) {
      levels.clear();
      const client = connectClient(context, { log, logLevel });
      await (await client.subscribe({ topic, subscription: "s" })).close();
      await client.close();
      expect(levels).toEqual(new Set(expected));
    }
  });
});
