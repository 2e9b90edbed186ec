// The commonly used statistics. Responses also contain every other field that the broker reports.
// Numeric times are milliseconds since the epoch.
import type { Long } from "./policies.ts";

/** A topic's partition count. */
export interface PartitionedTopicMetadata {
  /** 0 for a non-partitioned topic. */
  readonly partitions: number;
}

/** A topic's statistics. Rates are per second, sizes are in bytes, and counters start when the topic is loaded. */
export interface TopicStats {
  readonly msgRateIn: number;
  readonly msgRateOut: number;
  readonly msgThroughputIn: number;
  readonly msgThroughputOut: number;
  readonly msgInCounter: number;
  readonly msgOutCounter: number;
  readonly bytesInCounter: Long;
  readonly bytesOutCounter: Long;
  readonly averageMsgSize: number;
  readonly storageSize: Long;
  readonly backlogSize: Long;
  /** The publish time of the oldest message in any backlog. Needs `getEarliestTimeInBacklog`; 0 or -1 if unknown. */
  readonly earliestMsgPublishTimeInBacklogs?: number;
  readonly publishers: readonly PublisherStats[];
  /** By subscription name. */
  readonly subscriptions: Readonly<Record<string, SubscriptionStats>>;
  readonly deduplicationStatus?: string;
  readonly [field: string]: unknown;
}

/** The totals of a partitioned topic. */
export interface PartitionedTopicStats extends TopicStats {
  readonly metadata: PartitionedTopicMetadata;
  /** By partition name. */
  readonly partitions: Readonly<Record<string, TopicStats>>;
}

/** A connected producer's statistics. */
export interface PublisherStats {
  readonly producerName?: string;
  readonly address?: string;
  readonly clientVersion?: string;
  /** An ISO 8601 time. */
  readonly connectedSince?: string;
  readonly msgRateIn: number;
  readonly msgThroughputIn: number;
  readonly [field: string]: unknown;
}

/** A subscription's statistics. */
export interface SubscriptionStats {
  /** The number of unacknowledged entries. A batch is one entry. */
  readonly msgBacklog: number;
  readonly backlogSize: Long;
  readonly msgDelayed: number;
  /** Delivered but unacknowledged messages, on Shared and Key_Shared subscriptions. */
  readonly unackedMessages: number;
  readonly msgRateOut: number;
  readonly msgRateRedeliver: number;
  readonly msgOutCounter: number;
  /** Acknowledged messages per second. */
  readonly messageAckRate?: number;
  /** The publish time of the oldest message in the backlog. Needs `getEarliestTimeInBacklog`; 0 or -1 if unknown. */
  readonly earliestMsgPublishTimeInBacklog?: number;
  /** The time of the last acknowledgement, or 0 if there was none since the topic was loaded. */
  readonly lastAckedTimestamp?: number;
  /** The time of the last delivery, or 0 if there was none since the topic was loaded. */
  readonly lastConsumedTimestamp?: number;
  /** True while the broker stops delivery because the subscription has too many unacknowledged messages. */
  readonly blockedSubscriptionOnUnackedMsgs?: boolean;
  readonly subscriptionProperties?: Readonly<Record<string, string>>;
  /** The consumer that receives the messages of an Exclusive or Failover subscription. */
  readonly activeConsumerName?: string;
  /** The subscription type, such as `Shared`. */
  readonly type?: string;
  readonly isDurable: boolean;
  readonly consumers: readonly ConsumerStats[];
  readonly [field: string]: unknown;
}

/** A connected consumer's statistics. */
export interface ConsumerStats {
  readonly consumerName?: string;
  readonly address?: string;
  readonly clientVersion?: string;
  /** An ISO 8601 time. */
  readonly connectedSince?: string;
  readonly availablePermits: number;
  readonly unackedMessages: number;
  readonly msgRateOut: number;
  readonly msgOutCounter: number;
  /** Acknowledged messages per second. */
  readonly messageAckRate?: number;
  /** The time of the last acknowledgement, or 0 if there was none. */
  readonly lastAckedTimestamp?: number;
  /** The time of the last delivery, or 0 if there was none. */
  readonly lastConsumedTimestamp?: number;
  /** True while the broker stops delivery because the consumer has too many unacknowledged messages. */
  readonly blockedConsumerOnUnackedMsgs?: boolean;
  readonly [field: string]: unknown;
}

/** The state of a topic's storage. Positions have the form `ledgerId:entryId`. */
export interface PersistentTopicInternalStats {
  readonly numberOfEntries: number;
  readonly totalSize: Long;
  readonly lastConfirmedEntry: string;
  readonly state: string;
  readonly ledgers: readonly { readonly ledgerId: Long; readonly entries: number; readonly size: Long }[];
  /** By URL-encoded subscription name. */
  readonly cursors: Readonly<Record<string, CursorStats>>;
  readonly [field: string]: unknown;
}

/** The state of a subscription's cursor. */
export interface CursorStats {
  /** Every entry up to this position is acknowledged. */
  readonly markDeletePosition: string;
  readonly readPosition: string;
  readonly individuallyDeletedMessages: string;
  readonly [field: string]: unknown;
}

/** The state of a topic's latest compaction. */
export interface LongRunningProcessStatus {
  readonly status: "NOT_RUN" | "RUNNING" | "SUCCESS" | "ERROR";
  readonly lastError: string;
}
