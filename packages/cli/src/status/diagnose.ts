// Combines a subscription's states and statistics from all partitions.
import type { ConsumerStats, SubscriptionStats } from "@pulsewire/admin";
import { isScalable, parentTopicOf, RETRY_SUFFIX } from "@pulsewire/protocol/internal";
import { mergeSubscription, subscriptionIn } from "../topic-stats.ts";
import type { Part } from "./collect.ts";
import { delayedOf, oldestOf, STATES, type State, stateOf, timeOf } from "./state.ts";

export interface ConsumerStatus {
  readonly name: string;
  /** Behind a proxy, this may be the proxy's. */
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
    const due = part.dueTimes?.get(subscription) ?? {};
    const state = stateOf(stats, due, part.stats, part.readAtMs ?? nowMs);
    // Shared work also passes through the retry topic, but without a delay.
    const isRetryTopic = parentTopicOf(part.name).endsWith(`${subscription}-${RETRY_SUFFIX}`);
    const isRetrying = isRetryTopic && (state === "delayed" || (state === "consuming" && stats.msgDelayed !== 0));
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
