// @module-tag quick
// @module-tag long-on-pulsar
import { randomBytes } from "node:crypto";
import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { type CliContext, jsonLines, runCli, startCli } from "../../../src/cli/run-cli.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const AN_HOUR_LATER = { NODE_OPTIONS: "--import=data:text/javascript,Date.now=(now=>()=>now()+3600000)(Date.now)" };

async function newNamespace({ admin }: CliContext): Promise<string> {
  const namespace = `public/status-${randomBytes(6).toString("hex")}`;
  await admin.namespaces.createNamespace(namespace);
  return namespace;
}

onEachBroker("pulsewire status", (behaviour) => {
  for (const partitions of [0, 3]) {
    behaviour(`shows a stalled consumer and its dead letters, with ${partitions} partitions`, async (context) => {
      const { admin } = context;
      const namespace = await newNamespace(context);
      const topic = `persistent://${namespace}/orders`;
      if (partitions > 0) await admin.topics.createPartitionedTopic(topic, partitions);
      const part = partitions > 0 ? `${topic}-partition-1` : topic;
      const client = context.connect();
      const consumer = await client.subscribe({
        topic,
        subscription: "billing",
        subscriptionType: "Shared",
        consumerName: "billing-1",
        ackReceiptEnabled: true,
        deadLetterPolicy: { maxRedeliverCount: 1, initialSubscriptionName: "audit" },
      });
      await admin.topics.createSubscription(part, "forgotten", "latest");
      const producer = await client.createProducer({ topic: part, schema: Schema.string, batchingEnabled: false });
      for (const value of ["a", "b", "c"]) await producer.send({ value });
      await admin.topics.createSubscription(topic, "idle", "latest");
      await consumer.deadLetter(await consumer.receive());
      await eventually(async () => {
        const { subscriptions } = await admin.topics.getStats(part);
        expect(subscriptions["billing"]).toMatchObject({ msgBacklog: 2, unackedMessages: 2 });
      });
      if (partitions > 0) await admin.topics.delete(`${topic}-partition-2`, { force: true });

      const { code, stdout } = await runCli(context, ["status", namespace], { env: AN_HOUR_LATER });
      const anHour = expect.closeTo(3_600_000, -5.3);
      expect({ code, rows: jsonLines(stdout) }).toMatchObject({
        code: 0,
        rows: [
          {
            topic,
            subscription: "billing",
            state: "stalled",
            partitions: partitions > 0 ? [1] : [],
            backlog: 2,
            oldestAgeMs: anHour,
            deadLetters: 1,
            deadLetterTopics: [`${part}-billing-DLQ`],
            consumers: [{ name: "billing-1", host: "127.0.0.1", unacknowledged: 2, lastAckAgeMs: anHour }],
          },
          { topic, subscription: "forgotten", state: "no consumers", backlog: 3, deadLetters: 0, consumers: [] },
        ],
      });
    });
  }

  behaviour("tells delayed messages from overdue ones", async (context) => {
    const { admin } = context;
    const namespace = await newNamespace(context);
    const client = context.connect();
    // The command runs an hour ahead, so a delay of 30 minutes is overdue.
    const delaysInMinutes = { later: [120], held: [120, 0], overdue: [30], "later-s-RETRY": [120] };
    for (const [name, delays] of Object.entries(delaysInMinutes)) {
      const topic = `${namespace}/${name}`;
      await admin.topics.createPartitionedTopic(topic, 2);
      await client.subscribe({ topic, subscription: "s", subscriptionType: "Shared" });
      const part = `${topic}-partition-1`;
      const producer = await client.createProducer({ topic: part, batchingEnabled: false });
      for (const minutes of delays) await producer.send({ value: Buffer.of(1), deliverAfterMs: minutes * 60_000 });
      await eventually(async () => {
        const { subscriptions } = await admin.topics.getStats(part);
        expect(subscriptions["s"]).toMatchObject({ msgDelayed: 1, unackedMessages: delays.length - 1 });
      });
    }
    const { stdout } = await runCli(context, ["status", namespace], { env: AN_HOUR_LATER });
    expect(jsonLines(stdout)).toMatchObject([
      { topic: `persistent://${namespace}/held`, state: "stalled", partitions: [1] },
      { topic: `persistent://${namespace}/overdue`, state: "stalled", partitions: [1] },
      { topic: `persistent://${namespace}/later-s-RETRY`, state: "retrying" },
      { topic: `persistent://${namespace}/later`, state: "delayed" },
    ]);
  });

  behaviour("refreshes until Ctrl-C, and reports a missing namespace", async (context) => {
    const namespace = await newNamespace(context);
    const topic = `${namespace}/orders`;
    await context.admin.topics.createNonPartitionedTopic(topic);
    await context.admin.topics.createSubscription(topic, "billing", "latest");
    const watch = startCli(context, ["status", namespace, "--watch", "--interval", "100ms"], { isTerminal: true });
    const printed = screenOf(watch);
    await eventually(async () => expect(printed()).toContain("1 topic, 0 subscriptions with a backlog"));
    const producer = await context.connect().createProducer({ topic, schema: Schema.string });
    await producer.send({ value: "a" });
    await eventually(async () => expect(printed()).toMatch(/\norders {2}billing +no consumers {2}1 /));
    watch.child.kill("SIGINT");
    expect((await watch.result).code).toBe(0);
    expect((await runCli(context, ["status", `${namespace}-missing`])).code).toBe(4);
  });
});

/** Returns a function that gives the latest screen. */
function screenOf({ child }: ReturnType<typeof startCli>): () => string {
  let text = "";
  child.stdout.on("data", (more: string) => {
    text += more;
  });
  return () => text.slice(text.lastIndexOf("\x1b[H"));
}
