// @module-tag slow
import { once } from "node:events";
import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { type CliContext, cliJson, jsonLines, runCli, startCli } from "../../../src/cli/run-cli.ts";
import { backlogOf } from "../../../src/suite/backlog.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { keepMessages } from "../../../src/suite/keep-messages.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

/** Publishes each value as one entry, to a topic with the subscription "keeper". Returns the ids. */
async function fill({ connect, topic }: CliContext, ...values: string[]): Promise<string[]> {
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
    expect(await context.admin.topics.getList("public/default")).not.toContain(context.topic);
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
