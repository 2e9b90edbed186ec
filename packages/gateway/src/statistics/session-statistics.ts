import type { SubscriptionMode, SubscriptionType } from "@pulsewire/client";

/** Statistics for a producer session. Field names match Pulsar's WebSocket service. */
export interface ProducerStatistics {
  /** Address and port of the WebSocket client: `/127.0.0.1:40000`. */
  readonly remoteConnection: string;
  /** Number of messages stored by the broker. */
  readonly numberOfMsgPublished: number;
}

/** Statistics for a consumer or reader session. */
export interface ConsumerStatistics {
  /** Address and port of the WebSocket client. */
  readonly remoteConnection: string;
  readonly subscriptionName: string;
  readonly subscriptionType: SubscriptionType;
  /** Undefined for a reader. */
  readonly subscriptionMode?: SubscriptionMode | undefined;
  /** Number of messages sent to the client, including redeliveries. */
  readonly numberOfMsgDelivered: number;
}

/** Statistics for a topic's open sessions. */
export interface TopicStatistics {
  readonly producerStats: readonly ProducerStatistics[];
  /** Includes readers. */
  readonly consumerStats: readonly ConsumerStatistics[];
}

/** Statistics reported by a handler. The gateway adds the remote address. */
export type SessionStatistics =
  Omit<ProducerStatistics, "remoteConnection"> | Omit<ConsumerStatistics, "remoteConnection">;
