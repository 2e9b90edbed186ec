import { namespacePath } from "@pulsewire/admin";
import { MemoryCryptoKeyReader, MessageId } from "@pulsewire/client";
import { type CompressionType, compressionRegistry } from "@pulsewire/protocol";
import { MessageDecryption, MessageEncryption, Schema } from "@pulsewire/websocket";
import { expect } from "vitest";
import { createRsaKeyPair } from "../../../src/suite/key-pairs.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { numbered, receive, texts } from "../../../src/suite/receiving.ts";
import { connectWebSocket, take, values } from "../../../src/suite/web-socket.ts";

const schema = Schema.string;
const subscription = "s";

function createKeyReader(): MemoryCryptoKeyReader {
  const { publicKey, privateKey } = createRsaKeyPair();
  return new MemoryCryptoKeyReader({ publicKeys: { k: publicKey }, privateKeys: { k: privateKey } });
}

onEachBroker("an encrypted message over WebSocket", (behaviour) => {
  behaviour("can be read only with the key", async (context) => {
    const { topic } = context;
    const client = connectWebSocket(context);
    const cryptoKeyReader = createKeyReader();
    const decryption = new MessageDecryption({ cryptoKeyReader });
    const consumer = await client.subscribe({ topic, subscription, schema, decryption });
    const withoutKey = await client.subscribe({ topic, subscription: "blind", schema, cryptoFailureAction: "CONSUME" });
    const encryption = new MessageEncryption({ keyName: "k", cryptoKeyReader });
    const producer = await client.createProducer({ topic, schema, encryption });
    await Promise.all(numbered(20).map((value) => producer.send({ value, key: "visible" })));
    const messages = await take(consumer, 20);
    expect(values(messages)).toEqual(numbered(20));
    expect(messages[0]).toMatchObject({ key: "visible", encryptionContext: undefined });
    const [unread] = await take(withoutKey, 1);
    expect(Buffer.from(unread?.data ?? "m-0").toString()).not.toBe("m-0");
    expect(unread?.encryptionContext).toMatchObject({ keys: { k: {} } });
  });

  behaviour("is accepted by a namespace that requires encryption", async (context) => {
    const { namespace } = context;
    await context.admin.request("POST", `${namespacePath(namespace)}/encryptionRequired`, { body: true });
    const topic = context.newTopic(namespace);
    const client = connectWebSocket(context);
    const cryptoKeyReader = createKeyReader();
    const decryption = new MessageDecryption({ cryptoKeyReader });
    const consumer = await client.subscribe({ topic, subscription, schema, decryption });
    const encryption = new MessageEncryption({ keyName: "k", cryptoKeyReader });
    await (await client.createProducer({ topic, schema, encryption })).send({ value: "psst" });
    expect(values(await take(consumer, 1))).toEqual(["psst"]);
  });

  behaviour("stays on the subscription until every id of its batch is acknowledged", async (context) => {
    const { connect, topic, admin } = context;
    const cryptoKeyReader = createKeyReader();
    const client = connectWebSocket(context);
    const options = {
      topic,
      subscription,
      schema,
      subscriptionType: "Shared",
      negativeAckRedeliveryDelayMs: 100,
    } as const;
    const consumer = await client.subscribe({ ...options, decryption: new MessageDecryption({ cryptoKeyReader }) });
    const producer = await connect().createProducer({
      topic,
      encryptionKeys: ["k"],
      cryptoKeyReader,
      batchingMaxMessages: 3,
      batchingMaxPublishDelayMs: 60_000,
    });
    const sent = await Promise.all(numbered(3).map((value) => producer.send({ value: Buffer.from(value) })));
    const ids = (await take(consumer, 3)).map(({ messageId }) => messageId);
    const [first = "", second = ""] = ids;
    await consumer.acknowledge([first, first, first]);
    expect(consumer.statistics().totalAcksSent).toBe(0);
    expect(ids.map((id) => MessageId.fromBase64(id).toString())).toEqual(sent.map(String));

    // A consumer that never saw the batch forwards the id. The service must not acknowledge the whole entry.
    const other = await client.subscribe(options);
    await other.acknowledge(first);
    await other.close();
    await expect
      .poll(() => admin.topics.getStats(topic), { timeout: 20_000 })
      .toMatchObject({ subscriptions: { s: { consumers: [{}] } } });

    consumer.negativeAcknowledge(second);
    const again = await take(consumer, 3);
    expect(values(again)).toEqual(numbered(3));
    await consumer.acknowledge([first, MessageId.fromBase64(second), ...again.slice(2)]);
    await expect
      .poll(() => admin.topics.getStats(topic), { timeout: 20_000 })
      .toMatchObject({ subscriptions: { s: { msgBacklog: 0 } } });
  });

  for (const [problem, decompress] of [
    ["is missing", undefined],
    ["fails to load", () => Promise.reject(new Error("network error"))],
  ] as const) {
    behaviour(`is not discarded when its codec ${problem}`, async (context) => {
      const { connect, topic } = context;
      const cryptoKeyReader = createKeyReader();
      const decryption = new MessageDecryption({ cryptoKeyReader, decompress });
      const consumer = await connectWebSocket(context).subscribe({
        topic,
        subscription,
        decryption,
        cryptoFailureAction: "DISCARD",
      });
      const reported = new Promise((resolve) => consumer.on("unreadableMessage", resolve));
      const producer = await connect().createProducer({
        topic,
        encryptionKeys: ["k"],
        cryptoKeyReader,
        compressionType: "LZ4",
      });
      await producer.send({ value: Buffer.alloc(10_000) });
      expect(await reported).toMatchObject({ isAcknowledged: false, error: { code: "CRYPTO" } });
      expect(consumer.statistics().totalAcksSent).toBe(0);
    });
  }

  behaviour("interoperates with the binary client, including batching and compression", async (context) => {
    const { connect, topic } = context;
    const cryptoKeyReader = createKeyReader();
    const client = connectWebSocket(context);
    const decryption = new MessageDecryption({
      cryptoKeyReader,
      decompress: async (type, data, size) =>
        (await compressionRegistry.load(type as CompressionType)).decompress(data, size),
    });
    const settings = { topic, subscription, schema, decryption };
    const consumer = await client.subscribe(settings);
    const binaryConsumer = await connect().subscribe({ topic, subscription: "binary", cryptoKeyReader });
    for (const compressionType of ["NONE", "LZ4", "ZLIB"] as const) {
      const encrypted = { encryptionKeys: ["k"], cryptoKeyReader, compressionType };
      const producer = await connect().createProducer({ topic, ...encrypted, batchingMaxPublishDelayMs: 1000 });
      const sent = numbered(5).map((value) =>
        producer.send({ value: Buffer.from(value), key: value, properties: { value } }),
      );
      await producer.flush();
      await Promise.all(sent);
      const messages = await take(consumer, 5);
      expect(messages.map(({ value, key, properties }) => [value, key, properties["value"]])).toEqual(
        numbered(5).map((value) => [value, value, value]),
      );
      await consumer.acknowledge(messages);
      await receive(binaryConsumer, 5);
    }
    const encryption = new MessageEncryption({ keyName: "k", cryptoKeyReader });
    await (await client.createProducer({ topic, schema, encryption })).send({ value: "over WebSocket" });
    expect(texts(await receive(binaryConsumer, 1))).toEqual(["over WebSocket"]);
  });
});
