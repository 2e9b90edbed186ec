// Runs in a browser. Produces, consumes and reads across a disconnect, with token authentication and encryption.
import { MessageDecryption, MessageEncryption, PulsarWebSocketClient, Schema } from "@pulsewire/websocket";

const numbered = (count, from) => Array.from({ length: count }, (_, index) => `m-${from + index}`);

globalThis.run = async ({ serviceUrl, token, publicKey, privateKey }) => {
  const client = new PulsarWebSocketClient({ serviceUrl, token: async () => token, keepAliveIntervalMs: 500 });
  const settings = { topic: "browser", schema: Schema.string };
  const consumer = await client.subscribe({ ...settings, subscription: "s", subscriptionType: "Shared" });
  const reader = await client.createReader({ ...settings, startMessageId: "earliest" });
  const producer = await client.createProducer(settings);
  const states = [];
  for (const each of [consumer, reader, producer]) each.on("stateChange", ({ state }) => states.push(state));

  const send = (values) => Promise.all(values.map((value) => producer.send({ value })));
  const read = new Set();
  const consumed = new Set();
  const take = async (count) => {
    // Messages resent after the disconnect may be duplicated.
    while (read.size < count) read.add((await reader.readNext({ timeoutMs: 20_000 })).value);
    while (consumed.size < count) {
      const message = await consumer.receive({ timeoutMs: 20_000 });
      consumed.add(message.value);
      await consumer.acknowledge(message);
    }
  };
  await send(numbered(50, 0));
  await take(50);
  // Idle long enough to trigger keep-alives, which a browser has to send as ordinary messages.
  await new Promise((resolve) => setTimeout(resolve, 1700));
  const idleStates = [...states];
  const sending = send(numbered(50, 50));
  await globalThis.cut();
  await sending;
  await take(100);
  const reconnectStates = new Set(states);

  const cryptoKeyReader = { getPublicKey: () => ({ key: publicKey }), getPrivateKey: () => ({ key: privateKey }) };
  const decryption = new MessageDecryption({ cryptoKeyReader });
  const decryptingConsumer = await client.subscribe({
    topic: "secret",
    subscription: "s",
    schema: Schema.string,
    decryption,
  });
  const encryption = new MessageEncryption({ keyName: "k", cryptoKeyReader });
  const encryptingProducer = await client.createProducer({ topic: "secret", schema: Schema.string, encryption });
  await encryptingProducer.send({ value: "psst" });
  const secret = (await decryptingConsumer.receive({ timeoutMs: 20_000 })).value;
  await client.close();
  return { read: [...read], consumed: consumed.size, idleStates, reconnectStates: [...reconnectStates], secret };
};

globalThis.refused = async ({ serviceUrl }) => {
  const client = new PulsarWebSocketClient({ serviceUrl, operationTimeoutMs: 500 });
  return await client.createProducer({ topic: "browser" }).then(
    () => "accepted",
    ({ code, retryable }) => ({ code, retryable }),
  );
};
