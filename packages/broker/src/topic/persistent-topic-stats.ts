import { formatPosition } from "../position/position.ts";
import type { ManagedLedger } from "../storage/managed-ledger.ts";
import type { JsonObject } from "../storage/storage.ts";
import type { Subscription } from "../subscription/subscription.ts";
import type { TransactionBuffer } from "../transaction/transaction-buffer.ts";
import type { BacklogQuotas } from "./backlog-quota.ts";
import type { Compaction } from "./compaction.ts";
import type { Deduplication } from "./deduplication.ts";
import type { TopicPublisher } from "./topic-publisher.ts";
import { EMPTY_TOPIC_STATS, earliest, sum } from "./topic-stats.ts";
import { urlEncoded } from "./url-encoded.ts";

export interface StatsParts {
  readonly ledger: ManagedLedger;
  readonly publisher: TopicPublisher;
  readonly quotas: BacklogQuotas;
  readonly deduplication: Deduplication;
  readonly compaction: Compaction;
  readonly transactions: TransactionBuffer;
  readonly createdAtMs: number;
  /** Since the topic was loaded. */
  readonly entriesAdded: number;
  readonly nowMs: number;
}

/** Adds the TopicStats fields that are specific to persistent topics to `common`. */
export function persistentTopicStats(common: JsonObject, parts: StatsParts): JsonObject {
  const { ledger, publisher, quotas, deduplication, compaction, transactions, nowMs } = parts;
  const oldest = quotas.oldestBacklog();
  const subscriptions = Object.values((common["subscriptions"] ?? {}) as Record<string, JsonObject>);
  return {
    ...EMPTY_TOPIC_STATS,
    ...common,
    msgInCounter: publisher.rate.messages,
    bytesInCounter: publisher.rate.bytes,
    msgChunkPublished: publisher.chunks > 0,
    storageSize: ledger.sizeBytes,
    backlogSize: quotas.backlogBytes(),
    backlogQuotaLimitSize: quotas.limitBytes,
    backlogQuotaLimitTime: quotas.limitSeconds,
    oldestBacklogMessageAgeSeconds:
      oldest === undefined ? -1 : Math.max(Math.floor((nowMs - oldest.publishTimeMs) / 1000), 0),
    ...(oldest === undefined ? {} : { oldestBacklogMessageSubscriptionName: oldest.subscription }),
    publishRateLimitedTimes: publisher.throttle.throttleCount,
    earliestMsgPublishTimeInBacklogs: earliest(subscriptions.map((each) => each["earliestMsgPublishTimeInBacklog"])),
    ongoingTxnCount: transactions.open.size,
    abortedTxnCount: transactions.endCounts.abort,
    committedTxnCount: transactions.endCounts.commit,
    nonContiguousDeletedMessagesRanges: sum(subscriptions, "nonContiguousDeletedMessagesRanges"),
    delayedMessageIndexSizeInBytes: sum(subscriptions, "delayedMessageIndexSizeInBytes"),
    deduplicationStatus: deduplication.isEnabled ? "Enabled" : "Disabled",
    compaction: compaction.stats(),
  };
}

/** Returns stats in Pulsar's PersistentTopicInternalStats format. */
export function persistentInternalStats(
  { ledger, publisher, compaction, createdAtMs, entriesAdded }: StatsParts,
  subscriptions: ReadonlyMap<string, Subscription>,
  isClosed: boolean,
): JsonObject {
  const { ledgers } = ledger;
  const current = ledgers.at(-1);
  const cursors: Record<string, JsonObject> = {};
  for (const [name, subscription] of subscriptions) {
    const messagesConsumedCounter = entriesAdded - subscription.backlog;
    cursors[urlEncoded(name)] = { ...subscription.internalStats(), messagesConsumedCounter };
  }
  const { compacted } = compaction;
  return {
    entriesAddedCounter: entriesAdded,
    numberOfEntries: ledger.entryCount,
    totalSize: ledger.sizeBytes,
    currentLedgerEntries: current?.entries ?? 0,
    currentLedgerSize: current?.sizeBytes ?? 0,
    lastLedgerCreatedTimestamp: new Date(createdAtMs).toISOString(),
    waitingCursorsCount: Object.values(cursors).filter((cursor) => cursor["waitingReadOp"] === true).length,
    pendingAddEntriesCount: publisher.pendingCount,
    lastConfirmedEntry: formatPosition(ledger.lastConfirmed),
    state: ledger.isTerminated ? "Terminated" : isClosed ? "Closed" : "LedgerOpened",
    // The open ledger's counts are reported in the `currentLedger*` fields instead.
    ledgers: ledgers.map(({ ledgerId, entries, sizeBytes, closedAtMs }) => ({
      ledgerId,
      entries: closedAtMs === undefined ? 0 : entries,
      size: closedAtMs === undefined ? 0 : sizeBytes,
      offloaded: false,
      underReplicated: false,
    })),
    cursors,
    schemaLedgers: [],
    compactedLedger: {
      ledgerId: compacted?.ledgerId ?? -1,
      entries: compacted?.entryCount ?? -1,
      size: compacted?.sizeBytes ?? -1,
      offloaded: false,
      underReplicated: false,
    },
  };
}
