// Collects what the roles want on each topic and namespace.
import type { GrantAction, SchemaInfo } from "@pulsewire/client";
import { BOTH, isSameSchema, isTopicNeed, TRANSACTION_NEED } from "@pulsewire/client/internal";
import { isScalable, parentTopicOf } from "@pulsewire/protocol/internal";
import { parseAnyTopic } from "../paths.ts";
import { type ClusterNeeds, topicNeedsOf } from "./cluster-declaration.ts";

export interface WantedGrant {
  readonly role: string;
  readonly target: string;
  readonly actions: readonly GrantAction[];
}

export interface SchemaUse {
  readonly role: string;
  readonly info: SchemaInfo;
  readonly isWriter: boolean;
  readonly isReader: boolean;
}

const [WRITER, READER, NEITHER] = [0, 1, 2];

export function isNamespace(target: string): boolean {
  return !target.includes("://");
}

export function namespaceOf(target: string): string {
  return isNamespace(target) ? target : parseAnyTopic(target).namespace.toString();
}

/** The cluster creates its own namespace, and only if it has transactions. */
export function isSystemNamespace(namespace: string): boolean {
  return namespace === TRANSACTION_NEED.namespace;
}

export function wantedNamespaces(needs: ClusterNeeds): string[] {
  const targets = [...needs.topics.map(({ topic }) => topic), ...wantedGrants(needs).map(({ target }) => target)];
  return [...new Set(targets.map(namespaceOf))];
}

/** Returns the namespaces in which clients must create the topics of new tenants. */
export function familyNamespaces(needs: ClusterNeeds): Set<string> {
  const families = topicNeedsOf(needs).filter(({ familySubscription }) => familySubscription !== undefined);
  return new Set(families.map(({ topic }) => namespaceOf(topic)));
}

/** Returns one grant for each role and target, without the actions that the role's namespace grant will cover. */
export function wantedGrants({ roles }: ClusterNeeds): WantedGrant[] {
  return [...roles].flatMap(([role, needs]) => {
    const byTarget = new Map<string, GrantAction[]>();
    for (const need of needs) {
      const target = isTopicNeed(need) ? ownerOf(need.topic) : need.namespace;
      byTarget.set(target, [...(byTarget.get(target) ?? []), ...(need.actions ?? [])]);
    }
    return [...byTarget].flatMap(([target, listed]) => {
      const covered = isNamespace(target) ? [] : (byTarget.get(namespaceOf(target)) ?? []);
      const actions = BOTH.filter((action) => listed.includes(action) && !covered.includes(action));
      return actions.length === 0 ? [] : [{ role, target, actions }];
    });
  });
}

/** Returns each topic's distinct schemas, writers first. An entry without actions only counts if it is the only one. */
export function wantedSchemas(needs: ClusterNeeds): Map<string, SchemaUse[]> {
  const all = topicNeedsOf(needs).flatMap(({ role, topic, schema, actions = [] }) => {
    const info = schema?.info;
    // The second kind takes the topic's schema, whatever it is.
    if (info === undefined || info.type === "AUTO_CONSUME") return [];
    const rank = actions.includes("produce") ? WRITER : actions.length > 0 ? READER : NEITHER;
    return [{ topic: ownerOf(topic), role, info, rank }];
  });
  const byTopic = new Map<string, SchemaUse[]>();
  for (const { topic, role, info, rank } of all.sort((one, other) => one.rank - other.rank)) {
    const uses = byTopic.get(topic) ?? [];
    const isWriter = rank === WRITER;
    const isKnown = uses.some((use) => rank === NEITHER || (use.isWriter === isWriter && isSameSchema(use.info, info)));
    if (!isKnown) byTopic.set(topic, [...uses, { role, info, isWriter, isReader: rank === READER }]);
  }
  return byTopic;
}

/** Returns the longest retention that a role wants on a topic, in minutes, or 0. */
export function wantedRetention(needs: ClusterNeeds, topic: string): number {
  const wishes = topicNeedsOf(needs).filter((need) => ownerOf(need.topic) === topic);
  return Math.ceil(Math.max(0, ...wishes.map(({ retentionMs = 0 }) => retentionMs)) / 60_000);
}

/** Partitions share their topic's grants, schema and policies. */
export function ownerOf(topic: string): string {
  return isScalable(topic) ? topic : parentTopicOf(topic);
}
