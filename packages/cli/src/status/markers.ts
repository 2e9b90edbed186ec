// Replicated subscriptions write marker entries to the topic. They count as backlog until a consumer passes them.
import type { PersistentTopicInternalStats, TopicStats } from "@pulsewire/admin";
import { isMarker, mapLimited } from "@pulsewire/admin/internal";
import type { MessageId } from "@pulsewire/protocol";
import { DEAD_LETTER_SUFFIX, parentTopicOf } from "@pulsewire/protocol/internal";
import type { Context } from "../context.ts";
import { otherClustersOf } from "../holdings.ts";
import { Cursor, cursorStatsOf, entriesAfter } from "../messages/cursor.ts";

/** Each entry takes a request, so a larger backlog stays as the broker reports it. */
const MAX_ENTRIES = 100;

/**
 * Takes the markers out of the small backlogs that have no consumer. So `status` does not count them as dead letters,
 * and ignores a backlog of only markers. Other commands include them.
 */
export async function withoutMarkers(context: Context, topic: string, stats: TopicStats): Promise<TopicStats> {
  const idle = Object.entries(stats.subscriptions).filter(
    ([, { consumers, msgBacklog }]) => consumers.length === 0 && msgBacklog > 0 && msgBacklog <= MAX_ENTRIES,
  );
  if (idle.length === 0 || otherClustersOf(stats).length === 0) return stats;
  const log = await context.admin.topics.getInternalStats(topic, { signal: context.signal }).catch(() => undefined);
  if (log?.cursors === undefined) return stats;
  const corrected = idle.map(async ([name, own]) => {
    const msgBacklog = await countMessages(context, topic, log, name, own.msgBacklog);
    return [name, { ...own, msgBacklog }] as const;
  });
  return { ...stats, subscriptions: { ...stats.subscriptions, ...Object.fromEntries(await Promise.all(corrected)) } };
}

async function countMessages(
  { admin, signal }: Context,
  topic: string,
  log: PersistentTopicInternalStats,
  subscription: string,
  backlog: number,
): Promise<number> {
  const cursor = new Cursor(cursorStatsOf(log, subscription));
  const isMessage = async (id: MessageId) => !(await isMarker(admin, topic, id, { signal }));
  const ids: MessageId[] = [];
  for (const id of entriesAfter(log, cursor.markDelete)) {
    if (!cursor.hasAcknowledged(id) && ids.push(id) === backlog) break;
  }
  // A snapshot follows each message within a second, so a topic without replicated subscriptions takes one request.
  const last = ids.pop();
  if (last === undefined || (await isMessage(last))) return backlog;
  if (parentTopicOf(topic).endsWith(`-${DEAD_LETTER_SUFFIX}`))
    return (await mapLimited(ids, isMessage)).filter(Boolean).length;
  // Any other backlog is shown in entries, so one message is enough to confirm it.
  for (const id of ids) if (await isMessage(id)) return backlog;
  return 0;
}
