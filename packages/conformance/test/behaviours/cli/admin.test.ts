// @module-tag long
import { randomBytes } from "node:crypto";
import { EmbeddedBroker } from "@pulsewire/broker";
import { expect } from "vitest";
import { cliJson, runCli } from "../../../src/cli/run-cli.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

onEachBroker("pulsewire administration", (behaviour) => {
  behaviour("uses URLs from a flag and a variable only if they lead to one cluster", async (context) => {
    const { admin, broker, topic } = context;
    const other = await EmbeddedBroker.start();
    context.onEnd(() => other.close());
    other.createNamespace(context.namespace);
    const onlyAdminUrl = { env: { PULSAR_SERVICE_URL: "" } };
    const onlyServiceUrl = { env: { PULSAR_ADMIN_URL: "" }, input: "a" };
    const create = ["topics", "create", topic, "--service-url", broker.serviceUrl];
    expect(await runCli(context, create, onlyAdminUrl)).toMatchObject({ code: 0, stderr: "" });
    expect(await runCli(context, ["produce", topic, "--admin-url", broker.adminUrl], onlyServiceUrl)).toMatchObject({
      code: 0,
    });

    const refused = { code: 2, stderr: expect.stringContaining("pass both --service-url and --admin-url") };
    const onOther = [topic, "--service-url", other.serviceUrl];
    expect(await runCli(context, ["topics", "delete", ...onOther, "--yes"], onlyAdminUrl)).toMatchObject(refused);
    expect(await runCli(context, ["produce", topic, "--admin-url", other.webServiceUrl], onlyServiceUrl)).toMatchObject(
      refused,
    );
    // This command does not need the admin URL.
    expect(await runCli(context, ["produce", ...onOther], { ...onlyAdminUrl, input: "b" })).toMatchObject({ code: 0 });
    expect(await admin.topics.getStats(topic)).toMatchObject({ msgInCounter: 1 });
  });

  behaviour("creates, lists and deletes namespaces and topics, after asking", async (context) => {
    const namespace = `public/cli-${randomBytes(6).toString("hex")}`;
    const topic = context.newTopic(namespace);
    await cliJson(context, "namespaces", "create", namespace);
    expect(await cliJson(context, "namespaces", "list")).toContainEqual({ namespace });
    await cliJson(context, "topics", "create", topic, "--partitions", "2");
    const { stdout } = await runCli(context, ["topics", "list", namespace], { isTerminal: true });
    expect(stdout).toBe(`${"TOPIC".padEnd(topic.length)}  PARTITIONS\n${topic}  2\n`);

    const remove = ["topics", "delete", topic];
    expect(await runCli(context, remove)).toMatchObject({ code: 2, stderr: expect.stringContaining("--yes") });
    expect((await runCli(context, remove, { isTerminal: true, input: "\n" })).code).toBe(1);
    expect(await runCli(context, remove, { isTerminal: true, input: "y\n" })).toMatchObject({
      code: 0,
      stdout: expect.stringContaining(`Deleted ${topic} (discarded 0 entries) on ${context.broker.adminUrl}`),
    });
    expect((await runCli(context, ["topics", "show", topic])).code).toBe(4);
    await cliJson(context, "namespaces", "delete", namespace, "--yes");
    expect(await context.admin.namespaces.getNamespaces("public")).not.toContain(namespace);
  });

  behaviour("says that scalable topics need Pulsar 5, and only on older brokers", async (context) => {
    const { code, stderr } = await runCli(context, ["topics", "show", "topic://public/default/missing"]);
    const expected = context.since("5.0")
      ? ([4, /Scalable topic not found/] as const)
      : ([1, /need Apache Pulsar 5/] as const);
    expect([code, stderr]).toEqual([expected[0], expect.stringMatching(expected[1])]);
  });

  behaviour("moves, clears and deletes a subscription across partitions", async (context) => {
    const { admin, connect, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    await admin.topics.createSubscription(topic, "keeper", "earliest");
    const producer = await connect().createProducer({ topic, batchingEnabled: false });
    await producer.send({ value: Buffer.of(1), key: "a" });
    const last = await producer.send({ value: Buffer.of(2), key: "b" });
    const run = (verb: string, ...rest: string[]) => cliJson(context, "subscriptions", verb, topic, "a b", ...rest);
    await run("create", "--from", "earliest");
    expect(await run("backlog")).toEqual([{ subscription: "a b", backlog: 2 }]);
    expect(await run("clear", "--yes")).toMatchObject([{ backlog: 0 }]);
    expect(await run("seek", String(last), "--yes")).toMatchObject([{ backlog: 1 }]);
    expect(await run("seek", "1h")).toMatchObject([{ backlog: 2 }]);
    await run("delete", "--yes");
    expect(await admin.topics.getSubscriptions(topic)).toEqual(["keeper"]);
  });

  behaviour("registers, lists and deletes schemas, and gives the reason for a rejection", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createNonPartitionedTopic(topic);
    const definition = '{"type":"record","name":"Note","fields":[]}';
    await runCli(context, ["schemas", "create", topic, "--type", "json"], { input: `\ufeff${definition}` });
    expect(await cliJson(context, "schemas", "list", topic)).toEqual([{ version: 0, type: "JSON", definition }]);
    expect(await runCli(context, ["schemas", "create", topic, "--type", "string"])).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/^pulsewire: Incompatible schema.*\(HTTP 409\)\n$/),
    });
    await cliJson(context, "schemas", "delete", topic, "--yes");
    await expect(admin.schemas.getSchemaInfo(topic)).rejects.toMatchObject({ code: "NOT_FOUND" });
  });
});
