// @module-tag long
// An unload may repeat any message, so these tests compare sets.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { namespacePath, workerTopics } from "@pulsewire/admin";
import { Schema } from "@pulsewire/client";
import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect } from "vitest";
import type { OwnBroker } from "../../src/broker/broker-adapter.ts";
import type { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onProfile } from "../../src/suite/on-each-broker.ts";
import { instances } from "../behaviours/worker-instances.ts";

type Context = BehaviourContext<OwnBroker>;

const PROGRAM = fileURLToPath(new URL("../behaviours/crashing-worker.mjs", import.meta.url));
/** Apache Pulsar can take 30 seconds to load a topic after two quick unloads. */
const WAIT_MS = 60_000;
const TIMEOUT_MS = 180_000;

const texts = (prefix: string, length: number) => Array.from({ length }, (_, index) => `${prefix}${index}`);
const until = (assertion: () => unknown) => eventually(async () => void (await assertion()), WAIT_MS);
const unload = ({ admin, namespace }: Context) => admin.namespaces.unload(namespace);

/** Sends the values as one batch, or one by one to all partitions. */
async function send({ connect, topic }: Context, values: readonly string[], as: "batch" | "singly"): Promise<void> {
  const client = connect();
  const isBatch = as === "batch";
  const batching = { batchingEnabled: isBatch, batchingMaxPublishDelayMs: 60_000 };
  const producer = await client.createProducer({ topic, schema: Schema.string, ...batching });
  await Promise.all([...values.map((value) => producer.send({ key: isBatch ? "k" : value, value })), producer.flush()]);
  await client.close();
}

async function subscriptionOf({ admin, topic }: Context) {
  const { partitions } = await admin.topics.getPartitionedStats(topic);
  expect(Object.keys(partitions)).toHaveLength(3);
  return Object.values(partitions).map(({ subscriptions }) => subscriptions["s"]);
}

async function expectNoBacklog(context: Context): Promise<void> {
  expect((await subscriptionOf(context)).map((each) => each?.msgBacklog)).toEqual([0, 0, 0]);
}

/** Waits until the broker deletes a new topic, and with it any older one that nothing keeps. */
async function untilIdleTopicsAreDeleted({ admin, namespace, newTopic }: Context): Promise<void> {
  const topic = newTopic();
  await admin.topics.createNonPartitionedTopic(topic);
  await until(async () => expect(await admin.topics.getList(namespace)).not.toContain(topic));
}

/** Uses a reader, because a subscription would retain what the instances must retain themselves. */
async function deadLettersOf({ admin, connect, namespace, topic: source }: Context): Promise<Set<string>> {
  const topic = `${source}-s-DLQ`;
  const values = new Set<string>();
  if (!(await admin.topics.getList(namespace)).some((name) => name.startsWith(topic))) return values;
  const client = connect();
  const reader = await client.createReader({ topic, schema: Schema.string, startMessageId: "earliest" });
  while (await reader.hasMessageAvailable()) values.add(String((await reader.readNext()).value));
  await client.close();
  return values;
}

/** Processes with `maxCrashes: 2`, which the value "!" ends. */
function fleetOf(context: Context, kind: string) {
  const settings = { kind, serviceUrl: context.broker.serviceUrl, topic: context.topic, maxCrashes: 2 };
  const start = (): void => {
    const child = spawn(process.execPath, [PROGRAM, JSON.stringify(settings)], { stdio: ["ignore", "pipe", "ignore"] });
    createInterface({ input: child.stdout }).on("line", (line) => fleet.handled.add(line));
    const closed = once(child, "close").then(() => fleet.crashes++);
    context.onEnd(async () => child.kill("SIGKILL") && (await closed));
  };
  const fleet = { handled: new Set<string>(), crashes: 0, start };
  return fleet;
}

onProfile("protections on a production cluster", "production", (declare) => {
  const behaviour = (name: string, body: (context: Context) => Promise<void>) => declare(name, body, TIMEOUT_MS);

  for (const [name, start] of Object.entries(instances)) {
    const kind = name === "a worker" ? "worker" : "nest";

    describe(name, { concurrent: true }, () => {
      for (const mode of ["retryTopic", "nack", "inline"] as const) {
        behaviour(
          `outlasts an outage with an unload, and dead-letters only bad messages (${mode})`,
          async (context) => {
            const [good, bad] = [texts("good", 60), texts("bad", 2)];
            const handled = new Set<string>();
            let isDown = true;
            let failures = 0;
            const handler = (value: string): void => {
              if (isDown || bad.includes(value)) throw new Error(`failure ${++failures}`);
              if (good.includes(value)) handled.add(value);
            };
            // With inline retries and one slot, no second message can fail before the first has used its attempts.
            const circuitBreaker = {
              minDelayMs: 20,
              maxDelayMs: 50,
              ...(mode === "inline" && { failureThreshold: 1 }),
            };
            const settings = { circuitBreaker, retry: { mode, maxAttempts: 3, minDelayMs: 200, maxDelayMs: 200 } };
            const running = await Promise.all([start(context, settings, handler), start(context, settings, handler)]);
            await send(context, [...good, ...bad], "singly");
            await until(() => expect(failures).toBeGreaterThan(100));
            await unload(context);
            failures = 0;
            await until(() => expect(failures).toBeGreaterThan(200));
            expect(await deadLettersOf(context)).toEqual(new Set());
            isDown = false;
            await until(async () => {
              // Only other messages' success shows that the outage is over.
              await send(context, texts("more", 6), "singly");
              await sleep(500);
              expect([handled, await deadLettersOf(context)]).toEqual([new Set(good), new Set(bad)]);
            });
            await Promise.all(running.map((instance) => instance.close()));
            await untilIdleTopicsAreDeleted(context);
            await unload(context);
            expect(await deadLettersOf(context)).toEqual(new Set(bad));
          },
        );
      }

      behaviour("keeps counting crashes while no instance runs and the topics are unloaded", async (context) => {
        const healthy = texts("good", 12);
        await (await start(context, {}, () => {})).close();
        await send(context, healthy.toSpliced(6, 0, "!"), "batch");
        const fleet = fleetOf(context, kind);
        for (let started = 1; ; started++) {
          fleet.start();
          await until(() => fleet.crashes === started || expectNoBacklog(context));
          if (fleet.crashes < started) break;
          expect(fleet.crashes).toBeLessThanOrEqual(3);
          await untilIdleTopicsAreDeleted(context);
          await unload(context);
        }
        await until(() => expect(fleet.handled).toEqual(new Set(healthy)));
        expect(await deadLettersOf(context)).toEqual(new Set(["!"]));
      });

      behaviour("loses at most maxCrashes + 1 of five idle instances to one message", async (context) => {
        const fleet = fleetOf(context, kind);
        const untilAttached = () =>
          until(async () =>
            expect((await subscriptionOf(context)).map((each) => each?.consumers.length)).toEqual([5, 5, 5]),
          );
        for (let count = 0; count < 5; count++) fleet.start();
        await untilAttached();
        await unload(context);
        await untilAttached();
        await send(context, ["!"], "singly");
        await until(() => fleet.crashes > 3 || expectNoBacklog(context));
        expect(fleet.crashes).toBeLessThanOrEqual(3);
        expect(await deadLettersOf(context)).toEqual(new Set(["!"]));
      });

      behaviour("does not take timeouts for crashes", async (context) => {
        const jobs = texts("job", 12);
        const handled = new Set<string>();
        const retry = { minDelayMs: 300, maxDelayMs: 300 };
        const settings = { ordering: "key", concurrency: 12, maxCrashes: 2, handlerTimeoutMs: 500, retry } as const;
        await (await start(context, { ordering: "key" }, () => {})).close();
        await send(context, jobs, "singly");
        await start(context, settings, (value, { attempt, signal }) =>
          attempt < 3 ? once(signal, "abort") : handled.add(value),
        );
        await until(() => expectNoBacklog(context));
        expect([handled, await deadLettersOf(context)]).toEqual([new Set(jobs), new Set()]);
      });

      behaviour("shares a batch with an idle instance, and keeps its jobs through an unload", async (context) => {
        const jobs = texts("job", 12);
        const unloaded = new Deferred<void>();
        const [calls, ids, busy] = [new Set<string>(), new Set<string>(), new Set<number>()];
        for (const index of [0, 1]) {
          await start(context, { shareWork: true }, async (value, { id, attempt }) => {
            busy.add(index);
            await unloaded.promise;
            ids.add(id);
            calls.add(`${value}/${attempt}`);
          });
        }
        context.onEnd(async () => unloaded.resolve());
        await untilIdleTopicsAreDeleted(context);
        await send(context, jobs, "batch");
        await until(() => expect(busy.size).toBe(2));
        await unload(context);
        unloaded.resolve();
        await until(() => expect(calls).toEqual(new Set(jobs.map((job) => `${job}/1`))));
        await until(() => expectNoBacklog(context));
        expect(ids.size).toBe(jobs.length);
      });

      for (const [policy, body, reason] of [
        ["autoTopicCreation", { allowAutoTopicCreation: false }, "TOPIC_NOT_FOUND"],
        ["autoSubscriptionCreation", { allowAutoSubscriptionCreation: false }, "SUBSCRIPTION_NOT_FOUND"],
      ] as const) {
        behaviour(`refuses to start without ${policy}, until its topics are declared`, async (context) => {
          const { admin, namespace, topic } = context;
          await admin.request("POST", `${namespacePath(namespace)}/${policy}`, { body });
          const retry = { mode: "nack" } as const;
          const declareFor = (settings: object) =>
            admin.declareTopics(
              workerTopics({ topic, subscription: "s", ...settings }).map((each) => ({ ...each, partitions: 3 })),
            );
          await declareFor({ retry });
          for (const [settings, missing] of [
            [{ retry, maxCrashes: 2 }, "pulsewire-crashes-s"],
            [{ shareWork: true }, "-s-RETRY"],
          ] as const) {
            const refusal = { code: reason, message: expect.stringContaining(missing) };
            await expect(start(context, settings, () => {})).rejects.toMatchObject(refusal);
            if ("maxCrashes" in settings)
              await expect(start(context, settings, () => {})).rejects.toThrow("maxCrashes");
          }
          await untilIdleTopicsAreDeleted(context);
          const settings = { circuitBreaker: true, maxCrashes: 2, shareWork: true };
          await declareFor(settings);
          await untilIdleTopicsAreDeleted(context);
          const handled = new Set<string>();
          await start(context, settings, (value) => handled.add(value));
          await send(context, ["job"], "singly");
          await until(() => expect(handled).toEqual(new Set(["job"])));
        });
      }

      behaviour("stores no dead letter through deploys and unloads with all three protections", async (context) => {
        const jobs = texts("job", 60);
        const handled = new Set<string>();
        const settings = { circuitBreaker: true, maxCrashes: 2, shareWork: true };
        const deploy = () => start(context, settings, (value) => sleep(200).then(() => handled.add(value)));
        await (await deploy()).close();
        await send(context, jobs.slice(0, 30), "batch");
        await send(context, jobs.slice(30), "singly");
        const running = await Promise.all([deploy(), deploy()]);
        for (const [index, old] of running.entries()) {
          await until(() => expect(handled.size).toBeGreaterThan(5 + 25 * index));
          await unload(context);
          await deploy();
          await old.close();
        }
        await until(() => expect(handled).toEqual(new Set(jobs)));
        await until(() => expectNoBacklog(context));
        expect(await deadLettersOf(context)).toEqual(new Set());
      });
    });
  }
});
