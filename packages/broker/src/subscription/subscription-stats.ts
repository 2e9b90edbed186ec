import { comparePositions, formatPosition } from "../position/position.ts";
import type { JsonObject } from "../storage/storage.ts";
import { consumerStatsJson } from "./consumer/consumer-stats.ts";
import type { PersistentSubscription } from "./persistent-subscription.ts";
import { publishTimeOf } from "./publish-time.ts";
import type { StatsOptions } from "./subscription.ts";

/** Defaults for SubscriptionStats. Pulsar's clients treat missing numbers as 0, but other clients do not. */
export const EMPTY_SUBSCRIPTION_STATS: JsonObject = {
  msgRateOut: 0,
  msgThroughputOut: 0,
  bytesOutCounter: 0,
  msgOutCounter: 0,
  msgRateRedeliver: 0,
  messageAckRate: 0,
  chunkedMessageRate: 0,
  msgBacklog: 0,
  backlogSize: 0,
  earliestMsgPublishTimeInBacklog: 0,
  msgBacklogNoDelayed: 0,
  blockedSubscriptionOnUnackedMsgs: false,
  msgDelayed: 0,
  msgInReplay: 0,
  unackedMessages: 0,
  msgRateExpired: 0,
  totalMsgExpired: 0,
  lastExpireTimestamp: 0,
  lastConsumedFlowTimestamp: 0,
  lastConsumedTimestamp: 0,
  lastAckedTimestamp: 0,
  lastMarkDeleteAdvancedTimestamp: 0,
  consumers: [],
  isDurable: false,
  isReplicated: false,
  allowOutOfOrderDelivery: false,
  consumersAfterMarkDeletePosition: {},
  drainingHashesCount: 0,
  drainingHashesClearedTotal: 0,
  drainingHashesUnackedMessages: 0,
  nonContiguousDeletedMessagesRanges: 0,
  nonContiguousDeletedMessagesRangesSerializedSize: 0,
  delayedMessageIndexSizeInBytes: 0,
  subscriptionProperties: {},
  filterProcessedMsgCount: 0,
  filterAcceptedMsgCount: 0,
  filterRejectedMsgCount: 0,
  filterRescheduledMsgCount: 0,
  dispatchThrottledMsgEventsBySubscriptionLimit: 0,
  dispatchThrottledBytesEventsBySubscriptionLimit: 0,
  dispatchThrottledMsgEventsByTopicLimit: 0,
  dispatchThrottledBytesEventsByTopicLimit: 0,
  dispatchThrottledMsgEventsByBrokerLimit: 0,
  dispatchThrottledBytesEventsByBrokerLimit: 0,
  durable: false,
  replicated: false,
};

/** Returns stats in Pulsar's SubscriptionStats format. */
export function persistentStats(subscription: PersistentSubscription, options: StatsOptions): JsonObject {
  const { cursor, dispatcher, consumers, core, mode, sent } = subscription;
  const now = core.clock.now();
  const { backlog } = cursor;
  const delayed = dispatcher?.delayedEntries ?? 0;
  const each = consumers.map((consumer) => consumerStatsJson(consumer, now, dispatcher?.keyHashRanges(consumer)));
  const sum = (key: string): number => each.reduce((total, stats) => total + Number(stats[key] ?? 0), 0);
  const latest = (key: string): number => each.reduce((time, stats) => Math.max(time, Number(stats[key] ?? 0)), 0);
  const active = dispatcher?.activeConsumer;
  return {
    ...EMPTY_SUBSCRIPTION_STATS,
    msgRateOut: sum("msgRateOut"),
    msgThroughputOut: sum("msgThroughputOut"),
    bytesOutCounter: sent.bytes,
    msgOutCounter: sent.messages,
    msgRateRedeliver: sum("msgRateRedeliver"),
    messageAckRate: sum("messageAckRate"),
    msgBacklog: backlog,
    backlogSize: estimatedBytes(subscription),
    earliestMsgPublishTimeInBacklog: options.earliestTimeInBacklog === true ? earliestPublishTime(subscription) : 0,
    msgBacklogNoDelayed: backlog - delayed,
    blockedSubscriptionOnUnackedMsgs: dispatcher?.isBlockedOnUnacked ?? false,
    msgDelayed: delayed,
    msgInReplay: dispatcher?.replayEntries ?? 0,
    unackedMessages: dispatcher?.unackedMessages ?? 0,
    type: mode?.type ?? "None",
    ...(active === undefined ? {} : { activeConsumerName: active.consumerName }),
    totalMsgExpired: subscription.totalExpired,
    lastExpireTimestamp: subscription.lastExpireMs,
    lastConsumedFlowTimestamp: subscription.lastFlowMs,
    lastConsumedTimestamp: latest("lastConsumedTimestamp"),
    lastAckedTimestamp: latest("lastAckedTimestamp"),
    lastMarkDeleteAdvancedTimestamp: subscription.lastMarkDeleteMs,
    consumers: each,
    isDurable: subscription.isDurable,
    isReplicated: subscription.isReplicated,
    allowOutOfOrderDelivery: mode?.allowOutOfOrderDelivery ?? false,
    ...(mode?.type === "Key_Shared" ? { keySharedMode: mode.isSticky ? "STICKY" : "AUTO_SPLIT" } : {}),
    drainingHashesCount: dispatcher?.drainingHashes ?? 0,
    nonContiguousDeletedMessagesRanges: cursor.individuallyDeleted.rangeCount,
    delayedMessageIndexSizeInBytes: delayed * 24,
    subscriptionProperties: subscription.properties,
    durable: subscription.isDurable,
    replicated: subscription.isReplicated,
  };
}

/** Returns this subscription's entry in `cursors` of the topic's internal stats. */
export function persistentInternalStats({ cursor, consumers, topic }: PersistentSubscription): JsonObject {
  const ranges: string[] = [];
  cursor.individuallyDeleted.forEachRange((ledgerId, start, end) => {
    ranges.push(`(${ledgerId}:${start - 1}..${ledgerId}:${end}]`);
  });
  const { markDeletePosition, readPosition } = cursor;
  const { ledger } = topic;
  // A consumer is caught up and ready for the next message.
  const isWaiting =
    comparePositions(readPosition, ledger.lastConfirmed) > 0 && consumers.some(({ permits }) => permits > 0);
  return {
    markDeletePosition: formatPosition(markDeletePosition),
    readPosition: formatPosition(readPosition),
    waitingReadOp: isWaiting,
    pendingReadOps: 0,
    cursorLedger: -1,
    cursorLedgerLastEntry: -1,
    individuallyDeletedMessages: `[${ranges.join(",")}]`,
    lastLedgerSwitchTimestamp: "",
    state: "Open",
    active: consumers.length > 0,
    // Pulsar also counts the next entry to read, whether or not it exists.
    numberOfEntriesSinceFirstNotAckedMessage:
      ledger.countBetween(markDeletePosition, ledger.previous(readPosition)) + 1,
    totalNonContiguousDeletedMessagesRange: cursor.individuallyDeleted.rangeCount,
    subscriptionHavePendingRead: isWaiting,
    subscriptionHavePendingReplayRead: false,
    properties: {},
  };
}

/** Returns the publish time of the first entry after the mark-delete position, or -1. */
function earliestPublishTime({ cursor, topic }: PersistentSubscription): number {
  const entry = topic.ledger.readFrom(topic.ledger.next(cursor.markDeletePosition));
  return entry === undefined ? -1 : publishTimeOf(entry);
}

/** Estimates the backlog size from the average entry size, as Pulsar does. */
function estimatedBytes({ cursor, topic }: PersistentSubscription): number {
  const { ledger } = topic;
  if (cursor.backlog === 0 || ledger.entryCount === 0) return 0;
  const entries = ledger.countBetween(cursor.markDeletePosition, ledger.lastConfirmed);
  return Math.round((ledger.sizeBytes / ledger.entryCount) * entries);
}
