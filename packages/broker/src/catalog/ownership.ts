import type { TopicName } from "@pulsewire/protocol";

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
export interface Ownership {
  readonly brokers: readonly BrokerAddress[];
  ownerOf(topic: TopicName): BrokerAddress | undefined;
  /** Returns the owner, assigning one if necessary. */
  acquire(topic: TopicName, candidate: number): BrokerAddress;
  /** Moves the topic's bundle to `destination`, or leaves it unowned. */
  release(topic: TopicName, destination?: number): void;
}
