import type { CommandConsumerStatsResponse } from "@pulsewire/protocol";

/** The broker's statistics for a consumer on one topic or partition. The broker updates rates periodically. */
export interface BrokerConsumerStats {
  /** Full name of the topic or partition. */
  readonly topic: string;
  readonly consumerName: string;
  /** The subscription type. */
  readonly type: string;
  /** The consumer's address as the broker sees it. */
  readonly address: string;
  /** When the consumer attached, in ISO 8601 format. */
  readonly connectedSince: string;
  /** Unacknowledged entries on the subscription. A batch counts as one. */
  readonly msgBacklog: number;
  /** Messages delivered to this consumer and not acknowledged. Counted on Shared and Key_Shared subscriptions. */
  readonly unackedMessages: number;
  /** Whether the broker has stopped delivering because too many messages are unacknowledged. */
  readonly blockedConsumerOnUnackedMsgs: boolean;
  /** Messages that the broker may still send. Negative after a batch that exceeded the permits. */
  readonly availablePermits: number;
  /** Messages delivered per second. */
  readonly msgRateOut: number;
  /** Bytes delivered per second. */
  readonly msgThroughputOut: number;
  /** Messages redelivered per second. */
  readonly msgRateRedeliver: number;
  /** Messages expired on the subscription per second. */
  readonly msgRateExpired: number;
  /** Messages acknowledged per second. */
  readonly messageAckRate: number;
}

export function toBrokerConsumerStats(topic: string, stats: CommandConsumerStatsResponse): BrokerConsumerStats {
  return {
    topic,
    consumerName: stats.consumerName ?? "",
    type: stats.type ?? "",
    address: stats.address ?? "",
    connectedSince: stats.connectedSince ?? "",
    msgBacklog: Number(stats.msgBacklog ?? 0),
    unackedMessages: Number(stats.unackedMessages ?? 0),
    blockedConsumerOnUnackedMsgs: stats.blockedConsumerOnUnackedMsgs ?? false,
    availablePermits: Number(stats.availablePermits ?? 0),
    msgRateOut: stats.msgRateOut ?? 0,
    msgThroughputOut: stats.msgThroughputOut ?? 0,
    msgRateRedeliver: stats.msgRateRedeliver ?? 0,
    msgRateExpired: stats.msgRateExpired ?? 0,
    messageAckRate: stats.messageAckRate ?? 0,
  };
}
