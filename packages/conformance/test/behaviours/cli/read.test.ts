// @module-tag long
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { Schema, TokenAuthentication } from "@pulsewire/client";
import { expect } from "vitest";
import type { OwnBroker } from "../../../src/broker/broker-adapter.ts";
import { type CliContext, cliJson, jsonLines, runCli, startCli } from "../../../src/cli/run-cli.ts";
import { pass } from "../../../src/fault-proxy/frame-hook.ts";
import { backlogOf } from "../../../src/suite/backlog.ts";
import type { BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { compact } from "../../../src/suite/compact.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { keepMessages } from "../../../src/suite/keep-messages.ts";
import { onEachBroker, onOwnBroker } from "../../../src/suite/on-each-broker.ts";

/** Publishes each value as one entry, to a topic with the subscription "keeper". Returns the ids. */
async function fill({ connect, topic }: Pick<CliContext, "connect" | "topic">, ...values: string[]): Promise<string[]> {
  await keepMessages(connect(), topic);
  const producer = await connect().createProducer({ topic, batchingEnabled: false });
  const ids: string[] = [];
  for (const value of values)
    ids.push(String(await producer.send({ value: Buffer.from(value), key: value.slice(0, 20) })));
  return ids;
}

async function values(context: CliContext, ...args: string[]): Promise<unknown[]> {
  return (await cliJson(context, ...args)).map(({ value }) => value);
}

onEachBroker("pulsewire read", (behaviour) => {
  behaviour("reads from a position up to a count, and leaves no subscription", async (context) => {
    const { admin, topic } = context;
    const [, second = ""] = await fill(context, "a", "b", "c");
    expect(await values(context, "read", topic, "--from", second, "--count", "1")).toEqual(["b"]);
    expect(await values(context, "read", topic, "--id", second)).toEqual(["b"]);
    expect(await values(context, "read", topic, "--from", "1h")).toEqual(["a", "b", "c"]);
    expect(await values(context, "read", topic, "--from", "2999-01-01")).toEqual([]);
    await eventually(async () => expect(await admin.topics.getSubscriptions(topic)).toEqual(["keeper"]));
  });

  behaviour("reads all partitions, or the one that a message id names", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 3);
    // These keys hash to partitions 1, 2 and 1.
    const [first = ""] = await fill(context, "a", "b", "d");
    expect(await values(context, "read", topic)).toEqual(["a", "d", "b"]);
    expect(await values(context, "read", topic, "--from", first)).toEqual(["a", "d"]);
  });

  behaviour("prints a message without a schema version as it is", async (context) => {
    const { connect, topic } = context;
    await fill(context, "test");
    await (await connect().createProducer({ topic, schema: Schema.int32 })).send({ value: 5 });
    expect(await values(context, "read", topic)).toEqual(["test", 5]);
    expect(await values(context, "consume", topic, "--subscription", "keeper", "--count", "2")).toEqual(["test", 5]);
  });

  behaviour("does not create a missing topic", async (context) => {
    const { code, stderr } = await runCli(context, ["read", context.topic]);
    expect([code, stderr]).toEqual([4, `pulsewire: topic ${context.topic} does not exist\n`]);
    expect(await context.admin.topics.getList(context.namespace)).not.toContain(context.topic);
  });

  behaviour("follows new messages until Ctrl-C", async (context) => {
    const { admin, topic } = context;
    await fill(context, "old");
    const { child, result } = startCli(context, ["read", topic, "--from", "latest", "--follow", "--raw"], {
      isTerminal: true,
    });
    await once(child.stderr, "data");
    await Promise.all([once(child.stdout, "data"), fill(context, "new")]);
    child.kill("SIGINT");
    expect(await result).toMatchObject({ code: 0, stdout: "new\n" });
    await eventually(async () => expect(await admin.topics.getSubscriptions(topic)).toEqual(["keeper"]));
  });

  behaviour("waits for a missing topic without creating it", async (context) => {
    const { admin, topic } = context;
    const { child, result } = startCli(context, ["read", topic, "--follow", "--from", "latest", "--raw", "-n", "1"]);
    expect(String(await once(child.stderr, "data"))).toBe(`Waiting for ${topic} to be created.\n`);
    expect(await admin.topics.getList(context.namespace)).not.toContain(topic);
    await fill(context, "first");
    expect(await result).toMatchObject({ code: 0, stdout: "first\n" });
  });

  behaviour("attaches to a missing non-persistent topic, unless that would store its partitions", async (context) => {
    const { admin, connect, newTopic } = context;
    const namespace = `public/follow-${context.topic.slice(-12)}`;
    await admin.namespaces.createNamespace(namespace);
    const policy = { allowAutoTopicCreation: true, topicType: "partitioned", defaultNumPartitions: 2 } as const;
    await admin.namespaces.setAutoTopicCreation(namespace, policy);
    const [topic, partitioned] = [`non-${newTopic()}`, `non-${newTopic(namespace)}`];
    const follow = async (name: string) => {
      const { child, result } = startCli(context, ["read", name, "--follow", "--raw", "-n", "1"], { isTerminal: true });
      return { note: String(await once(child.stderr, "data")), result };
    };
    const [attached, waiting] = await Promise.all([follow(topic), follow(partitioned)]);
    expect(attached.note).toContain("Following");
    expect(attached.note).not.toContain("Waiting");
    expect(waiting.note).toContain("Waiting");
    expect(await admin.request("GET", `/admin/v2/non-persistent/${namespace}/partitioned`)).toEqual([]);
    await (await connect().createProducer({ topic })).send({ value: Buffer.from("first") });
    expect(await attached.result).toMatchObject({ code: 0, stdout: "first\n" });
  });

  behaviour("reads around a missing partition without creating it, and follows it once it exists", async (context) => {
    const { admin, connect, topic } = context;
    const missing = `${topic}-partition-0`;
    await admin.topics.createPartitionedTopic(topic, 2);
    await admin.topics.delete(missing);
    await fill({ connect, topic: `${topic}-partition-1` }, "a");
    expect(await values(context, "read", topic)).toEqual(["a"]);
    const { child, result } = startCli(context, ["read", topic, "--follow", "--raw", "-n", "2"]);
    const [note] = await Promise.all([once(child.stderr, "data"), once(child.stdout, "data")]);
    expect(String(note)).toContain(`Waiting for ${missing}`);
    expect(await admin.topics.getList(context.namespace)).not.toContain(missing);
    await fill({ connect, topic: missing }, "b");
    expect(await result).toMatchObject({ code: 0, stdout: "a\nb\n" });
  });

  behaviour("reads the compacted partitions of a topic", async (context) => {
    const { admin, connect, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 1);
    await keepMessages(connect(), topic);
    const producer = await connect().createProducer({ topic, schema: Schema.string, batchingEnabled: false });
    for (const value of ["a1", "b1", "a2"]) await producer.send({ key: value.charAt(0), value });
    await producer.send({ key: "b", value: "" });
    await compact(admin, `${topic}-partition-0`);
    expect(await values(context, "read", topic, "--compacted")).toEqual(["a2"]);
  });

  behaviour("prints the message with an id, and never the next one", async (context) => {
    const { admin, connect, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    await keepMessages(connect(), topic);
    const common = { topic: `${topic}-partition-1`, schema: Schema.string };
    const batching = await connect().createProducer({
      ...common,
      batchingMaxMessages: 3,
      batchingMaxPublishDelayMs: 60_000,
    });
    const [, second] = await Promise.all(["a", "b", "c"].map((value) => batching.send({ value })));
    const chunking = await connect().createProducer({
      ...common,
      batchingEnabled: false,
      chunkingEnabled: true,
      chunkMaxMessageSizeBytes: 2,
    });
    const chunked = await chunking.send({ value: "chunked" });
    const entry = `${second?.ledgerId}:${second?.entryId}:1`;
    const ids = [`${entry}:1`, entry, String(chunked), "0:0:1", `${second?.ledgerId}:99:1`];
    const results = await Promise.all(ids.map((id) => runCli(context, ["read", topic, "--id", id, "--raw"])));
    expect(results.map(({ code, stdout }) => `${code} ${stdout}`)).toEqual([
      "0 b\n",
      "0 a\nb\nc\n",
      "0 chunked\n",
      "4 ",
      "4 ",
    ]);
  });

  behaviour("escapes control characters in values, keys and errors", async (context) => {
    const text = "\x1b[2J\u009b\u202e\x7f\r\n";
    await fill(context, text);
    const escaped = String.raw`\u001b[2J\u009b\u202e\u007f\r\n`;
    const run = (...args: string[]) => runCli(context, args, { isTerminal: true });
    expect((await run("read", context.topic)).stdout).toContain(`[key=${escaped}]  ${escaped}\n`);
    expect((await run("read", context.topic, "--json")).stdout).toContain(`"value":"${escaped}"`);
    expect((await run("subscriptions", "show", context.topic, text)).stderr).toContain(`"${escaped}"`);
  });
});

onEachBroker("pulsewire consume", (behaviour) => {
  behaviour("acknowledges the messages that it prints, and no others", async (context) => {
    const { topic } = context;
    await fill(context, "a", "b", "c");
    expect(await values(context, "consume", topic, "-s", "keeper", "--count", "2")).toEqual(["a", "b"]);
    const { child, result } = startCli(context, ["consume", topic, "-s", "keeper"]);
    await once(child.stdout, "data");
    child.kill("SIGINT");
    const { code, stdout } = await result;
    expect([code, jsonLines(stdout)]).toMatchObject([0, [{ value: "c" }]]);
    await eventually(async () => expect(await backlogOf(context, topic, "keeper")).toBe(0));
  });

  behaviour("says which topic, partition or subscription it creates, and on which cluster", async (context) => {
    const { admin, broker, newTopic, topic } = context;
    const [missing, plain] = [newTopic(), newTopic()];
    await admin.topics.createNonPartitionedTopic(plain);
    await admin.topics.createPartitionedTopic(topic, 3);
    await admin.topics.createSubscription(`${topic}-partition-0`, "s", "earliest");
    await admin.topics.delete(`${topic}-partition-2`);
    const notes = [missing, plain, topic].map(async (name) => {
      const { child, result } = startCli(context, ["consume", name, "-s", "s"]);
      await once(child.stderr, "data");
      child.kill("SIGINT");
      return (await result).stderr.replaceAll(broker.serviceUrl, "CLUSTER");
    });
    expect(await Promise.all(notes)).toEqual([
      `Created ${missing} and its subscription "s" on CLUSTER\n`,
      `Created subscription "s" of ${plain} on CLUSTER, starting at the next message\n`,
      `Created subscription "s" of ${topic}-partition-1 on CLUSTER, starting at the next message\n` +
        `Created ${topic}-partition-2 and its subscription "s" on CLUSTER\n`,
    ]);
  });

  behaviour("works without the admin API, and warns when it stops inside a batch", async (context) => {
    const { connect, topic } = context;
    await keepMessages(connect(), topic);
    const producer = await connect().createProducer({
      topic,
      batchingMaxMessages: 2,
      batchingMaxPublishDelayMs: 60_000,
    });
    await Promise.all(["a", "b"].map((text) => producer.send({ value: Buffer.from(text) })));
    // No admin URL can be derived from the proxy's port.
    const env = { PULSAR_SERVICE_URL: (await context.startProxy()).serviceUrl, PULSAR_ADMIN_URL: "" };
    expect(await runCli(context, ["consume", topic, "-s", "keeper", "-n", "1", "--raw"], { env })).toMatchObject({
      code: 0,
      stdout: "a\n",
      stderr: expect.stringMatching(/cannot check.*warning: stopped inside a batch/s),
    });
  });

  behaviour("fails if the broker does not confirm an acknowledgement", async (context) => {
    await fill(context, "a");
    const proxy = await context.startProxy();
    proxy.onFrame(({ type }) => (type === "ACK" ? { kind: "drop" } : pass));
    const urls = ["--service-url", proxy.serviceUrl, "--admin-url", context.broker.adminUrl, "--timeout", "2s"];
    expect((await runCli(context, ["consume", context.topic, "-s", "keeper", "-n", "1", ...urls])).code).toBe(3);
  });

  behaviour(
    "exits quietly when its output is closed, and keeps a message that was only partly written",
    async (context) => {
      await fill(context, "x".repeat(4_000_000));
      const { child, result } = startCli(context, ["consume", context.topic, "-s", "keeper"]);
      child.stdout.once("data", () => child.stdout.destroy());
      expect(await result).toMatchObject({ code: 0, stderr: "" });
      expect(await backlogOf(context, context.topic, "keeper")).toBe(1);
    },
  );
});

const checksTokens = { authorization: true, config: { authenticationRefreshCheckSeconds: 1 } };

onOwnBroker("pulsewire read --follow, when it loses access", checksTokens, (behaviour) => {
  /** Starts the command on a topic that lacks something, so that it searches twice a second. */
  async function followAndRevoke(context: BehaviourContext<OwnBroker>, role: string) {
    const { admin, broker, namespace, topic } = context;
    const grant = () => admin.namespaces.grantPermissionOnNamespace(namespace, role, ["consume"]);
    await grant();
    const args = ["read", topic, "--follow", "--raw", "-n", "1", "--token", broker.token(role)];
    const { child, result } = startCli(context, args);
    expect(String(await once(child.stderr, "data"))).toContain("Waiting for");
    await admin.namespaces.revokePermissionsOnNamespace(namespace, role);
    return { result, grant };
  }

  behaviour("keeps searching for partitions, and continues once the grant is restored", async (context) => {
    const { admin, broker, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    await admin.topics.delete(`${topic}-partition-0`);
    const { result, grant } = await followAndRevoke(context, "pages");
    await sleep(2000);
    await grant();
    const connect = () => context.connect({ authentication: new TokenAuthentication(broker.token("admin")) });
    await fill({ connect, topic: `${topic}-partition-0` }, "a");
    const { code, stdout, stderr } = await result;
    expect([code, stdout, stderr.match(/Cannot search for new partitions/gu)?.length]).toEqual([0, "a\n", 1]);
  });

  behaviour("exits if it has no reader yet", async (context) => {
    const { result } = await followAndRevoke(context, "audit");
    expect(await result).toMatchObject({ code: 5, stderr: expect.stringContaining("grant the role") });
  });

  behaviour("exits once its token has expired, because only a restart can replace the token", async (context) => {
    const { admin, broker, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    await admin.topics.delete(`${topic}-partition-0`);
    const args = ["read", topic, "--follow", "--token", broker.token("admin", { expiresInMs: 10_000 })];
    expect(await runCli(context, args)).toMatchObject({ code: 5, stderr: expect.stringContaining("Waiting for") });
  });
});
