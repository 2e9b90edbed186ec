// Finds the partitions that have a subscription, and those that lack it.
import type { SubscriptionStats } from "@pulsewire/admin";
import { isNonPersistent } from "@pulsewire/protocol/internal";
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
