import { cpSync } from "node:fs";
import { basename } from "node:path";
import { mock } from "node:test";
import { setTimeout } from "node:timers/promises";
import { Schema } from "@pulsewire/client";
import { TransactionFinisher } from "../../../packages/broker/dist/esm/transaction/transaction-finisher.js";
import { assignedProducerName } from "./assigned-name.ts";
import { HOUR_MS, NAMESPACE, type OpenBroker, openBroker, TOPICS, text, topic } from "./open-broker.ts";

const inBatches = { batchingEnabled: true, batchingMaxMessages: 3, batchingMaxPublishDelayMs: 1000 };

/**
 * Writes one of everything that the broker persists to `dataDir`, and copies it to `target` as a crash would leave it.
 * Returns the admin paths that show the metadata.
 */
export async function writeData(dataDir: string, target: string, nowMs: number): Promise<string[]> {
  const paths: string[] = [];
  {
    await using first = await openBroker(dataDir, nowMs);
    paths.push(...(await writeCatalog(first)), ...(await writeSchemas(first)));
    await writeMessages(first);
    await writeCursors(first);
    await writeTopicState(first);
    // The broker stores a counter in each run that names a producer.
    await assignedProducerName(first.broker.serviceUrl, topic("plain"));
  }
  await using second = await openBroker(dataDir, nowMs);
  // This run ends in a crash, so this producer is missing from the deduplication snapshot.
  await (await second.produce("deduplicated", { name: "replayed" })).send({ ...text("second"), sequenceId: 7 });
  await assignedProducerName(second.broker.serviceUrl, topic("deduplicated"));
  second.broker.deleteTopic(topic("deleted"));
  paths.push(await writeTransactions(second));
  // The log is ordered, so this receipt means that everything before it is stored.
  await (await second.produce("plain")).send(text("second run"));
  // The lock names this machine and process, and the reserve is megabytes of random bytes.
  cpSync(dataDir, target, { recursive: true, filter: (file) => !/lock|^reserve$/.test(basename(file)) });
  mock.restoreAll();
  // Finishes the interrupted transactions, so that the client can close.
  await second.broker.restart();
  return paths;
}

async function writeCatalog({ broker, admin }: OpenBroker): Promise<string[]> {
  await admin("PUT", "v2/tenants/acme", { adminRoles: ["alice"], allowedClusters: ["standalone"] });
  broker.createNamespace(NAMESPACE, { retentionPolicies: { retentionTimeInMinutes: -1, retentionSizeInMB: -1 } });
  broker.createNamespace("acme/policies", {
    retentionPolicies: { retentionTimeInMinutes: 60, retentionSizeInMB: 10 },
    messageTtlInSeconds: 600,
    backlogQuotaMap: {
      destination_storage: { limitSize: 4096, limitTime: -1, policy: "producer_exception" },
      message_age: { limitSize: -1, limitTime: 90, policy: "consumer_backlog_eviction" },
    },
    deduplicationEnabled: true,
    schemaCompatibilityStrategy: "BACKWARD",
    schemaValidationEnforced: true,
    isAllowAutoUpdateSchema: false,
    encryptionRequired: true,
    autoTopicCreation: { allowAutoTopicCreation: true, topicType: "partitioned", defaultNumPartitions: 3 },
    autoSubscriptionCreation: { allowAutoSubscriptionCreation: false },
    maxProducersPerTopic: 11,
    maxConsumersPerTopic: 12,
    maxConsumersPerSubscription: 13,
    maxUnackedMessagesPerConsumer: 14,
    maxUnackedMessagesPerSubscription: 15,
    compactionThreshold: 16,
    delayedDelivery: { active: false, tickTime: 17 },
    inactiveTopicPolicies: {
      inactiveTopicDeleteMode: "delete_when_subscriptions_caught_up",
      maxInactiveDurationSeconds: 18,
      deleteWhileInactive: true,
    },
    subscriptionExpirationTimeMinutes: 19,
    publishMaxMessageRate: { publishThrottlingRateInMsg: 20, publishThrottlingRateInByte: 21 },
    authPolicies: { bob: ["produce", "consume"] },
    subscriptionAuthRoles: { billing: ["bob"] },
  });
  broker.createNamespace("acme/deleted");
  await admin("DELETE", "v2/namespaces/acme/deleted");
  broker.createTopic(topic("empty"));
  broker.createPartitionedTopic(topic("partitioned"), 2);
  broker.createPartitionedTopic("non-persistent://public/default/live", 3);
  const paths = ["v2/tenants", "v2/tenants/acme", "v2/namespaces/acme", "v2/namespaces/acme/policies"];
  for (const path of [`${TOPICS}/empty`, `${TOPICS}/partitioned`]) {
    await admin("PUT", `${path}/properties`, { team: "billing" });
    await admin("POST", `${path}/permissions/carol`, ["consume"]);
    await admin("POST", `${path}/maxMessageSize`, 2048);
    await admin("POST", `${path}/maxMessageSize?isGlobal=true`, 4096);
    paths.push(`${path}/maxMessageSize?isGlobal=true`);
    paths.push(...["properties", "permissions", "maxMessageSize", "partitions"].map((name) => `${path}/${name}`));
  }
  return [...paths, "v2/non-persistent/public/default/live/partitions"];
}

async function writeSchemas({ client, admin }: OpenBroker): Promise<string[]> {
  const id = { name: "id", type: "int" } as const;
  const note = { name: "note", type: "string", default: "" } as const;
  async function send<T>(name: string, schema: Schema<T>, value: T): Promise<void> {
    await (await client.createProducer({ topic: topic(name), schema })).send({ value });
  }
  await send("avro", Schema.avro({ type: "record", name: "Order", fields: [id] }), { id: 1 });
  await send("avro", Schema.avro({ type: "record", name: "Order", fields: [id, note] }), { id: 2, note: "gift" });
  await send("key-value", Schema.keyValue(Schema.string, Schema.int32), { key: "visits", value: 3 });
  const schemas = `v2/schemas/${NAMESPACE}`;
  await admin("POST", `${schemas}/replaced/schema`, { type: "INT32", schema: "", properties: {} });
  await admin("DELETE", `${schemas}/replaced/schema`);
  await admin("POST", `${schemas}/replaced/schema`, { type: "STRING", schema: "", properties: { team: "billing" } });
  return ["avro", "key-value", "replaced"].map((name) => `${schemas}/${name}/schemas`);
}

async function writeMessages({ broker, produce, subscribe, clock }: OpenBroker): Promise<void> {
  const plain = await produce("plain");
  await plain.send({
    ...text("all fields"),
    key: "k",
    orderingKey: Buffer.from("o"),
    properties: { city: "Zürich" },
    eventTime: 1234,
  });
  await plain.send({ value: Buffer.from([0, 13, 10, 10, 255]), key: Buffer.from([1, 2]) });
  await plain.send({ value: null });
  for (const compressionType of ["LZ4", "ZLIB", "ZSTD", "SNAPPY"] as const) {
    const producer = await produce("compressed", { ...inBatches, compressionType });
    await Promise.all([1, 2, 3].map((n) => producer.send(text(`${compressionType} ${n} `.repeat(5)))));
  }
  await (await produce("chunked", { chunkingEnabled: true, chunkMaxMessageSizeBytes: 128 })).send(
    text("chunk ".repeat(50)),
  );
  for (const name of ["partitioned-partition-0", "partitioned-partition-1", "ü 名%2F+:*?", "CON", "con", "deleted"]) {
    await (await produce(name)).send(text("one"));
  }
  await subscribe("ü 名%2F+:*?", "a/b %2F ü");
  await (await produce("delayed")).send({ ...text("delayed"), deliverAt: clock.now() + HOUR_MS });
  await (await produce("terminated")).send(text("last"));
  broker.terminate(topic("terminated"));
}

async function writeCursors({ produce, subscribe }: OpenBroker): Promise<void> {
  const single = await produce("cursors");
  for (const value of "abcdef") await single.send(text(value));
  const batched = await produce("cursors", inBatches);
  await Promise.all(["g", "h", "i"].map((value) => batched.send(text(value))));
  for (const [name, acknowledged] of Object.entries({ unread: "", holes: "acdeh", done: "abcdefghi" })) {
    await using consumer = await subscribe("cursors", name, {
      batchIndexAckEnabled: true,
      subscriptionProperties: { team: "billing" },
      replicateSubscriptionState: name === "holes",
    });
    for (const value of "abcdefghi") {
      const message = await consumer.receive();
      if (acknowledged.includes(value)) await consumer.acknowledge(message);
    }
  }
  await (await subscribe("cursors", "deleted")).unsubscribe();
}

async function writeTopicState({ broker, produce, admin }: OpenBroker): Promise<void> {
  broker.createTopic(topic("deduplicated"));
  await admin("POST", `${TOPICS}/deduplicated/deduplicationEnabled`, true);
  await (await produce("deduplicated", { name: "snapshot" })).send({ ...text("first"), sequenceId: 2n ** 60n + 1n });

  for (let epoch = 0; epoch < 2; epoch++) await (await produce("exclusive", { accessMode: "Exclusive" })).close();

  const truncated = await produce("truncated");
  for (const value of "abcde") await truncated.send(text(value));
  await admin("DELETE", `${TOPICS}/truncated/truncate`);

  const keyed = await produce("compacted");
  for (const value of ["a1", "b1", "a2", "c1"]) await keyed.send({ ...text(value), key: value[0] });
  await keyed.send({ key: "b", value: null });
  await admin("PUT", `${TOPICS}/compacted/compaction`);
  await waitForStatus(admin, `${TOPICS}/compacted/compaction`, "SUCCESS");
  await keyed.send({ ...text("c2"), key: "c" });
}

/** Leaves a transaction in each state. Returns the admin path of the open one. */
async function writeTransactions({ client, produce, subscribe, admin }: OpenBroker): Promise<string> {
  const input = await produce("txn-input");
  for (const value of "abc") await input.send(text(value));
  async function begin(state: string) {
    const transaction = await client.newTransaction({ timeoutMs: HOUR_MS });
    await (await produce(`txn-${state}`)).send(text(state), { transaction });
    const individual = await subscribe("txn-input", state);
    await individual.acknowledge(await individual.receive(), { transaction });
    const cumulative = await subscribe("txn-input", `${state}-cumulative`);
    await cumulative.receive();
    await cumulative.acknowledgeCumulative(await cumulative.receive(), { transaction });
    return transaction;
  }
  await (await begin("committed")).commit();
  await (await begin("aborted")).abort();
  const [committing, aborting] = [await begin("committing"), await begin("aborting")];
  const open = await begin("open");
  const path = ({ id }: typeof open) => `v3/transactions/transactionMetadata/${id.mostSigBits}/${id.leastSigBits}`;

  // No public fault stops the broker between storing a decision and applying it.
  mock.method(TransactionFinisher.prototype, "run", () => {});
  void Promise.allSettled([committing.commit(), aborting.abort()]);
  await waitForStatus(admin, path(committing), "COMMITTING");
  await waitForStatus(admin, path(aborting), "ABORTING");
  return path(open);
}

async function waitForStatus(admin: OpenBroker["admin"], path: string, status: string): Promise<void> {
  while ((await admin<{ status: string }>("GET", path)).status !== status) await setTimeout(10);
}
