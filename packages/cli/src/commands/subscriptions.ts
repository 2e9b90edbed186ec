import { TopicName } from "@pulsewire/protocol";
import { isScalable } from "@pulsewire/protocol/internal";
import type { Position } from "../arguments.ts";
import type { Context } from "../context.ts";
import { CommandError, EXIT } from "../errors.ts";
import { fullName, parseId, partitionOf } from "../messages/receiving.ts";
import { aligned, table } from "../terminal/text.ts";
import { type AnySubscriptionStats, statsOf } from "../topic-stats.ts";
import * as scalable from "./scalable-subscriptions.ts";
import { subscriptionRow } from "./topics.ts";

export async function list(context: Context, topic: string): Promise<void> {
  const { subscriptions } = await statsOf(context, topic);
  await context.terminal.list(Object.entries(subscriptions).map(subscriptionRow), `${topic} has no subscriptions.`);
}

export async function show(context: Context, topic: string, subscription: string): Promise<void> {
  const stats = await subscriptionStats(context, topic, subscription);
  const summary = aligned([
    ["Subscription", subscription],
    ["Topic", fullName(topic)],
    ["Type", stats.type],
    ["Durable", stats.isDurable],
    ["Backlog", stats.msgBacklog],
    ["Unacknowledged", stats.unackedMessages],
    ["Delayed", stats.msgDelayed],
    ["Out", `${stats.msgRateOut.toFixed(1)} msg/s`],
    ["Consumers", stats.consumers.length],
  ]);
  const consumers = stats.consumers.map(({ consumerName, address, unackedMessages, availablePermits }) => ({
    consumer: consumerName,
    address,
    unacknowledged: unackedMessages,
    permits: availablePermits,
  }));
  const text = consumers.length === 0 ? summary : [...summary, "", ...table(consumers)];
  await context.terminal.result({ topic: fullName(topic), subscription, ...stats }, ...text);
}

export async function backlog(context: Context, topic: string, name: string | undefined): Promise<void> {
  const all =
    name === undefined
      ? (await statsOf(context, topic)).subscriptions
      : { [name]: await subscriptionStats(context, topic, name) };
  const rows = Object.entries(all).map(([subscription, { msgBacklog }]) => ({ subscription, backlog: msgBacklog }));
  await context.terminal.list(rows, `${topic} has no subscriptions.`);
}

export async function create(
  context: Context,
  topic: string,
  subscription: string,
  { from = "latest", type }: { readonly from?: "earliest" | "latest"; readonly type?: string },
): Promise<void> {
  const { admin, signal, terminal } = context;
  if (isScalable(topic)) {
    const isNew = await scalable.createSubscription(context, topic, subscription, from, type);
    if (!isNew) throw new CommandError(`${describe(topic, subscription)} already exists`);
  } else await admin.topics.createSubscription(topic, subscription, from, { signal });
  await terminal.result({ topic: fullName(topic), subscription }, `Created ${describe(topic, subscription)}`);
}

export async function remove(
  context: Context,
  topic: string,
  subscription: string,
  { force }: { readonly force?: boolean },
): Promise<void> {
  const { admin, signal, terminal } = context;
  const { msgBacklog } = await subscriptionStats(context, topic, subscription);
  await context.confirm(`Delete ${describe(topic, subscription)} (backlog: ${msgBacklog})`);
  if (isScalable(topic)) await admin.scalableTopics.deleteSubscription(topic, subscription, { signal });
  else await admin.topics.deleteSubscription(topic, subscription, { force, signal });
  await terminal.result(
    { topic: fullName(topic), subscription, deleted: true },
    `Deleted ${describe(topic, subscription)}`,
  );
}

export async function clear(context: Context, topic: string, subscription: string): Promise<void> {
  const { msgBacklog } = await subscriptionStats(context, topic, subscription);
  await context.confirm(`Clear ${describe(topic, subscription)} (backlog: ${msgBacklog})`);
  const { admin, signal } = context;
  if (isScalable(topic)) await admin.scalableTopics.clearBacklog(topic, subscription, { signal });
  else await admin.topics.skipAllMessages(topic, subscription, { signal });
  await printBacklog(context, "Cleared", topic, subscription);
}

export async function seek(context: Context, topic: string, subscription: string, to: Position): Promise<void> {
  const { admin, signal } = context;
  const target = typeof to === "object" ? parseId(to.id) : to;
  await subscriptionStats(context, topic, subscription);
  if (isScalable(topic)) {
    if (typeof target === "object") throw new CommandError("a scalable topic cannot seek to a message id", EXIT.usage);
    if (target === "latest") await admin.scalableTopics.clearBacklog(topic, subscription, { signal });
    else await scalable.seek(context, topic, subscription, target === "earliest" ? 0 : target);
    return await printBacklog(context, "Moved", topic, subscription);
  }
  const { partitions: count } = await admin.topics.getPartitionedTopicMetadata(topic, { signal });
  const name = TopicName.parse(topic);
  const partitions = count === 0 ? [topic] : Array.from({ length: count }, (_, at) => name.partition(at).toString());
  for (const partition of typeof target === "object" ? [partitionOf(target, partitions)] : partitions) {
    await admin.topics.resetCursor(partition, subscription, target, { signal });
  }
  await printBacklog(context, "Moved", topic, subscription);
}

async function printBacklog(context: Context, verb: string, topic: string, subscription: string): Promise<void> {
  const { msgBacklog: backlog } = await subscriptionStats(context, topic, subscription);
  const text = `${verb} ${describe(topic, subscription)}; its backlog is ${backlog}`;
  await context.terminal.result({ topic: fullName(topic), subscription, backlog }, text);
}

async function subscriptionStats(context: Context, topic: string, subscription: string): Promise<AnySubscriptionStats> {
  const { subscriptions } = await statsOf(context, topic);
  const stats = Object.hasOwn(subscriptions, subscription) ? subscriptions[subscription] : undefined;
  if (stats === undefined) throw new CommandError(`${describe(topic, subscription)} does not exist`, EXIT.notFound);
  return stats;
}

function describe(topic: string, subscription: string): string {
  return `subscription "${subscription}" of ${fullName(topic)}`;
}
