// Decides what state a subscription is in, from its statistics on each partition.
import type { ConsumerStats, SubscriptionStats } from "@pulsewire/admin";
import { isScalable } from "@pulsewire/protocol/internal";
import { mergeSubscription, subscriptionIn } from "../topic-stats.ts";
import type { Part } from "./collect.ts";

/** Worst first. */
export const STATES = ["blocked", "stalled", "no consumers", "consuming", "delayed", "caught up"] as const;
type State = (typeof STATES)[number];

const STALLED_MS = 60_000;

export interface ConsumerStatus {
  readonly name: string;
  readonly host: string | null;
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
  /** Those that hold messages and have been silent for longest come first. */
  readonly consumers: readonly ConsumerStatus[];
}

export function isStuck(state: State): boolean {
  return STATES.indexOf(state) < STATES.indexOf("consuming");
}

export function diagnose(parts: readonly Part[], subscription: string, nowMs: number): Diagnosis {
  const own = parts.flatMap((part) => {
    const stats = subscriptionIn(part.stats, subscription);
    return stats === undefined ? [] : [{ ...part, stats, rateIn: part.stats.msgRateIn, state: stateOf(stats, nowMs) }];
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
  return {
    state,
    partitions: isPartial ? affected.map(({ index }) => index) : [],
    backlog: total.msgBacklog,
    delayed: delayedOf(total),
    oldestAgeMs: oldestMs === undefined ? null : Math.max(0, nowMs - oldestMs),
    rateIn: own.reduce((sum, { rateIn }) => sum + rateIn, 0),
    rateOut: total.msgRateOut,
    consumers: consumers.toSorted(bySuspicion).map((stats) => consumerStatus(stats, nowMs)),
  };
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
  return nowMs - Math.max(waitingSinceMs, timeOf(stats, "lastAcked")) > STALLED_MS ? "stalled" : "consuming";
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

function bySuspicion(a: ConsumerStats, b: ConsumerStats): number {
  return Math.sign(b.unackedMessages) - Math.sign(a.unackedMessages) || timeOf(a, "lastAcked") - timeOf(b, "lastAcked");
}

function consumerStatus(stats: ConsumerStats, nowMs: number): ConsumerStatus {
  const ackedMs = timeOf(stats, "lastAcked");
  return {
    name: stats.consumerName ?? "",
    host: stats.address?.replace(/^.*\/|:\d+$/g, "") ?? null,
    unacknowledged: stats.unackedMessages,
    lastAckAgeMs: ackedMs > 0 ? Math.max(0, nowMs - ackedMs) : null,
  };
}
