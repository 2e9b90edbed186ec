// @module-tag each-pulsar
// @module-tag quick
import { randomUUID } from "node:crypto";
import { namespacePath, topicPath } from "@pulsewire/admin";
import { type MessageId, Schema } from "@pulsewire/client";
import { expect } from "vitest";
import { subscribe } from "../../src/raw/raw-consumer.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { compact } from "../../src/suite/compact.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

type Context = BehaviourContext<BehaviourBroker>;

async function newNamespace({ admin }: Context): Promise<string> {
  const namespace = `public/admin-${randomUUID()}`;
  await admin.namespaces.createNamespace(namespace);
  return namespace;
}

/** Publishes each string as its own entry. */
async function publish({ connect }: Context, topic: string, values: readonly string[]): Promise<MessageId[]> {
  await using producer = await connect().createProducer({ topic, schema: Schema.string, batchingEnabled: false });
  return await Promise.all(values.map((value) => producer.send({ key: "k", value })));
}

async function backlog({ admin, topic }: Context, subscription = "s"): Promise<string> {
  return (await admin.topics.peekMessages(topic, subscription, 10)).map(({ data }) => data.toString()).join("");
}

onEachBroker("the admin client", (behaviour, { serviceUrl, directUrl = serviceUrl }) => {
  behaviour("reports health, the version, brokers, clusters and a topic's owner", async ({ admin, topic }) => {
    await admin.brokers.healthcheck();
    expect(await admin.brokers.getVersion()).toMatch(/^\d+\.\d+\.\d+/);
    expect(await admin.brokers.getActiveBrokers()).toEqual([expect.stringMatching(/^[^/]+:\d+$/)]);
    expect(await admin.clusters.getClusters()).toContain("standalone");
    expect(new URL(await admin.lookups.lookupTopic(topic)).port).toBe(new URL(directUrl).port);
  });

  behaviour("manages a tenant and its namespaces", async ({ admin: { tenants, namespaces } }) => {
    const tenant = `admin:${randomUUID()}`;
    const [namespace, allowedClusters] = [`${tenant}/a=b`, ["standalone"]];
    await tenants.createTenant(tenant, { allowedClusters });
    expect(await tenants.getTenants()).toContain(tenant);
    expect(await tenants.getTenantInfo(tenant)).toEqual({ allowedClusters, adminRoles: [] });
    await tenants.updateTenant(tenant, { allowedClusters, adminRoles: ["ops"] });
    expect(await tenants.getTenantInfo(tenant)).toEqual({ allowedClusters, adminRoles: ["ops"] });
    await namespaces.createNamespace(namespace, { policies: { message_ttl_in_seconds: 60 } });
    expect(await namespaces.getNamespaces(tenant)).toEqual([namespace]);
    expect(await namespaces.getPolicies(namespace)).toMatchObject({
      message_ttl_in_seconds: 60,
      replication_clusters: allowedClusters,
    });
    await expect(tenants.deleteTenant(tenant)).rejects.toMatchObject({ code: "CONFLICT", status: 409 });
    await expect(namespaces.deleteNamespace(namespace, { force: true })).rejects.toMatchObject({ code: "NOT_ALLOWED" });
    await namespaces.deleteNamespace(namespace);
    await tenants.deleteTenant(tenant);
    await expect(tenants.getTenantInfo(tenant)).rejects.toMatchObject({
      code: "NOT_FOUND",
      status: 404,
      reason: "Tenant does not exist",
    });
  });

  behaviour("sets, reads and removes namespace policies", async (context) => {
    const { namespaces } = context.admin;
    const namespace = await newNamespace(context);
    const read = (): Promise<unknown[]> =>
      Promise.all([
        namespaces.getRetention(namespace),
        namespaces.getNamespaceMessageTTL(namespace),
        namespaces.getDeduplicationStatus(namespace),
        namespaces.getBacklogQuotaMap(namespace),
      ]);
    const retention = { retentionTimeInMinutes: 600, retentionSizeInMB: 10 };
    const bySize = { limitSize: 2000, policy: "producer_exception" } as const;
    const byAge = { limitTime: 60, policy: "consumer_backlog_eviction" } as const;
    await namespaces.setRetention(namespace, retention);
    await namespaces.setNamespaceMessageTTL(namespace, 30);
    await namespaces.setDeduplicationStatus(namespace, false);
    await namespaces.setBacklogQuota(namespace, bySize);
    await namespaces.setBacklogQuota(namespace, byAge, { type: "message_age" });
    expect(await read()).toMatchObject([retention, 30, false, { destination_storage: bySize, message_age: byAge }]);
    await namespaces.removeRetention(namespace);
    await namespaces.removeNamespaceMessageTTL(namespace);
    await namespaces.removeDeduplicationStatus(namespace);
    await namespaces.removeBacklogQuota(namespace);
    await namespaces.removeBacklogQuota(namespace, { type: "message_age" });
    expect(await read()).toEqual([undefined, undefined, undefined, {}]);
  });

  behaviour("grants and revokes permissions", async (context) => {
    const { namespaces, topics } = context.admin;
    const namespace = await newNamespace(context);
    const [topic, role] = [context.newTopic(namespace), "CN=a+b c/d%@example"];
    await topics.createNonPartitionedTopic(topic);
    await namespaces.grantPermissionOnNamespace(namespace, role, ["produce"]);
    await topics.grantPermission(topic, `${role}2`, ["consume"]);
    expect(await namespaces.getPermissions(namespace)).toEqual({ [role]: ["produce"] });
    expect(await topics.getPermissions(topic)).toEqual({ [role]: ["produce"], [`${role}2`]: ["consume"] });
    await namespaces.revokePermissionsOnNamespace(namespace, role);
    await topics.revokePermissions(topic, `${role}2`);
    expect(await topics.getPermissions(topic)).toEqual({});
  });

  behaviour("creates, lists, expands and deletes topics", async (context) => {
    const { topics } = context.admin;
    const namespace = await newNamespace(context);
    const [plain, parted] = [`persistent://${namespace}/plain`, `persistent://${namespace}/parted`];
    const volatile = `non-persistent://${namespace}/volatile`;
    await topics.createNonPartitionedTopic(plain);
    await expect(topics.createNonPartitionedTopic(plain)).rejects.toMatchObject({ code: "CONFLICT" });
    await topics.createPartitionedTopic(parted, 1);
    await topics.updatePartitionedTopic(parted, 2);
    expect(await topics.getPartitionedTopicMetadata(parted)).toMatchObject({ partitions: 2 });
    expect(await topics.getPartitionedTopicMetadata(plain)).toMatchObject({ partitions: 0 });
    expect((await topics.getList(namespace)).sort()).toEqual([`${parted}-partition-0`, `${parted}-partition-1`, plain]);
    await topics.createPartitionedTopic(volatile, 1);
    expect(await topics.getPartitionedTopicList(namespace)).toEqual([parted, volatile]);
    await topics.deletePartitionedTopic(parted);
    await topics.delete(plain);
    for (const topic of [plain, parted]) {
      await expect(topics.getPartitionedTopicMetadata(topic)).rejects.toMatchObject({ code: "NOT_FOUND" });
    }
  });

  behaviour("deletes a topic or subscription in use only with force", async (context) => {
    const { admin, topic } = context;
    // A raw consumer does not reconnect and recreate what was deleted.
    const attach = async (): Promise<unknown> =>
      await subscribe(await context.connectRaw(), topic, { subscription: "s" });
    const inUse = { code: "PRECONDITION_FAILED", status: 412 };
    await attach();
    await expect(admin.topics.deleteSubscription(topic, "s")).rejects.toMatchObject(inUse);
    await admin.topics.deleteSubscription(topic, "s", { force: true });
    expect(await admin.topics.getSubscriptions(topic)).toEqual([]);
    await attach();
    await expect(admin.topics.delete(topic)).rejects.toMatchObject(inUse);
    await admin.topics.delete(topic, { force: true });
    await expect(admin.topics.peekMessages(topic, "s", 1)).rejects.toMatchObject({ code: "NOT_FOUND" });
  });

  behaviour("creates subscriptions at a position, and skips, clears and resets them", async (context) => {
    const {
      topic,
      admin: { topics },
    } = context;
    await topics.createSubscription(topic, "s", "earliest");
    await topics.createSubscription(topic, "retaining", "earliest");
    const [, second = expect.unreachable(), last] = await publish(context, topic, ["a", "b", "c"]);
    expect(String(await topics.getLastMessageId(topic))).toBe(String(last));
    await topics.createSubscription(topic, "second", second);
    await topics.createSubscription(topic, "latest", "latest");
    expect([await backlog(context, "second"), await backlog(context, "latest")]).toEqual(["bc", ""]);
    await topics.skipMessages(topic, "s", 2);
    expect(await backlog(context)).toBe("c");
    await topics.skipAllMessages(topic, "s");
    expect(await backlog(context)).toBe("");
    for (const [to, expected] of [
      [second, "bc"],
      ["earliest", "abc"],
      ["latest", ""],
      [0, "abc"],
      [new Date(Date.now() + 60_000), ""],
    ] as const) {
      await topics.resetCursor(topic, "s", to);
      expect(await backlog(context), String(to)).toBe(expected);
    }
  });

  behaviour("addresses topics and subscriptions with special characters", async (context) => {
    const { admin } = context;
    const odd = `${context.topic} a+b%41?#ü`;
    await publish(context, odd, ["a"]);
    expect((await admin.schemas.getSchemaInfo(odd)).type).toBe("STRING");
    for (const subscription of ["a/b", "100%", "%41", "a+b c?#ü", ".", ".."]) {
      // Apache Pulsar 4.0.7 never responds if a subscription with a slash is created on the odd topic.
      const topic = subscription.includes("/") ? context.topic : odd;
      await admin.topics.createSubscription(topic, subscription, "latest");
      expect(await admin.topics.getSubscriptions(topic)).toEqual([subscription]);
      const [id] = await publish(context, topic, ["b"]);
      expect(await admin.topics.peekMessages(topic, subscription, 2)).toHaveLength(1);
      await admin.topics.skipMessages(topic, subscription, 1);
      await admin.topics.skipAllMessages(topic, subscription);
      await admin.topics.resetCursor(topic, subscription, id ?? "latest");
      expect((await admin.topics.getStats(topic)).subscriptions[subscription]?.msgBacklog).toBe(1);
      await admin.topics.deleteSubscription(topic, subscription);
    }
  });

  behaviour("peeks at what a consumer receives, in batches or not", async ({ admin, connect, topic }) => {
    const client = connect();
    await admin.topics.createPartitionedTopic(topic, 1);
    const consumer = await client.subscribe({ topic, subscription: "s", schema: Schema.string });
    for (const batchingEnabled of [false, true]) {
      const options = { topic, schema: Schema.string, batchingEnabled, compressionType: "LZ4" } as const;
      const producer = await client.createProducer(options);
      await Promise.all([
        producer.send({ value: "ü", key: "k", properties: { Name: 'é "x"' }, eventTime: 1_700_000_000_120 }),
        producer.send({ value: null, key: "gone" }),
        producer.send({ value: "" }),
      ]);
    }
    const peeked = await admin.topics.peekMessages(`${topic}-partition-0`, "s", 10);
    expect(peeked).toHaveLength(6);
    for (const { messageId, ...fields } of peeked) {
      const received = await consumer.receive({ timeoutMs: 20_000 });
      expect(String(messageId)).toBe(String(received.messageId));
      expect(fields).toEqual(
        Object.fromEntries(Object.keys(fields).map((name) => [name, Reflect.get(received, name)])),
      );
    }
    expect(await admin.topics.peekMessages(`${topic}-partition-0`, "s", 4)).toEqual(peeked.slice(0, 4));
  });

  behaviour("omits aborted and uncommitted messages from a peek", async (context) => {
    const { admin, connect, topic } = context;
    await admin.topics.createSubscription(topic, "s", "earliest");
    const client = connect();
    const producer = await client.createProducer({ topic, sendTimeoutMs: 0 });
    for (const end of ["abort", "commit", undefined] as const) {
      const transaction = await client.newTransaction();
      await producer.send({ value: Buffer.from(end ?? "open") }, { transaction });
      if (end !== undefined) await transaction[end]();
    }
    await eventually(async () => expect(await backlog(context)).toBe("commit"));
    await producer.send({ value: Buffer.from("plain") });
    const peeked = await context.admin.topics.peekMessages(topic, "s", 10);
    expect(peeked.map(({ data }) => data.toString())).toEqual(["commit", "plain"]);
  });

  behaviour("reports statistics", async (context) => {
    const { admin, connect, topic } = context;
    await admin.topics.createPartitionedTopic(topic, 2);
    await connect().subscribe({ topic, subscription: "s", subscriptionType: "Shared" });
    const [id] = await publish(context, topic, ["a", "b"]);
    const partition = `${topic}-partition-${id?.partitionIndex}`;
    const expected = { msgInCounter: 2, subscriptions: { s: { msgBacklog: 2, type: "Shared", isDurable: true } } };
    const stats = await admin.topics.getStats(partition, { getPreciseBacklog: true, getEarliestTimeInBacklog: true });
    expect(stats).toMatchObject(expected);
    expect(stats.subscriptions["s"]?.["earliestMsgPublishTimeInBacklog"]).toBeGreaterThan(0);
    expect(await admin.topics.getPartitionedStats(topic)).toMatchObject({
      ...expected,
      metadata: { partitions: 2 },
      partitions: { [partition]: expected },
    });
    expect(await admin.topics.getInternalStats(partition)).toMatchObject({
      numberOfEntries: 2,
      lastConfirmedEntry: `${id?.ledgerId}:1`,
      cursors: { s: { markDeletePosition: `${id?.ledgerId}:-1` } },
    });
  });

  behaviour("compacts a topic", async (context) => {
    const { admin, connect, topic } = context;
    // Otherwise a newer broker may take the topic to be empty: see packages/conformance/pulsar-faults.md.
    await (await connect().subscribe({ topic, subscription: "s" })).getLastMessageId();
    await publish(context, topic, ["old", "new"]);
    expect(await admin.topics.compactionStatus(topic)).toMatchObject({ status: "NOT_RUN" });
    await compact(admin, topic);
    const reader = await connect().createReader({ topic, startMessageId: "earliest", readCompacted: true });
    expect((await reader.readNext()).data.toString()).toBe("new");
  });

  behaviour("unloads a topic and a namespace", async (context) => {
    const { namespaces, topics } = context.admin;
    const namespace = await newNamespace(context);
    const topic = context.newTopic(namespace);
    for (const unload of [() => topics.unload(topic), () => namespaces.unload(namespace)]) {
      await publish(context, topic, ["a"]);
      expect((await topics.getStats(topic)).msgInCounter).toBe(1);
      await unload();
      expect((await topics.getStats(topic)).msgInCounter).toBe(0);
    }
  });

  behaviour("terminates topics", async (context) => {
    const { admin, topic, newTopic } = context;
    const [last] = await publish(context, topic, ["a"]);
    expect(String(await admin.topics.terminateTopic(topic))).toBe(String(last));
    const parted = newTopic();
    await admin.topics.createPartitionedTopic(parted, 2);
    const [id] = await publish(context, parted, ["a"]);
    const ends = await admin.topics.terminatePartitionedTopic(parted);
    expect([...ends.keys()]).toEqual([0, 1]);
    expect(ends.get(id?.partitionIndex ?? -1)).toMatchObject({ ledgerId: id?.ledgerId, entryId: 0n });
    await expect(publish(context, parted, ["b"])).rejects.toMatchObject({ code: "TOPIC_TERMINATED" });
  });

  behaviour("uploads, reads and deletes schema versions", async ({ admin: { schemas }, topic }) => {
    const record = (...fields: { name: string; type: "int"; default?: number }[]) =>
      Schema.avro({ type: "record", name: "Order", fields });
    const first = record({ name: "id", type: "int" });
    const second = record({ name: "id", type: "int" }, { name: "count", type: "int", default: 1 });
    await schemas.createSchema(topic, first);
    await schemas.createSchema(topic, second);
    await expect(schemas.createSchema(topic, Schema.string)).rejects.toMatchObject({ code: "CONFLICT" });
    const [one, two] = [first, second].map(({ info }) => ({
      type: "AVRO",
      schemaData: Buffer.from(info?.schemaData ?? []),
    }));
    expect(await schemas.getSchemaInfoWithVersion(topic)).toMatchObject({ version: 1n, schemaInfo: two });
    expect(await schemas.getSchemaInfo(`${topic}-partition-1`, { version: 0 })).toMatchObject({ ...one });
    expect(await schemas.getAllSchemas(topic)).toMatchObject([one, two]);
    await schemas.deleteSchema(topic);
    await expect(schemas.getSchemaInfo(topic)).rejects.toMatchObject({ code: "NOT_FOUND" });
  });

  behaviour("uploads the same key-value schema that a producer registers", async ({ admin, connect, newTopic }) => {
    const [topic, copy] = [newTopic(), newTopic()];
    const value = Schema.avro({ type: "record", name: "Order", fields: [{ name: "id", type: "int" }] });
    const schema = Schema.keyValue(Schema.string, value);
    await connect().createProducer({ topic, schema });
    await admin.schemas.createSchema(copy, await admin.schemas.getSchemaInfo(topic));
    await connect().createProducer({ topic: copy, schema });
    expect(await admin.schemas.getAllSchemas(copy)).toMatchObject([{ type: "KEY_VALUE" }]);
  });

  behaviour("calls other routes with request()", async (context) => {
    const { admin, topic } = context;
    const path = `${namespacePath(await newNamespace(context))}/maxProducersPerTopic`;
    expect(await admin.request("POST", path, { body: 3 })).toBeUndefined();
    expect(await admin.request("GET", path)).toBe(3);
    expect(await admin.request("GET", "/admin/v2/brokers/ready")).toBe("ok");
    await admin.request("PUT", topicPath(topic), { body: { "a&b": "1", kept: "2" } });
    await admin.request("DELETE", `${topicPath(topic)}/properties`, { query: { key: "a&b" } });
    const properties = await admin.request<Record<string, string>>("GET", `${topicPath(topic)}/properties`);
    expect([properties["a&b"], properties["kept"]]).toEqual([undefined, "2"]);
  });
});
