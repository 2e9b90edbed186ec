// @module-tag long
import { encodeCommand, SubType, TopicName } from "@pulsewire/protocol";
import { describe, expect, it, onTestFinished } from "vitest";
import type { RawClient } from "../server/raw-client.ts";
import { Bystander, connectTo, nextOf, openConsumer, openProducer, sendFrame } from "./bystander.ts";
import { startWatched, usedBytes } from "./watched-broker.ts";

const TIMEOUT_MS = 120_000;
const MIB = 1024 * 1024;
const topicOf = (name: string): string => TopicName.parse(name).toString();

/** Writes with backpressure. */
async function write(client: RawClient, bytes: Buffer): Promise<void> {
  if (!client.socket.write(bytes)) await new Promise((resolve) => client.socket.once("drain", resolve));
}

async function receipts(client: RawClient, count: number): Promise<void> {
  for (let i = 0; i < count; i++) expect((await nextOf(client)).type).toBe("SEND_RECEIPT");
}

describe("memory", () => {
  it("stays bounded when a consumer does not read a 200 MB backlog", { timeout: TIMEOUT_MS }, async () => {
    const { broker, expectNoErrors } = await startWatched();
    const topic = topicOf("big");
    const stalled = await connectTo(broker.serviceUrl);
    await openConsumer(stalled, topic);
    stalled.socket.pause();
    stalled.send("FLOW", { consumerId: 1, messagePermits: 1_000_000 });
    const producer = await connectTo(broker.serviceUrl);
    await openProducer(producer, topic);
    const bystander = await Bystander.start(broker.serviceUrl, topicOf("bystander"));
    const before = usedBytes();
    const payload = Buffer.alloc(MIB);
    for (let i = 0; i < 200; i++) {
      await write(producer, sendFrame(i, payload));
      await receipts(producer, 1);
      if (i % 20 === 0) await bystander.exchange(2);
    }
    const { sizeBytes, entryCount } = broker.topics.get("big");
    expect(entryCount).toBe(200);
    expect(usedBytes() - before - sizeBytes).toBeLessThan(40 * MIB);
    expect(broker.connections).toHaveLength(4);
    expectNoErrors();
    stalled.end();
    bystander.end();
    producer.end();
  });

  it("stays bounded when a producer does not read its receipts", { timeout: TIMEOUT_MS }, async () => {
    const { broker, expectNoErrors } = await startWatched({ maxMemoryBytes: 16 * MIB });
    const flooding = await connectTo(broker.serviceUrl);
    await openProducer(flooding, topicOf("flood"));
    flooding.socket.pause();
    const bystander = await Bystander.start(broker.serviceUrl, topicOf("bystander"));
    await bystander.exchange(1);
    const before = usedBytes();
    let isStuck = false;
    let sent = 0;
    while (!isStuck) {
      const frames = Buffer.concat(Array.from({ length: 2000 }, () => sendFrame(sent++, Buffer.alloc(1))));
      if (flooding.socket.write(frames)) continue;
      const drained = new Promise<boolean>((resolve) => flooding.socket.once("drain", () => resolve(true)));
      // If the socket does not drain during 100 round trips, the broker has stopped reading it.
      const served = (async (): Promise<boolean> => {
        for (let i = 0; i < 20; i++) await bystander.exchange(5);
        return false;
      })();
      const isRead = await Promise.race([drained, served]);
      await served.catch(() => {});
      isStuck = !isRead;
      expect(usedBytes() - before).toBeLessThan(100 * MIB);
    }
    expectNoErrors();
    flooding.end();
    bystander.end();
  });

  it("is not allocated for the declared size of an incomplete frame", { timeout: TIMEOUT_MS }, async () => {
    const { broker, expectNoErrors } = await startWatched();
    const bystander = await Bystander.start(broker.serviceUrl, topicOf("bystander"));
    const clients: RawClient[] = [];
    onTestFinished(() => {
      for (const client of clients) client.end();
    });
    const announcement = Buffer.alloc(100);
    announcement.writeUInt32BE(5 * MIB, 0);
    announcement.writeUInt32BE(5 * MIB - 4, 4);
    const before = usedBytes();
    for (let i = 0; i < 1000; i++) {
      const client = await connectTo(broker.serviceUrl);
      clients.push(client);
      client.sendBytes(announcement);
    }
    await bystander.exchange(5);
    expect(usedBytes() - before).toBeLessThan(200 * MIB);
    for (const client of clients) client.end();
    await expect.poll(() => broker.connections.length, { timeout: 30_000 }).toBe(2);
    expectNoErrors();
    bystander.end();
  });

  it("handles acknowledgements of every second message of 60,000 in reverse order", {
    timeout: TIMEOUT_MS,
  }, async () => {
    const { broker, expectNoErrors } = await startWatched();
    const topic = topicOf("holes");
    const consumer = await connectTo(broker.serviceUrl);
    await openConsumer(consumer, topic, "s", SubType.Shared);
    const producer = await connectTo(broker.serviceUrl);
    await openProducer(producer, topic);
    const count = 60_000;
    for (let i = 0; i < count; i += 5000) {
      const frames = Array.from({ length: 5000 }, (_, j) => sendFrame(i + j, Buffer.alloc(1)));
      await write(producer, Buffer.concat(frames));
      await receipts(producer, 5000);
    }
    const { ledgerId } = (await broker.topics.get(topic).lastMessageId()) ?? {};
    if (ledgerId === undefined) throw new Error("nothing was stored");
    const acknowledge = (entries: readonly number[]): void => {
      for (let i = 0; i < entries.length; i += 1000) {
        const messageId = entries.slice(i, i + 1000).map((entryId) => ({ ledgerId: Number(ledgerId), entryId }));
        consumer.sendBytes(encodeCommand("ACK", { consumerId: 1, ackType: 0, messageId }));
      }
    };
    const odd = Array.from({ length: count / 2 }, (_, i) => 2 * i + 1);
    acknowledge(odd.toReversed());
    await consumer.settled();
    expect(broker.topics.get(topic).subscription("s").backlog).toBe(count / 2);
    acknowledge(odd.map((entryId) => entryId - 1));
    await consumer.settled();
    expect(broker.topics.get(topic).subscription("s").backlog).toBe(0);
    expectNoErrors();
    consumer.end();
    producer.end();
  });

  it("is released for the producers and watchers of disconnected clients", {
    timeout: TIMEOUT_MS,
  }, async () => {
    const { broker, expectNoErrors } = await startWatched({ config: { deduplicationEnabled: true } });
    const topic = topicOf("names");
    const keeper = await connectTo(broker.serviceUrl);
    await openProducer(keeper, topic);
    const rounds = async (count: number): Promise<void> => {
      for (let i = 0; i < count; i++) {
        const client = await connectTo(broker.serviceUrl);
        for (let id = 1; id <= 50; id++) {
          const producerName = `${i}-${id}-${"n".repeat(1000)}`;
          client.send("PRODUCER", { topic, producerId: id, requestId: id, producerName });
          const watch = { requestId: id, watcherId: id, namespace: "public/default", topicsPattern: `n${id}.*` };
          client.send("WATCH_TOPIC_LIST", watch);
        }
        await expect.poll(() => broker.topics.get(topic).producers.length, { timeout: 20_000 }).toBe(51);
        client.end();
        await expect.poll(() => broker.topics.get(topic).producers.length, { timeout: 20_000 }).toBe(1);
      }
    };
    await rounds(5);
    const before = usedBytes();
    await rounds(40);
    expect(usedBytes() - before).toBeLessThan(2 * MIB);
    expect(broker.connections).toHaveLength(1);
    expectNoErrors();
    keeper.end();
  });

  it.each(["^\\pL{990}$", ".*a.{20}"])("stays small for watchers of the pattern %s", async (topicsPattern) => {
    const { broker, expectNoErrors } = await startWatched();
    const client = await connectTo(broker.serviceUrl);
    // Irregular names lead a caching matcher through many states.
    for (let id = 1; id <= 20; id++) {
      const topic = topicOf((3n ** BigInt(100 + id)).toString(2).replaceAll("0", "a"));
      await client.request("LOOKUP", { topic, requestId: id }, "LOOKUP_RESPONSE");
      await client.request("PRODUCER", { topic, producerId: id, requestId: id }, "PRODUCER_SUCCESS");
    }
    const before = usedBytes();
    for (let id = 1; id <= 40; id++) {
      client.send("WATCH_TOPIC_LIST", { requestId: id, watcherId: id, namespace: "public/default", topicsPattern });
      expect((await nextOf(client)).type).toBe("WATCH_TOPIC_LIST_SUCCESS");
    }
    expect(usedBytes() - before).toBeLessThan(16 * MIB);
    expectNoErrors();
    client.end();
  });
});
