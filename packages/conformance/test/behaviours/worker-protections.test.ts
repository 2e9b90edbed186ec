// @module-tag long-on-pulsar
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { Schema } from "@pulsewire/client";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { backlogOf } from "../../src/suite/backlog.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onProfile } from "../../src/suite/on-each-broker.ts";
import { instances, SOON, send, untilHandled } from "./worker-instances.ts";

const PROGRAM = fileURLToPath(new URL("crashing-worker.mjs", import.meta.url));
const circuitBreaker = { minDelayMs: 20, maxDelayMs: 50 };
const texts = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index + 100}`);
const singly = (values: string[]) => values.map((value) => [value]);

onProfile("protections", "defaults", (behaviour) => {
  for (const [name, start] of Object.entries(instances)) {
    for (const mode of ["retryTopic", "nack"] as const) {
      behaviour(
        `${name} outlasts an outage, and then dead-letters only the bad messages (${mode})`,
        async (context) => {
          const [good, bad] = [texts("good", 12), texts("bad", 8)];
          await context.admin.topics.createSubscription(context.topic, "s", "earliest");
          await context.admin.topics.createSubscription(`${context.topic}-s-DLQ`, "s", "earliest");
          await send(context, good.slice(0, 6), ...singly([...bad, ...good.slice(6)]));
          const handled: string[] = [];
          let calls = 0;
          await start(context, { circuitBreaker, retry: { mode, maxAttempts: 2, minDelayMs: 10 } }, (value) => {
            if (++calls <= 45 || bad.includes(value)) throw new Error("the bank is down");
            handled.push(value);
          });
          await expect.poll(() => handled.toSorted(), SOON).toEqual(good);
          // Only other messages' success shows that the outage is over.
          const producer = await context.connect().createProducer({ topic: context.topic, schema: Schema.string });
          await eventually(async () => {
            await producer.send({ value: "more" });
            expect(await backlogOf(context, `${context.topic}-s-DLQ`, "s")).toBe(bad.length);
          });
          await untilHandled(context);
        },
      );
    }

    behaviour(`${name} shares a batch with an idle instance, at no cost in attempts`, async (context) => {
      const jobs = texts("job", 12);
      const bothRun = new Deferred<void>();
      const calls: string[] = [];
      const ids = new Set<string>();
      for (let count = 0; count < 2; count++) {
        await start(context, { shareWork: true }, (value, { id, attempt }) => {
          ids.add(id);
          if (calls.push(`${value}/${attempt}`) === 2) bothRun.resolve();
          return bothRun.promise;
        });
      }
      await send(context, jobs);
      await expect.poll(() => calls.toSorted(), SOON).toEqual(jobs.map((job) => `${job}/1`));
      expect(ids.size).toBe(jobs.length);
      await untilHandled(context);
    });

    behaviour(`${name} returns its prefetch when it slows down, at no cost in attempts`, async (context) => {
      const { connect, topic } = context;
      const producer = await connect().createProducer({ topic, schema: Schema.string, batchingEnabled: false });
      const slow = texts("slow", 24);
      const calls: string[] = [];
      const hasJoined = new Deferred<void>();
      let isHelped = false;
      await start(context, {}, async (value, { attempt }) => {
        if (!slow.includes(value)) return;
        calls.push(`${value}/${attempt}`);
        if (!isHelped) await hasJoined.promise.then(() => sleep(300));
      });
      await producer.sendMany([...texts("quick", 500), ...slow].map((value) => ({ value })));
      await expect.poll(() => calls, SOON).toHaveLength(1);
      await start(context, {}, (value, { attempt }) => {
        isHelped = true;
        calls.push(`${value}/${attempt}`);
      });
      hasJoined.resolve();
      await untilHandled(context);
      expect(calls.toSorted()).toEqual(slow.map((job) => `${job}/1`));
      expect(isHelped).toBe(true);
    });
  }
});

const crashCases = [
  { kind: "worker" },
  { kind: "worker", ordering: "key" },
  { kind: "worker", batch: { maxMessages: 5 } },
  { kind: "nest" },
  { kind: "nest", ordering: "topic" },
];

onProfile("maxCrashes", "defaults", (behaviour) => {
  for (const settings of crashCases) {
    behaviour(
      `dead-letters only the message that ends its process: ${JSON.stringify(settings)}`,
      async (context) => {
        const { topic, connect, admin } = context;
        const healthy = [texts("a", 6), texts("b", 6), texts("c", 3)] as const;
        await admin.topics.createSubscription(topic, "s", "earliest");
        const deadLetters = await connect().subscribe({ topic: `${topic}-s-DLQ`, subscription: "s" });
        await send(context, [...healthy[0], "!", ...healthy[1]], ...singly(healthy[2]));
        const handled = new Set<string>();
        let processes = 0;
        while (processes < 6 && (await backlogOf(context, topic, "s")) !== 0) {
          const args = [PROGRAM, JSON.stringify({ ...settings, serviceUrl: context.broker.serviceUrl, topic })];
          const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "ignore"], timeout: 50_000 });
          const closed = once(child, "close");
          processes += 1;
          createInterface({ input: child.stdout }).on("line", (line) => handled.add(line));
          while ((child.exitCode ?? child.signalCode) === null && (await backlogOf(context, topic, "s")) !== 0)
            await sleep(100);
          child.kill("SIGKILL");
          await closed;
        }
        expect([...handled].sort()).toEqual(healthy.flat());
        expect(processes).toBe(4);
        const { data, properties } = await deadLetters.receive();
        expect([data.toString(), properties["pw-reason"]]).toEqual(["!", expect.stringContaining("ended 3 times")]);
        expect(await backlogOf(context, `${topic}-s-DLQ`, "s")).toBe(1);
      },
      120_000,
      ["long"],
    );
  }

  for (const partitions of [0, 2]) {
    behaviour(`starts after the broker has unloaded its counts (${partitions} partitions)`, async (context) => {
      const { topic, admin } = context;
      const counts = topic.replace(/[^/]+$/, "pulsewire-crashes-s");
      await admin.declareTopics([
        { topic, subscriptions: ["s"] },
        { topic: counts, partitions },
      ]);
      const handled: string[] = [];
      for (const value of ["a", "b", "c"]) {
        await send(context, [value]);
        const worker = await instances["a worker"](context, { maxCrashes: 3 }, (each) => handled.push(each));
        await untilHandled(context);
        await worker.close();
        await admin.topics.unload(counts);
      }
      expect(handled).toEqual(["a", "b", "c"]);
    });
  }

  for (const partitions of [0, 2]) {
    behaviour(`reads the acknowledged counts of release a38b37f4 (${partitions} partitions)`, async (context) => {
      const { topic, admin, connect } = context;
      const counts = topic.replace(/[^/]+$/, "pulsewire-crashes-s");
      await admin.declareTopics([
        { topic, subscriptions: ["s"] },
        { topic: counts, partitions, subscriptions: ["s"] },
      ]);
      const client = connect();
      const deadLetters = await client.subscribe({ topic: `${topic}-s-DLQ`, subscription: "s" });
      await send(context, ["exhausted", "cleared", "dead letter", "suspect"]);
      const { messageId, publishTime } = await (
        await client.createReader({ topic, startMessageId: "earliest" })
      ).readNext();
      const entry = `${topic} ${messageId.ledgerId}:${messageId.entryId} ${publishTime}`;
      const producer = await client.createProducer({ topic: partitions > 0 ? `${counts}-partition-1` : counts });
      const stored = { "": 1, " 0": 3, " 1": 3, " 2": Number.MAX_SAFE_INTEGER, " 3": 2 };
      for (const [index, count] of [...Object.entries(stored), [" 1", 0]])
        await producer.send({ key: entry + index, value: Buffer.from(String(count)) });
      await admin.topics.skipAllMessages(counts, "s");
      const handled: string[] = [];
      await instances["a worker"](context, { maxCrashes: 3 }, (value) => handled.push(value));
      await untilHandled(context);
      expect(handled.toSorted()).toEqual(["cleared", "suspect"]);
      const { data, properties } = await deadLetters.receive();
      expect([String(data), properties["pw-reason"]]).toEqual(["exhausted", expect.stringContaining("ended 3 times")]);
      expect(await backlogOf(context, `${topic}-s-DLQ`, "s")).toBe(1);
    });
  }

  behaviour("stores little for a backlog, and nothing in steady work", async (context) => {
    const { topic, connect, admin } = context;
    const producer = await connect().createProducer({ topic, schema: Schema.string, batchingEnabled: false });
    const publish = () => producer.sendMany(texts("order", 200).map((value) => ({ value })));
    const records = async () =>
      (await admin.topics.getStats(topic.replace(/[^/]+$/, "pulsewire-crashes-s"))).msgInCounter;
    await admin.topics.createSubscription(topic, "s", "earliest");
    await publish();
    await instances["a worker"](context, { maxCrashes: 3 }, () => {});
    await untilHandled(context);
    const afterBacklog = Number(await records());
    expect(afterBacklog).toBeLessThan(50);
    await publish();
    await untilHandled(context);
    // The record that withdraws the backlog's last marks may come now.
    expect(await records()).toBeLessThanOrEqual(afterBacklog + 1);
  });
});
