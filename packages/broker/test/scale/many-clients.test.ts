// @module-tag long
import { decodeEntry, encodeCommand, encodeSendFrame, SubType, TopicName } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { Bystander, connectTo, nextOf, openProducer } from "../hostile/bystander.ts";
import { startWatched } from "../hostile/watched-broker.ts";
import type { RawClient } from "../server/raw-client.ts";

const TIMEOUT_MS = 120_000;
const CONSUMERS = 200;
const MESSAGES = 20_000;
const KEYS = 1000;
const topicOf = (name: string): string => TopicName.parse(name).toString();

/** Expects `count` responses of the given type. */
async function answers(client: RawClient, count: number, type: string): Promise<void> {
  for (let i = 0; i < count; i++) expect((await nextOf(client)).type).toBe(type);
}

/** Publishes numbered messages with round-robin keys. */
async function publishKeyed(client: RawClient): Promise<void> {
  for (let first = 0; first < MESSAGES; first += 1000) {
    const frames = Array.from({ length: 1000 }, (_, i) => {
      const sequenceId = first + i;
      const metadata = {
        producerName: "p",
        sequenceId,
        publishTime: Date.now(),
        partitionKey: `k${sequenceId % KEYS}`,
      };
      return encodeSendFrame({ producerId: 1, sequenceId, numMessages: 1 }, metadata, Buffer.from(String(sequenceId)));
    });
    client.sendBytes(Buffer.concat(frames));
    await answers(client, 1000, "SEND_RECEIPT");
  }
}

/** Receives and acknowledges every message. Returns the message numbers by consumer id. */
async function consumeAll(client: RawClient): Promise<Map<number, number[]>> {
  const taken = new Map<number, number[]>();
  for (let left = MESSAGES; left > 0; left--) {
    const command = await nextOf(client);
    if (command.type !== "MESSAGE") throw new Error(`expected a message, got ${command.type}`);
    const { consumerId, messageId } = command.body;
    const id = Number(consumerId);
    const numbers = taken.get(id) ?? [];
    taken.set(id, numbers);
    numbers.push(Number(decodeEntry(command.payload ?? Buffer.alloc(0)).payload.toString()));
    client.sendBytes(encodeCommand("ACK", { consumerId: id, ackType: 0, messageId: [messageId] }));
    client.send("FLOW", { consumerId: id, messagePermits: 1 });
  }
  return taken;
}

describe("many clients", () => {
  it("keeps serving with 1,000 idle connections and closes them on shutdown", { timeout: TIMEOUT_MS }, async () => {
    const { broker, expectNoErrors } = await startWatched();
    const bystander = await Bystander.start(broker.serviceUrl, topicOf("bystander"));
    const idle = await Promise.all(Array.from({ length: 1000 }, () => connectTo(broker.serviceUrl)));
    await bystander.exchange(1000);
    expect(broker.connections).toHaveLength(1002);
    for (const client of idle.slice(0, 500)) client.end();
    await expect.poll(() => broker.connections.length, { timeout: 30_000 }).toBe(502);
    await bystander.exchange(1000);
    await broker.close();
    await Promise.all(idle.map(({ closed }) => closed));
    expectNoErrors();
  });

  it("delivers on 1,000 topics with a producer and a consumer each", { timeout: TIMEOUT_MS }, async () => {
    const { broker, expectNoErrors } = await startWatched();
    const client = await connectTo(broker.serviceUrl);
    const topics = Array.from({ length: 1000 }, (_, i) => topicOf(`many-${i}`));
    for (const [id, topic] of topics.entries()) client.send("LOOKUP", { topic, requestId: id });
    await answers(client, 1000, "LOOKUP_RESPONSE");
    for (const [id, topic] of topics.entries()) {
      client.send("SUBSCRIBE", { topic, subscription: "s", subType: SubType.Exclusive, consumerId: id, requestId: id });
    }
    await answers(client, 1000, "SUCCESS");
    for (const [id, topic] of topics.entries()) client.send("PRODUCER", { topic, producerId: id, requestId: id });
    await answers(client, 1000, "PRODUCER_SUCCESS");
    for (const id of topics.keys()) {
      client.send("FLOW", { consumerId: id, messagePermits: 10 });
      const metadata = { producerName: "p", sequenceId: 0, publishTime: Date.now() };
      client.sendBytes(
        encodeSendFrame({ producerId: id, sequenceId: 0, numMessages: 1 }, metadata, Buffer.from(String(id))),
      );
    }
    const receipts = new Set<number>();
    const messages = new Set<number>();
    for (let i = 0; i < 2000; i++) {
      const command = await nextOf(client);
      if (command.type === "SEND_RECEIPT") receipts.add(Number(command.body.producerId));
      else if (command.type === "MESSAGE") {
        const text = decodeEntry(command.payload ?? Buffer.alloc(0)).payload.toString();
        expect(text).toBe(String(command.body.consumerId));
        messages.add(Number(text));
      } else throw new Error(`unexpected ${command.type}`);
    }
    expect([receipts.size, messages.size]).toEqual([1000, 1000]);
    expectNoErrors();
    client.end();
  });

  for (const [name, subType] of [
    ["Shared", SubType.Shared],
    ["Key_Shared", SubType.Key_Shared],
  ] as const) {
    it(`delivers each message once to 200 ${name} consumers`, { timeout: TIMEOUT_MS }, async () => {
      const { broker, expectNoErrors } = await startWatched();
      const topic = topicOf("shared");
      const client = await connectTo(broker.serviceUrl);
      client.send("LOOKUP", { topic, requestId: 0 });
      await answers(client, 1, "LOOKUP_RESPONSE");
      for (let id = 0; id < CONSUMERS; id++) {
        client.send("SUBSCRIBE", { topic, subscription: "s", subType, consumerId: id, requestId: id });
      }
      await answers(client, CONSUMERS, "SUCCESS");
      for (let id = 0; id < CONSUMERS; id++) client.send("FLOW", { consumerId: id, messagePermits: 10 });
      const producer = await connectTo(broker.serviceUrl);
      await openProducer(producer, topic);
      const [taken] = await Promise.all([consumeAll(client), publishKeyed(producer)]);
      await client.settled();
      expect(broker.topics.get(topic).subscription("s").backlog).toBe(0);
      const all = [...taken.values()].flat().toSorted((a, b) => a - b);
      expect(all).toEqual(Array.from({ length: MESSAGES }, (_, i) => i));
      if (subType === SubType.Shared) {
        for (const numbers of taken.values()) expect(numbers.length).toBeGreaterThan(0);
        expect(taken.size).toBe(CONSUMERS);
      } else {
        // Each key goes to one consumer, in order.
        const owners = new Map<number, number>();
        for (const [id, numbers] of taken) {
          const last = new Map<number, number>();
          for (const number of numbers) {
            const key = number % KEYS;
            expect(owners.get(key) ?? id).toBe(id);
            owners.set(key, id);
            expect(number).toBeGreaterThan(last.get(key) ?? -1);
            last.set(key, number);
          }
        }
      }
      expectNoErrors();
      client.end();
      producer.end();
    });
  }
});
