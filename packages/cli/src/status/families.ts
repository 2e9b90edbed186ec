// Joins the rows of a family's tenants, so that a thousand topics take one row.
import { memberTemplateOf, memberTopicOf, parseMemberName, retryTopicOf } from "@pulsewire/protocol/internal";
import type { Snapshot } from "./collect.ts";
import { diagnose } from "./diagnose.ts";
import { STATES, type State } from "./state.ts";
import type { SubscriptionStatus } from "./summary.ts";

/** A worker that gets no notice of a new topic finds it at its next poll, within 5 seconds. */
const DISCOVERY_MS = 10_000;

/** One tenant's topic, with its retry topic. */
export interface TenantStatus {
  readonly topic: string;
  readonly state: State;
  readonly backlog: number;
  readonly oldestAgeMs: number | null;
  readonly deadLetters: number | null;
}

/** Returns one row for each subscription of a family's members, with all its tenants, and the other rows unchanged. */
export function joinFamilies(
  rows: readonly SubscriptionStatus[],
  topics: Snapshot["topics"],
  nowMs: number,
): SubscriptionStatus[] {
  const others = rows.filter(({ topic }) => parseMemberName(topic) === undefined);
  const members = rows.filter(({ topic }) => parseMemberName(topic) !== undefined);
  const families = groupBy(members, (row) => JSON.stringify([memberTemplateOf(tenantOf(row)), row.subscription]));
  const joined = [...families.values()].map((own): SubscriptionStatus => {
    const [{ subscription }] = own;
    const parts = own.flatMap(({ topic }) => topics.get(topic) ?? []);
    const total = diagnose(parts, subscription, nowMs);
    const tenants = [...groupBy(own, tenantOf)].map(([topic, each]) =>
      tenantStatus(topic, each, total.consumers.length > 0),
    );
    return {
      topic: memberTemplateOf(tenantOf(own[0])),
      subscription,
      ...total,
      state: worstOf(tenants.map(({ state }) => state)),
      partitions: [],
      deadLetters: deadLettersOf(own),
      deadLetterTopics: own.flatMap((row) => (row.deadLetters === 0 ? [] : row.deadLetterTopics)),
      tenants,
    };
  });
  return [...others, ...joined];
}

/** A retry topic counts for its member. */
function tenantOf({ topic, subscription }: SubscriptionStatus): string {
  const name = parseMemberName(topic);
  const member = name === undefined ? topic : memberTopicOf(name.family, name.escapedId);
  return topic === retryTopicOf(member, subscription) ? member : topic;
}

function tenantStatus(topic: string, rows: readonly SubscriptionStatus[], hasWorker: boolean): TenantStatus {
  const ages = rows.flatMap(({ oldestAgeMs }) => oldestAgeMs ?? []);
  const states = rows.map(({ state, oldestAgeMs }) =>
    hasWorker && state === "no consumers" && (oldestAgeMs ?? Infinity) < DISCOVERY_MS ? "consuming" : state,
  );
  return {
    topic,
    state: worstOf(states),
    backlog: rows.reduce((sum, { backlog }) => sum + backlog, 0),
    oldestAgeMs: ages.length === 0 ? null : Math.max(...ages),
    deadLetters: deadLettersOf(rows),
  };
}

function worstOf(states: readonly State[]): State {
  return STATES.find((state) => states.includes(state)) ?? "caught up";
}

function deadLettersOf(rows: readonly SubscriptionStatus[]): number | null {
  const count = rows.reduce((sum, { deadLetters }) => sum + (deadLetters ?? 0), 0);
  return count === 0 && rows.some(({ deadLetters }) => deadLetters === null) ? null : count;
}

function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, [T, ...T[]]> {
  const groups = new Map<string, [T, ...T[]]>();
  for (const item of items) {
    const key = keyOf(item);
    if (groups.get(key)?.push(item) === undefined) groups.set(key, [item]);
  }
  return groups;
}
