// Decides what state a subscription is in, from its statistics on each partition.
import type { ConsumerStats, SubscriptionStats } from "@pulsewire/admin";
import { isScalable, parentTopicOf, RETRY_SUFFIX } from "@pulsewire/protocol/internal";
import { mergeSubscription, subscriptionIn } from "../topic-stats.ts";
import type { Part } from "./collect.ts";

/** Worst first. */
export const STATES = ["blocked", "stalled", "no consumers", "retrying", "consuming", "delayed", "caught up"] as const;
type State = (typeof STATES)[number];

const STALLED_MS = 60_000;

export interface ConsumerStatus {
  readonly name: string;
  readonly host: string | null;
  /** Whether it waits to take over a Failover subscription, on every partition. */
  readonly standby: boolean;
  readonly unacknowledged: number;
  readonly lastAckAgeMs: number | null;
}

export interface Diagnosis {
  readonly state: State;
  /** The partitions or segments in a bad state. Empty if that is all of them. */
  readonly partitions: readonly number[];
  readonly backlog: number;
  readonly delayed: number;
  readonly oldestAgeMs: number | null;
  readonly rateIn: number;
  readonly rateOut: number;
  /** On the stalled partitions. The broker delivers nothing that was published after an open transaction's message. */
  readonly openTransactions: number;
  /** The likeliest cause of a backlog comes first. */
  readonly consumers: readonly ConsumerStatus[];
}

export function isStuck(state: State): boolean {
  return STATES.indexOf(state) < STATES.indexOf("retrying");
}

export function diagnose(parts: readonly Part[], subscription: string, nowMs: number): Diagnosis {
  const own = parts.flatMap((part) => {
    const found = subscriptionIn(part.stats, subscription);
    if (found === undefined) return [];
    const stats = withoutStartEntry(found);
    const state = stateOf(stats, nowMs);
    // Shared work also passes through the retry topic, but without a delay.
    const hasRetries = parentTopicOf(part.name).endsWith(`${subscription}-${RETRY_SUFFIX}`) && stats.msgDelayed !== 0;
    const isRetrying = hasRetries && (state === "delayed" || state === "consuming");
    return [{ index: part.index, topic: part.stats, stats, state: isRetrying ? "retrying" : state }];
  });
  const total = mergeSubscription(own.map(({ stats }) => stats));
  const { consumers } = total;
  // A segment gets a consumer only after its parents are consumed.
  if (consumers.length > 0 && isScalable(parts[0]?.name ?? "")) {
    for (const part of own) if (part.state === "no consumers") part.state = "consuming";
  }
  const state = STATES.find((each) => own.some((part) => part.state === each)) ?? "caught up";
  const affected = own.filter((part) => part.state === state);
  const isPartial = isStuck(state) && affected.length < own.length && consumers.length > 0;
  const oldestMs = oldestOf(total, nowMs);
  const stalled = own.filter((part) => part.state === "stalled");
  // Exclusive and Failover subscriptions do not count what a consumer holds, but they name the active one.
  const [active, suspects] = [activeNamesOf(own), activeNamesOf(affected)];
  const suspicionOf = ({ name, standby, unacknowledged }: ConsumerStatus): number =>
    standby ? -1 : Number(suspects.has(name) || unacknowledged > 0);
  return {
    state,
    partitions: isPartial ? affected.map(({ index }) => index) : [],
    backlog: total.msgBacklog,
    delayed: delayedOf(total),
    oldestAgeMs: oldestMs === undefined ? null : Math.max(0, nowMs - oldestMs),
    rateIn: own.reduce((sum, { topic }) => sum + topic.msgRateIn, 0),
    rateOut: total.msgRateOut,
    openTransactions: stalled.reduce((sum, { topic }) => sum + (Number(topic.ongoingTxnCount) || 0), 0),
    consumers: consumers
      .toSorted((a, b) => timeOf(a, "lastAcked") - timeOf(b, "lastAcked"))
      .map((stats) => consumerStatus(stats, active, nowMs))
      .sort((a, b) => suspicionOf(b) - suspicionOf(a)),
  };
}

/** The broker redelivers the entry where a reader starts or reconnects. The reader drops it, and never acknowledges it. */
function withoutStartEntry(stats: SubscriptionStats): SubscriptionStats {
  const isOnlyStart = stats.isDurable === false && stats.msgBacklog === 1;
  return isOnlyStart ? { ...stats, msgBacklog: 0, earliestMsgPublishTimeInBacklog: 0 } : stats;
}

function stateOf(stats: SubscriptionStats, nowMs: number): State {
  const { msgBacklog, consumers } = stats;
  if (msgBacklog === 0) return "caught up";
  if (consumers.length === 0) return "no consumers";
  if (stats.blockedSubscriptionOnUnackedMsgs || consumers.some((each) => each.blockedConsumerOnUnackedMsgs)) {
    return "blocked";
  }
  if (msgBacklog <= delayedOf(stats)) return "delayed";
  // Connecting does not count as progress, so a consumer that keeps crashing is stalled too.
  const waitingSinceMs = oldestOf(stats, nowMs) ?? timeOf(stats, "lastConsumed");
  // The other consumers' acknowledgements must not hide one that hangs.
  const progressMs = consumers
    .filter(({ unackedMessages }) => unackedMessages > 0)
    .map((each) => Math.max(timeOf(each, "lastAcked"), holdingSinceOf(each, stats)))
    .reduce((a, b) => Math.min(a, b), timeOf(stats, "lastAcked"));
  return nowMs - Math.max(waitingSinceMs, progressMs) > STALLED_MS ? "stalled" : "consuming";
}

/** A consumer that hangs keeps receiving until its queue is full, so its last delivery is only the second choice. */
function holdingSinceOf(consumer: ConsumerStats, stats: SubscriptionStats): number {
  // With delayed messages, an old backlog does not mean that any consumer is late.
  return (delayedOf(stats) === 0 && Date.parse(consumer.connectedSince ?? "")) || timeOf(consumer, "lastConsumed");
}

/** Segments do not report it. */
function delayedOf({ msgDelayed }: Partial<SubscriptionStats>): number {
  return msgDelayed ?? 0;
}

/** Returns the publish time of the oldest unacknowledged message, if the broker knows it. */
function oldestOf(stats: SubscriptionStats, nowMs: number): number | undefined {
  if (stats.msgBacklog === 0) return undefined;
  const publishedMs = Number(stats.earliestMsgPublishTimeInBacklog);
  if (publishedMs > 0) return publishedMs;
  const ageSeconds = Number(stats["oldestBacklogMessageAgeSeconds"]);
  return ageSeconds >= 0 ? nowMs - ageSeconds * 1000 : undefined;
}

/** Returns 0 for never. Segments report only the text form. */
function timeOf(stats: SubscriptionStats | ConsumerStats, event: "lastAcked" | "lastConsumed"): number {
  return Number(stats[`${event}Timestamp`]) || Date.parse(String(stats[`${event}Time`])) || 0;
}

function activeNamesOf(parts: readonly { readonly stats: SubscriptionStats }[]): Set<string> {
  return new Set(parts.flatMap(({ stats }) => stats.activeConsumerName ?? []));
}

function consumerStatus(stats: ConsumerStats, active: ReadonlySet<string>, nowMs: number): ConsumerStatus {
  const ackedMs = timeOf(stats, "lastAcked");
  return {
    name: stats.consumerName ?? "",
    host: stats.address?.replace(/^.*\/|:\d+$/g, "") ?? null,
    standby: active.size > 0 && !active.has(stats.consumerName ?? ""),
    unacknowledged: stats.unackedMessages,
    lastAckAgeMs: ackedMs > 0 ? Math.max(0, nowMs - ackedMs) : null,
  };
}
