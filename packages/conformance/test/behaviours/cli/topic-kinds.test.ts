// @module-tag long
import { randomBytes } from "node:crypto";
import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { cliJson, runCli } from "../../../src/cli/run-cli.ts";
import { compact } from "../../../src/suite/compact.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

onEachBroker("pulsewire gives the same results", (behaviour) => {
  for (const [kind, flags] of [
    ["plain", []],
    ["partitioned", ["--partitions", "2"]],
  ] as const) {
    behaviour(
      `on a ${kind} topic`,
      async (context) => {
        const { admin, connect } = context;
        const namespace = `public/kinds-${randomBytes(6).toString("hex")}`;
        await admin.namespaces.createNamespace(namespace);
        const topic = context.newTopic(namespace);
        const part = flags.length === 0 ? topic : `${topic}-partition-1`;
        const run = (...args: string[]) => cliJson(context, ...args);
        await run("topics", "create", topic, ...flags);
        await run("subscriptions", "create", topic, "s");
        const producer = await connect().createProducer({ topic: part, schema: Schema.string, batchingEnabled: false });
        const id = await producer.send({ key: "k", value: "old" });
        await producer.send({ key: "k", value: "new" });
        await producer.close();
        await admin.topics.createSubscription(topic, "t", "earliest");
        await compact(admin, part);

        const backlog = expect.objectContaining({ subscription: "s", backlog: 2 });
        const results: [args: string[], expected: unknown][] = [
          [["topics", "list", namespace], [{ topic, partitions: flags.length }]],
          [["topics", "show", topic], [{ topic, msgInCounter: 2, subscriptions: { s: { msgBacklog: 2 } } }]],
          [["subscriptions", "list", topic], expect.arrayContaining([backlog])],
          [
            ["subscriptions", "show", topic, "s"],
            [{ msgBacklog: 2, isDurable: true, consumers: [], oldestUnacknowledged: { topic: part, id: String(id) } }],
          ],
          [["subscriptions", "backlog", topic, "s"], [backlog]],
          [["schemas", "list", topic], [{ version: 0, type: "STRING" }]],
          [["schemas", "show", topic], [{ version: 0, type: "STRING" }]],
          [["read", topic, "--id", String(id)], [{ value: "old" }]],
          [["read", topic, "--compacted"], [{ value: "new" }]],
          [["consume", topic, "-s", "t", "--count", "1"], [{ value: "old" }]],
          [["namespaces", "show", namespace], [{ replication_clusters: [expect.any(String)] }]],
        ];
        for (const [args, expected] of results) {
          expect({ args, rows: await run(...args) }).toMatchObject({ args, rows: expected });
        }

        const skip = [
          "subscriptions",
          "skip",
          topic,
          "s",
          "1",
          "--yes",
          ...(part === topic ? [] : ["--partition", "1"]),
        ];
        expect(await run(...skip)).toMatchObject([{ backlog: 1 }]);
        expect(await run("subscriptions", "delete", topic, "s", "--yes")).toMatchObject([{ discarded: { count: 1 } }]);
        const { code } = await runCli(context, ["topics", "add-partitions", topic, "--total", "3", "--yes"]);
        const { partitions } = await admin.topics.getPartitionedTopicMetadata(topic);
        expect({ code, partitions }).toEqual(part === topic ? { code: 1, partitions: 0 } : { code: 0, partitions: 3 });
      },
      120_000,
    );
  }

  behaviour("when the oldest unacknowledged message is scheduled for later", async (context) => {
    const topic = context.newTopic();
    const producer = await context.connect().createProducer({ topic, schema: Schema.string });
    await context.admin.topics.createSubscription(topic, "s", "earliest");
    const due = new Date(Date.now() + 3_600_000);
    const id = await producer.send({ value: "later", deliverAt: due.getTime() });
    const { stderr } = await runCli(context, ["subscriptions", "show", topic, "s"]);
    expect(stderr).toContain(`${String(id)} is scheduled for ${due.toISOString()}`);
  });
});
