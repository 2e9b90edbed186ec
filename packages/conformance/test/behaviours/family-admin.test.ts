// @module-tag long-on-pulsar
import { type ClusterDeclaration, checkRole, producerTopics, workerTopics } from "@pulsewire/admin";
import { applyChanges, describeChange, planCluster, readCluster } from "@pulsewire/admin/internal";
import { DeadLetterError, RetryLaterError, Schema } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import { expect, vi } from "vitest";
import { z } from "zod";
import { type CliContext, jsonLines, runCli } from "../../src/cli/run-cli.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

function familyIn({ namespace }: CliContext) {
  const validator = z.object({ tenant: z.string() });
  const name = `persistent://${namespace}/jobs`;
  return defineTopic({ name, validator, topicPer: { of: (job) => job.tenant, subscription: "convert" } });
}

async function topicsIn({ admin, namespace }: CliContext): Promise<string[]> {
  const lists = await Promise.all([admin.topics.getList(namespace), admin.topics.getPartitionedTopicList(namespace)]);
  return lists.flat().sort();
}

async function apply({ admin }: CliContext, cluster: ClusterDeclaration) {
  const needs = await readCluster(cluster);
  const { changes, problems } = await planCluster(admin, needs, {});
  await applyChanges(admin, needs, changes, {}, () => {});
  return { changes: changes.map((change) => `${change.kind} ${describeChange(change)}`), problems };
}

const quiet = () => ({ debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() });

onEachBroker("erasing a tenant", (behaviour) => {
  behaviour("deletes its topics, partitions and schemas, and no other tenant's", async (context) => {
    const { admin } = context;
    const jobs = familyIn(context);
    const [acme, odd] = [jobs.for("acme"), jobs.for("a/b:c.d%41")];
    const others = ["acme2", "Acme", "acme-convert-DLQ", "a/b", "a/b:c.dA"].map((id) => jobs.for(id).name);
    const kept = [jobs.name, `${jobs.name}-convert-DLQ`, `${jobs.name}2=acme=`, `${acme.name}-archive`, ...others];
    const erased = [
      { topic: acme.name, partitions: 2 },
      { topic: `${acme.name}-convert-RETRY`, partitions: 2 },
      { topic: `${acme.name}-partition-1-audit-DLQ` },
      { topic: odd.name },
      { topic: `${odd.name}-convert-DLQ` },
    ];
    await admin.declareTopics(kept.map((topic) => ({ topic })));
    const before = await topicsIn(context);
    await admin.declareTopics(erased);
    for (const topic of [...erased.map((each) => each.topic), ...others]) {
      await admin.schemas.createSchema(topic, Schema.string);
    }

    const names = await Promise.all([acme, odd].map((member) => admin.topics.erase(member)));
    expect(names.flat().sort()).toEqual(erased.map(({ topic }) => topic).sort());
    expect(await topicsIn(context)).toEqual(before);
    for (const { topic } of erased) expect(await admin.schemas.getAllSchemas(topic)).toEqual([]);
    for (const topic of others) expect(await admin.schemas.getAllSchemas(topic)).toHaveLength(1);
    expect(await admin.topics.erase(acme)).toEqual([]);
  });

  behaviour("refuses anything but a member", async (context) => {
    const jobs = familyIn(context);
    const member = jobs.for("acme");
    const plain = defineTopic({ name: member.name, schema: Schema.string });
    for (const given of [jobs, member.name, member.named(`${member.name}-convert-DLQ`), plain, undefined]) {
      await expect(context.admin.topics.erase(given as never)).rejects.toThrow(/one tenant's topic, from for\(id\)/);
    }
  });

  for (const topicType of ["non-partitioned", "partitioned"] as const) {
    behaviour(
      `leaves no ${topicType} topic while the tenant's jobs are failing`,
      async (context) => {
        const count = topicType === "partitioned" && { defaultNumPartitions: 2 };
        const creation = { allowAutoTopicCreation: true, topicType, ...count };
        await context.admin.namespaces.setAutoTopicCreation(context.namespace, creation);
        const jobs = familyIn(context);
        const client = context.connect({ logger: quiet() });
        const retry = { maxAttempts: 2, minDelayMs: 1 };
        const worker = await client.createWorker({
          topic: jobs,
          retry,
          handler: () => Promise.reject(new Error("no")),
        });
        const producer = await client.createProducer({ topic: jobs });
        const deadLetterOf = async (tenant: string, count: number): Promise<void> => {
          const stored = new Promise<void>((resolve) =>
            worker.on("deadLetter", ({ value }) => void (value?.tenant === tenant && resolve())),
          );
          await Promise.all([stored, ...Array.from({ length: count }, () => producer.send({ value: { tenant } }))]);
        };
        await deadLetterOf("acme", 2000);
        await context.admin.topics.erase(jobs.for("acme"));
        await deadLetterOf("other", 1);
        expect((await topicsIn(context)).filter((topic) => topic.includes("acme"))).toEqual([]);
      },
      60_000,
      ["long"],
    );
  }

  behaviour(
    "rejects if a client keeps creating the topic",
    async (context) => {
      const member = familyIn(context).for("acme");
      // The default backoff would grow with each deletion, until every reconnect is slower than a round.
      const client = context.connect({ logger: quiet(), backoff: { initialMs: 10, maxMs: 20 } });
      await client.subscribe({ topic: member.name, subscription: "convert" });
      // An unlucky reconnect is slower than a round, and the call then finds nothing.
      await eventually(() => expect(context.admin.topics.erase(member)).rejects.toThrow(/keeps creating/));
    },
    60_000,
    ["long"],
  );
});

onEachBroker("planning a family", (behaviour) => {
  behaviour("creates the plain topic, and grants the namespace to publishers and workers", async (context) => {
    const { namespace } = context;
    const jobs = familyIn(context);
    const cluster = {
      api: producerTopics({ topic: jobs }),
      importer: producerTopics({ topic: jobs.for("acme") }),
      listed: { topic: jobs, actions: ["produce"] },
      converter: workerTopics({ topic: jobs }),
    } as const;
    const { changes, problems } = await apply(context, cluster);
    expect(problems).toEqual([]);
    expect(changes.sort()).toEqual(
      [
        ...["", "-convert-RETRY", "-convert-DLQ"].flatMap((suffix) => [
          `topic ${jobs.name}${suffix}`,
          `subscription convert on ${jobs.name}${suffix}`,
        ]),
        `schema JSON on ${jobs.name}`,
        ...Object.keys(cluster).map((role) => `grant ${role}: produce, consume on ${namespace}`),
      ].sort(),
    );
    expect(await apply(context, cluster)).toEqual({ changes: [], problems: [] });
    expect(await checkRole(context.connect(), cluster, "converter")).toEqual([]);
  });

  behaviour("names each policy that would refuse a new tenant, and so does the start check", async (context) => {
    const { namespace } = context;
    const { namespaces } = context.admin;
    const cluster = { api: producerTopics({ topic: familyIn(context) }) };
    await apply(context, cluster);
    await namespaces.setAutoTopicCreation(namespace, { allowAutoTopicCreation: false });
    await namespaces.setAutoSubscriptionCreation(namespace, { allowAutoSubscriptionCreation: false });
    await namespaces.setIsAllowAutoUpdateSchema(namespace, false);
    const named = ["auto-topic-creation", "auto-subscription-creation", "schema-auto-update"].map((policy) =>
      expect.stringContaining(`the policy ${policy}`),
    );
    expect((await apply(context, cluster)).problems.map(({ text }) => text)).toEqual(named);
    await eventually(async () => {
      expect(await checkRole(context.connect({ logger: quiet() }), cluster, "api")).toEqual(named);
    });
  });

  for (const where of ["a list", "the cluster"]) {
    behaviour(`refuses while ${where} has another subscription on the plain topic`, async (context) => {
      const jobs = familyIn(context);
      const audit = { topic: jobs.name, subscriptions: ["audit"] };
      if (where === "the cluster") await context.admin.declareTopics([audit]);
      const cluster = { api: producerTopics({ topic: jobs }), ...(where === "a list" && { audit }) };
      const text = expect.stringMatching(/"audit" would get no new jobs; give the family another name/);
      expect(await apply(context, cluster)).toMatchObject({ changes: [], problems: [{ kind: "subscription", text }] });
    });
  }

  behaviour("accepts a reader on the plain topic, and declares the family's subscription", async (context) => {
    const { admin } = context;
    const jobs = familyIn(context);
    await admin.declareTopics([jobs, { topic: jobs.for("acme") }]);
    for (const { name } of [jobs, jobs.for("acme")])
      expect(await admin.topics.getSubscriptions(name)).toEqual(["convert"]);
    await admin.schemas.registerDefinition(jobs);
    await context.connect().createReader({ topic: jobs.name, startMessageId: "earliest" });
    expect((await apply(context, { api: producerTopics({ topic: jobs }) })).problems).toEqual([]);
  });
});

onEachBroker("commands on a family", (behaviour) => {
  behaviour(
    "shows one row for all tenants, replays one tenant's dead letters, and erases it while services run",
    async (context) => {
      const { admin, namespace } = context;
      const jobs = familyIn(context);
      const client = context.connect({ logger: quiet() });
      const handled: string[] = [];
      let isBroken = true;
      await client.createWorker({
        topic: jobs,
        handler: ({ tenant }) => {
          if (tenant === "slow") throw new RetryLaterError("busy", 3_600_000);
          if (tenant === "a/b" && isBroken) throw new DeadLetterError("broken");
          handled.push(tenant);
        },
      });
      const producer = await client.createProducer({ topic: jobs });
      for (const tenant of ["idle", "slow", "a/b"]) await producer.send({ value: { tenant } });
      const tenants = [
        { topic: jobs.for("a/b").name, state: "caught up", deadLetters: 1 },
        { topic: jobs.for("slow").name, state: "retrying", backlog: 1 },
      ];
      await eventually(async () => {
        const rows = jsonLines((await runCli(context, ["status", namespace])).stdout);
        expect(rows).toMatchObject([{ topic: `${jobs.name}={id}=`, backlog: 1, deadLetters: 1, tenants }]);
      });

      isBroken = false;
      const source = ["--source-topic", jobs.for("a/b").name, "--source-subscription", "convert"];
      expect(jsonLines((await runCli(context, ["dead-letters", "list", ...source])).stdout)).toHaveLength(1);
      expect(await runCli(context, ["dead-letters", "replay", ...source, "--yes"])).toMatchObject({ code: 0 });
      await eventually(async () => expect(handled).toEqual(["idle", "a/b"]));

      for (const id of ["slow", "a/b"]) await admin.topics.erase(jobs.for(id));
      await producer.send({ value: { tenant: "idle" } });
      await eventually(async () => expect(handled).toHaveLength(3));
      expect((await topicsIn(context)).filter((topic) => topic.includes("="))).toEqual([jobs.for("idle").name]);
    },
    60_000,
    ["long"],
  );
});
