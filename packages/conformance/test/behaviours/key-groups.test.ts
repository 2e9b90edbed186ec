// @module-tag long-on-pulsar
// @module-tag each-pulsar
import { generateKeyPairSync } from "node:crypto";
import { Controller, Logger } from "@nestjs/common";
import { Payload } from "@nestjs/microservices";
import type { Message, PulsarClient } from "@pulsewire/client";
import { PulsarEvent } from "@pulsewire/nestjs";
import { javaStringHash, murmur3Hash32 } from "@pulsewire/protocol";
import { Deferred } from "@pulsewire/protocol/internal";
import { defineTopic, type TopicDefinition } from "@pulsewire/protocol/topics";
import express from "express";
import { lastValueFrom } from "rxjs";
import { expect, vi } from "vitest";
import { z } from "zod";
import { post, serve } from "../../src/express/serve.ts";
import { compact } from "../../src/suite/compact.ts";
import { keepMessages } from "../../src/suite/keep-messages.ts";
import { connectNestClient, startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { connectWebSocket } from "../../src/suite/web-socket.ts";
import { serveGateway } from "../../src/websocket/serve-gateway.ts";
import { SOON, untilHandled } from "./worker-instances.ts";

const validator = z.object({ customer: z.string(), n: z.int() });
type Order = z.infer<typeof validator>;
const define = (name: string, keyGroups?: number) =>
  defineTopic({ name, validator, key: (order) => order.customer, keyGroups });
const orders = (count: number, customers: number, first = 0): { value: Order }[] =>
  Array.from({ length: count }, (_, n) => ({ value: { customer: `c${n % customers}`, n: first + n } }));
const groupOf = (key: string | undefined, count: number): string =>
  `pw-group-${murmur3Hash32(key ?? "") % count}/${count}`;
const entryOf = ({ messageId: id }: Message<unknown>): string => `${id.partitionIndex}:${id.entryId}`;
const quiet = { debug() {}, info() {}, warn() {}, error() {} };

async function readAll(client: PulsarClient, topic: TopicDefinition<Order>, options = {}): Promise<Message<Order>[]> {
  const reader = await client.createReader({ topic, startMessageId: "earliest", ...options });
  const messages = [];
  while (await reader.hasMessageAvailable()) messages.push(await reader.readNext({ timeoutMs: SOON.timeout }));
  return messages;
}

onEachBroker("key groups", (behaviour) => {
  behaviour("share batches, and leave the partition to the key", async ({ admin, connect, topic: name }) => {
    const [client, topic] = [connect(), define(name, 4)];
    await admin.topics.createPartitionedTopic(name, 2);
    await keepMessages(client, name);
    await (await client.createProducer({ topic, batchingMaxPublishDelayMs: 0 })).sendMany(orders(200, 50));
    const messages = await readAll(client, topic);
    expect(messages).toHaveLength(200);
    for (const { key = "", orderingKey, messageId } of messages) {
      expect([String(orderingKey), messageId.partitionIndex]).toEqual([groupOf(key, 4), javaStringHash(key) % 2]);
    }
    expect(new Set(messages.map(entryOf)).size).toBe(8);
    expect(new Set(messages.map((message) => `${entryOf(message)} ${String(message.orderingKey)}`)).size).toBe(8);
  });

  behaviour("keep each key in order and on one instance", async (context) => {
    const topic = define(context.topic, 32);
    const warn = vi.fn();
    const seen = new Map<string, { instances: Set<number>; numbers: number[] }>();
    for (const instance of [0, 1, 2]) {
      const handler = async ({ customer, n }: Order): Promise<void> => {
        const record = seen.get(customer) ?? { instances: new Set(), numbers: [] };
        seen.set(customer, record);
        if (n % 7 === 0) await new Promise((resolve) => setTimeout(resolve, 2));
        record.instances.add(instance);
        record.numbers.push(n);
      };
      const options = { topic, subscription: "s", ordering: "key", concurrency: 20, handler } as const;
      await context.connect({ logger: { ...quiet, warn } }).createWorker(options);
    }
    const producer = await context.connect().createProducer({ topic });
    for (let first = 0; first < 2000; first += 500) await producer.sendMany(orders(500, 100, first));
    await untilHandled(context);
    for (const [customer, { instances, numbers }] of seen) {
      const expected = Array.from({ length: 20 }, (_, index) => Number(customer.slice(1)) + 100 * index);
      expect([instances.size, numbers]).toEqual([1, expected]);
    }
    expect(seen.size).toBe(100);
    expect(new Set([...seen.values()].flatMap(({ instances }) => [...instances])).size).toBeGreaterThan(1);
    expect(warn).not.toHaveBeenCalled();
  });

  for (const kind of ["fails", "is slow"]) {
    behaviour(`let the rest of a group continue while one key ${kind}`, async (context) => {
      const [client, topic] = [context.connect({ logger: quiet }), define(context.topic, 1)];
      const recovered = new Deferred<void>();
      let isDown = true;
      const handled: Order[] = [];
      const handler = async (order: Order): Promise<void> => {
        if (order.n === 0 && isDown && kind === "fails") throw new Error("the account is locked");
        if (order.n === 0) await recovered.promise;
        handled.push(order);
      };
      const retry = { maxAttempts: 1000, minDelayMs: 50, maxDelayMs: 50 };
      await client.createWorker({ topic, subscription: "s", ordering: "key", concurrency: 2, retry, handler });
      const producer = await client.createProducer({ topic });
      // More than a receiver queue holds.
      for (let first = 0; first < 3000; first += 100) await producer.sendMany(orders(100, 100, first));
      await vi.waitFor(() => expect(handled).toHaveLength(2970), SOON);
      expect(handled.filter(({ customer }) => customer === "c0")).toEqual([]);
      isDown = false;
      recovered.resolve();
      await untilHandled(context);
      expect(handled.slice(2970).map(({ n }) => n)).toEqual(Array.from({ length: 30 }, (_, index) => 100 * index));
    });
  }

  behaviour("are the same from the client, Express, NestJS and the gateway", async (context) => {
    const [client, topic] = [context.connect(), define(context.topic, 16)];
    const handled: number[] = [];
    @Controller()
    class Billing {
      @PulsarEvent(topic, { ordering: "key" })
      bill(@Payload() { n }: Order): void {
        handled.push(n);
      }
    }
    await keepMessages(client, topic.name);
    const warn = vi.spyOn(Logger.prototype, "warn").mockImplementation(() => {});
    context.onEnd(async () => warn.mockRestore());
    const warnings = () => warn.mock.calls.flat().filter((text) => String(text).includes("keyGroups"));
    await startNestService(context, [Billing]);
    const customer = "zoë";
    await (await client.createProducer({ topic })).send({ value: { customer, n: 0 } });
    const url = await serve(context, (app, pulsar) => void app.post("/", express.json(), pulsar.publish({ topic })));
    expect((await post(url, { customer, n: 1 })).status).toBe(202);
    await lastValueFrom(connectNestClient(context).emit(topic, { customer, n: 2 }));
    const gateway = await serveGateway({ client, allowTopics: [{ topic, publish: true }] });
    context.onEnd(gateway.close);
    const page = connectWebSocket(context, { serviceUrl: gateway.url });
    await (await page.createProducer({ topic })).send({ value: { customer, n: 3 } });
    // A page with an older bundle.
    await (await page.createProducer({ topic: define(topic.name) })).send({ value: { customer, n: 4 } });

    const messages = await readAll(client, topic);
    expect(messages.map(({ key, orderingKey }) => [key, String(orderingKey)])).toEqual(
      Array(5).fill([customer, groupOf(customer, 16)]),
    );
    await vi.waitFor(() => expect(handled).toEqual([0, 1, 2, 3, 4]), SOON);
    expect(warnings()).toEqual([]);
    await (await client.createProducer({ topic: define(topic.name, 8) })).send({ value: { customer, n: 5 } });
    await vi.waitFor(() => expect(warnings()).toEqual([expect.stringContaining("definition has keyGroups: 16")]), SOON);
  });

  behaviour("are refused at once by a WebSocket service that cannot set them", async (context) => {
    const [client, topic] = [context.connect(), define(context.topic, 16)];
    const gateway = await serveGateway({ client, allowTopics: [{ topic: define(topic.name), publish: true }] });
    context.onEnd(gateway.close);
    for (const options of [{}, { serviceUrl: gateway.url }]) {
      const page = connectWebSocket(context, { ...options, operationTimeoutMs: 600_000 });
      await expect(page.createProducer({ topic })).rejects.toMatchObject({
        code: "NOT_SUPPORTED",
        message: expect.stringContaining("allowTopics"),
      });
      await page.createReader({ topic });
    }
  });

  behaviour("stay on a dead letter, so that a replay keeps its group", async (context) => {
    const [client, topic] = [context.connect({ logger: quiet }), define(context.topic, 16)];
    const handler = (): never => expect.fail("the account is locked");
    await client.createWorker({ topic, subscription: "s", ordering: "key", retry: { maxAttempts: 1 }, handler });
    await (await client.createProducer({ topic })).sendMany(orders(3, 3));
    await untilHandled(context);
    const letters = await readAll(client, topic.named(`${topic.name}-s-DLQ`));
    expect(letters.map(({ orderingKey }) => String(orderingKey)).sort()).toEqual(
      ["c0", "c1", "c2"].map((key) => groupOf(key, 16)).sort(),
    );
  });

  for (const isEncrypted of [false, true]) {
    behaviour(`let compaction keep each key's last ${isEncrypted ? "encrypted " : ""}value`, async (context) => {
      const [client, topic] = [context.connect(), define(context.topic, 2)];
      const pair = generateKeyPairSync("rsa", { modulusLength: 2048 });
      const cryptoKeyReader = {
        getPublicKey: () => ({ key: pair.publicKey.export({ type: "spki", format: "pem" }).toString() }),
        getPrivateKey: () => ({ key: pair.privateKey.export({ type: "pkcs8", format: "pem" }).toString() }),
      };
      // Otherwise a newer broker may take the topic to be empty: see packages/conformance/pulsar-faults.md.
      await (await client.subscribe({ topic: topic.name, subscription: "keeper" })).getLastMessageId();
      const producer = await client.createProducer({
        topic,
        batchingType: "KeyBased",
        ...(isEncrypted && { encryptionKeys: ["shop"], cryptoKeyReader }),
      });
      await producer.sendMany(orders(10, 10));
      await producer.sendMany(orders(4, 4, 100));
      if (!isEncrypted) await producer.send({ key: "c9", value: null });
      await compact(context.admin, topic.name);
      const messages = await readAll(client, topic, { readCompacted: true, cryptoKeyReader });
      const numbers = messages.map(({ value }) => value?.n ?? -1).sort((a, b) => a - b);
      expect(numbers).toEqual([4, 5, 6, 7, 8, ...(isEncrypted ? [9] : []), 100, 101, 102, 103]);
    });
  }
});
