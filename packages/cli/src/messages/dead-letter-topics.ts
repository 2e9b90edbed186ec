import {
  deadLetterTopicOf,
  isNonPersistent,
  javaRetryTopicOf,
  partitionNameOf,
  sharedDeadLetterTopicOf,
  withDomain,
} from "@pulsewire/protocol/internal";

/**
 * Returns the default dead letter topics of a subscription that exist. Leaves out the namespace-wide
 * `<subscription>-DLQ`, which also holds other topics' dead letters.
 *
 * @param names the full names of a namespace's topics, with partitioned topics under their base name
 * @param topic a full name
 * @param partitions 0 if the topic is not partitioned
 */
export function deadLetterTopicsAmong(
  names: ReadonlySet<string>,
  topic: string,
  subscription: string,
  partitions: number,
): string[] {
  const withPartitions = (name: string): string[] => [
    name,
    ...Array.from({ length: partitions }, (_, index) => partitionNameOf(name, index)),
  ];
  const sources = withPartitions(topic);
  // Java's pattern consumers treat a retry topic as a source. If it is partitioned, it is assumed to match the topic.
  const retryTopics = sources
    .map((source) => javaRetryTopicOf(source, subscription))
    .flatMap((name) => (names.has(name) ? withPartitions(name) : [name]));
  const candidates = new Set([
    sharedDeadLetterTopicOf(isNonPersistent(topic) ? withDomain("persistent", topic) : topic, subscription),
    ...[...sources, ...retryTopics].map((source) => deadLetterTopicOf(source, subscription)),
  ]);
  return [...candidates].filter((name) => names.has(name));
}
