// Reads when a backlog is due. The statistics only say when it was published.
import type { PeekedMessage, PersistentTopicInternalStats, SubscriptionStats, TopicStats } from "@pulsewire/admin";
import { inspectEntry } from "@pulsewire/admin/internal";
import { MessageId } from "@pulsewire/protocol";
import { isRetryTopic } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { cursorStatsOf, entriesAfter } from "../messages/cursor.ts";
import { type DueTimes, isOrdered, looksStalled } from "./state.ts";

/**
 * Returns the due times of the subscriptions that look stalled, by name. A delayed message's waiting time counts from
 * when it is due. A subscription whose messages have different delays can still look `stalled` briefly.
 */
export async function readDueTimes(
  { admin, signal }: Context,
  topic: string,
  { subscriptions }: TopicStats,
  nowMs: number,
): Promise<Map<string, DueTimes>> {
  const suspects = Object.entries(subscriptions).filter(
    ([name, stats]) => mayBeDelayed(stats, isRetryTopic(topic, name)) && looksStalled(stats, nowMs),
  );
  // If the role or the broker cannot read messages, the statistics decide.
  const attempt = <T>(request: Promise<T>) =>
    request.catch((): undefined => {
      signal.throwIfAborted();
    });
  const log = suspects.length === 0 ? undefined : await attempt(admin.topics.getInternalStats(topic, { signal }));
  if (log?.cursors === undefined) return new Map();
  // Reads by id. A peek would create the subscription again, at the earliest message, if it was just deleted.
  const read = async (id: MessageId | undefined) => id && (await attempt(inspectEntry(admin, topic, id, { signal })));
  const entries = suspects.map(async ([name, { msgBacklog, msgDelayed }]): Promise<[string, DueTimes]> => {
    const firstMs = dueOf(await read(firstUnacknowledged(log, name)));
    const needsLast = firstMs !== undefined && firstMs > nowMs && msgBacklog > msgDelayed;
    const last = needsLast ? await read(await attempt(admin.topics.getLastMessageId(topic, { signal }))) : undefined;
    return [name, { firstMs, lastMs: dueOf(last), lastPublishedMs: last?.publishTime }];
  });
  return new Map(await Promise.all(entries));
}

function firstUnacknowledged(log: PersistentTopicInternalStats, subscription: string): MessageId | undefined {
  const cursor = cursorStatsOf(log, subscription);
  return cursor && entriesAfter(log, MessageId.parse(cursor.markDeletePosition)).next().value;
}

function mayBeDelayed(stats: SubscriptionStats, hasRetries: boolean): boolean {
  return (hasRetries || !isOrdered(stats)) && stats.msgBacklog > 0 && stats.consumers.length > 0;
}

function dueOf(message: PeekedMessage | undefined): number | undefined {
  return message && Math.max(message.publishTime, message.deliverAt ?? 0);
}
