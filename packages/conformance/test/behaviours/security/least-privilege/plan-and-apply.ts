import { randomBytes } from "node:crypto";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  checkRole,
  namespacePath,
  producerTopics,
  readerTopics,
  tableViewTopics,
  workerTopics,
} from "@pulsewire/admin";
import { Schema, TokenAuthentication } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import type { OwnBroker } from "../../../../src/broker/broker-adapter.ts";
import { jsonLines, runCli } from "../../../../src/cli/run-cli.ts";
import { eventually } from "../../../../src/suite/eventually.ts";
import type { DeclareBehaviour } from "../../../../src/suite/on-each-broker.ts";
import type { Context } from "./scene.ts";

const TIMEOUT_MS = 120_000;
const IMPORTS = {
  admin: "@pulsewire/admin",
  client: "@pulsewire/client",
  topics: "@pulsewire/protocol/topics",
  zod: "zod",
};

/** Runs the commands on files that use a new namespace, which they call `ns`. */
function setUp(context: Context) {
  const namespace = `public/plan-${randomBytes(6).toString("hex")}`;
  const run = async (command: string, roles: string, ...flags: string[]) => {
    const folder = await mkdtemp(join(tmpdir(), "pulsewire-plan-"));
    context.onEnd(() => rm(folder, { recursive: true }));
    const imports = Object.entries(IMPORTS).map(
      ([name, id]) => `import * as ${name} from "${import.meta.resolve(id)}";`,
    );
    const orders = '(fields) => topics.defineTopic({ name: ns + "/orders", validator: zod.z.object(fields) })';
    const source = [
      ...imports,
      `const ns = "${namespace}", orders = ${orders}, text = zod.z.string();`,
      `export default ${roles};`,
    ];
    await writeFile(join(folder, "cluster.mjs"), source.join("\n"));
    const env = { PULSAR_TOKEN: context.broker.token("admin") };
    const { code, stdout, stderr } = await runCli(context, [command, join(folder, "cluster.mjs"), ...flags], { env });
    const rows = flags.includes("--commands") ? [] : jsonLines(stdout);
    const short = (text: unknown): string =>
      String(text).replaceAll(`persistent://${namespace}/`, "").replaceAll(namespace, "ns");
    return {
      code,
      stderr,
      stdout: short(stdout),
      lines: rows.map(({ status, kind, text }) => [status, kind, text].map(short).join(" ")),
    };
  };
  const check = async (role: string, list: Parameters<typeof checkRole>[1][string]): Promise<string[]> => {
    const authentication = new TokenAuthentication(context.broker.token(role));
    const client = context.connect({ authentication, logger: { ...silentLogger } });
    const found = await checkRole(client, { [role]: list }, role);
    return found.map((text) => text.replace("the cluster lacks ", "").replace(`persistent://${namespace}/`, ""));
  };
  return { namespace, orders: `${namespace}/orders`, run, check };
}

/** Tests the commands that prepare a cluster, and the check that a role makes for itself. */
export function planAndApply(declare: DeclareBehaviour<OwnBroker>): void {
  const behaviour = (title: string, body: (context: Context) => Promise<void>): void =>
    declare(title, body, TIMEOUT_MS);

  behaviour("plans without changes, applies them, and then has nothing to do", async (context) => {
    const { namespace, run } = setUp(context);
    const roles = `{
      api: [admin.producerTopics({ topic: orders({ id: text }) }), { topic: ns + "/orders", partitions: 2 }],
      billing: admin.workerTopics({ topic: orders({ id: text }), subscription: "billing", ordering: "key" }),
      pages: Promise.resolve({ topic: ns + "/feed", actions: ["consume"], needsRetention: true, retentionMs: 90_000 }),
    }`;
    const changes = [
      "namespace ns",
      "topic orders with 2 partitions",
      "subscription billing on orders",
      "topic orders-billing-DLQ",
      "subscription billing on orders-billing-DLQ",
      "topic feed",
      "schema JSON on orders",
      "grant api: produce on orders",
      "grant billing: consume on orders",
      "grant billing: produce, consume on orders-billing-DLQ",
      "grant pages: consume on feed",
      "retention 2 min on feed",
      "keep-idle feed, which has no subscription, so the broker would delete it with its grants",
    ];
    expect(await run("plan", roles)).toMatchObject({ code: 6, lines: changes.map((line) => `missing ${line}`) });
    expect(await context.admin.namespaces.getNamespaces("public")).not.toContain(namespace);
    const { code, lines } = await run("apply", roles);
    expect([code, lines.sort()]).toEqual([0, changes.map((line) => `applied ${line}`).sort()]);
    for (const command of ["apply", "plan"]) expect(await run(command, roles)).toMatchObject({ code: 0, lines: [] });
    expect(await context.admin.topicPolicies.getInactiveTopicPolicies(`${namespace}/feed`)).toMatchObject({
      deleteWhileInactive: false,
    });
  });

  behaviour("turns on compaction for a table view, whose role finds it missing", async (context) => {
    const { admin } = context;
    const { namespace, orders, run, check } = setUp(context);
    await admin.namespaces.createNamespace(namespace);
    await admin.declareTopics([{ topic: orders, partitions: 2, subscriptions: ["s"] }]);
    await eventually(() => admin.topics.grantPermission(orders, "own", ["consume"]));
    const list = tableViewTopics({ topic: orders });
    await eventually(async () => expect(await check("own", list)).toEqual(["a compaction threshold on orders"]));
    const roles = '{ own: admin.tableViewTopics({ topic: ns + "/orders" }) }';
    const change = "compaction orders, which a table view reads";
    expect(await run("plan", roles)).toMatchObject({ code: 6, lines: [`missing ${change}`] });

    const quota = { limitSize: 1000, limitTime: -1, policy: "producer_exception" } as const;
    await admin.namespaces.setBacklogQuota(namespace, quota);
    expect((await run("apply", roles)).lines).toEqual([
      expect.stringMatching(/^problem backlog .*before it is compacted/u),
    ]);
    await admin.namespaces.removeBacklogQuota(namespace);

    expect(await run("apply", roles)).toMatchObject({ code: 0, lines: [`applied ${change}`] });
    expect(await check("own", list)).toEqual([]);
    await eventually(async () => expect(await run("plan", roles)).toMatchObject({ code: 0, lines: [] }));
  });

  behaviour("keeps other actions, longer retention and a subscription's position", async (context) => {
    const { admin } = context;
    const { namespace, orders, run } = setUp(context);
    await admin.namespaces.createNamespace(namespace);
    await admin.declareTopics([{ topic: orders, subscriptions: ["s"] }]);
    await (
      await context
        .connect({ authentication: new TokenAuthentication(context.broker.token("admin")) })
        .createProducer({ topic: orders })
    ).send({ value: Buffer.from("tea") });
    await eventually(() => admin.topics.grantPermission(orders, "own", ["consume", "sinks"]));
    await eventually(() => admin.namespaces.grantPermissionOnNamespace(namespace, "inheriting", ["consume"]));
    await admin.topicPolicies.setRetention(orders, { retentionTimeInMinutes: -1, retentionSizeInMB: 5 });
    const entry = (actions: string) =>
      `{ topic: ns + "/orders", actions: ${actions}, retentionMs: 60_000, subscriptions: [{ name: "s", initialPosition: "Latest" }] }`;
    const roles = `{ own: ${entry('["produce"]')}, inheriting: ${entry('["produce", "consume"]')} }`;
    expect((await run("plan", roles, "--commands")).stdout).toMatch(
      /^pulsar-admin topics grant-permission orders --role=own '--actions=(consume,sinks|sinks,consume),produce'\n.* --role=inheriting --actions=produce\n$/u,
    );
    expect((await run("apply", roles)).lines).toEqual([
      "applied grant own: produce on orders",
      "applied grant inheriting: produce on orders",
    ]);
    await eventually(() => admin.namespaces.revokePermissionsOnNamespace(namespace, "inheriting"));
    const { own = [], inheriting } = await admin.topics.getPermissions(orders);
    expect([own.toSorted(), inheriting]).toEqual([["consume", "produce", "sinks"], ["produce"]]);
    expect((await admin.topics.getStats(orders)).subscriptions["s"]?.msgBacklog).toBe(1);
  });

  behaviour("leaves out a subscription that would fill the backlog, unless that is allowed", async (context) => {
    const { admin, broker } = context;
    const { namespace, orders, run } = setUp(context);
    await admin.namespaces.createNamespace(namespace);
    await admin.namespaces.setRetention(namespace, { retentionTimeInMinutes: 60, retentionSizeInMB: 5 });
    await admin.namespaces.setBacklogQuota(namespace, { limitSize: 1000, policy: "producer_exception" });
    await admin.declareTopics([{ topic: orders }]);
    const client = context.connect({ authentication: new TokenAuthentication(broker.token("admin")) });
    await (await client.createProducer({ topic: orders })).send({ value: Buffer.alloc(2000) });
    const roles =
      '{ a: { topic: ns + "/orders", subscriptions: ["old", { name: "new", initialPosition: "Latest" }] } }';
    expect(await run("apply", roles, "--allow", "backlog-size-quota")).toMatchObject({
      code: 7,
      lines: [
        "applied subscription new on orders",
        expect.stringMatching(/^problem backlog .*"old".*producers would stop/u),
      ],
    });
    expect(await run("apply", roles, "--allow", "backlog")).toMatchObject({
      code: 0,
      lines: ["applied subscription old on orders"],
    });
  });

  behaviour(
    "warns of a limit that is reached, and of a version that running consumers cannot read",
    async (context) => {
      const { admin, broker } = context;
      const { namespace, orders, run } = setUp(context);
      const roles = (fields: string) =>
        `{ api: [admin.producerTopics({ topic: orders({ ${fields} }) }), { topic: ns + "/orders", subscriptions: ["s"] }] }`;
      await admin.namespaces.createNamespace(namespace);
      await admin.namespaces.setSchemaCompatibilityStrategy(namespace, "BACKWARD");
      await admin.namespaces.setMaxProducersPerTopic(namespace, 1);
      expect((await run("apply", roles("id: text, note: text"))).stderr).not.toContain("warning");
      await context
        .connect({ authentication: new TokenAuthentication(broker.token("admin")) })
        .createProducer({ topic: orders });
      expect(await run("apply", roles("id: text"))).toMatchObject({
        code: 0,
        stderr: expect.stringMatching(/warning: .*current schema.*\nwarning: .*max-producers of 1/u),
      });
    },
  );

  behaviour("adds partitions only with the flag", async (context) => {
    const { orders, run } = setUp(context);
    const roles = (partitions: number, more = "") =>
      `{ a: { topic: ns + "/orders", partitions: ${partitions}, subscriptions: ["s", ${more}] } }`;
    const count = async () => (await context.admin.topics.getPartitionedTopicMetadata(orders)).partitions;
    await run("apply", roles(2));
    const refused = await run("apply", roles(3, '"t"'));
    expect(refused).toMatchObject({
      code: 7,
      lines: [
        "applied subscription t on orders",
        expect.stringMatching(/^problem partitions orders has 2 of 3 .*--add-partitions/u),
      ],
    });
    expect(await count()).toBe(2);
    expect(await run("apply", roles(3), "--add-partitions")).toMatchObject({
      code: 0,
      lines: ["applied partitions orders from 2 to 3"],
    });
    expect(await run("plan", roles(0))).toMatchObject({
      code: 7,
      lines: [expect.stringMatching(/^problem topic orders is partitioned/u)],
    });
  });

  behaviour("reports the definitions that the broker would refuse, and registers the others", async (context) => {
    const { orders, run } = setUp(context);
    const roles = (written: string, read = "id: text") => `{
      api: admin.producerTopics({ topic: orders({ ${written} }) }),
      billing: admin.consumerTopics({ topic: orders({ ${read} }), subscription: "s" }),
    }`;
    const problem = (text: string) => ({
      code: 7,
      lines: [expect.stringMatching(new RegExp(`^problem schema .*${text}`, "u"))],
    });
    const versions = async () => (await context.admin.schemas.getAllSchemas(orders)).length;
    await run("apply", roles("id: text, note: text"));
    expect(await run("apply", roles("id: text, note: text, currency: text"))).toMatchObject(
      problem('api writes .*"currency"'),
    );
    expect(await run("plan", roles("id: text, note: text", "total: text"))).toMatchObject(
      problem('billing reads .*"total"'),
    );
    expect(await versions()).toBe(1);
    const compatible = roles("id: text, note: text, currency: text.optional()");
    expect(await run("apply", compatible)).toMatchObject({ code: 0, lines: ["applied schema JSON on orders"] });
    expect(await run("apply", compatible)).toMatchObject({ code: 0, lines: [] });
    expect(await versions()).toBe(2);
  });

  behaviour("compares two new definitions of one topic with each other", async (context) => {
    const { run } = setUp(context);
    const writer = (fields: string) => `admin.producerTopics({ topic: orders({ ${fields} }) })`;
    const { code, lines } = await run(
      "plan",
      `{ a: ${writer("id: text")}, b: ${writer("id: text, total: text")} }`,
      "--allow",
      "retention",
    );
    expect([code, lines.at(-1)]).toEqual([7, expect.stringMatching(/^problem schema .*b writes .*"total"/u)]);
  });

  behaviour("holds back a version that would lock out a service", async (context) => {
    const { admin } = context;
    const { namespace, orders, run } = setUp(context);
    const reader = (fields: string) => `admin.consumerTopics({ topic: orders({ ${fields} }), subscription: "s" })`;
    const roles = (written: string, read: string) =>
      `{ api: admin.producerTopics({ topic: ${written} }), billing: ${reader(read)} }`;
    const both = "id: text, cents: text";
    const problemsOf = async (file: string) =>
      (await run("apply", file)).lines.filter((line) => line.includes(" schema "));
    await admin.namespaces.createNamespace(namespace);
    await admin.namespaces.setSchemaValidationEnforced(namespace, true);
    expect(await problemsOf(roles('ns + "/orders"', both))).toEqual([
      expect.stringMatching(/^problem schema api publishes .* without a schema/u),
    ]);
    expect(await problemsOf(roles(`orders({ ${both} })`, both))).toEqual(["applied schema JSON on orders"]);
    await eventually(() => admin.namespaces.setSchemaCompatibilityStrategy(namespace, "BACKWARD"));
    expect(await problemsOf(roles("orders({ id: text })", both))).toEqual([
      expect.stringMatching(/^problem schema .*billing reads .*"cents"/u),
    ]);
    await eventually(() => admin.namespaces.setSchemaCompatibilityStrategy(namespace, "FULL_TRANSITIVE"));
    expect(await problemsOf(`{ billing: ${reader("id: text")} }`)).toEqual([
      expect.stringMatching(/^problem schema .*billing reads/u),
    ]);
    expect(await admin.schemas.getAllSchemas(orders)).toHaveLength(1);
  });

  behaviour("finds what a dead letter topic would lack where the broker creates it", async (context) => {
    const { admin } = context;
    const { namespace, orders, check } = setUp(context);
    await admin.namespaces.createNamespace(namespace);
    await admin.namespaces.setAutoTopicCreation(namespace, {
      allowAutoTopicCreation: true,
      topicType: "non-partitioned",
    });
    await admin.declareTopics([{ topic: orders, subscriptions: ["s"] }]);
    await eventually(() => admin.namespaces.grantPermissionOnNamespace(namespace, "own", ["consume"]));
    const list = workerTopics({ topic: orders, subscription: "s", ordering: "key" });
    const lacking = ["the topic orders-s-DLQ", 'the subscription "s" on orders-s-DLQ'];
    await eventually(async () =>
      expect(await check("own", list)).toEqual([...lacking, 'the grant "produce" on orders-s-DLQ']),
    );
    await eventually(() => admin.namespaces.grantPermissionOnNamespace(namespace, "own", ["produce", "consume"]));
    await eventually(async () => expect(await check("own", list)).toEqual(lacking));
    const all = await admin.request<string[]>("GET", `/admin/v2/persistent/${namespace}`, {
      query: { includeSystemTopic: true },
    });
    expect(all.filter((name) => !name.includes("/__"))).toEqual([`persistent://${orders}`]);
  });

  behaviour("reports dead letters that nothing would keep", async (context) => {
    const { run } = setUp(context);
    const roles = (more: string) =>
      `{ a: admin.consumerTopics({ topic: ns + "/orders", subscription: "s", deadLetterPolicy: { maxRedeliverCount: 1, ${more} } }) }`;
    const { code, lines } = await run("plan", roles("initialSubscriptionName: false"), "--allow", "changes");
    expect([code, lines.at(-1)]).toEqual([
      7,
      expect.stringMatching(/^problem retention orders-s-DLQ has no subscription/u),
    ]);
    expect((await run("plan", roles(""), "--allow", "changes")).code).toBe(0);
  });

  behaviour("reports policies that delete work or leave pages without retention", async (context) => {
    const { admin } = context;
    const { namespace, orders, run } = setUp(context);
    const roles = '{ a: { topic: ns + "/orders", subscriptions: ["s"], needsRetention: true } }';
    const kinds = async (...flags: string[]) => {
      const { code, lines } = await run("plan", roles, ...flags);
      return [code, ...lines.map((line) => line.split(" ")[1])];
    };
    await admin.namespaces.createNamespace(namespace);
    await admin.namespaces.setNamespaceMessageTTL(namespace, 3600);
    await admin.namespaces.setRetention(namespace, { retentionTimeInMinutes: 0, retentionSizeInMB: 0 });
    expect(await kinds()).toEqual([7, "topic", "subscription", "retention", "message-ttl"]);
    expect((await run("apply", roles)).code).toBe(7);
    expect(await kinds("--allow", "retention,message-ttl")).toEqual([0]);
    await admin.topicPolicies.setMessageTTL(orders, 0);
    await admin.namespaces.setRetention(namespace, { retentionTimeInMinutes: 10, retentionSizeInMB: -1 });
    await eventually(async () => expect(await kinds()).toEqual([0]));
  });

  behaviour(
    "reports a missing tenant, a forbidden subscription name and replies that cannot arrive",
    async (context) => {
      const { admin } = context;
      const { namespace, run } = setUp(context);
      await admin.namespaces.createNamespace(namespace);
      await admin.request("POST", `${namespacePath(namespace)}/subscriptionAuthMode`, { body: "Prefix" });
      await eventually(() => admin.namespaces.setNamespaceMessageTTL(namespace, 3600));
      const request = (name: string, more: string) => `{ topic: ns + "/${name}", ${more} }`;
      const { code, lines } = await run(
        "plan",
        `{
        a: [{ topic: "nowhere/ns/t" }, ${request("price", "replyTopic: null")}, ${request("tax", 'replyTopic: ns + "/replies"')}],
        b: ${request("price", 'controlTopic: "c", actions: ["consume"], subscriptions: ["s"]')},
      }`,
      );
      expect([code, ...lines.filter((line) => line.startsWith("problem"))]).toEqual([
        7,
        expect.stringMatching(/tenant of nowhere\/ns does not exist/u),
        expect.stringMatching(/rename "s" to "b-s"/u),
        expect.stringMatching(/a sends requests to price.*set replyTopic/u),
        expect.stringMatching(/no role may publish to replies/u),
        expect.stringMatching(/^problem message-ttl/u),
      ]);
    },
  );

  behaviour("lets a role check its own list, and creates nothing even where the broker would", async (context) => {
    const { admin } = context;
    const { namespace, orders, check } = setUp(context);
    await admin.namespaces.createNamespace(namespace);
    await admin.namespaces.setIsAllowAutoUpdateSchema(namespace, false);
    await admin.declareTopics([
      { topic: orders, partitions: 2 },
      { topic: `${orders}-s-RETRY`, subscriptions: ["s"] },
    ]);
    const list = [
      workerTopics({ topic: orders, subscription: "s" }),
      producerTopics({ topic: orders, schema: Schema.string }),
      readerTopics({ topic: orders }),
    ];
    const grant = (actions: ("produce" | "consume")[]) =>
      eventually(() => admin.namespaces.grantPermissionOnNamespace(namespace, "own", actions));
    await grant(["produce", "consume"]);
    await eventually(async () =>
      expect(await check("own", list)).toEqual([
        'the subscription "s" on orders',
        "the topic orders-s-DLQ",
        'the subscription "s" on orders-s-DLQ',
        ...(context.since("5.0.2") ? [] : ["the schema of orders"]),
      ]),
    );

    await admin.namespaces.setIsAllowAutoUpdateSchema(namespace, true);
    await admin.namespaces.setAutoTopicCreation(namespace, {
      allowAutoTopicCreation: true,
      topicType: "non-partitioned",
    });
    await admin.namespaces.setAutoSubscriptionCreation(namespace, { allowAutoSubscriptionCreation: true });
    await eventually(async () => expect(await check("own", list)).toEqual([]));
    await grant(["consume"]);
    await eventually(async () =>
      expect(await check("own", list)).toEqual(
        ["orders-s-RETRY", "orders-s-DLQ", "orders"].map((name) => `the grant "produce" on ${name}`),
      ),
    );
    const topics = (await admin.topics.getList(namespace)).filter((name) => !name.includes("/__"));
    expect(topics.map((name) => name.replace(/.*\//u, "")).sort()).toEqual([
      "orders-partition-0",
      "orders-partition-1",
      "orders-s-RETRY",
    ]);
    expect([await admin.topics.getSubscriptions(orders), await admin.schemas.getAllSchemas(orders)]).toEqual([[], []]);
  });
}
