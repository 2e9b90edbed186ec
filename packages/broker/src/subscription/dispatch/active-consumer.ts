import { murmur3Hash32, type TopicName } from "@pulsewire/protocol";
import type { Consumer } from "../consumer/consumer.ts";

const POINTS_PER_CONSUMER = 100;

/**
 * Picks a Failover subscription's active consumer from those with the highest priority (lowest level), sorted by name.
 * Partitions select by partition index, and other topics use a hash ring of consumer names.
 */
export function pickActiveConsumer(topic: TopicName, consumers: readonly Consumer[]): Consumer | undefined {
  let best = Number.POSITIVE_INFINITY;
  for (const { priorityLevel } of consumers) best = Math.min(best, priorityLevel);
  const candidates = consumers.filter(({ priorityLevel }) => priorityLevel === best).sort(byName);
  if (candidates.length === 0) return undefined;
  const index = topic.partitionIndex >= 0 ? topic.partitionIndex % candidates.length : ringIndex(topic, candidates);
  return candidates[index];
}

function byName(a: Consumer, b: Consumer): number {
  return a.consumerName < b.consumerName ? -1 : a.consumerName > b.consumerName ? 1 : 0;
}

/** Returns the index of the consumer that owns the first point at or after the topic's hash, wrapping around. */
function ringIndex(topic: TopicName, candidates: readonly Consumer[]): number {
  const target = murmur3Hash32(topic.toString());
  let first = Number.POSITIVE_INFINITY;
  let next = Number.POSITIVE_INFINITY;
  let firstIndex = 0;
  let nextIndex = -1;
  for (let i = 0; i < candidates.length; i++) {
    for (let point = 0; point < POINTS_PER_CONSUMER; point++) {
      const hash = murmur3Hash32(`${candidates[i]?.consumerName}${point}`);
      // The later consumer wins a collision.
      if (hash <= first) {
        first = hash;
        firstIndex = i;
      }
      if (hash >= target && hash <= next) {
        next = hash;
        nextIndex = i;
      }
    }
  }
  return nextIndex >= 0 ? nextIndex : firstIndex;
}
