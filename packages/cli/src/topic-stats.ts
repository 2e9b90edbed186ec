// Reads a topic's statistics, and merges those of its partitions.
import type { ScalableSubscriptionStats, ScalableTopicStats, SubscriptionStats, TopicStats } from "@pulsewire/admin";
import { partitionsOf, readPartitions } from "@pulsewire/admin/internal";
import { isScalable } from "@pulsewire/protocol/internal";
import type { Context } from "./context.ts";
import { fullName } from "./messages/receiving.ts";
import type { Row } from "./terminal/text.ts";

export type AnySubscriptionStats = SubscriptionStats | ScalableSubscriptionStats;

/** A partition, or a non-partitioned topic. */
export interface Partition {
  readonly name: string;
  /** Undefined if the partition does not exist. */
  readonly stats: TopicStats | undefined;
}

export interface TopicState {
  /** The full name. */
  readonly topic: string;
  readonly isPartitioned: boolean;
  /** The totals. */
  readonly stats: TopicStats | ScalableTopicStats;
  /** By index. Holds a non-partitioned topic itself, and nothing for a scalable topic. */
  readonly partitions: readonly Partition[];
}

/** Reads the statistics of any topic. Creates nothing. */
export async function inspectTopic({ admin, signal }: Context, name: string): Promise<TopicState> {
  const topic = fullName(name);
  if (isScalable(topic)) {
    const stats = await admin.scalableTopics.getStats(topic, { signal });
    return { topic, isPartitioned: false, stats, partitions: [] };
  }
  const { partitions: partitionCount } = await admin.topics.getPartitionedTopicMetadata(topic, { signal });
  if (partitionCount === 0) {
    const stats = { partitionCount, ...(await admin.topics.getStats(topic, { getPreciseBacklog: true, signal })) };
    return { topic, isPartitioned: false, stats, partitions: [{ name: topic, stats }] };
  }
  const { totals, readable, unreadable } = await readPartitions(admin, topic, { signal });
  const [failure] = unreadable.values();
  if (failure !== undefined) throw failure;
  const partitions = partitionsOf(topic, partitionCount).map((name) => ({ name, stats: readable.get(name) }));
  const stats = { partitionCount, ...totals, ...mergeStats(partitions.flatMap((each) => each.stats ?? [])) };
  return { topic, isPartitioned: true, stats, partitions };
}

/** Looks up a subscription, which may have a name such as "constructor". */
export function subscriptionIn<T>(
  stats: { readonly subscriptions: Readonly<Record<string, T>> } | undefined,
  name: string,
): T | undefined {
  return stats !== undefined && Object.hasOwn(stats.subscriptions, name) ? stats.subscriptions[name] : undefined;
}

/**
 * Merges the producers and subscriptions of partitions. The broker's own totals drop addresses and times, and add up
 * consumers by their index in a list.
 */
export function mergeStats(partitions: readonly TopicStats[]): Pick<TopicStats, "publishers" | "subscriptions"> {
  const names = new Set(partitions.flatMap(({ subscriptions }) => Object.keys(subscriptions)));
  const merged = (name: string) => mergeSubscription(partitions.flatMap((each) => subscriptionIn(each, name) ?? []));
  return {
    publishers: mergeClients(
      partitions.map(({ publishers }) => publishers),
      // Without a name of its own, a producer gets another one on each partition.
      ({ producerName }) => producerName?.replace(/-\d+-\d+$|^pw-[\da-f]{20}$/, ""),
    ),
    subscriptions: Object.fromEntries([...names].map((name) => [name, merged(name)])),
  };
}

/** Merges one subscription's statistics from the partitions that have it. */
export function mergeSubscription(partitions: readonly SubscriptionStats[]): SubscriptionStats {
  const consumers = mergeClients(
    partitions.map((each) => each.consumers),
    ({ consumerName }) => consumerName,
  );
  return { ...mergeFields(partitions), consumers };
}

/** Identifies a client by name and host, because it uses another port for each broker. */
function mergeClients<T extends Row & { readonly address?: string }>(
  partitions: readonly (readonly T[])[],
  nameOf: (client: T) => string | undefined,
): T[] {
  const found = new Map<string, T[]>();
  for (const clients of partitions) {
    const seen = new Map<string, number>();
    for (const client of clients) {
      const identity = `${client.address?.replace(/:\d+$/, "")} ${nameOf(client)}`;
      // On one partition, clients with the same name and host are different clients.
      const nth = seen.get(identity) ?? 0;
      seen.set(identity, nth + 1);
      found.set(`${nth} ${identity}`, [...(found.get(`${nth} ${identity}`) ?? []), client]);
    }
  }
  return [...found.values()].map(mergeFields);
}

/** Fields that only make sense for one partition. */
const PER_PARTITION = /^(?:activeConsumerName|keyHashRange|readPosition)/;
const NOT_SUMMED = /Timestamp$|^last|^oldest|^av(?:g|erage)|Id$/;

function mergeFields<T extends Row>(all: readonly T[]): T {
  const merged: Record<string, unknown> = {};
  for (const [field, value] of all.flatMap((each) => Object.entries(each))) {
    if (!PER_PARTITION.test(field)) merged[field] = mergeValues(field, merged[field], value);
  }
  return merged as T;
}

function mergeValues(field: string, a: unknown, b: unknown): unknown {
  // The type is "None" on a partition that has had no consumer since it was loaded.
  if (a === undefined || (field === "type" && a === "None")) return b;
  if (typeof a === "boolean") return a || b;
  if (typeof a === "string" && typeof b === "string") return field.startsWith("last") && b > a ? b : a;
  if (typeof a !== "number" || typeof b !== "number") return a;
  // A time of 0 or -1 means that there is none.
  if (/^(?:earliest|first)/.test(field)) return a > 0 && b > 0 ? Math.min(a, b) : Math.max(a, b);
  return NOT_SUMMED.test(field) ? Math.max(a, b) : a + b;
}
