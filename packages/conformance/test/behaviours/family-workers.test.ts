// @module-tag long-on-pulsar
import { setTimeout as sleep } from "node:timers/promises";
import { DeadLetterError, RateLimitedError, Schema } from "@pulsewire/client";
import { encodeCommand } from "@pulsewire/protocol";
import { Deferred } from "@pulsewire/protocol/internal";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect } from "vitest";
import { z } from "zod";
import { pass } from "../../src/fault-proxy/frame-hook.ts";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourBroker } from "../../src/suite/behaviour-context.ts";
import { type DeclareBehaviour, onEachBroker } from "../../src/suite/on-each-broker.ts";
import { type Context, familyInstances, familyOf, Job, sendJobs } from "./family-instances.ts";
import { SOON } from "./worker-instances.ts";

function fail(): never {
  throw new Error("the endpoint is down");
}

function long<B extends BehaviourBroker>(behaviour: DeclareBehaviour<B>): DeclareBehaviour<B> {
  return (title, body) => behaviour(title, body, undefined, ["long"]);
}

const plainOf = ({ topic: name }: Context) => defineTopic({ name, validator: Job });

async function localNames({ admin, namespace, topic }: Context): Promise<string[]> {
  const names = await admin.topics.getList(namespace);
  return names.flatMap((name) => (name.startsWith(topic) ? [`jobs${name.slice(topic.length)}`] : [])).sort();
}

for (const [name, start] of Object.entries(familyInstances)) {
  onEachBroker(`${name} of a family`, (behaviour) => {
    behaviour("handles the plain topic and every tenant, whatever its id, and no other family", async (context) => {
      const [early, late] = [
        ["a/b", "x-DLQ", "x-s-RETRY", "A"],
        ["a", "x-partition-1", "ü 東京", "a=b="],
      ];
      const other = familyOf({ topic: `${context.topic}-archive` });
      await sendJobs(context, "old", 1, plainOf(context));
      await sendJobs(context, "other", 1, other.for("other"));
      for (const tenant of early) await sendJobs(context, tenant, 1);
      const handled: string[] = [];
      await start(context, { retry: { minDelayMs: 10 } }, ({ tenant }, { attempt }) =>
        attempt === 1 ? fail() : handled.push(tenant),
      );
      for (const tenant of late) await sendJobs(context, tenant, 1);
      await expect.poll(() => handled.toSorted(), SOON).toEqual(["old", ...early, ...late].sort());
      expect(await backlogOf(context, other.for("other").name, "s")).toBe(1);
    });

    behaviour("leaves slots to other tenants while one tenant's calls hang", async (context) => {
      const release = new Deferred<void>();
      const [running, handled]: [number[], number[]] = [[], []];
      await sendJobs(context, "slow", 100);
      await start(context, {}, ({ tenant, id }) =>
        tenant === "slow" ? running.push(id) && release.promise : handled.push(id),
      );
      await expect.poll(() => running.length, SOON).toBe(12);
      await sendJobs(context, "quiet", 30);
      await expect.poll(() => handled.length, SOON).toBe(30);
      expect(running).toHaveLength(12);
      release.resolve();
      await expect.poll(() => running.length, SOON).toBe(100);
    });

    for (const [mode, most] of [
      ["inline", 12],
      // The broker cannot count the attempts of a batch's messages, so they wait in process.
      ["nack", 5100],
    ] as const) {
      long(behaviour)(`leaves room to other tenants while one tenant's retries wait (${mode})`, async (context) => {
        let failed = 0;
        const failedBefore = new Deferred<number>();
        await sendJobs(context, "dead", mode === "inline" ? 100 : 10_400);
        await start(context, { retry: { mode, minDelayMs: 600_000 } }, ({ tenant }) =>
          tenant === "quiet" ? failedBefore.resolve(failed) : ++failed && fail(),
        );
        await expect.poll(() => failed, SOON).toBeGreaterThan(most * 0.9);
        await sendJobs(context, "quiet", 1);
        expect(await failedBefore.promise).toBeLessThanOrEqual(most);
      });
    }

    long(behaviour)(
      "continues past a tenant's own retry while another tenant's retries fill their room",
      async (context) => {
        let failed = 0;
        const calls: number[] = [];
        await sendJobs(context, "dead", 400);
        const settings = {
          retry: { mode: "nack", minDelayMs: 600_000 },
          consumer: { receiverQueueSizeBytes: 8000 },
        } as const;
        await start(context, settings, ({ tenant, id }) =>
          tenant === "dead" ? ++failed && fail() : calls.push(id) && id === 0 && fail(),
        );
        await expect.poll(() => failed, SOON).toBeGreaterThan(40);
        await sendJobs(context, "quiet", 5);
        await expect.poll(() => calls, SOON).toEqual([0, 1, 2, 3, 4]);
        expect(failed).toBeLessThan(400);
      },
    );

    long(behaviour)("continues past a tenant's own retry while another tenant runs large jobs", async (context) => {
      const calls: number[] = [];
      let running = 0;
      const finish = new Deferred<void>();
      const large = "large".repeat(20);
      await sendJobs(context, large, 6);
      const settings = {
        retry: { minDelayMs: 600_000, mode: "inline" },
        consumer: { receiverQueueSizeBytes: 1800 },
      } as const;
      await start(context, settings, ({ tenant, id }) =>
        tenant === large ? ++running && finish.promise : calls.push(id) && id === 0 && fail(),
      );
      await expect.poll(() => running, SOON).toBe(6);
      await sendJobs(context, "quiet", 3);
      await expect.poll(() => calls, SOON).toEqual([0, 1, 2]);
      finish.resolve();
    });

    for (const [limit, settings] of [
      ["slot", { concurrency: 1 }],
      ["rate limit", { maxMessagesPerSecond: 100 }],
    ] as const) {
      long(behaviour)(
        `takes turns between one tenant's due retries and others' jobs at the ${limit}`,
        async (context) => {
          let [retried, handled] = [0, 0];
          const retry = { mode: "nack", minDelayMs: 100, maxDelayMs: 100, maxAttempts: 10_000 } as const;
          await sendJobs(context, "dead", 64);
          await start(context, { ...settings, retry }, async ({ tenant }, { attempt }) => {
            await sleep(10);
            if (tenant === "busy") return handled++;
            retried += Number(attempt > 1);
            return fail();
          });
          await expect.poll(() => retried, SOON).toBeGreaterThan(20);
          await sendJobs(context, "busy", 500);
          await expect.poll(() => handled, SOON).toBeGreaterThan(0);
          const before = retried;
          await expect.poll(() => retried, SOON).toBeGreaterThan(before + 5);
          expect(handled).toBeLessThan(500);
        },
      );
    }

    long(behaviour)(
      "gets past bad jobs that fill their tenant's room while the circuit breaker is open",
      async (context) => {
        const handled = new Deferred<void>();
        await sendJobs(context, "a", 100);
        const settings = {
          circuitBreaker: { minDelayMs: 10, maxDelayMs: 20, maxBlockedMs: 20 },
          retry: { mode: "nack", minDelayMs: 10, maxAttempts: 1 },
          consumer: { receiverQueueSizeBytes: 8000 },
        } as const;
        await start(context, settings, ({ id }) => (id < 99 ? fail() : handled.resolve()));
        await handled.promise;
      },
    );

    behaviour("pauses only the tenant that meets a rate limit, and uses no attempt", async (context) => {
      const calls: Record<string, number> = { limited: 0, quiet: 0 };
      await sendJobs(context, "limited", 40);
      await start(context, { retry: { maxAttempts: 1 } }, ({ tenant }) => {
        calls[tenant] = (calls[tenant] ?? 0) + 1;
        if (tenant === "limited") throw new RateLimitedError("429", 600_000);
      });
      await expect.poll(() => calls["limited"], SOON).toBeGreaterThan(0);
      await sendJobs(context, "quiet", 40);
      await expect.poll(() => calls["quiet"], SOON).toBe(40);
      expect(calls["limited"]).toBeLessThanOrEqual(12);
      expect(await localNames(context)).toEqual(["jobs", "jobs-s-RETRY", "jobs=limited=", "jobs=quiet="]);
    });

    behaviour("counts retries in process against their tenant's slots", async (context) => {
      const release = new Deferred<void>();
      const [failed, retried, handled]: [number[], number[], number[]] = [[], [], []];
      await start(context, { retry: { mode: "nack", minDelayMs: 100 } }, ({ tenant, id }, { attempt }) => {
        if (tenant === "quiet") return handled.push(id);
        if (attempt === 1 && failed.push(id)) fail();
        return retried.push(id) && release.promise;
      });
      await sendJobs(context, "flaky", 32);
      await expect.poll(() => retried.length, SOON).toBeGreaterThanOrEqual(12);
      await sendJobs(context, "quiet", 3);
      await expect.poll(() => handled.length, SOON).toBe(3);
      expect(retried).toHaveLength(12);
      release.resolve();
      await expect.poll(() => new Set(retried).size, SOON).toBe(32);
    });

    behaviour("gives a tenant its own retry and dead letter topics at its first failure", async (context) => {
      const attempts: number[] = [];
      await start(context, { retry: { minDelayMs: 10, maxAttempts: 3 } }, ({ tenant }, { attempt }) =>
        tenant === "bad" && attempts.push(attempt) ? fail() : undefined,
      );
      await sendJobs(context, "good", 1);
      await sendJobs(context, "bad", 1);
      const topic = familyOf(context).named(`${context.topic}=bad=-s-DLQ`);
      await expect.poll(() => localNames(context), SOON).toContain("jobs=bad=-s-DLQ");
      const letters = await context.connect().subscribe({ topic, subscription: "s" });
      expect((await letters.receive()).value).toEqual({ tenant: "bad", id: 0 });
      expect(attempts).toEqual([1, 2, 3]);
      const names = ["jobs", "jobs-s-RETRY", "jobs=bad=", "jobs=bad=-s-DLQ", "jobs=bad=-s-RETRY", "jobs=good="];
      expect(await localNames(context)).toEqual(names);
    });

    behaviour("shares one retry topic among a tenant's partitions", async (context) => {
      await context.admin.topics.createPartitionedTopic(familyOf(context).for("big").name, 2);
      const handled: number[] = [];
      await start(context, { retry: { minDelayMs: 10 } }, ({ id }, { attempt }) =>
        attempt === 1 ? fail() : handled.push(id),
      );
      await sendJobs(context, "big", 40);
      await expect.poll(() => new Set(handled).size, SOON).toBe(40);
      expect((await localNames(context)).filter((topic) => topic.includes("RETRY"))).toEqual([
        "jobs-s-RETRY",
        "jobs=big=-s-RETRY",
      ]);
    });

    long(behaviour)("finishes a tenant's retries after a deploy that changes the retry mode", async (context) => {
      const first = await start(context, { retry: { minDelayMs: 1100 } }, fail);
      await sendJobs(context, "a", 1);
      await expect.poll(() => backlogOf(context, `${context.topic}=a=-s-RETRY`, "s").catch(() => 0), SOON).toBe(1);
      await first.close();
      const handled = new Deferred<Job>();
      await start(context, { retry: { mode: "nack" } }, (job) => handled.resolve(job));
      expect(await handled.promise).toEqual({ tenant: "a", id: 0 });
    });

    behaviour("with ordering, holds up only the tenant whose job fails", async (context) => {
      const calls: Record<string, number[]> = { dead: [], live: [] };
      await sendJobs(context, "dead", 3);
      await start(context, { ordering: "topic", retry: { minDelayMs: 600_000 } }, ({ tenant, id }) =>
        calls[tenant]?.push(id) && tenant === "dead" ? fail() : undefined,
      );
      await expect.poll(() => calls["dead"], SOON).toEqual([0]);
      await sendJobs(context, "live", 5);
      await expect.poll(() => calls, SOON).toEqual({ dead: [0], live: [0, 1, 2, 3, 4] });
    });

    long(behaviour)("with ordering, finishes the plain topic's backlog first, on every instance", async (context) => {
      const release = new Deferred<void>();
      const handled: string[] = [];
      const tenants = ["a", "b", "c", "d", "e", "f"];
      let hasStarted = false;
      const handler = async ({ tenant, id }: Job): Promise<void> => {
        hasStarted = true;
        if (id === 0) await release.promise;
        handled.push(`${tenant}${id}`);
      };
      // The workers are deployed first, so the backlog arises while they run.
      const instances = await Promise.all([1, 2].map(() => start(context, { ordering: "topic" }, handler)));
      await sendJobs(context, "a", [0, 1], plainOf(context));
      await expect.poll(() => hasStarted, SOON).toBe(true);
      for (const tenant of tenants) await sendJobs(context, tenant, [2]);
      for (const { notes } of instances)
        await expect.poll(() => notes.join(), SOON).toContain("wait for the ordered backlog");
      const { subscriptions } = await context.admin.topics.getStats(familyOf(context).for("a").name);
      expect(subscriptions["s"]?.consumers).toEqual([]);
      expect(handled).toEqual([]);
      release.resolve();
      await expect.poll(() => handled.length, SOON).toBe(8);
      expect(handled.slice(0, 2)).toEqual(["a0", "a1"]);
    });

    behaviour("lets go of a deleted tenant quietly, and finds it again after a new send", async (context) => {
      const member = familyOf(context).for("gone").name;
      const deleted = new Deferred<void>();
      const calls: number[] = [];
      const instance = await start(context, { concurrency: 4 }, async ({ id }) => {
        calls.push(id);
        await deleted.promise;
        if (id === 1) fail();
        if (id === 2) throw new DeadLetterError("invalid");
      });
      await sendJobs(context, "gone", 10);
      await expect.poll(() => calls.length, SOON).toBe(3);
      await context.admin.topics.delete(member, { force: true });
      await sendJobs(context, "other", [100]);
      await expect.poll(() => calls, SOON).toContain(100);
      await expect.poll(() => instance.isHealthy(), SOON).toBe(true);
      deleted.resolve();
      await sendJobs(context, "other", [101]);
      await expect.poll(() => calls, SOON).toContain(101);
      expect(await localNames(context)).toEqual(["jobs", "jobs-s-RETRY", "jobs=other="]);
      expect(instance.logged.join()).not.toMatch(/redelivered|lost|no messages/);
      await sendJobs(context, "gone", [50]);
      await expect.poll(() => calls.toSorted((a, b) => a - b), SOON).toEqual([0, 1, 2, 50, 100, 101]);
    });

    behaviour("reports a tenant's topic that refuses it, and handles the others", async (context) => {
      const member = familyOf(context).for("odd").name;
      const topic = defineTopic({ name: member, validator: z.object({ tenant: z.int() }) });
      await (await context.connect().createProducer({ topic, initialSubscriptionName: "s" })).close();
      const handled = new Deferred<void>();
      const instance = await start(context, {}, () => handled.resolve());
      await sendJobs(context, "a", 1);
      await handled.promise;
      await expect.poll(() => instance.logged.join(), SOON).toContain(member);
      expect(await instance.isHealthy()).toBe(false);
      await expect.poll(() => instance.isReady(), SOON).toBe(true);
      await context.admin.topics.delete(member, { force: true });
      await expect.poll(() => instance.isHealthy(), SOON).toBe(true);
    });

    behaviour("stays ready, and handles the others, while a tenant's dead letter is refused", async (context) => {
      const letters = `${context.topic}=bad=-s-DLQ`;
      await context.admin.topics.createNonPartitionedTopic(letters);
      await context.admin.topics.terminateTopic(letters);
      const handled = new Deferred<void>();
      const instance = await start(context, { retry: { minDelayMs: 600_000 } }, ({ tenant }) => {
        if (tenant === "bad") throw new DeadLetterError("invalid");
        handled.resolve();
      });
      await sendJobs(context, "bad", 20);
      await expect.poll(() => instance.isHealthy(), SOON).toBe(false);
      await sendJobs(context, "good", 1);
      await handled.promise;
      await expect.poll(() => instance.isReady(), SOON).toBe(true);
      expect(await instance.isHealthy()).toBe(false);
    });

    behaviour("refuses a validator that does not fit the plain topic", async (context) => {
      const topic = defineTopic({ name: context.topic, validator: z.object({ tenant: z.int() }) });
      await context.connect().createProducer({ topic });
      await expect(start(context, {}, () => {})).rejects.toMatchObject({ code: "INCOMPATIBLE_SCHEMA" });
    });

    behaviour("refuses the options that would lose jobs or mix tenants", async (context) => {
      const refusals = {
        'subscription must be omitted or "s"': { subscription: "audit" },
        'ordering must be "topic" or "none"': { ordering: "key" },
        "batch must be omitted with topicPer": { batch: { maxMessages: 5 } },
        "shareWork must be false with topicPer": { shareWork: true },
        "deadLetter.topic must be omitted with topicPer": { deadLetter: { topic: "parked" } },
        "must be durable with topicPer":
          name === "a worker" ? { consumer: { subscriptionMode: "NonDurable" } } : { broadcast: true },
      };
      for (const [text, settings] of Object.entries(refusals)) {
        await expect(start(context, settings as object, () => {})).rejects.toThrow(text);
      }
    });
  });
}

onEachBroker("a worker of a pattern", (behaviour) => {
  behaviour("is unhealthy but ready if one topic refuses it at the start", async (context) => {
    const client = context.connect({ logger: { debug() {}, info() {}, warn() {}, error() {} } });
    await client.createProducer({ topic: `${context.topic}-odd`, schema: Schema.int32 });
    await client.createProducer({ topic: `${context.topic}-good`, schema: Schema.string });
    const topicsPattern = new RegExp(`${context.topic}-(odd|good)`);
    await client.createWorker({ topicsPattern, subscription: "s", schema: Schema.string, handler() {} });
    const { isHealthy, attachments } = await client.checkHealth();
    expect(isHealthy).toBe(false);
    expect(attachments.map(({ problem }) => problem).join()).toContain("is refused its subscription");
    await expect.poll(async () => (await client.checkReadiness()).problems, SOON).toEqual([]);
  });
});

onEachBroker("a worker of a family", (behaviour) => {
  for (const suffix of ["RETRY", "DLQ"]) {
    behaviour(`reports no error if an erase interrupts a copy to the ${suffix} topic`, async (context) => {
      const proxy = await context.startProxy();
      const sending = new Deferred<void>();
      proxy.onFrame(({ command }) => {
        if (command.type !== "SEND") return pass;
        sending.resolve();
        return { kind: "drop" };
      });
      const logged: string[] = [];
      const log = (text: string): void => void logged.push(text);
      const logger = { debug() {}, info() {}, warn: log, error: log };
      const client = context.connect({ serviceUrl: proxy.serviceUrl, logger });
      const handler = (): never => {
        throw suffix === "DLQ" ? new DeadLetterError("invalid") : new Error("down");
      };
      await client.createWorker({ topic: familyOf(context), retry: { minDelayMs: 1 }, handler });
      await sendJobs(context, "a", 1);
      await sending.promise;
      await context.admin.topics.erase(familyOf(context).for("a"));
      await client.close();
      expect(logged.join()).not.toContain("could not");
      expect(await localNames(context)).toEqual(["jobs", "jobs-s-RETRY"]);
    });
  }

  long(behaviour)("runs a tenant's due retries after another tenant is erased during a pause", async (context) => {
    const calls: string[] = [];
    await sendJobs(context, "erased", 2);
    const worker = await context.connect({ logger: { debug() {}, info() {}, warn() {}, error() {} } }).createWorker({
      topic: familyOf(context),
      concurrency: 1,
      retry: { mode: "nack", minDelayMs: 1000, maxDelayMs: 1000 },
      handler: ({ tenant }, { attempt }) => calls.push(`${tenant} ${attempt}`) && attempt === 1 && fail(),
    });
    await expect.poll(() => calls, SOON).toContain("erased 1");
    // Despite the jitter, the first retry that is due must be the erased tenant's.
    await sleep(300);
    await sendJobs(context, "b", 2);
    await expect.poll(() => calls, SOON).toContain("b 1");
    worker.pause();
    // No event shows that the retries are due.
    await sleep(1200);
    await context.admin.topics.erase(familyOf(context).for("erased"));
    worker.resume();
    await expect.poll(() => calls, SOON).toContain("b 2");
  });

  long(behaviour)("finds a new tenant by polling if the broker's topic watch is disabled", async (context) => {
    const proxy = await context.startProxy();
    const types = new Set<string>();
    proxy.onFrame(({ command }) => {
      types.add(command.type);
      if (command.type !== "CONNECTED") return pass;
      const featureFlags = { ...command.body.featureFlags, supportsTopicWatchers: false };
      return { kind: "replace", bytes: [encodeCommand("CONNECTED", { ...command.body, featureFlags })] };
    });
    const handled = new Deferred<void>();
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    await client.createWorker({ topic: familyOf(context), handler: () => handled.resolve() });
    await sendJobs(context, "a", 1);
    await handled.promise;
    expect(types).not.toContain("WATCH_TOPIC_LIST");
  });

  behaviour("hears of a new tenant at once, even if the names are too long for a pattern", async (context) => {
    const long = { topic: `${context.topic}-${"long".repeat(15)}` };
    const proxy = await context.startProxy();
    const updated = new Deferred<void>();
    proxy.onFrame(({ command }) => {
      if (command.type === "WATCH_TOPIC_UPDATE") updated.resolve();
      if (command.type === "WATCH_TOPIC_LIST_SUCCESS") watching.resolve();
      return pass;
    });
    const [watching, handled] = [new Deferred<void>(), new Deferred<void>()];
    const client = context.connect({ serviceUrl: proxy.serviceUrl });
    await client.createWorker({ topic: familyOf(long), handler: () => handled.resolve() });
    await watching.promise;
    await sendJobs(context, "a", 1, familyOf(long).for("a"));
    await Promise.all([updated.promise, handled.promise]);
  });
});
