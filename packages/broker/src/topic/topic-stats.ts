import type { BrokerCore } from "../core/broker-core.ts";
import type { JsonObject, JsonValue } from "../storage/storage.ts";
import type { DeliveryTotals } from "../subscription/delivery-totals.ts";
import type { StatsOptions, Subscription } from "../subscription/subscription.ts";
import type { TopicProducer } from "./topic-producer.ts";
import type { TopicProducers } from "./topic-producers.ts";

/** Defaults for Pulsar's TopicStats. */
export const EMPTY_TOPIC_STATS: JsonObject = {
  systemTopicBytesInCounter: 0,
  msgChunkPublished: false,
  storageSize: 0,
  backlogSize: 0,
  backlogQuotaLimitSize: 0,
  backlogQuotaLimitTime: 0,
  oldestBacklogMessageAgeSeconds: 0,
  publishRateLimitedTimes: 0,
  earliestMsgPublishTimeInBacklogs: 0,
  offloadedStorageSize: 0,
  lastOffloadLedgerId: 0,
  lastOffloadSuccessTimeStamp: 0,
  lastOffloadFailureTimeStamp: 0,
  ongoingTxnCount: 0,
  abortedTxnCount: 0,
  committedTxnCount: 0,
  nonContiguousDeletedMessagesRanges: 0,
  nonContiguousDeletedMessagesRangesSerializedSize: 0,
  delayedMessageIndexSizeInBytes: 0,
  compaction: {
    lastCompactionRemovedEventCount: 0,
    lastCompactionSucceedTimestamp: 0,
    lastCompactionFailedTimestamp: 0,
    lastCompactionDurationTimeInMills: 0,
  },
};

export interface CommonStatsParts {
  readonly core: Pick<BrokerCore, "ownership">;
  readonly producers: TopicProducers;
  readonly subscriptions: ReadonlyMap<string, Subscription>;
  /** Totals across current and past subscriptions. */
  readonly sent: DeliveryTotals;
}

/** Returns the stats shared by persistent and non-persistent topics. */
export function commonTopicStats(
  { core, producers, subscriptions, sent }: CommonStatsParts,
  options: StatsOptions,
): JsonObject {
  const publishers = producers.attached.map((producer) => producer.stats());
  const subscriptionStats: Record<string, JsonObject> = {};
  for (const [name, subscription] of subscriptions) subscriptionStats[name] = subscription.stats(options);
  const outs = Object.values(subscriptionStats);
  const msgRateIn = sum(publishers, "msgRateIn");
  const msgThroughputIn = sum(publishers, "msgThroughputIn");
  return {
    msgRateIn,
    msgThroughputIn,
    averageMsgSize: msgRateIn === 0 ? 0 : msgThroughputIn / msgRateIn,
    msgRateOut: sum(outs, "msgRateOut"),
    msgThroughputOut: sum(outs, "msgThroughputOut"),
    msgOutCounter: sent.messages,
    bytesOutCounter: sent.bytes,
    bytesOutInternalCounter: 0,
    publishers,
    waitingPublishers: producers.waitingCount,
    subscriptions: subscriptionStats,
    replication: {},
    ownerBroker: core.ownership.brokers[0]?.webServiceUrl.replace(/^https?:\/\//, "") ?? "",
    ...(producers.topicEpoch === undefined ? {} : { topicEpoch: producers.topicEpoch }),
  };
}

export function updateProducerRates(producers: readonly TopicProducer[], nowMs: number): void {
  for (const producer of producers) producer.updateRates(nowMs);
}

/** Sums a numeric field, skipping objects that lack it. */
export function sum(objects: readonly JsonObject[], field: string): number {
  let total = 0;
  for (const object of objects) {
    const value = object[field];
    if (typeof value === "number") total += value;
  }
  return total;
}

/** Returns the earliest positive timestamp, or 0 if there is none. */
export function earliest(times: readonly (JsonValue | undefined)[]): number {
  const known = times.filter((time) => typeof time === "number" && time > 0) as number[];
  return known.length === 0 ? 0 : Math.min(...known);
}
