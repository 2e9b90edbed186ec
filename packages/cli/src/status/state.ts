// Decides what state a subscription is in on one partition.
import type { ConsumerStats, SubscriptionStats } from "@pulsewire/admin";

/** Worst first. */
export const STATES = ["blocked", "stalled", "no consumers", "retrying", "consuming", "delayed", "caught up"] as const;
export type State = (typeof STATES)[number];

const STALLED_MS = 60_000;
/** By default, Pulsar stops reading a backlog after this many messages with the same delay. It counts only those. */
const FIXED_DELAY_LOOKAHEAD = 50_000;

/** When the backlog's first message and the topic's last are due. A message without a delay is due when published. */
export interface DueTimes {
  readonly firstMs?: number | undefined;
  readonly lastMs?: number | undefined;
  readonly lastPublishedMs?: number | undefined;
}

interface TopicActivity {
  readonly msgRateIn: number;
  readonly ongoingTxnCount?: unknown;
}

export function stateOf(stats: SubscriptionStats, due: DueTimes, topic: TopicActivity, nowMs: number): State {
  const { msgBacklog, consumers } = stats;
  if (msgBacklog === 0) return "caught up";
  if (consumers.length === 0) return "no consumers";
  if (stats.blockedSubscriptionOnUnackedMsgs || consumers.some((each) => each.blockedConsumerOnUnackedMsgs)) {
    return "blocked";
  }
  // The broker counts a message as delayed until a consumer asks for more, even if it is overdue.
  if (due.firstMs !== undefined && due.firstMs <= nowMs) {
    return isLongAgo(due.firstMs, nowMs) && looksStalled(stats, nowMs) ? "stalled" : "consuming";
  }
  // The consumer holds these retries until they are due, and the statistics do not show that.
  if (due.firstMs !== undefined && isOrdered(stats)) return "delayed";
  const holders = holdersOf(stats);
  const isWaitingForBroker = holders.length === 0 && isReady(stats) && !topic.ongoingTxnCount;
  if (due.firstMs !== undefined || delayedOf(stats) > 0) {
    const isPublishing = topic.msgRateIn > 0 || !isLongAgo(due.lastPublishedMs ?? 0, nowMs);
    if (holders.length > 0 && !holders.some((each) => isLate(each, stats, isPublishing, nowMs))) return "consuming";
    const isAllDelayed = msgBacklog <= delayedOf(stats) || (isWaitingForBroker && isRestDelayed(stats, due, nowMs));
    if (holders.length === 0 && isAllDelayed) return "delayed";
  }
  if (!looksStalled(stats, nowMs)) return "consuming";
  // A segment reports no delays, but they are the usual reason for a broker to withhold a Shared backlog.
  return stats.msgDelayed === undefined && stats.type === "Shared" && isWaitingForBroker ? "delayed" : "stalled";
}

/** The broker ignores delays on such a subscription. */
export function isOrdered({ type }: SubscriptionStats): boolean {
  return type === "Exclusive" || type === "Failover";
}

/** Returns whether the subscription is stalled, assuming that none of its messages has a delay. */
export function looksStalled(stats: SubscriptionStats, nowMs: number): boolean {
  // Connecting does not count as progress, so a consumer that keeps crashing is stalled too.
  const waitingSinceMs = oldestOf(stats, nowMs) ?? timeOf(stats, "lastConsumed");
  // The other consumers' acknowledgements must not hide one that hangs.
  const progressMs = holdersOf(stats)
    // A consumer that hangs keeps receiving until its queue is full, so its last delivery is only the second choice.
    .map((each) => Math.max(timeOf(each, "lastAcked"), connectedOf(each) || timeOf(each, "lastConsumed")))
    .reduce((a, b) => Math.min(a, b), timeOf(stats, "lastAcked"));
  return isLongAgo(Math.max(waitingSinceMs, progressMs), nowMs);
}

/** Judges a consumer by its deliveries, because what it holds may have become due just now. */
function isLate(consumer: ConsumerStats, stats: SubscriptionStats, isPublishing: boolean, nowMs: number): boolean {
  if (!isLongAgo(timeOf(consumer, "lastAcked"), nowMs)) return false;
  // Pulsar also records a delivery when it only reads a new delayed message.
  if (isPublishing || isLongAgo(timeOf(consumer, "lastConsumed"), nowMs)) return true;
  // A recent delivery may be a repeat, after a failure or a crash.
  if (stats.msgRateRedeliver > 0 || !isLongAgo(connectedOf(consumer), nowMs)) return true;
  // At its delivery rate, the consumer needed this long to collect what it holds. The rate is up to a minute old.
  return consumer.msgRateOut > 0 && (consumer.unackedMessages / consumer.msgRateOut) * 1000 > 2 * STALLED_MS;
}

/** Returns whether the messages that the broker has not counted as delayed appear to be delayed too. */
function isRestDelayed(stats: SubscriptionStats, { lastMs }: DueTimes, nowMs: number): boolean {
  return lastMs === undefined ? delayedOf(stats) >= FIXED_DELAY_LOOKAHEAD : lastMs > nowMs;
}

/** Returns whether a consumer asks for messages, and none waits for redelivery. */
function isReady(stats: SubscriptionStats): boolean {
  return !stats["msgInReplay"] && stats.consumers.some((each) => each.availablePermits > 0);
}

function holdersOf({ consumers }: SubscriptionStats): ConsumerStats[] {
  return consumers.filter(({ unackedMessages }) => unackedMessages > 0);
}

function connectedOf({ connectedSince = "" }: ConsumerStats): number {
  return Date.parse(connectedSince) || 0;
}

function isLongAgo(timeMs: number, nowMs: number): boolean {
  return nowMs - timeMs > STALLED_MS;
}

/** Segments do not report it. */
export function delayedOf({ msgDelayed }: Partial<SubscriptionStats>): number {
  return msgDelayed ?? 0;
}

/**
 * Returns the publish time of the oldest unacknowledged message, if the broker knows it. An age compares that time,
 * from the producer's or broker's clock, with the local clock.
 */
export function oldestOf(stats: SubscriptionStats, nowMs: number): number | undefined {
  if (stats.msgBacklog === 0) return undefined;
  const publishedMs = Number(stats.earliestMsgPublishTimeInBacklog);
  if (publishedMs > 0) return publishedMs;
  const ageSeconds = Number(stats["oldestBacklogMessageAgeSeconds"]);
  return ageSeconds >= 0 ? nowMs - ageSeconds * 1000 : undefined;
}

/** Returns 0 for never. Segments report only the text form. */
export function timeOf(stats: SubscriptionStats | ConsumerStats, event: "lastAcked" | "lastConsumed"): number {
  return Number(stats[`${event}Timestamp`]) || Date.parse(String(stats[`${event}Time`])) || 0;
}
