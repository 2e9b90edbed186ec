import type { MessageId } from "@pulsewire/protocol";
import type { SubscriptionType } from "../topic/topic.ts";
import type { InspectedClient } from "./inspected-client.ts";
import type { InspectedMessage } from "./inspected-message.ts";
import type { WaitOptions } from "./wait-until.ts";

/** A producer that is attached or waiting for exclusive access. */
export interface InspectedProducer extends InspectedClient {
  readonly name: string;
  /** The topic or partition that it publishes to. */
  readonly topic: string;
  /** The last sequence id known to deduplication when the producer connected, or -1 if there was none. */
  readonly lastSequenceId: bigint;
}

/** An attached consumer or reader. */
export interface InspectedConsumer extends InspectedClient {
  readonly name: string;
  readonly topic: string;
  readonly subscription: string;
}

/** A subscription's position in a topic or partition. */
export interface InspectedCursor {
  readonly topic: string;
  /** Everything up to here is acknowledged. */
  readonly markDeletePosition: { readonly ledgerId: number; readonly entryId: number };
  /** Number of unacknowledged entries. As in Pulsar's `msgBacklog`, a batch counts as one. */
  readonly backlog: number;
}

/** A subscription, aggregated across partitions. */
export interface InspectedSubscription {
  readonly name: string;
  /** The type used by the current or most recent consumers. Undefined until a consumer connects. */
  readonly type: SubscriptionType | undefined;
  readonly isDurable: boolean;
  /** Number of unacknowledged entries. As in Pulsar's `msgBacklog`, a batch counts as one. */
  readonly backlog: number;
  readonly cursors: readonly InspectedCursor[];
  readonly consumers: readonly InspectedConsumer[];
  readonly properties: Readonly<Record<string, string>>;
}

/** A live, read-only view of a topic, including all its partitions. */
export interface InspectedTopic {
  readonly name: string;
  readonly isPersistent: boolean;
  readonly isTerminated: boolean;
  /** Number of partitions, or undefined if the topic is not partitioned. */
  readonly partitions: number | undefined;
  /** Number of stored entries. A batch counts as one. */
  readonly entryCount: number;
  readonly sizeBytes: number;
  /** Producers that are ready to publish. */
  readonly producers: readonly InspectedProducer[];
  /** Producers waiting for exclusive access (`WaitForExclusive`), in queue order. */
  readonly waitingProducers: readonly InspectedProducer[];
  readonly consumers: readonly InspectedConsumer[];
  readonly subscriptions: readonly InspectedSubscription[];
  /** Returns a subscription by name. @throws BrokerError NOT_FOUND */
  subscription(name: string): InspectedSubscription;
  /** Returns the id of the most recently published message across all partitions, or undefined if there is none. */
  lastMessageId(): Promise<MessageId | undefined>;
  /**
   * Returns all stored messages, including acknowledged ones, in order and grouped by partition. Unloading the topic
   * may delete messages that are neither in a backlog nor retained. Always empty for a non-persistent topic.
   */
  messages(): Promise<InspectedMessage[]>;
  /** Waits until at least `count` messages are stored and returns them all. @throws BrokerError TIMEOUT */
  waitForMessages(count: number, options?: WaitOptions): Promise<InspectedMessage[]>;
  /** Waits until exactly `count` producers are attached. @throws BrokerError TIMEOUT */
  waitForProducers(count: number, options?: WaitOptions): Promise<readonly InspectedProducer[]>;
  /** Waits until the subscription has exactly `count` consumers. @throws BrokerError TIMEOUT */
  waitForConsumers(subscription: string, count: number, options?: WaitOptions): Promise<readonly InspectedConsumer[]>;
  /** Waits until the subscription has exactly `backlog` unacknowledged entries. @throws BrokerError TIMEOUT */
  waitForBacklog(subscription: string, backlog: number, options?: WaitOptions): Promise<void>;
}
