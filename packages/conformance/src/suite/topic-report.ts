import type { AdminClient } from "@pulsewire/apache-pulsar";

type Json = Readonly<Record<string, unknown>>;

const subscriptionFields = [
  "type",
  "msgBacklog",
  "msgOutCounter",
  "unackedMessages",
  "msgDelayed",
  "msgInReplay",
] as const;
const consumerFields = [
  "availablePermits",
  "msgOutCounter",
  "unackedMessages",
  "blockedConsumerOnUnackedMsgs",
  "drainingHashesCount",
] as const;
const cursorFields = [
  "markDeletePosition",
  "readPosition",
  "waitingReadOp",
  "pendingReadOps",
  "subscriptionHavePendingRead",
  "subscriptionHavePendingReplayRead",
  "individuallyDeletedMessages",
] as const;

/**
 * Describes a topic's cursors and consumer permits, which show whether the broker or the client withheld a missing
 * message. Never rejects: errors become part of the report.
 */
export async function reportTopic(admin: AdminClient, topic: string): Promise<string> {
  try {
    const partitions = await countPartitions(admin, topic);
    const names =
      partitions === 0 ? [topic] : Array.from({ length: partitions }, (_, index) => `${topic}-partition-${index}`);
    return (await Promise.all(names.map((name) => reportOne(admin, name)))).join("\n");
  } catch (error) {
    return `${topic}: ${String(error)}`;
  }
}

async function countPartitions(admin: AdminClient, topic: string): Promise<number> {
  const path = `/admin/v2/${topic.replace("://", "/")}/partitions`;
  return ((await admin.request("GET", path)) as { readonly partitions: number }).partitions;
}

async function reportOne(admin: AdminClient, topic: string): Promise<string> {
  const [stats, internal] = await Promise.all([admin.topicStats(topic), admin.topicInternalStats(topic)]);
  const cursors = asRecord(internal["cursors"]);
  const subscriptions = Object.entries(asRecord(stats["subscriptions"])).map(([name, value]) => {
    const subscription = asRecord(value);
    const consumers = Array.isArray(subscription["consumers"]) ? (subscription["consumers"] as Json[]) : [];
    return [
      `  subscription ${name}: ${pick(subscription, subscriptionFields)}`,
      `    cursor: ${pick(asRecord(cursors[encodeURIComponent(name)]), cursorFields)}`,
      ...consumers.map((consumer) => `    consumer: ${pick(consumer, consumerFields)}`),
    ].join("\n");
  });
  const head = `${topic}: ${pick(stats, ["msgInCounter", "ongoingTxnCount"])}, ${pick(internal, ["lastConfirmedEntry", "state"])}`;
  return [head, ...subscriptions].join("\n");
}

function asRecord(value: unknown): Json {
  return typeof value === "object" && value !== null ? (value as Json) : {};
}

function pick(record: Json, fields: readonly string[]): string {
  return fields.map((field) => `${field} ${JSON.stringify(record[field])}`).join(", ");
}
