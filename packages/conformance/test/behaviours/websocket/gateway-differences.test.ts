import { MemoryCryptoKeyReader } from "@pulsewire/client";
import { type GatewayOptions, passCredentials } from "@pulsewire/gateway";
import { expect } from "vitest";
import { createRsaKeyPair } from "../../../src/suite/key-pairs.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";
import { JsonSession } from "../../../src/websocket/json-session.ts";
import { serveGateway } from "../../../src/websocket/serve-gateway.ts";

interface GatewayContext {
  readonly broker: { readonly serviceUrl: string };
  readonly topic: string;
  onEnd(action: () => Promise<unknown>): void;
}

type Open = (kind: "producer" | "consumer" | "reader", query?: string) => Promise<JsonSession>;

/** Starts a gateway and returns a function that opens sessions on the test's topic. */
async function startGateway(context: GatewayContext, options: Omit<GatewayOptions, "client"> = {}): Promise<Open> {
  const { serviceUrl } = context.broker;
  const { url, close } = await serveGateway({ client: passCredentials({ serviceUrl }), ...options });
  context.onEnd(close);
  const path = context.topic.replace("://", "/");
  return (kind, query = "") => JsonSession.open(url, `${kind}/${path}${kind === "consumer" ? "/s" : ""}?${query}`);
}

// Cases where the gateway deliberately differs from Apache Pulsar 4.0.7, to avoid its defects.
onEachBroker("a gateway", (behaviour) => {
  behaviour("keeps delivering after a full window reaches its ack timeout", async (context) => {
    const open = await startGateway(context);
    const consumer = await open("consumer", "subscriptionType=Shared&ackTimeoutMillis=1000&receiverQueueSize=1");
    const producer = await open("producer");
    for (const text of ["1", "2", "3"]) await producer.publish(text);
    // Each delivery after the first reuses the slot of a timed-out message. Brokers send redeliveries before new
    // messages, so the third message may never arrive until the others are acknowledged.
    for (let deliveries = 0; deliveries < 3; deliveries++) await consumer.receive();
    const acknowledged = new Set<string>();
    while (acknowledged.size < 3) {
      const message = await consumer.receive();
      consumer.acknowledge(message);
      acknowledged.add(message.payload);
    }
    expect([...acknowledged].toSorted()).toEqual(["1", "2", "3"]);
  });

  behaviour("delivers to a reader with receiverQueueSize=0, one message at a time", async (context) => {
    const open = await startGateway(context);
    const producer = await open("producer");
    for (const text of ["1", "2"]) await producer.publish(text);
    const reader = await open("reader", "messageId=earliest&receiverQueueSize=0");
    for (const text of ["1", "2"]) {
      const message = await reader.receive();
      expect(message.payload).toBe(text);
      reader.acknowledge(message);
    }
  });

  behaviour("does not prefetch for a pull mode client without permits", async (context) => {
    const open = await startGateway(context);
    const idle = await open("consumer", "subscriptionType=Shared&priorityLevel=0&pullMode=true");
    const busy = await open("consumer", "subscriptionType=Shared&priorityLevel=1");
    await (await open("producer")).publish("1");
    const message = await busy.receive();
    expect(message.payload).toBe("1");
    busy.acknowledge(message);
    idle.send({ type: "permit", permitMessages: 1 });
    await (await open("producer")).publish("2");
    expect((await idle.receive()).payload).toBe("2");
  });

  behaviour("keeps partial batch acknowledgements", async (context) => {
    const open = await startGateway(context);
    const first = await open("consumer", "subscriptionType=Shared");
    const producer = await open("producer", "batchingEnabled=true&batchingMaxMessages=3&batchingMaxPublishDelay=10000");
    for (const text of ["1", "2", "3"]) producer.send({ payload: Buffer.from(text).toString("base64") });
    for (const text of ["1", "2", "3"]) {
      const message = await first.receive();
      expect(message.payload).toBe(text);
      if (text !== "3") first.acknowledge(message);
    }
    await first.close();
    expect((await (await open("consumer", "subscriptionType=Shared")).receive()).payload).toBe("3");
  });

  behaviour("encrypts and decrypts for its clients when it has the keys", async (context) => {
    const { publicKey, privateKey } = createRsaKeyPair();
    const keys = { publicKeys: { k: publicKey }, privateKeys: { k: privateKey } };
    const open = await startGateway(context, { cryptoKeyReader: new MemoryCryptoKeyReader(keys) });
    const consumer = await open("consumer");
    await (await open("producer", "encryptionKeys=k")).publish("secret");
    const message = await consumer.receive();
    expect(message).toMatchObject({ payload: "secret" });
    expect(message.encryptionContext).toBeUndefined();
    // A gateway without the key forwards the encryption context.
    const withoutKey = await (await startGateway(context))("reader", "messageId=earliest&cryptoFailureAction=CONSUME");
    expect((await withoutKey.receive()).encryptionContext).toMatchObject({ keys: { k: expect.anything() } });
  });

  behaviour("forwards messages that a client encrypted for several recipients", async (context) => {
    const open = await startGateway(context);
    const key = (text: string): object => ({ keyValue: Buffer.from(text).toString("base64"), metadata: { m: text } });
    const keys = Buffer.from(JSON.stringify({ a: key("for a"), b: key("for b") })).toString("base64");
    const consumer = await open("consumer", "cryptoFailureAction=CONSUME");
    const producer = await open("producer", `encryptionKeys=${encodeURIComponent(keys)}`);
    expect(await producer.publish("no vector")).toMatchObject({ result: "send-error:7" });
    const encryption = { encryptionParam: "dHdlbHZlLWJ5dGVz", compressionType: "ZLIB", uncompressedMessageSize: 99 };
    expect(await producer.publish("sealed", encryption)).toMatchObject({ result: "ok" });
    expect(await consumer.receive()).toMatchObject({
      payload: "sealed",
      encryptionContext: {
        keys: { a: key("for a"), b: key("for b") },
        param: "dHdlbHZlLWJ5dGVz",
        compressionType: "ZLIB",
        uncompressedMessageSize: 99,
        batchSize: null,
      },
    });
  });
});
