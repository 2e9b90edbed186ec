import { TopicName } from "@pulsewire/protocol";
import { isScalable } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { CommandError, codeOf, EXIT } from "../errors.ts";
import { fullName } from "../messages/receiving.ts";
import { aligned, counted, type Row, table } from "../terminal/text.ts";
import { type AnySubscriptionStats, statsOf } from "../topic-stats.ts";
import * as scalable from "./scalable-topics.ts";

export async function list({ admin, signal, terminal }: Context, namespace = "public/default"): Promise<void> {
  const partitioned = await admin.topics.getPartitionedTopicList(namespace, { signal });
  const partitions = new Map<string, number>();
  for (const topic of partitioned) {
    partitions.set(topic, (await admin.topics.getPartitionedTopicMetadata(topic, { signal })).partitions);
  }
  const others = (await admin.topics.getList(namespace, { signal })).filter(
    (topic) => !partitions.has(TopicName.parse(topic).partitionedTopic.toString()),
  );
  const scalableTopics = await admin.scalableTopics.listScalableTopics(namespace, { signal }).catch((error) => {
    if (codeOf(error) !== "NOT_SUPPORTED") throw error;
    return [];
  });
  const rows = [...partitioned, ...others, ...scalableTopics]
    .sort()
    .map((topic) => ({ topic, partitions: partitions.get(topic) ?? 0 }));
  await terminal.list(rows, `No topics in ${namespace}.`);
}

export async function show(context: Context, name: string): Promise<void> {
  const { admin, signal, terminal } = context;
  const topic = fullName(name);
  const stats = await statsOf(context, topic);
  const layout = isScalable(topic) ? await admin.scalableTopics.getMetadata(topic, { signal }) : undefined;
  const subscriptions = Object.entries(stats.subscriptions).map(subscriptionRow);
  const traffic = (rate: number, count: unknown): string =>
    `${rate.toFixed(1)} msg/s${typeof count === "number" ? `, ${counted(count, "message")} since loading` : ""}`;
  const summary = aligned([
    ["Topic", topic],
    layout === undefined ? ["Partitions", stats["partitionCount"]] : ["Epoch", layout.epoch],
    ["Storage", counted(Number(stats.storageSize), "byte")],
    ["Backlog", counted(Number(stats.backlogSize), "byte")],
    ["In", traffic(stats.msgRateIn, stats.msgInCounter)],
    ["Out", traffic(stats.msgRateOut, stats.msgOutCounter)],
    ["Producers", ((stats.publishers ?? stats.producers) as readonly unknown[]).length],
    ["Subscriptions", subscriptions.length],
  ]);
  await terminal.result(
    { topic, ...stats, ...(layout && { metadata: layout }) },
    ...summary,
    ...(layout === undefined ? [] : ["", ...scalable.segmentTable(layout)]),
    ...(subscriptions.length === 0 ? [] : ["", ...table(subscriptions)]),
  );
}

export async function create(
  context: Context,
  name: string,
  { partitions = 0, segments }: { readonly partitions?: number; readonly segments?: number },
): Promise<void> {
  const { admin, signal, terminal } = context;
  const topic = fullName(name);
  if (isScalable(topic) ? partitions > 0 : segments !== undefined) {
    throw new CommandError("use --segments with a topic:// name, and --partitions with any other", EXIT.usage);
  }
  if (isScalable(topic)) return await scalable.create(context, topic, segments ?? 1);
  if (partitions === 0) await admin.topics.createNonPartitionedTopic(topic, { signal });
  else await admin.topics.createPartitionedTopic(topic, partitions, { signal });
  const detail = partitions === 0 ? "" : ` with ${counted(partitions, "partition")}`;
  await terminal.result({ topic, partitions }, `Created ${topic}${detail}`);
}

export async function remove(context: Context, name: string, { force }: { readonly force?: boolean }): Promise<void> {
  const { admin, signal, terminal } = context;
  const topic = fullName(name);
  const { partitions } = await (isScalable(topic)
    ? admin.scalableTopics.getMetadata(topic, { signal })
    : admin.topics.getPartitionedTopicMetadata(topic, { signal }));
  await context.confirm(`Delete ${topic} and all its messages`);
  if (isScalable(topic)) await admin.scalableTopics.deleteScalableTopic(topic, { force, signal });
  else if (partitions === 0) await admin.topics.delete(topic, { force, signal });
  else await admin.topics.deletePartitionedTopic(topic, { force, signal });
  await terminal.result({ topic, deleted: true }, `Deleted ${topic}`);
}

export { statsOf };

export function subscriptionRow([subscription, stats]: [string, AnySubscriptionStats]): Row {
  const { type, msgBacklog: backlog, unackedMessages: unacknowledged, consumers } = stats;
  return {
    subscription,
    type: type === "None" ? null : (type ?? null),
    backlog,
    unacknowledged,
    consumers: consumers.length,
  };
}
