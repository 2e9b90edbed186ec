// @module-tag long-on-pulsar
import { namespacePath } from "@pulsewire/admin";
import { MemoryCryptoKeyReader, Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { type CliContext, cliJson, runCli, startCli } from "../../../src/cli/run-cli.ts";
import { pass } from "../../../src/fault-proxy/frame-hook.ts";
import { backlogOf } from "../../../src/suite/backlog.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { createRsaKeyPair } from "../../../src/suite/key-pairs.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

/** Makes each value a dead letter, with itself as the key and in the reason. */
async function deadLetter({ connect, topic }: CliContext, values: readonly string[], options: object = {}) {
  const client = connect();
  const deadLetterPolicy = { maxRedeliverCount: 1, initialSubscriptionName: "on hold" };
  const common = { topic, schema: Schema.string, ...options };
  const { encryptionKeys, ...forConsumer } = common as typeof common & { encryptionKeys?: string[] };
  const consumer = await client.subscribe({ ...forConsumer, subscription: "s", deadLetterPolicy });
  const producer = await client.createProducer({ ...common, encryptionKeys });
  for (const value of values) {
    await producer.send({ value, key: value, properties: { own: "kept" } });
    await consumer.deadLetter(await consumer.receive(), { properties: { "pw-reason": `Bad ${value}` } });
  }
  return { consumer, dlq: `${topic}-s-DLQ` };
}

onEachBroker("pulsewire dead-letters", (behaviour) => {
  behaviour("replays the matching dead letters with their schema, and lists the others", async (context) => {
    const { topic } = context;
    const { consumer, dlq } = await deadLetter(context, ["a", "b", "c"]);
    const filters = ["--reason", "bad c", "--origin", topic, "-p", "own=kept"];
    expect(await cliJson(context, "dead-letters", "replay", dlq, ...filters)).toMatchObject([{ replayed: 1 }]);
    const { value, key, properties, schemaVersion } = await consumer.receive();
    expect([value, key, schemaVersion?.length]).toEqual(["c", "c", 8]);
    expect(properties).toEqual({
      own: "kept",
      PULSEWIRE_ID: expect.any(String),
      REPLAYED_MESSAGE_ID: expect.any(String),
    });
    // The last entry is acknowledged, so the backlog ends before the topic does.
    await eventually(async () => expect(await backlogOf(context, dlq, "on hold")).toBe(2));
    expect(await cliJson(context, "dead-letters", "list", dlq)).toMatchObject([
      { value: "a", deadLetter: { origin: topic, subscription: "s", reason: "Bad a" } },
      { value: "b" },
    ]);
    expect(await backlogOf(context, dlq, "on hold")).toBe(2);
  });

  behaviour("lists dead letters in a table, and shortens long reasons and values", async (context) => {
    const long = "x".repeat(70);
    const { dlq } = await deadLetter(context, ["short", long]);
    const { stdout } = await runCli(context, ["dead-letters", "list", dlq, "--no-json"]);
    const rows = stdout
      .trim()
      .split("\n")
      .map((line) => line.split(/ {2,}/));
    const origin = context.topic.replace("persistent://public/default/", "");
    const start = [expect.stringMatching(/^\d+:\d+/), expect.stringMatching(/\d\d:\d\d:\d\d/), origin];
    expect(rows.slice(1)).toEqual([
      [...start, "short", "Bad short", "short"],
      [...start, long, `Bad ${"x".repeat(55)}…`, `${"x".repeat(39)}…`],
    ]);
  });

  behaviour("keeps a dead letter whose copy is not confirmed when interrupted", async (context) => {
    const { dlq } = await deadLetter(context, ["a"]);
    const proxy = await context.startProxy();
    const urls = ["--service-url", proxy.serviceUrl, "--admin-url", context.broker.adminUrl];
    const { child, result } = startCli(context, ["dead-letters", "replay", dlq, ...urls]);
    proxy.onFrame(({ type }) => {
      if (type !== "SEND") return pass;
      child.kill("SIGINT");
      return { kind: "drop" };
    });
    expect((await result).code).toBe(130);
    expect(await backlogOf(context, dlq, "on hold")).toBe(1);
  });

  behaviour("keeps what it cannot replay, and replays chunked messages to another topic", async (context) => {
    const { connect, topic, newTopic } = context;
    const to = newTopic();
    const consumer = await connect().subscribe({ topic: to, subscription: "s" });
    await context.admin.topics.createSubscription(topic, "hold", "earliest");
    const producer = await connect().createProducer({
      topic,
      batchingEnabled: false,
      chunkingEnabled: true,
      chunkMaxMessageSizeBytes: 10,
    });
    await producer.send({ value: Buffer.alloc(45, "x") });
    expect(await runCli(context, ["dead-letters", "replay", topic])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("pass --to"),
    });
    await cliJson(context, "dead-letters", "replay", topic, "--to", to);
    expect((await consumer.receive()).data.toString()).toBe("x".repeat(45));
    await eventually(async () => expect(await backlogOf(context, topic, "hold")).toBe(0));
  });

  behaviour("keeps dead letters unless a subscription retains their copies", async (context) => {
    const { admin, connect, topic, newTopic } = context;
    const [missing, unread, partial, complete] = [newTopic(), newTopic(), newTopic(), newTopic()];
    await admin.topics.createSubscription(topic, "hold", "earliest");
    await connect().createReader({ topic: unread, startMessageId: "earliest" });
    for (const name of [partial, complete]) await admin.topics.createPartitionedTopic(name, 2);
    await admin.topics.createSubscription(`${partial}-partition-0`, "s", "earliest");
    await admin.topics.createSubscription(complete, "s", "earliest");
    const nonPersistent = newTopic().replace("persistent", "non-persistent");
    const producer = await connect().createProducer({ topic, batchingEnabled: false });
    for (const REAL_TOPIC of [missing, unread, partial, nonPersistent, complete, `${complete}-partition-1`]) {
      await producer.send({ value: Buffer.from("a"), properties: { REAL_TOPIC } });
    }
    expect(await runCli(context, ["dead-letters", "replay", topic, "--to", missing])).toMatchObject({ code: 4 });
    const { code, stderr } = await runCli(context, ["dead-letters", "replay", topic, "--all-subscriptions"]);
    expect(code).toBe(1);
    expect(stderr).toMatch(
      /does not exist.*no durable.*partition-1 has no durable.*non-persistent.*2 messages replayed/s,
    );
    await eventually(async () => expect(await backlogOf(context, topic, "hold")).toBe(4));
    await expect(admin.topics.getPartitionedTopicMetadata(missing)).rejects.toMatchObject({ code: "NOT_FOUND" });
  });

  behaviour("replays to a topic with retention but no subscription, and to any topic with --force", async (context) => {
    const { admin, connect, newTopic } = context;
    const { dlq } = await deadLetter(context, ["a", "b"]);
    const namespace = `public/replay-${newTopic().slice(-12)}`;
    await admin.namespaces.createNamespace(namespace);
    await admin.namespaces.setRetention(namespace, { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
    const archive = newTopic(namespace);
    await admin.topics.createPartitionedTopic(archive, 1);
    const replay = ["dead-letters", "replay", dlq, "--count", "1", "--to"];
    expect(await cliJson(context, ...replay, archive)).toMatchObject([{ replayed: 1 }]);
    const reader = await connect().createReader({ topic: archive, startMessageId: "earliest", schema: Schema.string });
    expect((await reader.readNext()).value).toBe("a");
    expect(await cliJson(context, ...replay, newTopic(), "--force", "--yes")).toMatchObject([{ replayed: 1 }]);
  });

  behaviour("keeps a dead letter whose target loses its subscription during the replay", async (context) => {
    const { admin, broker, topic } = context;
    const { consumer, dlq } = await deadLetter(context, ["a"]);
    await consumer.close();
    const proxy = await context.startProxy();
    const urls = ["--service-url", proxy.serviceUrl, "--admin-url", broker.adminUrl];
    const { result } = startCli(context, ["dead-letters", "replay", dlq, ...urls]);
    await new Promise<void>((resolve) => {
      const stop = proxy.onFrame(({ type }) => {
        if (type !== "SEND") return pass;
        stop();
        resolve();
        return { kind: "drop" };
      });
    });
    await admin.topics.deleteSubscription(topic, "s", { force: true });
    proxy.cutAll();
    expect(await result).toMatchObject({ code: 1, stderr: expect.stringContaining("no durable subscription") });
    expect(await backlogOf(context, dlq, "on hold")).toBe(1);
  });

  for (const body of [false, true]) {
    behaviour(`replays an encrypted dead letter without its key (encryptionRequired: ${body})`, async (context) => {
      await context.admin.request("POST", `${namespacePath(context.namespace)}/encryptionRequired`, { body });
      const { publicKey, privateKey } = createRsaKeyPair();
      const cryptoKeyReader = new MemoryCryptoKeyReader({
        publicKeys: { k: publicKey },
        privateKeys: { k: privateKey },
      });
      const { consumer, dlq } = await deadLetter(context, ["secret"], { cryptoKeyReader, encryptionKeys: ["k"] });
      await cliJson(context, "dead-letters", "replay", dlq);
      expect(await consumer.receive()).toMatchObject({
        value: "secret",
        encryptionContext: { isDecryptionFailed: false },
      });
    });
  }
});
