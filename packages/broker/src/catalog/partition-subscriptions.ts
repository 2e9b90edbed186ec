import type { TopicName } from "@pulsewire/protocol";
import type { Topic } from "../topic/topic.ts";
import type { TopicRegistry } from "./catalog.ts";

/**
 * Copies the first partition's durable subscriptions to new partitions, so that messages published before consumers
 * discover those partitions are not lost.
 */
export function subscribeAddedPartitions(
  topics: Pick<TopicRegistry, "get">,
  first: Topic,
  added: readonly TopicName[],
): void {
  for (const { name, isDurable, properties } of first.subscriptions.values()) {
    if (!isDurable) continue;
    for (const partition of added) {
      const topic = topics.get(partition);
      if (topic?.subscriptions.has(name) === false) topic.createSubscription(name, "latest", properties);
    }
  }
}
