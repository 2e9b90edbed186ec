// Changes a topic one partition at a time. Apache Pulsar's routes for a whole partitioned topic report a failure for a
// missing partition or subscription, after they have changed the other partitions.
import type { SubscriptionStats } from "@pulsewire/admin";
import { isNonPersistent, partitionOf } from "@pulsewire/protocol/internal";
import type { Context } from "./context.ts";
import { CommandError, exitCodeOf, messageOf } from "./errors.ts";
import { mapLimited } from "./requests.ts";
import { subscriptionIn, type TopicState } from "./topic-stats.ts";

/** A subscription on one partition. */
export interface Cursor {
  readonly partition: string;
  readonly stats: SubscriptionStats;
}

export function cursorsOf({ partitions }: TopicState, subscription: string): Cursor[] {
  return partitions.flatMap(({ name, stats: all }) => {
    const stats = subscriptionIn(all, subscription);
    return stats === undefined ? [] : [{ partition: name, stats }];
  });
}

/** Returns the partitions that lack a subscription, including those that do not exist. */
export function partitionsWithout({ partitions }: TopicState, subscription: string): string[] {
  return partitions.filter(({ stats }) => subscriptionIn(stats, subscription) === undefined).map(({ name }) => name);
}

export function missingPartitions({ topic, partitions }: TopicState): string[] {
  // A non-persistent partition exists only while it is in use.
  return isNonPersistent(topic) ? [] : partitions.filter(({ stats }) => stats === undefined).map(({ name }) => name);
}

/** Returns "partition 1", "partitions 0, 2" and so on. */
export function describePartitions(names: readonly string[]): string {
  return `partition${names.length === 1 ? "" : "s"} ${names.map(partitionOf).join(", ")}`;
}

/** Tries every partition. If some fail, the error says which were changed. */
export async function onEachPartition(
  { signal }: Context,
  names: readonly string[],
  change: (partition: string) => Promise<unknown>,
): Promise<void> {
  const errors = new Map<string, unknown>();
  await mapLimited(names, (name) => change(name).catch((error: unknown) => errors.set(name, error)));
  signal.throwIfAborted();
  if (errors.size === 0) return;
  const [error] = errors.values();
  if (errors.size === names.length) throw error;
  const failed = describePartitions(names.filter((name) => errors.has(name)));
  const changed = describePartitions(names.filter((name) => !errors.has(name)));
  throw new CommandError(`changed ${changed}, but not ${failed}: ${messageOf(error)}`, exitCodeOf(error));
}
