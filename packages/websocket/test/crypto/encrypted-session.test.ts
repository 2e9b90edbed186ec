import { generateKeyPairSync } from "node:crypto";
import { expect, it } from "vitest";
import { MessageDecryption, MessageEncryption, MessageId, Schema } from "../../src/index.ts";
import { FakeService } from "../util/fake-service.ts";

const keys = generateKeyPairSync("rsa", {
  modulusLength: 2048,
  publicKeyEncoding: { type: "spki", format: "pem" },
  privateKeyEncoding: { type: "pkcs8", format: "pem" },
});

const cryptoKeyReader = {
  getPublicKey: () => ({ key: keys.publicKey }),
  getPrivateKey: () => ({ key: keys.privateKey }),
};

it("preserves order through encryption and decryption", async () => {
  const service = new FakeService();
  const client = service.client();
  const encryption = new MessageEncryption({ keyName: "k", cryptoKeyReader });
  const producer = await service.accepted(client.createProducer({ topic: "t", schema: Schema.string, encryption }));
  const publishing = await service.next();
  const sent = ["a", "b", "c"].map((value) => producer.send({ value }));
  const flushed = producer.flush();
  await expect.poll(() => publishing.received.length).toBe(3);
  const names = JSON.parse(Buffer.from(publishing.parameters["encryptionKeys"] ?? "", "base64").toString()) as object;
  const deliveries = publishing.received.map(({ payload, encryptionParam }, index) => ({
    messageId: MessageId.of({ ledgerId: 1, entryId: index }).toBase64(),
    payload,
    publishTime: "2026-12-01T10:00:05Z",
    encryptionContext: { keys: names, param: encryptionParam, compressionType: "NONE", batchSize: null },
  }));
  for (const { context } of publishing.received)
    await publishing.deliver({ result: "ok", messageId: "CAoQAjAA", context });
  await Promise.all([...sent, flushed]);

  const decryption = new MessageDecryption({ cryptoKeyReader });
  const settings = { topic: "t", subscription: "s", schema: Schema.string, receiverQueueSize: 2, decryption };
  const consumer = await service.accepted(client.subscribe(settings));
  const consuming = await service.next();
  expect(consuming.parameters).toMatchObject({ cryptoFailureAction: "CONSUME", pullMode: "true" });
  const unreadable: unknown[] = [];
  consumer.on("unreadableMessage", (event) => unreadable.push(event));
  const [first, second, third] = deliveries;
  for (const delivery of [first, { ...second, payload: "AAAA" }, third]) await consuming.deliver(delivery);
  expect([(await consumer.receive()).value, (await consumer.receive()).value]).toEqual(["a", "c"]);
  await expect.poll(() => unreadable).toMatchObject([{ error: { code: "CRYPTO" }, isAcknowledged: false }]);
  expect(consuming.received.filter(({ type }) => type === "permit")).toHaveLength(4);
});

it("lets the caller reuse a Buffer as soon as send() returns", async () => {
  const service = new FakeService();
  const client = service.client();
  const encryption = new MessageEncryption({ keyName: "k", cryptoKeyReader });
  const producer = await service.accepted(client.createProducer({ topic: "t", encryption }));
  const publishing = await service.next();
  const value = Buffer.from("first");
  void producer.send({ value });
  value.write("later");
  await expect.poll(() => publishing.received.length).toBe(1);

  const decryption = new MessageDecryption({ cryptoKeyReader });
  const settings = { topic: "t", subscription: "s", schema: Schema.string, decryption };
  const consumer = await service.accepted(client.subscribe(settings));
  const consuming = await service.next();
  const names = JSON.parse(Buffer.from(publishing.parameters["encryptionKeys"] ?? "", "base64").toString()) as object;
  const { payload, encryptionParam } = publishing.received[0] ?? {};
  await consuming.deliver({
    messageId: "CAoQAjAA",
    payload,
    publishTime: "2026-12-01T10:00:05Z",
    encryptionContext: { keys: names, param: encryptionParam, compressionType: "NONE", batchSize: null },
  });
  expect((await consumer.receive()).value).toBe("first");
});
