import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { Controller } from "@nestjs/common";
import { Ctx } from "@nestjs/microservices";
import { type Consumer, identityOf } from "@pulsewire/client";
import { createPulsar } from "@pulsewire/express";
import { type PulsarContext, PulsarEvent, PulsarRecord } from "@pulsewire/nestjs";
import express from "express";
import { firstValueFrom } from "rxjs";
import { expect } from "vitest";
import { cliJson, runCli } from "../../src/cli/run-cli.ts";
import { connectNestClient, startNestService } from "../../src/suite/nest-service.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { JsonSession } from "../../src/websocket/json-session.ts";
import { serveGateway } from "../../src/websocket/serve-gateway.ts";

const value = Buffer.from("a value of several chunks");

async function nextId(consumer: Consumer<Uint8Array>): Promise<string> {
  return identityOf(await consumer.receive());
}

onEachBroker("a message's identity", (behaviour) => {
  behaviour(
    "survives redelivery, retry, dead-lettering and replay",
    async (context) => {
      const { connect, topic, newTopic } = context;
      const client = connect();
      const deadLetterTopic = newTopic();
      const consumer = await client.subscribe({
        topic,
        subscription: "s",
        subscriptionType: "Shared",
        retryEnable: true,
        negativeAckRedeliveryDelayMs: 1,
        deadLetterPolicy: { maxRedeliverCount: 5, deadLetterTopic, initialSubscriptionName: "hold" },
      });
      const chunked = { batchingEnabled: false, chunkingEnabled: true, chunkMaxMessageSizeBytes: 10 };
      await (await client.createProducer({ topic, ...chunked })).send({ value });
      const first = await consumer.receive();
      consumer.negativeAcknowledge(first);
      const redelivered = await consumer.receive();
      await consumer.reconsumeLater(redelivered, 0);
      const retried = await consumer.receive();
      await consumer.deadLetter(retried);
      const { stdout } = await runCli(context, ["dead-letters", "list", deadLetterTopic]);
      expect(await runCli(context, ["produce", topic], { input: stdout })).toMatchObject({ code: 0 });
      const piped = await consumer.receive();
      await cliJson(context, "dead-letters", "replay", deadLetterTopic);
      const replayed = await consumer.receive();
      expect([redelivered, retried, piped, replayed].map(identityOf)).toEqual(Array(4).fill(identityOf(first)));
    },
    60_000,
    ["long-on-pulsar"],
  );

  for (const mode of ["retryTopic", "nack", "inline"] as const) {
    behaviour(
      `is the same in each ${mode} attempt of a worker, a batch handler and a NestJS handler`,
      async (context) => {
        const { connect, topic } = context;
        const client = connect();
        const retry = { mode, maxAttempts: 2, minDelayMs: 1 };
        const seen: string[] = [];
        const fail = (...ids: string[]): never => {
          seen.push(...ids);
          throw new Error("failed");
        };

        @Controller()
        class Orders {
          @PulsarEvent(topic)
          handle(@Ctx() { id }: PulsarContext): void {
            fail(id);
          }
        }
        await startNestService(context, [Orders], { retry });
        await client.createWorker({ topic, subscription: "one", retry, handler: (_, { id }) => fail(id) });
        const batch = { maxMessages: 2, maxWaitMs: 10 };
        await client.createWorker({ topic, subscription: "many", retry, batch, handler: (_, { ids }) => fail(...ids) });
        const topics = ["service", "one", "many"].map((subscription) => `${topic}-${subscription}-DLQ`);
        const dead = await client.subscribe({ topics, subscription: "s" });
        const message = { value: Buffer.from("1") };
        await (await client.createProducer({ topic })).sendMany([message, message]);
        for (let count = 0; count < 6; count++) seen.push(await nextId(dead));
        // Each of three subscriptions has two attempts and a dead letter.
        expect([...new Set(seen)].map((id) => seen.filter((each) => each === id).length)).toEqual([9, 9]);
      },
      60_000,
      ["long-on-pulsar"],
    );
  }

  behaviour("follows a publisher's key across partitions, but not across topics", async (context) => {
    const { admin, connect, topic, newTopic } = context;
    const client = connect();
    const other = newTopic();
    await admin.topics.createPartitionedTopic(topic, 2);
    const consumer = await client.subscribe({ topics: [topic, other], subscription: "s" });
    const send = async (to: string, idempotencyKey: string): Promise<string> => {
      await (await client.createProducer({ topic: to })).send({ value, idempotencyKey });
      return nextId(consumer);
    };
    const id = await send(`${topic}-partition-0`, "k");
    expect(await send(`${topic}-partition-1`, "k")).toBe(id);
    expect(await send(topic.replace("persistent://", ""), "k")).toBe(id);
    expect([await send(other, "k"), await send(topic, "l")]).not.toContain(id);
    await firstValueFrom(connectNestClient(context).emit(topic, new PulsarRecord(1, { idempotencyKey: "k" })));
    expect(await nextId(consumer)).toBe(id);
  });

  behaviour("has its own origin in a dead letter, whatever properties were forwarded", async ({ connect, topic }) => {
    const client = connect();
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      subscriptionType: "Shared",
      retryEnable: true,
    });
    const dead = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "s" });
    const properties = { REAL_TOPIC: "other", REAL_SUBSCRIPTION: "other" };
    await (await client.createProducer({ topic })).send({ value, properties });
    await consumer.reconsumeLater(await consumer.receive(), 0);
    await consumer.deadLetter(await consumer.receive());
    expect((await dead.receive()).properties).toMatchObject({ REAL_TOPIC: topic, REAL_SUBSCRIPTION: "s" });
  });

  behaviour("rejects an invalid key or id", async ({ connect, topic }) => {
    const producer = await connect().createProducer({ topic });
    const both = { idempotencyKey: "k", messageIdentity: "0".repeat(32) };
    for (const fields of [{ idempotencyKey: "" }, { messageIdentity: "1:2:-1" }, both]) {
      await expect(producer.send({ value, ...fields })).rejects.toMatchObject({ code: "INVALID_MESSAGE" });
    }
  });

  behaviour("is not passed on with properties, by a producer, NestJS or a gateway client", async (context) => {
    const { connect, topic } = context;
    const client = connect();
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const producer = await client.createProducer({ topic });
    await producer.send({ value, idempotencyKey: "k" });
    const first = await consumer.receive();
    const { properties } = first;
    await producer.sendMany([
      { value, properties },
      { value, properties },
    ]);
    await firstValueFrom(connectNestClient(context).emit(topic, new PulsarRecord(value, { properties })));
    const { url, close } = await serveGateway({ client });
    context.onEnd(close);
    const session = await JsonSession.open(url, `producer/${topic.replace("://", "/")}`);
    await session.publish("a", { properties, idempotencyKey: "k", messageIdentity: identityOf(first) });
    const ids = [identityOf(first)];
    while (ids.length < 5) ids.push(await nextId(consumer));
    expect(new Set(ids).size).toBe(5);
  });

  behaviour("follows an Idempotency-Key only within its scope and for the same body", async (context) => {
    const { connect, topic } = context;
    const client = connect();
    const consumer = await client.subscribe({ topic, subscription: "s" });
    const pulsar = createPulsar({ client, connectTimeoutMs: 30_000, attachTimeoutMs: 30_000 });
    context.onEnd(() => pulsar.close());
    // Keeps no records, as if each request reached another process.
    const store = { add: async () => undefined, set: async () => {}, delete: async () => {} };
    const route = pulsar.publish({
      topic,
      idempotency: { match: "request", store, scope: (request) => request.get("user") },
      properties: (request) => JSON.parse(request.get("properties") ?? "{}"),
    });
    const server = express().post("/", express.json(), route).listen(0, "127.0.0.1");
    context.onEnd(async () => server.close().closeAllConnections());
    await once(server, "listening");
    const post = async (given: Record<string, string>, body = "[1]") => {
      const headers = { "Content-Type": "application/json", ...given };
      await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, { method: "POST", headers, body });
      return consumer.receive();
    };
    const headers = { user: "ann", "Idempotency-Key": "k" };
    const first = await post(headers);
    expect(identityOf(await post(headers))).toBe(identityOf(first));
    const properties = JSON.stringify(first.properties);
    const others = [
      await post({ ...headers, user: "bob", properties }),
      await post({ properties }),
      await post({ ...headers, "Idempotency-Key": "l" }),
      await post(headers, "[2]"),
    ];
    expect(others.map(identityOf)).not.toContain(identityOf(first));
  });
});
