import type { TopicName } from "@pulsewire/protocol";
import { bundleIndexOf, DEFAULT_BUNDLES } from "./bundles.ts";

/** The id and URLs of a broker. */
export interface BrokerAddress {
  /** Zero-based index of the broker in the embedded cluster. */
  readonly brokerId: number;
  readonly serviceUrl: string;
  readonly serviceUrlTls: string | undefined;
  readonly webServiceUrl: string;
  readonly webServiceUrlTls: string | undefined;
}

/**
 * Assigns topics to brokers by namespace bundle, as Pulsar does. The first lookup assigns a bundle. A broker rejects
 * producers and consumers for topics it does not own.
 */
export class Ownership {
  readonly brokers: readonly BrokerAddress[];
  readonly #ownerIds = new Map<string, number>();

  /** @param brokers read on every call, so it can be filled in after the listeners have started */
  constructor(brokers: readonly BrokerAddress[]) {
    this.brokers = brokers;
  }

  ownerOf(topic: TopicName): BrokerAddress | undefined {
    const id = this.#ownerIds.get(bundleOf(topic));
    return id === undefined ? undefined : this.#broker(id);
  }

  /**
   * Returns the owner. An unowned bundle is assigned to the broker with the fewest bundles. `candidate`, the broker
   * that received the lookup, wins ties.
   */
  acquire(topic: TopicName, candidate: number): BrokerAddress {
    const present = this.ownerOf(topic);
    if (present !== undefined) return present;
    const counts = new Map<number, number>();
    for (const id of this.#ownerIds.values()) counts.set(id, (counts.get(id) ?? 0) + 1);
    let best = this.#broker(candidate);
    for (const broker of this.brokers) {
      if (best === undefined || (counts.get(broker.brokerId) ?? 0) < (counts.get(best.brokerId) ?? 0)) best = broker;
    }
    if (best === undefined) throw new RangeError("no broker is available to own the topic");
    this.#ownerIds.set(bundleOf(topic), best.brokerId);
    return best;
  }

  /** Moves the topic's bundle to `destination`, or leaves it unowned. */
  release(topic: TopicName, destination?: number): void {
    const bundle = bundleOf(topic);
    if (destination !== undefined && this.#broker(destination) !== undefined) this.#ownerIds.set(bundle, destination);
    else this.#ownerIds.delete(bundle);
  }

  #broker(id: number): BrokerAddress | undefined {
    return this.brokers.find(({ brokerId }) => brokerId === id);
  }
}

function bundleOf(topic: TopicName): string {
  return `${topic.namespace.toString()}/${bundleIndexOf(topic, DEFAULT_BUNDLES)}`;
}
