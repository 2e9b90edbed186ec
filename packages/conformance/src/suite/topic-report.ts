import type { PulsarAdmin } from "@pulsewire/admin";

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
const segmentFields = ["msgBacklog", "unackedMessages", "consumerCount", "blocked", "drainingBuckets"] as const;
const memberFields = ["consumerName", "connected", "segmentIds", "availablePermits", "unackedMessages"] as const;

/**
 * Describes a topic's cursors and consumer permits, which show whether the broker or the client withheld a missing
 * message. Never rejects: errors become part of the report.
 */
export async function reportTopic(admin: PulsarAdmin, topic: string): Promise<string> {
  try {
    if (topic.startsWith("topic://")) return await reportScalable(admin, topic);
    const { partitions } = await admin.topics.getPartitionedTopicMetadata(topic);
    const names =
      partitions === 0 ? [topic] : Array.from({ length: partitions }, (_, index) => `${topic}-partition-${index}`);
    return (await Promise.all(names.map((name) => reportOne(admin, name)))).join("\n");
  } catch (error) {
    return `${topic}: ${String(error)}`;
  }
}

async function reportOne(admin: PulsarAdmin, topic: string): Promise<string> {
  const [stats, internal] = await Promise.all([admin.topics.getStats(topic), admin.topics.getInternalStats(topic)]);
  const subscriptions = Object.entries(stats.subscriptions).map(([name, subscription]) => {
    return [
      `  subscription ${name}: ${pick(subscription, subscriptionFields)}`,
      `    cursor: ${pick(internal.cursors[encodeURIComponent(name)] ?? {}, cursorFields)}`,
      ...subscription.consumers.map((consumer) => `    consumer: ${pick(consumer, consumerFields)}`),
    ].join("\n");
  });
  const head = `${topic}: ${pick(stats, ["msgInCounter", "ongoingTxnCount"])}, ${pick(internal, ["lastConfirmedEntry", "state"])}`;
  return [head, ...subscriptions].join("\n");
}

async function reportScalable(admin: PulsarAdmin, topic: string): Promise<string> {
  const { subscriptions } = await admin.scalableTopics.getStats(topic);
  const lines = Object.entries(subscriptions).flatMap(([name, { segments, consumers }]) => [
    `  subscription ${name}`,
    ...Object.entries(segments).map(([id, segment]) => `    segment ${id}: ${pick(segment, segmentFields)}`),
    ...consumers.map((consumer) => `    consumer: ${pick(consumer, memberFields)}`),
  ]);
  return [topic, ...lines].join("\n");
}

function pick(record: Json, fields: readonly string[]): string {
  return fields.map((field) => `${field} ${JSON.stringify(record[field])}`).join(", ");
}
