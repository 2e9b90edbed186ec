// @module-tag long
import { expect } from "vitest";
import { type CliContext, cliJson, runCli, startCli } from "../../../src/cli/run-cli.ts";
import { pass } from "../../../src/fault-proxy/frame-hook.ts";
import { backlogOf } from "../../../src/suite/backlog.ts";
import { onEachBroker, onOwnBroker } from "../../../src/suite/on-each-broker.ts";

/** Stores one batch of dead letters, each with its value as the key. The last has no origin. */
async function storeBatch({ admin, connect, newTopic, topic }: CliContext, values: readonly string[]) {
  const origin = newTopic();
  await admin.topics.createSubscription(origin, "s", "earliest");
  await admin.topics.createSubscription(topic, "on hold", "earliest");
  const client = connect();
  const producer = await client.createProducer({
    topic,
    batchingType: "MixedKeys",
    batchingMaxMessages: values.length,
    batchingMaxPublishDelayMs: 60_000,
  });
  const ids = values.map((key) => {
    const properties: Record<string, string> = key === values.at(-1) ? {} : { REAL_TOPIC: origin };
    return producer.send({ key, value: Buffer.from(key), properties });
  });
  const copies = async (): Promise<unknown[]> => {
    const reader = await client.createReader({ topic: origin, startMessageId: "earliest" });
    const keys = [];
    while (await reader.hasMessageAvailable()) keys.push((await reader.readNext()).key);
    return keys;
  };
  return { origin, ids: (await Promise.all(ids)).map(String), copies };
}

// The default of Apache Pulsar 4.0.
const config = { acknowledgmentAtBatchIndexLevelEnabled: false };

onOwnBroker("pulsewire dead-letters without acknowledgements inside a batch", { config }, (behaviour) => {
  behaviour("replays each message of a batch once, whatever each run leaves", async (context) => {
    const { admin, topic } = context;
    const { origin, ids, copies } = await storeBatch(context, ["a", "b", "c", "d", "e"]);
    const replay = ["dead-letters", "replay", topic];
    await cliJson(context, ...replay, "--key", "c");
    await admin.topics.unload(topic);
    const [a = "", , c = "", d = ""] = ids;
    const mistyped = d.replace(/3$/, "33");
    const { code, stderr } = await runCli(context, [...replay, ...[a, c, d, mistyped].flatMap((id) => ["--id", id])]);
    expect(code).toBe(4);
    expect(stderr).toContain(`${c} was already replayed`);
    expect(stderr).toContain(`no matching dead letter has the id ${mistyped} (2 messages replayed`);
    expect(await cliJson(context, "dead-letters", "list", topic)).toMatchObject([{ key: "b" }, { key: "e" }]);
    expect(await runCli(context, replay)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("1 message replayed"),
    });
    await cliJson(context, ...replay, "--to", origin);
    expect(await copies()).toEqual(["c", "a", "d", "b", "e"]);
    const { msgBacklog, subscriptionProperties } = (await admin.topics.getStats(topic)).subscriptions["on hold"] ?? {};
    expect([msgBacklog, subscriptionProperties]).toEqual([0, {}]);
  });
});

onEachBroker("pulsewire dead-letters in batches", (behaviour) => {
  behaviour("leaves out the acknowledged and the replayed part of a batch, until a seek", async (context) => {
    const { connect, topic } = context;
    const { copies } = await storeBatch(context, ["a", "b", "c"]);
    const listed = async () => (await cliJson(context, "dead-letters", "list", topic)).map(({ key }) => key);
    const consumer = await connect().subscribe({ topic, subscription: "on hold", ackReceiptEnabled: true });
    await consumer.acknowledge(await consumer.receive());
    await consumer.close();
    await cliJson(context, "dead-letters", "replay", topic, "--count", "1");
    expect(await copies()).toEqual(["b"]);
    expect(await listed()).toEqual(["c"]);
    await cliJson(context, "subscriptions", "seek", topic, "on hold", "earliest");
    expect(await listed()).toEqual(["a", "b", "c"]);
  });

  behaviour("acknowledges what it has published when it is interrupted", async (context) => {
    const { broker, topic } = context;
    const { origin } = await storeBatch(context, ["a", "b"]);
    const proxy = await context.startProxy();
    const urls = ["--service-url", proxy.serviceUrl, "--admin-url", broker.adminUrl];
    const { child, result } = startCli(context, ["dead-letters", "replay", topic, "--to", origin, ...urls]);
    const stop = proxy.onFrame(({ type }) => {
      if (type === "SEND" && child.kill("SIGINT")) stop();
      return pass;
    });
    expect(await result).toMatchObject({ code: 130, stderr: expect.stringContaining("2 messages replayed") });
    expect(await backlogOf(context, topic, "on hold")).toBe(0);
  });

  behaviour("fails if the broker does not confirm the acknowledgements", async (context) => {
    const { broker, topic } = context;
    const { origin } = await storeBatch(context, ["a", "b"]);
    const proxy = await context.startProxy();
    proxy.onFrame(({ type }) => (type === "ACK" ? { kind: "drop" } : pass));
    const urls = ["--service-url", proxy.serviceUrl, "--admin-url", broker.adminUrl, "--timeout", "2s"];
    expect(await runCli(context, ["dead-letters", "replay", topic, "--to", origin, ...urls])).toMatchObject({
      code: 3,
      stderr: expect.stringContaining("published 2 messages that another replay may publish again"),
    });
  });
});
