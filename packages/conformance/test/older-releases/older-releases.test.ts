import { readFileSync } from "node:fs";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema } from "@pulsewire/client";
import { afterAll, describe, expect, it } from "vitest";
import { startFaultProxy } from "../../src/fault-proxy/fault-proxy.ts";
import { numbered, read, readAvailable, receive, subscribe, texts } from "../../src/suite/receiving.ts";
import { createBatchProducer, publish, sendBatch } from "../../src/suite/sending.ts";
import { RELEASES, type Release } from "./releases.ts";
import { simulate } from "./simulate.ts";

const broker = await EmbeddedBroker.start({ config: { activeConsumerFailoverDelayMs: 0 } });
afterAll(() => broker.close());

const FLOWS: Record<string, (client: PulsarClient, topic: string, release: Release) => Promise<void>> = {
  "produces with a schema, keys and compression": async (client, topic) => {
    const consumer = await client.subscribe({ topic, subscription: "s", schema: Schema.autoConsume });
    for (const batchingEnabled of [true, false]) {
      const options = { topic, batchingEnabled, initialSubscriptionName: "first", properties: { a: "b" } };
      const producer = await client.createProducer({ ...options, schema: Schema.string, compressionType: "LZ4" });
      await Promise.all(
        numbered(2).map((value) => producer.send({ value, key: "k", eventTime: 1, properties: { a: "b" } })),
      );
    }
    expect(texts(await receive(consumer, 4))).toEqual([...numbered(2), ...numbered(2)]);
  },

  "rejects an access mode that the broker would ignore": async (client, topic, { protocolVersion, featureFlags }) => {
    const create = (accessMode: "Exclusive" | "ExclusiveWithFencing") =>
      client.createProducer({ topic, accessMode }).then(
        (producer) => producer.close(),
        (error: { code: string }) => error.code,
      );
    expect(await create("Exclusive")).toBe(protocolVersion < 17 ? "NOT_SUPPORTED" : undefined);
    expect(await create("ExclusiveWithFencing")).toBe(featureFlags === undefined ? "NOT_SUPPORTED" : undefined);
  },

  "consumes, redelivers and unsubscribes": async (client, topic) => {
    const options = { negativeAckRedeliveryDelayMs: 0, ackReceiptEnabled: true, subscriptionProperties: { a: "b" } };
    await publish(client, topic, ["a"]);
    for (const subscriptionType of ["Exclusive", "Failover", "Shared", "Key_Shared"]) {
      const consumer = await subscribe(client, topic, { ...options, subscriptionType, acknowledgmentGroupTimeMs: 0 });
      consumer.negativeAcknowledge(await receive(consumer, 1));
      const again = await receive(consumer, 1);
      expect(texts(again)).toEqual(["a"]);
      await consumer.acknowledge(again);
      expect(await consumer.getBrokerConsumerStats()).toHaveLength(1);
      await consumer.unsubscribe();
    }
  },

  "keeps the unacknowledged part of a batch": async (client, topic, { protocolVersion }) => {
    const producer = await createBatchProducer(client, topic);
    await sendBatch(producer, ["a", "b"]);
    await sendBatch(producer, ["c", "d"]);
    for (const subscription of ["individual", "cumulative"]) {
      const consumer = await subscribe(client, topic, { subscription, acknowledgmentGroupTimeMs: 0 });
      const messages = (await receive(consumer, 4)).slice(0, 3);
      for (const message of messages) {
        if (subscription === "individual") await consumer.acknowledge(message);
        else if (message === messages.at(-1)) await consumer.acknowledgeCumulative(message);
      }
      await consumer.close();
      const rest = protocolVersion < 17 ? ["c", "d"] : ["d"];
      expect(texts(await receive(await subscribe(client, topic, { subscription }), rest.length))).toEqual(rest);
    }
  },

  "reads, and seeks into a batch": async (client, topic) => {
    const [, , third = "earliest" as const] = await sendBatch(await createBatchProducer(client, topic), numbered(4));
    const options = { topic, startMessageIdInclusive: true, keyHashRanges: [{ start: 0, end: 65_535 }] };
    const reader = await client.createReader({ ...options, startMessageId: third });
    expect(texts(await readAvailable(reader))).toEqual(numbered(2, 2));
    await reader.seek("earliest");
    expect(texts(await readAvailable(reader))).toEqual(numbered(4));
    await reader.seek(third);
    expect(texts(await readAvailable(reader))).toEqual(numbered(2, 2));
  },

  "reads a backlog after a seek by time": async (client, topic) => {
    await publish(client, topic, numbered(2));
    const reader = await client.createReader({ topic, startTimestamp: 1 });
    expect(texts(await read(reader, 2))).toEqual(numbered(2));
  },

  "discovers the topics of a pattern": async (client, topic) => {
    await publish(client, `${topic}-other`, ["other"]);
    await publish(client, `${topic}-1`, ["a"]);
    const consumer = await client.subscribe({
      topicsPattern: `${topic}-\\d`,
      subscription: "s",
      subscriptionInitialPosition: "Earliest",
      patternAutoDiscoveryPeriodMs: 1000,
    });
    await publish(client, `${topic}-2`, ["b"]);
    expect(texts(await receive(consumer, 2)).sort()).toEqual(["a", "b"]);
    expect([...consumer.topics.keys()].sort()).toEqual([`${topic}-1`, `${topic}-2`]);
  },
};

let topics = 0;

describe.concurrent.each(RELEASES)("a client of a simulated Pulsar $version", (release) => {
  it.concurrent.for(Object.entries(FLOWS))("%s", async ([, flow], { onTestFinished }) => {
    const proxy = await startFaultProxy({ target: broker.serviceUrl });
    const unknown = new Set<string>();
    proxy.onFrame(simulate(release, unknown));
    const client = new PulsarClient({ serviceUrl: proxy.serviceUrl, lookupProperties: { a: "b" } });
    onTestFinished(() => client.close().then(() => proxy.close()));
    await flow(client, `persistent://public/default/t${topics++}`, release);
    await client.close();
    expect([...unknown], "unknown commands and fields").toEqual([]);
  });

  it("is listed in the docs", () => {
    const docs = readFileSync(new URL("../../../../docs/reference/brokers.md", import.meta.url), "utf8");
    expect(/^For (.*), only the protocol is simulated/mu.exec(docs)?.[1]?.split(/, | and /u)).toContain(
      release.version,
    );
  });
});
