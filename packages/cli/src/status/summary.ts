// Picks the subscriptions that need a look, adds their dead letters, and puts the worst first.
import { CRASH_TOPIC_PREFIX } from "@pulsewire/client/internal";
import { classicNameOf } from "@pulsewire/protocol/internal";
import { COMPACTION, mayHoldMessages } from "../holdings.ts";
import { deadLetterTopicsAmong } from "../messages/dead-letter-topics.ts";
import type { Part, Snapshot } from "./collect.ts";
import { type Diagnosis, diagnose, isStuck } from "./diagnose.ts";
import { joinFamilies, type TenantStatus } from "./families.ts";
import { STATES } from "./state.ts";

export interface SubscriptionStatus extends Diagnosis {
  readonly topic: string;
  readonly subscription: string;
  /** Null if a dead letter topic stores some, but has no subscription to count them. */
  readonly deadLetters: number | null;
  readonly deadLetterTopics: readonly string[];
  /** Set for the members of a family: those with a backlog or dead letters, worst first. */
  readonly tenants?: readonly TenantStatus[];
}

type Figures = Omit<TenantStatus, "topic">;

export function summarize({ topics }: Snapshot, nowMs: number): SubscriptionStatus[] {
  const names = new Set(topics.keys());
  /** By dead letter topic, the subscription whose backlog was counted as dead letters. */
  const counted = new Map<string, string | undefined>();
  // A crash leaves its counts unacknowledged, but they are not waiting work.
  const shown = [...topics].filter(([topic]) => !topic.includes(`/${CRASH_TOPIC_PREFIX}`));
  const all = shown.flatMap(([topic, parts]) =>
    subscriptionsOf(parts).map((subscription) => {
      const partitions = (parts.at(-1)?.index ?? -1) + 1;
      const deadLetterTopics = [...new Set([topic, classicNameOf(topic)])]
        .flatMap((source) => deadLetterTopicsAmong(names, source, subscription, partitions))
        // A retry topic comes after its source, which has counted their dead letters already.
        .filter((name) => !counted.has(name));
      let count = 0;
      let isUncounted = false;
      for (const name of deadLetterTopics) {
        const stored = topics.get(name) ?? [];
        const holder = holderOf(stored, subscription, nowMs);
        counted.set(name, holder?.name);
        count += holder?.backlog ?? 0;
        isUncounted ||= holder === undefined && stored.some(({ stats }) => mayHoldMessages(stats));
      }
      const deadLetters = isUncounted && count === 0 ? null : count;
      return { topic, subscription, ...diagnose(parts, subscription, nowMs), deadLetters, deadLetterTopics };
    }),
  );
  const rows = all.filter(
    ({ topic, subscription, consumers }) => counted.get(topic) !== subscription || consumers.length > 0,
  );
  return worstFirst(joinFamilies(rows, topics, nowMs)).map((row) =>
    row.tenants === undefined ? row : { ...row, tenants: worstFirst(row.tenants) },
  );
}

/** Leaves out the rows that need no look. */
function worstFirst<T extends Figures>(rows: readonly T[]): T[] {
  return rows
    .filter(({ backlog, deadLetters }) => backlog > 0 || deadLetters !== 0)
    .sort(
      (a, b) =>
        rankOf(a) - rankOf(b) ||
        (b.oldestAgeMs ?? 0) - (a.oldestAgeMs ?? 0) ||
        b.backlog - a.backlog ||
        (b.deadLetters ?? 0) - (a.deadLetters ?? 0),
    );
}

/** Dead letters need a person, so they rank above a backlog that is being consumed. */
function rankOf({ state, deadLetters }: Figures): number {
  return deadLetters === 0 || isStuck(state) ? STATES.indexOf(state) : STATES.indexOf("retrying") - 0.5;
}

/** The broker's compaction subscription has a backlog between any two compactions. */
function subscriptionsOf(parts: readonly Part[]): string[] {
  const names = new Set(parts.flatMap(({ stats }) => Object.keys(stats.subscriptions)));
  return [...names].filter((name) => name !== COMPACTION).sort();
}

/** Returns the dead letter topic's subscription with the source's name, or else the one with the largest backlog. */
function holderOf(
  parts: readonly Part[],
  source: string,
  nowMs: number,
): { name: string; backlog: number } | undefined {
  const holders = subscriptionsOf(parts)
    .filter((name) => parts.every(({ stats }) => stats.subscriptions[name]?.isDurable !== false))
    .map((name) => ({ name, backlog: diagnose(parts, name, nowMs).backlog }));
  return holders.find(({ name }) => name === source) ?? holders.sort((a, b) => b.backlog - a.backlog)[0];
}
