import { randomBytes } from "node:crypto";
import { MemoryCryptoKeyReader } from "@pulsewire/client";
import { InitialPosition, SubType } from "@pulsewire/protocol";
import { expect } from "vitest";
import { subscribe as subscribeRaw } from "../../src/raw/raw-consumer.ts";
import { createRsaKeyPair } from "../../src/suite/key-pairs.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const MIB = 1024 * 1024;
const wait = { timeoutMs: 20_000 };
const value = Buffer.from("bad");
const deadLetterPolicy = { maxRedeliverCount: 1, initialSubscriptionName: "audit" };

function createKeyReader(): MemoryCryptoKeyReader {
  const { publicKey, privateKey } = createRsaKeyPair();
  return new MemoryCryptoKeyReader({ defaultPublicKey: publicKey, defaultPrivateKey: privateKey });
}

onEachBroker("a dead letter topic", (behaviour) => {
  for (const [kind, options, payload] of [
    ["chunked", { chunkingEnabled: true }, () => randomBytes(6 * MIB)],
    ["compressed", { compressionType: "ZLIB" }, () => Buffer.alloc(6 * MIB, "text")],
    [
      "compressed and encrypted",
      { compressionType: "ZLIB", encryptionKeys: ["k"] },
      () => Buffer.alloc(6 * MIB, "text"),
    ],
  ] as const) {
    behaviour(`receives a ${kind} message that exceeds the size and memory limits`, async (context) => {
      const { topic, admin } = context;
      const client = context.connect();
      const keys = "encryptionKeys" in options ? { cryptoKeyReader: createKeyReader() } : {};
      const consumer = await context
        .connect({ memoryLimitBytes: 4 * MIB })
        .subscribe({ topic, subscription: "s", retryEnable: true, deadLetterPolicy, ...keys });
      const large = payload();
      await (await client.createProducer({ topic, batchingEnabled: false, ...options, ...keys })).send({
        value: large,
      });
      await consumer.reconsumeLater(await consumer.receive(wait), 0);
      await consumer.reconsumeLater(await consumer.receive(wait), 0);
      const audit = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "audit", ...keys });
      expect((await audit.receive(wait)).data.equals(large)).toBe(true);
      for (const source of [topic, `${topic}-s-RETRY`]) {
        await expect
          .poll(() => admin.topics.getStats(source), { timeout: wait.timeoutMs })
          .toMatchObject({ subscriptions: { s: { msgBacklog: 0 } } });
      }
    });
  }

  behaviour("keeps the original keys of an undecrypted message when its producer has other keys", async (context) => {
    const { topic } = context;
    const client = context.connect();
    const cryptoKeyReader = createKeyReader();
    const deadLetterProducer = { encryptionKeys: ["other"], cryptoKeyReader };
    const consumer = await client.subscribe({
      topic,
      subscription: "s",
      cryptoFailureAction: "CONSUME",
      deadLetterPolicy: { ...deadLetterPolicy, deadLetterProducer },
    });
    await (await client.createProducer({ topic, encryptionKeys: ["k"], cryptoKeyReader })).send({ value });
    await consumer.deadLetter(await consumer.receive(wait));
    const audit = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "audit", cryptoKeyReader });
    expect((await audit.receive(wait)).data).toEqual(value);
  });

  for (const [title, useLegacyTopics, existing, lookup] of [
    ["ignores existing legacy topics by default", undefined, ["RETRY", "DLQ"], "serviceUrl"],
    ["uses existing legacy topics with useLegacyTopics", true, ["RETRY", "DLQ"], "serviceUrl"],
    ["falls back to the default name for a missing legacy topic", true, ["DLQ"], "serviceUrl"],
    ["finds legacy topics by HTTP lookup", true, ["RETRY"], "adminUrl"],
  ] as const) {
    behaviour(title, async (context) => {
      const { topic, admin, broker } = context;
      const client = context.connect({ serviceUrl: broker[lookup] });
      const subscription = `legacy-${randomBytes(6).toString("hex")}`;
      const legacy = (suffix: string): string => `persistent://${context.namespace}/${subscription}-${suffix}`;
      const exists = new Set<string>(existing);
      const expected = (suffix: string): string =>
        useLegacyTopics && exists.has(suffix) ? legacy(suffix) : `${topic}-${subscription}-${suffix}`;
      if (exists.has("RETRY")) await client.createProducer({ topic: legacy("RETRY") });
      if (exists.has("DLQ")) await admin.topics.createPartitionedTopic(legacy("DLQ"), 2);
      const consumer = await client.subscribe({
        topic,
        subscription,
        retryEnable: true,
        deadLetterPolicy: { ...deadLetterPolicy, useLegacyTopics },
      });
      await (await client.createProducer({ topic })).send({ value });
      await consumer.reconsumeLater(await consumer.receive(wait), 0);
      const retried = await consumer.receive(wait);
      expect(retried.topic).toBe(expected("RETRY"));
      await consumer.reconsumeLater(retried, 0);
      const audit = await client.subscribe({ topic: expected("DLQ"), subscription: "audit" });
      expect((await audit.receive(wait)).data).toEqual(value);
    });
  }

  for (const subscriptionType of ["Shared", "Key_Shared"] as const) {
    behaviour(`does not receive a message whose ${subscriptionType} consumers keep crashing`, async (context) => {
      const { topic } = context;
      const client = context.connect();
      await (await client.createProducer({ topic })).send({ value });
      for (let crash = 0; crash < 3; crash++) {
        const raw = await context.connectRaw();
        const consumer = await subscribeRaw(raw, topic, {
          subType: SubType[subscriptionType],
          initialPosition: InitialPosition.Earliest,
        });
        consumer.flow(1);
        await consumer.next();
        await raw.close();
      }
      const consumer = await client.subscribe({ topic, subscription: "s", subscriptionType, deadLetterPolicy });
      expect((await consumer.receive(wait)).redeliveryCount).toBe(0);
    });
  }
});
