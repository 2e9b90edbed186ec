// @module-tag long
import type { MessageId } from "@pulsewire/client";
import { partitionNameOf } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { type CliContext, cliJson, jsonLines, runCli } from "../../../src/cli/run-cli.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const entries = (count: number) => ({ discarded: { count, unit: "entries" } });

/** Publishes unbatched messages. */
async function publish({ connect }: CliContext, topic: string, count: number): Promise<MessageId[]> {
  const producer = await connect().createProducer({ topic, batchingEnabled: false });
  const ids: MessageId[] = [];
  for (let index = 0; index < count; index++) ids.push(await producer.send({ value: Buffer.of(index) }));
  await producer.close();
  return ids;
}

/** Returns the backlog of subscription "a b" on each topic, or the error code. */
function backlogs({ admin }: CliContext, ...topics: readonly string[]): Promise<unknown[]> {
  return Promise.all(
    topics.map((topic) =>
      admin.topics.getStats(topic, { getPreciseBacklog: true }).then(
        ({ subscriptions }) => subscriptions["a b"]?.msgBacklog,
        (error: { code: string }) => error.code,
      ),
    ),
  );
}

/** Partition 0 lacks subscription "a b", partition 1 does not exist, and the others have backlogs of 2 and 3. */
async function createDamagedTopic(context: CliContext): Promise<[string, string, string, string]> {
  const { admin, topic } = context;
  const at = (index: number) => partitionNameOf(topic, index);
  await admin.topics.createPartitionedTopic(topic, 4);
  await admin.topics.delete(at(1));
  for (const index of [2, 3]) {
    await admin.topics.createSubscription(at(index), "a b", "earliest");
    await publish(context, at(index), index);
  }
  return [at(0), at(1), at(2), at(3)];
}

onEachBroker("pulsewire commands that discard messages", (behaviour) => {
  behaviour("counts what a seek discards, and asks only about a loss", async (context) => {
    const { admin, connect, topic } = context;
    await admin.topics.createNonPartitionedTopic(topic);
    for (const name of ["a b", "keeper"]) await admin.topics.createSubscription(topic, name, "earliest");
    const ids = await publish(context, topic, 3);
    const time = Date.now() + 1;
    // Apache Pulsar then starts another ledger.
    await admin.topics.unload(topic);
    const seek = (...rest: string[]) => ["subscriptions", "seek", topic, "a b", ...rest];

    expect(await runCli(context, seek("latest"), { isTerminal: true, input: "n\n" })).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(`(discards 3 entries) on ${context.broker.adminUrl}`),
    });
    ids.push(...(await publish(context, topic, 3)));
    const acknowledger = await connect().subscribe({ topic, subscription: "a b", subscriptionType: "Shared" });
    for (let index = 0; index < 6; index++) {
      const message = await acknowledger.receive();
      if (index === 1 || index === 5) await acknowledger.acknowledge(message);
    }
    await acknowledger.close();
    expect(await cliJson(context, ...seek(String(time), "--dry-run"))).toMatchObject([{ dryRun: true, ...entries(2) }]);
    expect(await backlogs(context, topic)).toEqual([4]);
    // The seek also restores the last entry, so the backlog shrinks by less than it discards.
    const [moved] = await cliJson(context, ...seek(String(ids[4]), "--yes"));
    expect(moved).toMatchObject({ backlog: 2, cluster: expect.any(String) });
    expect(moved?.["discarded"]).toEqual({ count: 3, unit: "entries" });
    expect(await runCli(context, seek("earliest"), { isTerminal: true })).toMatchObject({
      code: 0,
      stdout: expect.stringContaining("(discarded 0 entries; backlog now 6)"),
    });
  });

  behaviour("skips, clears and deletes on a plain topic, and reports each count", async (context) => {
    const { admin, topic } = context;
    await admin.topics.createNonPartitionedTopic(topic);
    for (const name of ["a b", "keeper"]) await admin.topics.createSubscription(topic, name, "earliest");
    await publish(context, topic, 5);
    const run = (verb: string, ...rest: string[]) => cliJson(context, "subscriptions", verb, topic, "a b", ...rest);
    expect(await runCli(context, ["subscriptions", "skip", topic, "a b", "9"])).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/discards 5 entries.*--yes/),
    });
    expect(await run("skip", "2", "--yes")).toMatchObject([{ backlog: 3, ...entries(2) }]);
    expect(await run("delete", "--dry-run")).toMatchObject([{ dryRun: true, ...entries(3) }]);
    expect(await run("clear", "--yes")).toMatchObject([{ backlog: 0, ...entries(3) }]);
    expect(await cliJson(context, "topics", "delete", topic, "--yes")).toMatchObject([
      { deleted: true, ...entries(5) },
    ]);
  });

  behaviour("changes the partitions that have the subscription, and names the others", async (context) => {
    const { topic } = context;
    const partitions = await createDamagedTopic(context);
    const run = (verb: string, ...rest: string[]) => runCli(context, ["subscriptions", verb, topic, "a b", ...rest]);
    expect(await run("skip", "1", "--yes")).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/--partition .*; the backlog is on partitions 2, 3/),
    });
    expect(jsonLines((await run("skip", "1", "--partition", "3", "--yes")).stdout)).toMatchObject([entries(1)]);
    expect(await backlogs(context, ...partitions)).toEqual([undefined, "NOT_FOUND", 2, 2]);
    const { stdout, stderr } = await run("seek", "latest", "--yes");
    expect(jsonLines(stdout)).toMatchObject([{ backlog: 0, missingPartitions: [0, 1], ...entries(4) }]);
    expect(stderr).toContain("is missing on partitions 0, 1");
    await publish(context, partitions[2], 1);
    expect(jsonLines((await run("clear", "--yes")).stdout)).toMatchObject([{ backlog: 0, ...entries(1) }]);
    expect(await run("delete", "--yes")).toMatchObject({ code: 0 });
    expect(await backlogs(context, ...partitions)).toEqual([undefined, "NOT_FOUND", undefined, undefined]);
  });

  behaviour("deletes nothing while one partition has a consumer", async (context) => {
    const { connect, topic } = context;
    const partitions = await createDamagedTopic(context);
    await connect().subscribe({ topic: partitions[3], subscription: "a b" });
    const refused = { code: 1, stderr: expect.stringContaining("pass --force") };
    expect(await runCli(context, ["subscriptions", "delete", topic, "a b", "--yes"])).toMatchObject(refused);
    expect(await runCli(context, ["topics", "delete", topic, "--yes"])).toMatchObject(refused);
    expect(await cliJson(context, "topics", "delete", topic, "--dry-run", "--force")).toMatchObject([entries(5)]);
    expect(await backlogs(context, ...partitions)).toEqual([undefined, "NOT_FOUND", 2, 3]);
  });
});

onEachBroker("pulsewire on partitioned topics", (behaviour) => {
  behaviour("shows each consumer and each partition's backlog, and creates nothing", async (context) => {
    const { connect, topic } = context;
    const partitions = await createDamagedTopic(context);
    for (const index of [2, 3] as const) {
      const options = { subscription: "a b", subscriptionType: "Shared", consumerName: `only-${index}` } as const;
      const consumer = await connect().subscribe({ topic: partitions[index], ...options });
      for (let count = 0; count < index; count++) await consumer.receive();
    }
    const address = expect.stringMatching(/:\d+$/);
    expect(await cliJson(context, "subscriptions", "show", topic, "a b")).toMatchObject([
      {
        type: "Shared",
        isDurable: true,
        msgBacklog: 5,
        unackedMessages: 5,
        consumers: [2, 3].map((index) => ({ consumerName: `only-${index}`, address, unackedMessages: index })),
        partitions: [null, null, 2, 3].map((backlog, partition) => ({ partition, backlog })),
      },
    ]);
    const { stdout, stderr } = await runCli(context, ["topics", "show", topic], { isTerminal: true });
    expect(stdout).toMatch(/^a b +Shared +5 +5 +2$/m);
    expect(stderr).toContain("lacks partition 1");
    expect(await backlogs(context, ...partitions)).toEqual([undefined, "NOT_FOUND", 2, 3]);
  });

  behaviour("completes a subscription that only some partitions have", async (context) => {
    const partitions = await createDamagedTopic(context);
    const create = ["subscriptions", "create", context.topic, "a b"];
    expect(await cliJson(context, ...create)).toMatchObject([{ addedPartitions: [0, 1] }]);
    expect(await backlogs(context, ...partitions)).toEqual([0, 0, 2, 3]);
    expect(await runCli(context, create)).toMatchObject({ code: 1, stderr: expect.stringContaining("already exists") });
  });

  behaviour("adds partitions with every subscription, after a warning", async (context) => {
    const { admin, topic } = context;
    const partitions = await createDamagedTopic(context);
    const add = ["topics", "add-partitions", topic, "--total", "5"];
    expect(await runCli(context, add)).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(/keys move.*\n.*Permanently.*from 4 to 5.*--yes/),
    });
    expect(await cliJson(context, ...add, "--yes")).toMatchObject([{ partitions: 5, addedPartitions: [1, 4] }]);
    expect(await backlogs(context, ...partitions, partitionNameOf(topic, 4))).toEqual([undefined, 0, 2, 3, 0]);

    // Stands for an attempt that failed before it copied the subscription.
    await admin.topics.deleteSubscription(partitionNameOf(topic, 4), "a b");
    expect((await runCli(context, [...add, "--no-json"])).stdout).toContain("copied subscriptions");
    expect(await backlogs(context, partitions[0], partitionNameOf(topic, 4))).toEqual([undefined, 0]);

    const plain = context.newTopic();
    await admin.topics.createNonPartitionedTopic(plain);
    expect(await runCli(context, ["topics", "add-partitions", plain, "--total", "2", "--yes"])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("not a partitioned topic"),
    });
  });
});
