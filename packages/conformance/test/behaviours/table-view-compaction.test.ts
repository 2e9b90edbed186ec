import type { PulsarAdmin } from "@pulsewire/admin";
import { type CryptoKeyReader, MemoryCryptoKeyReader, type PulsarError, Schema } from "@pulsewire/client";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { runCli } from "../../src/cli/run-cli.ts";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import { compact } from "../../src/suite/compact.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { createRsaKeyPair } from "../../src/suite/key-pairs.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const schema = Schema.string;
const REFUSED = { code: "NOT_ALLOWED", message: expect.stringContaining("requireCompaction: false") };

function untilCompacted(admin: PulsarAdmin, ...partitions: readonly string[]): Promise<void> {
  return eventually(async () => {
    for (const name of partitions) expect(await admin.topics.getSubscriptions(name)).toContain("__compaction");
  });
}

onEachBroker("a table view's topic", (behaviour) => {
  behaviour("is refused until the command in the error has run", async (context) => {
    const { connect, topic, admin } = context;
    const client = connect();
    const error = (await client.createTableView({ topic }).catch((reason: unknown) => reason)) as PulsarError;
    expect(error).toMatchObject({ ...REFUSED, retryable: false });
    const [, command = ""] = /"pulsewire (.+?)"/u.exec(error.message) ?? [];
    expect(await runCli(context, command.split(" "))).toMatchObject({ code: 0 });
    await untilCompacted(admin, topic);
    expect((await client.createTableView({ topic })).size).toBe(0);
  });

  behaviour("is refused to views that check at once, and they leave nothing behind", async (context) => {
    const { connect, topic, admin } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    const views = Array.from({ length: 4 }, () => connect().createTableView({ topic }));
    await Promise.all(views.map((view) => expect(view).rejects.toMatchObject(REFUSED)));
    await eventually(async () => expect(await admin.topics.getSubscriptions(topic)).toEqual([]));
  });

  behaviour("accepts a consumer with a schema during the check", async (context) => {
    const { connect, topic } = context;
    const proxy = await context.startProxy();
    const attached = new Deferred<void>();
    const stop = proxy.onFrame(({ type }) => {
      if (type !== "CLOSE_CONSUMER") return pass;
      stop();
      attached.resolve();
      return { kind: "drop" };
    });
    const view = connect({ serviceUrl: proxy.serviceUrl })
      .createTableView({ topic, schema })
      .catch(() => {});
    await attached.promise;
    const subscribed = connect().subscribe({ topic, schema, subscription: "billing" });
    await expect(subscribed.finally(() => proxy.cutAll())).resolves.toBeDefined();
    await view;
  });

  behaviour("is refused if only some partitions are compacted", async ({ connect, topic, admin }) => {
    await admin.topics.createPartitionedTopic(topic, 2);
    await admin.topics.createSubscription(`${topic}-partition-0`, "__compaction", "earliest");
    await expect(connect().createTableView({ topic })).rejects.toMatchObject(REFUSED);
  });

  behaviour("is not created by the check if the view may not create it", async ({ connect, topic }) => {
    const view = connect().createTableView({ topic, forceTopicCreation: false });
    await expect(view).rejects.toMatchObject({ code: "TOPIC_NOT_FOUND" });
  });

  behaviour("may be new, if its namespace has a threshold", async ({ connect, topic, admin, namespace }) => {
    await admin.namespaces.setCompactionThreshold(namespace, 1_000_000);
    expect((await connect().createTableView({ topic })).size).toBe(0);
  });

  behaviour("is not checked while the broker may be applying a new threshold", async (context) => {
    const proxy = await context.startProxy();
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    await client.createProducer({ topic: context.topic });
    const checkedAtMs = new Deferred<number>();
    proxy.onFrame(({ type }) => {
      if (type === "SUBSCRIBE") checkedAtMs.resolve(performance.now());
      return pass;
    });
    const startedAtMs = performance.now();
    await expect(client.createTableView({ topic: context.topic })).rejects.toMatchObject(REFUSED);
    expect((await checkedAtMs.promise) - startedAtMs).toBeGreaterThan(150);
  });

  behaviour("keeps its values and its compaction while views check it", async ({ connect, topic, admin }) => {
    await admin.topics.createNonPartitionedTopic(topic);
    await admin.topicPolicies.setCompactionThreshold(topic, 1_000_000);
    await untilCompacted(admin, topic);
    const client = connect();
    const producer = await client.createProducer({ topic, schema });
    for (const [index, key] of ["a", "b", "a"].entries()) await producer.send({ key, value: String(index) });
    const open = async (): Promise<object> => Object.fromEntries(await client.createTableView({ topic, schema }));
    const [, ...tables] = await Promise.all([compact(admin, topic), open(), open()]);
    await admin.topics.unload(topic);
    expect([...tables, await open()]).toEqual(Array(3).fill({ a: "2", b: "1" }));
  });

  behaviour("rejects without the private key, and recovers once a missing key is back", async (context) => {
    const { connect, topic, admin } = context;
    await admin.topics.createPartitionedTopic(topic, 3);
    const { publicKey, privateKey } = createRsaKeyPair();
    const keys = new MemoryCryptoKeyReader({ publicKeys: { k: publicKey }, privateKeys: { k: privateKey } });
    let isDown = true;
    const cryptoKeyReader: CryptoKeyReader = {
      getPublicKey: (name) => keys.getPublicKey(name),
      getPrivateKey: (name) => (isDown ? Promise.reject(new Error("down")) : keys.getPrivateKey(name)),
    };
    const client = connect();
    const options = { topic, schema, requireCompaction: false };
    const view = await client.createTableView({ ...options, cryptoKeyReader });
    const producer = await client.createProducer({ topic, schema, cryptoKeyReader, encryptionKeys: ["k"] });
    await producer.send({ key: "a", value: "1" });
    await expect(client.createTableView(options)).rejects.toMatchObject({ code: "CRYPTO" });
    await expect(view.refresh()).rejects.toMatchObject({ code: "CRYPTO" });
    expect(() => view.has("a")).toThrow("incomplete");
    isDown = false;
    await eventually(async () => expect([...view]).toEqual([["a", "1"]]));
  });
});
