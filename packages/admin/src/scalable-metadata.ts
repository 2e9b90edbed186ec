// The commonly used fields of scalable topics. Responses also contain every other field that the broker reports.
import type { Long } from "./policies.ts";

/** `STREAM` is for Exclusive, Failover and Key_Shared consumers, and `QUEUE` for Shared ones. */
export type ScalableSubscriptionType = "STREAM" | "QUEUE";

/** A scalable topic's layout. */
export interface ScalableTopicMetadata {
  /** Grows with every split and merge. */
  readonly epoch: number;
  /** By segment id. Includes sealed segments until the broker deletes them. */
  readonly segments: Readonly<Record<string, SegmentInfo>>;
  readonly properties: Readonly<Record<string, string>>;
  readonly [field: string]: unknown;
}

/** One segment of a layout. */
export interface SegmentInfo {
  readonly segmentId: number;
  /** The key hashes that it stores, from 0 to 65535. Both ends are inclusive. */
  readonly hashRange: { readonly start: number; readonly end: number };
  /** A sealed segment can still be read, but accepts no messages. */
  readonly state: "ACTIVE" | "SEALED";
  readonly parentIds: readonly number[];
  readonly childIds: readonly number[];
  /** The `persistent://` topic or partition that this segment was before a migration. */
  readonly legacyTopicName?: string;
  readonly [field: string]: unknown;
}

/** A scalable topic's statistics, summed over its segments. Rates are per second, and sizes are in bytes. */
export interface ScalableTopicStats {
  readonly msgRateIn: number;
  readonly msgRateOut: number;
  readonly byteRateIn: number;
  readonly byteRateOut: number;
  readonly storageSize: Long;
  readonly backlogSize: Long;
  readonly producers: readonly { readonly producerName?: string; readonly [field: string]: unknown }[];
  /** By subscription name. */
  readonly subscriptions: Readonly<Record<string, ScalableSubscriptionStats>>;
  readonly [field: string]: unknown;
}

/** A subscription's statistics, summed over the topic's segments. */
export interface ScalableSubscriptionStats {
  readonly type?: ScalableSubscriptionType;
  /** The number of unacknowledged entries. A batch is one entry. */
  readonly msgBacklog: number;
  readonly backlogSize: Long;
  readonly unackedMessages: number;
  readonly msgRateOut: number;
  /** By segment id. */
  readonly segments: Readonly<Record<string, { readonly msgBacklog: number; readonly [field: string]: unknown }>>;
  /** The active segments that do not retain messages for this subscription. `createSubscription` adds them. */
  readonly uncoveredSegmentIds?: readonly number[];
  readonly consumers: readonly {
    readonly consumerName?: string;
    readonly address?: string;
    /** The segments that it reads. */
    readonly segmentIds?: readonly number[];
    readonly availablePermits: number;
    readonly unackedMessages: number;
    readonly [field: string]: unknown;
  }[];
  readonly [field: string]: unknown;
}

/** When the broker splits and merges segments by itself. A missing field keeps the namespace's or broker's value. */
export interface AutoScalePolicy {
  readonly enabled?: boolean | undefined;
  readonly minSegments?: number | undefined;
  readonly maxSegments?: number | undefined;
  /** Thresholds and cooldowns, named as in Java's `AutoScalePolicyOverride`. */
  readonly [field: string]: unknown;
}
