import { readFileSync } from "node:fs";
import { compressionRegistry } from "@pulsewire/protocol";
import { Deferred, systemClock } from "@pulsewire/protocol/internal";
import { beforeAll, describe, expect, it } from "vitest";
import type { UnreadableMessage } from "../../../src/consumer/consumer.ts";
import type { TopicConsumerOptions } from "../../../src/consumer/options/consumer-options.ts";
import type { PartitionConsumer } from "../../../src/consumer/partition-consumer.ts";
import type { CryptoKeyReader, EncryptionKeyInfo } from "../../../src/security/crypto/crypto-key-reader.ts";
import { MemoryCryptoKeyReader } from "../../../src/security/crypto/memory-crypto-key-reader.ts";
import { createWrappedDataKey, type WrappedDataKey } from "../../../src/security/crypto/wrapped-data-key.ts";
import { FakeConsumerBroker, takeAll, values } from "../../consumer/consumer-fixture.ts";
import { batch, chunk, type Entry, single } from "../../consumer/entries.ts";
import { nth } from "../../test-kit.ts";
import { reactions } from "../../util/manual-clock.ts";
import { alice, bob, decrypt, publicKeys, textsOf } from "./recipients.ts";

const recorded = JSON.parse(readFileSync(new URL("./data/recorded-entries.json", import.meta.url), "utf8")) as {
  readonly private_pem: string;
  readonly private_pkcs1_pem: string;
  readonly entries: readonly { readonly name: string; readonly entry_hex: string; readonly texts: string[] }[];
};

const requestOptions = { clock: systemClock, operationTimeoutMs: 1000 };
const aliceOnly = new MemoryCryptoKeyReader({ privateKeys: { alice: alice.privateKey } });
let forAlice: WrappedDataKey;
let forBoth: WrappedDataKey;
let forBob: WrappedDataKey;

beforeAll(async () => {
  const create = (names: readonly string[]): Promise<WrappedDataKey> =>
    createWrappedDataKey(names, publicKeys, requestOptions, "t");
  forAlice = await create(["alice"]);
  forBoth = await create(["bob", "alice"]);
  forBob = await create(["bob"]);
  await compressionRegistry.load("ZLIB");
});

/** Subscribes and records unreadableMessage events. */
async function subscribe(options: Partial<TopicConsumerOptions<string>>): Promise<{
  readonly broker: FakeConsumerBroker;
  readonly consumer: PartitionConsumer<string>;
  readonly events: UnreadableMessage[];
}> {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe(options);
  const events: UnreadableMessage[] = [];
  consumer.on("unreadableMessage", (event) => events.push(event));
  return { broker, consumer, events };
}

/** Builds an entry with a valid checksum whose payload does not match its keys. */
function tampered(entry: number, dataKey: WrappedDataKey): Entry {
  const wrong = { ...dataKey, secret: forBob.secret };
  return single(entry, "tampered", { dataKey: wrong });
}

describe("a consumer with a private key", () => {
  it.each(recorded.entries.map((entry) => [entry.name, entry] as const))("reads %s", async (_, entry) => {
    await Promise.all((["LZ4", "ZLIB", "ZSTD"] as const).map((type) => compressionRegistry.load(type)));
    for (const privateKey of [recorded.private_pem, recorded.private_pkcs1_pem]) {
      const cryptoKeyReader = new MemoryCryptoKeyReader({ privateKeys: { "rsa-a": Buffer.from(privateKey) } });
      const { broker, consumer, events } = await subscribe({ cryptoKeyReader });
      const { message } = single(0, "");
      broker.connection.deliverBytes(message, Buffer.from(entry.entry_hex, "hex"), entry.texts.length);
      await reactions();
      expect(events).toEqual([]);
      expect(values(await takeAll(consumer))).toEqual(entry.texts);
    }
  });

  it("decrypts messages, compressed batches and chunks for any recipient position", async () => {
    const { broker, consumer } = await subscribe({ cryptoKeyReader: aliceOnly });
    const parts = ["ab", "cd", "e"];
    broker.connection.deliver(
      single(0, "plain"),
      single(1, "one", { dataKey: forAlice }),
      batch(2, ["two", "three"], { dataKey: forBoth, compression: "ZLIB" }),
      ...parts.map((_, id) => chunk(3 + id, "u", id, parts, { dataKey: forAlice })),
      single(6, "", { dataKey: forBoth, metadata: { nullValue: true } }),
    );
    await reactions();
    const messages = await takeAll(consumer);
    expect(values(messages)).toEqual(["plain", "one", "two", "three", "abcde", null]);
    expect(messages.map(({ encryptionContext }) => encryptionContext?.isDecryptionFailed)).toEqual([
      undefined,
      ...Array.from({ length: 5 }, () => false),
    ]);
    expect(nth(messages, 2).encryptionContext).toMatchObject({ compressionType: "ZLIB", batchSize: 2 });
    expect([...(nth(messages, 2).encryptionContext?.keys.keys() ?? [])]).toEqual(["bob", "alice"]);
  });

  it("calls the key reader once per data key, passing the key metadata", async () => {
    const asked: unknown[] = [];
    const cryptoKeyReader: CryptoKeyReader = {
      getPublicKey: () => undefined,
      getPrivateKey: (name, metadata) => {
        asked.push([name, metadata]);
        return { key: alice.privateKey };
      },
    };
    const versioned: WrappedDataKey = {
      ...forAlice,
      encryptionKeys: forAlice.encryptionKeys.map((key) => ({ ...key, metadata: [{ key: "version", value: "2" }] })),
    };
    const { broker, consumer } = await subscribe({ cryptoKeyReader });
    for (let entry = 0; entry < 10; entry++) broker.connection.deliver(single(entry, "x", { dataKey: versioned }));
    await reactions();
    const next = await createWrappedDataKey(["alice"], publicKeys, requestOptions, "t");
    broker.connection.deliver(single(10, "y", { dataKey: next }), single(11, "z", { dataKey: versioned }));
    await reactions();
    expect(values(await takeAll(consumer)).slice(-3)).toEqual(["x", "y", "z"]);
    expect(asked).toEqual([
      ["alice", { version: "2" }],
      ["alice", {}],
    ]);
  });

  it("preserves order while the key reader is slow, without blocking other partitions", async () => {
    const held = new Deferred<EncryptionKeyInfo>();
    const cryptoKeyReader = { getPublicKey: () => undefined, getPrivateKey: () => held.promise };
    const slow = await subscribe({ cryptoKeyReader });
    const other = await subscribe({ cryptoKeyReader });
    slow.broker.connection.deliver(single(0, "a"), single(1, "b", { dataKey: forAlice }), single(2, "c"));
    other.broker.connection.deliver(single(0, "z"));
    await reactions();
    expect([slow.consumer.queuedMessages, other.consumer.queuedMessages]).toEqual([1, 1]);
    slow.broker.connection.deliver(single(3, "d", { dataKey: forAlice }), single(4, "e"));
    held.resolve({ key: alice.privateKey });
    await reactions();
    expect(values(await takeAll(slow.consumer))).toEqual(["a", "b", "c", "d", "e"]);
  });

  it("times out a hung key reader and stops waiting on close", async () => {
    const cryptoKeyReader = { getPublicKey: () => undefined, getPrivateKey: () => new Promise<never>(() => {}) };
    const { broker, consumer, events } = await subscribe({ cryptoKeyReader });
    broker.connection.deliver(single(0, "a", { dataKey: forAlice }), single(1, "b"));
    await broker.clock.advance(30_000);
    expect(values(await takeAll(consumer))).toEqual(["b"]);
    expect(events[0]?.error.message).toMatch(/"alice": timed out after 30000 ms waiting for the key reader/);
    broker.connection.deliver(single(2, "c", { dataKey: forAlice }));
    await reactions();
    await consumer.close();
    await reactions();
    expect(broker.clock.pendingTimers).toBe(0);
  });
});

describe("a message that cannot be decrypted", () => {
  const keyless: readonly (readonly [string, CryptoKeyReader | undefined, () => Entry, RegExp])[] = [
    [
      "without a key reader",
      undefined,
      () => single(0, "x", { dataKey: forAlice }),
      /no cryptoKeyReader is configured/,
    ],
    [
      "for other recipients",
      aliceOnly,
      () => batch(0, ["x", "y"], { dataKey: forBob }),
      /no private key for "bob": the key reader/,
    ],
    [
      "with the wrong private key",
      readerOf({ alice: bob.privateKey }),
      () => single(0, "x", { dataKey: forAlice }),
      /"alice"/,
    ],
    ["with a tampered payload", aliceOnly, () => tampered(0, forAlice), /wrong key or corrupt data/],
  ];

  it.each(keyless)(
    "%s stays unacknowledged with FAIL and is redelivered after the ack timeout",
    async (_, cryptoKeyReader, entry, why) => {
      const { broker, consumer, events } = await subscribe({
        cryptoKeyReader,
        subscriptionType: "Shared",
        ackTimeoutMs: 1000,
        receiverQueueSize: 4,
      });
      const { connection } = broker;
      for (let count = 0; count < 3; count++) {
        connection.deliver(entry());
        await reactions();
      }
      connection.deliver(single(1, "next"));
      expect(values(await takeAll(consumer))).toEqual(["next"]);
      expect(connection.permits).toBeGreaterThan(0);
      expect(events).toHaveLength(3);
      expect(events[0]).toMatchObject({ error: { code: "CRYPTO", topic: consumer.topic }, isAcknowledged: false });
      expect(events[0]?.error.message).toMatch(why);
      expect(connection.acks).toEqual([]);
      await broker.clock.advance(3000);
      expect(connection.redeliveries[0]?.messageIds).toMatchObject([
        { ledgerId: 1, entryId: 0 },
        { ledgerId: 1, entryId: 1 },
      ]);
    },
  );

  it.each(keyless)("%s is acknowledged and dropped with DISCARD", async (_, cryptoKeyReader, entry) => {
    const { broker, consumer, events } = await subscribe({ cryptoKeyReader, cryptoFailureAction: "DISCARD" });
    broker.connection.deliver(entry(), single(1, "next"));
    await reactions();
    expect(values(await takeAll(consumer))).toEqual(["next"]);
    expect(events[0]).toMatchObject({ error: { code: "CRYPTO" }, isAcknowledged: true });
    // DecryptionError.
    expect(broker.connection.acks.map(({ validationError }) => validationError)).toEqual([4]);
  });

  it.each(keyless)("%s is delivered still encrypted with CONSUME", async (_, cryptoKeyReader, entry) => {
    const { broker, consumer, events } = await subscribe({ cryptoKeyReader, cryptoFailureAction: "CONSUME" });
    const given = entry();
    broker.connection.deliver(given, single(1, "next"));
    await reactions();
    const [message, next] = await takeAll(consumer);
    expect([next?.value, events]).toEqual(["next", []]);
    expect(message?.encryptionContext?.isDecryptionFailed).toBe(true);
    expect(
      Buffer.from(given.frame)
        .subarray(-(message?.data.length ?? 0))
        .equals(message?.data ?? Buffer.alloc(0)),
    ).toBe(true);
    expect(message?.messageId.toString()).toBe("1:0:-1");
    if (message !== undefined) await consumer.acknowledge(message);
    await broker.clock.advance(100);
    expect(broker.connection.acked).toEqual(["1:0"]);
  });

  it("stays unacknowledged if the consumer closes first, even with DISCARD", async () => {
    const cryptoKeyReader = { getPublicKey: () => undefined, getPrivateKey: () => new Promise<never>(() => {}) };
    const { broker, consumer, events } = await subscribe({ cryptoKeyReader, cryptoFailureAction: "DISCARD" });
    const { connection } = broker;
    const released = new Deferred<object>();
    connection.answers.set("CLOSE_CONSUMER", () => released.promise);
    connection.deliver(single(0, "a", { dataKey: forAlice }), single(1, "b", { dataKey: forAlice }));
    const closed = consumer.close();
    await reactions();
    connection.deliver(single(2, "c", { dataKey: forAlice }));
    await reactions();
    released.resolve({});
    await closed;
    expect([connection.acked, events]).toEqual([[], []]);
  });

  it("is delivered as one message per batch, with the context needed to decrypt it", async () => {
    const { broker, consumer } = await subscribe({ cryptoFailureAction: "CONSUME", receiverQueueSize: 10 });
    broker.connection.deliver(
      batch(0, ["a", "b", "c"], { dataKey: forBoth, compression: "ZLIB", metadata: { partitionKey: "k" } }),
    );
    const message = await consumer.receive();
    expect([message.key, message.encryptionContext?.algorithm]).toEqual(["k", undefined]);
    const context = message.encryptionContext;
    if (context === undefined) throw new Error("no context");
    expect(context).toMatchObject({ compressionType: "ZLIB", batchSize: 3 });
    const encryptionKeys = [...context.keys].map(([key, { value }]) => ({ key, value }));
    const entry = { metadata: { encryptionKeys, encryptionParam: context.param }, payload: message.data };
    const compressed = decrypt(entry as unknown as Parameters<typeof decrypt>[0], "alice", alice);
    const container = compressionRegistry.get("ZLIB")?.decompress(compressed, context.uncompressedMessageSize);
    expect(textsOf(container ?? Buffer.alloc(0), 3)).toEqual(["a", "b", "c"]);
    // The two messages use five permits, and all five are returned.
    broker.connection.deliver(batch(1, ["d", "e"], { dataKey: forBoth }));
    await consumer.receive();
    expect([broker.connection.flows, broker.connection.permits]).toEqual([[10, 5], 10]);
  });

  it("retries the key reader on redelivery", async () => {
    let known: EncryptionKeyInfo | undefined;
    let asked = 0;
    const cryptoKeyReader: CryptoKeyReader = {
      getPublicKey: () => undefined,
      getPrivateKey: async () => {
        asked += 1;
        return known;
      },
    };
    const { broker, consumer, events } = await subscribe({ cryptoKeyReader });
    const entries = Array.from({ length: 20 }, (_, entry) => single(entry, `m${entry}`, { dataKey: forAlice }));
    broker.connection.deliver(...entries);
    await reactions();
    // The queued entries share one failed key request.
    expect([events.length, asked, consumer.queuedMessages]).toEqual([20, 1, 0]);
    known = { key: alice.privateKey };
    consumer.redeliverUnacknowledgedMessages();
    broker.connection.deliver(
      ...entries.map((entry) => ({ ...entry, message: { ...entry.message, consumerEpoch: 1 } })),
    );
    await reactions();
    expect(values(await takeAll(consumer))).toEqual(entries.map((_, index) => `m${index}`));
    expect(asked).toBe(2);
  });
});

function readerOf(privateKeys: Readonly<Record<string, string>>): CryptoKeyReader {
  return new MemoryCryptoKeyReader({ privateKeys });
}
