// @module-tag quick
import { generateKeyPairSync } from "node:crypto";
import { defineTopic } from "@pulsewire/protocol/topics";
import { MessageEncryption, Schema } from "@pulsewire/websocket";
import { expect, vi } from "vitest";
import { z } from "zod";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { connectWebSocket, take } from "../../../src/suite/web-socket.ts";
import { serveGateway } from "../../../src/websocket/serve-gateway.ts";

const Chat = z.object({ room: z.string(), at: z.date(), id: z.bigint() });
const base = defineTopic({ name: "chat", validator: Chat, key: ({ room }) => room });
const value = { room: "lobby", at: new Date("2030-01-31T12:00:00Z"), id: 2n ** 60n };

onEachBroker("a gateway with allowTopics", (behaviour) => {
  behaviour("passes only a page's valid messages to an ordered worker", async (context) => {
    const { admin, connect, topic } = context;
    const chat = base.named(topic);
    await admin.topics.createPartitionedTopic(topic, 3);
    const client = connect();
    const { url, close } = await serveGateway({ client, allowTopics: [{ topic: chat, publish: true }] });
    context.onEnd(close);
    const page = connectWebSocket(context, { serviceUrl: url });
    const reader = await page.createReader({ topic: chat });
    const producer = await page.createProducer({ topic: chat });
    const handled: unknown[] = [];
    const handler = (received: unknown): void => void handled.push(received);
    await client.createWorker({ topic: chat, subscription: "archive", ordering: "key", handler });

    const { publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
    const key = publicKey.export({ type: "spki", format: "pem" }).toString();
    const cryptoKeyReader = { getPublicKey: () => ({ key }), getPrivateKey: () => undefined };
    const encryption = new MessageEncryption({ keyName: "mine", cryptoKeyReader });
    await expect(page.createProducer({ topic: chat, encryption })).rejects.toMatchObject({ code: "NOT_ALLOWED" });

    const unchecked = await page.createProducer({ topic, schema: Schema.string });
    const refused = { code: "INCOMPATIBLE_SCHEMA", retryable: false };
    await expect(unchecked.send({ value: "{}" })).rejects.toMatchObject(refused);
    await unchecked.send({ value: chat.stringify(value), key: "garden" });
    await producer.send({ value });
    await (await client.createProducer({ topic: chat })).send({ value });

    const messages = await take(reader, 3);
    expect(messages.map((message) => [message.key, message.value])).toEqual(Array(3).fill(["lobby", value]));
    await vi.waitFor(() => expect(handled).toEqual([value, value, value]), { timeout: 20_000 });
    const stored = await client.createReader({ topic: chat, startMessageId: "earliest" });
    const copies = [await stored.readNext(), await stored.readNext(), await stored.readNext()];
    // The gateway chooses the same partition and schema version as the binary producer.
    expect(new Set(copies.map((copy) => `${copy.topic} ${copy.schemaVersion?.toString("hex")}`)).size).toBe(1);
    await page.createReader({ topic: `${topic}-partition-2` });
  });

  behaviour("creates a listed dead letter topic, but no refused topic", async (context) => {
    const { admin, connect, topic, newTopic, namespace } = context;
    const [chat, other] = [base.named(topic), newTopic()];
    const client = connect();
    const { url, close } = await serveGateway({
      client,
      allowTopics: [{ topic: chat, publish: true, subscriptions: ["s", "eu"] }, `${topic}-s-DLQ`],
    });
    context.onEnd(close);
    const page = connectWebSocket(context, { serviceUrl: url });
    const settings = { topic: chat, subscription: "s", subscriptionType: "Shared" } as const;
    const denied = { code: "AUTHORIZATION" };
    await expect(page.createProducer({ topic: other })).rejects.toMatchObject(denied);
    await expect(page.createReader({ topic: other })).rejects.toMatchObject(denied);
    const elsewhere = { maxRedeliverCount: 1, deadLetterTopic: other, initialSubscriptionName: "s" };
    await expect(page.subscribe({ ...settings, deadLetterPolicy: elsewhere })).rejects.toMatchObject(denied);
    const unlisted = page.subscribe({
      ...settings,
      subscription: "eu",
      deadLetterPolicy: { ...elsewhere, deadLetterTopic: undefined },
    });
    const entry = `needs { topic: "${topic.replace("persistent://", "")}-eu-DLQ"`;
    await expect(unlisted).rejects.toMatchObject({ ...denied, message: expect.stringContaining(entry) });
    const missing = page.createProducer({ topic: `${topic}-partition-7` });
    await expect(missing).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });

    const deadLetterPolicy = { maxRedeliverCount: 1, initialSubscriptionName: "s" };
    const consumer = await page.subscribe({ ...settings, deadLetterPolicy, negativeAckRedeliveryDelayMs: 1 });
    await (await page.createProducer({ topic: chat })).send({ value });
    for (let delivery = 0; delivery < 2; delivery++) consumer.negativeAcknowledge(await consumer.receive());
    const list = async (): Promise<string[]> =>
      (await admin.topics.getList(namespace)).filter((name) => name.startsWith(topic) || name === other).sort();
    await vi.waitFor(async () => expect(await list()).toEqual([topic, `${topic}-s-DLQ`]), { timeout: 20_000 });
    const deadLetters = await client.createReader({ topic: chat.named(`${topic}-s-DLQ`), startMessageId: "earliest" });
    expect((await deadLetters.readNext()).value).toEqual(value);
  });
});
