import type { TopicName } from "@pulsewire/protocol";
import { bundleIndexOf, DEFAULT_BUNDLES } from "./bundles.ts";
import type { BrokerAddress, Ownership } from "./ownership.ts";

/**
 * Tracks bundle ownership. An unowned bundle is assigned to the broker with the fewest bundles. The broker that
 * received the lookup wins ties.
 *
 * @param brokers read on every call, so it can be filled in after the listeners have started
 * @param bundlesOf returns the number of bundles in a topic's namespace
 */
export function createOwnership(
  brokers: readonly BrokerAddress[],
  bundlesOf: (topic: TopicName) => number = () => DEFAULT_BUNDLES,
): Ownership {
  const ownerIds = new Map<string, number>();
  const bundleOf = (topic: TopicName): string =>
    `${topic.namespace.toString()}/${bundleIndexOf(topic, bundlesOf(topic))}`;
  const brokerById = (id: number): BrokerAddress | undefined => brokers.find(({ brokerId }) => brokerId === id);

  const leastLoaded = (candidate: number): BrokerAddress => {
    const counts = new Map(brokers.map(({ brokerId }) => [brokerId, 0]));
    for (const id of ownerIds.values()) counts.set(id, (counts.get(id) ?? 0) + 1);
    const asked = brokerById(candidate);
    let best = asked;
    for (const broker of brokers) {
      if (best === undefined || (counts.get(broker.brokerId) ?? 0) < (counts.get(best.brokerId) ?? 0)) best = broker;
    }
    if (best === undefined) throw new RangeError("no broker is available to own the topic");
    return best;
  };

  const ownerOf = (topic: TopicName): BrokerAddress | undefined => {
    const id = ownerIds.get(bundleOf(topic));
    return id === undefined ? undefined : brokerById(id);
  };

  return {
    brokers,
    ownerOf,
    acquire(topic, candidate) {
      const present = ownerOf(topic);
      if (present !== undefined) return present;
      const owner = leastLoaded(candidate);
      ownerIds.set(bundleOf(topic), owner.brokerId);
      return owner;
    },
    release(topic, destination) {
      const bundle = bundleOf(topic);
      if (destination !== undefined && brokerById(destination) !== undefined) ownerIds.set(bundle, destination);
      else ownerIds.delete(bundle);
    },
  };
}
