// Finds the policies that would refuse a planned change or a listed service.
import { isDenied, mapLimited } from "../../requests.ts";
import type { ClusterChange, ClusterPlan } from "../cluster-change.ts";
import { type ClusterNeeds, topicNeedsOf } from "../cluster-declaration.ts";
import type { ClusterState } from "../cluster-state.ts";
import { isNamespace, namespaceOf, ownerOf } from "../wanted.ts";
import { checkBacklogAge, checkBacklogSize, checkCompaction, checkRetention } from "./backlog-quotas.ts";
import { checkSubscriptionCreation, checkSubscriptionTypes, checkTransactionBuffer } from "./consumers.ts";
import { checkFamilyCreation, checkFamilySubscriptions } from "./families.ts";
import { checkConsumerCount, checkProducerCount, checkSubscriptionCount } from "./limits.ts";
import { checkPartitionCount, checkTopicCount, checkTopicPolicies } from "./new-topics.ts";
import { checkSubscriptionNames, checkWildcardRoles } from "./permissions.ts";
import type { Finding, PolicyCheck, Scope } from "./policy-check.ts";
import { checkDelay, checkEncryption, checkSchemaValidation, checkTermination } from "./producers.ts";
import { checkReplication } from "./replication.ts";

const TOPIC_CHECKS: Readonly<Record<string, PolicyCheck>> = {
  "the backlog's size": checkBacklogSize,
  "the backlog's age": checkBacklogAge,
  "the new retention": checkRetention,
  "the new compaction threshold": checkCompaction,
  "the subscription types": checkSubscriptionTypes,
  "the creation of subscriptions": checkSubscriptionCreation,
  "the creation of a tenant's topic": checkFamilyCreation,
  "the family's subscriptions": checkFamilySubscriptions,
  "the subscription names": checkSubscriptionNames,
  "the wildcard roles": checkWildcardRoles,
  "the number of producers": checkProducerCount,
  "the number of consumers": checkConsumerCount,
  "the number of subscriptions": checkSubscriptionCount,
  "the number of partitions": checkPartitionCount,
  "the support for topic policies": checkTopicPolicies,
  "the longest delay": checkDelay,
  encryption: checkEncryption,
  "schema validation": checkSchemaValidation,
  termination: checkTermination,
  replication: checkReplication,
};
const NAMESPACE_CHECKS: typeof TOPIC_CHECKS = {
  "the number of topics": checkTopicCount,
  "the subscription types": checkTransactionBuffer,
};

/**
 * Returns the problems, and the changes without those that a problem holds back.
 *
 * @param allowed the kinds of problem that hold nothing back
 */
export async function checkPolicies(
  cluster: ClusterState,
  needs: ClusterNeeds,
  changes: readonly ClusterChange[],
  allowed: readonly string[],
): Promise<Required<ClusterPlan>> {
  const topics = needs.topics.map(({ topic }) => ownerOf(topic));
  const declaredIn = byTarget(needs.topics, ({ topic }) => topic);
  const usesIn = byTarget(topicNeedsOf(needs), ({ topic }) => topic);
  const changesIn = byTarget(changes, ({ target }) => target);
  const found = await mapLimited([...new Set([...topics.map(namespaceOf), ...topics])], (target) => {
    const namespace = namespaceOf(target);
    const inherited = target === namespace ? [] : changes.filter((change) => change.target === namespace);
    const scope = {
      target,
      declared: declaredIn(target),
      uses: usesIn(target),
      changes: [...changesIn(target), ...inherited],
    };
    return runChecks(scope, cluster);
  });
  const problems = found.flat().filter(({ isUncertain }) => !isUncertain);
  const omitted = new Set(problems.flatMap(({ kind, heldBack = [] }) => (allowed.includes(kind) ? [] : heldBack)));
  return {
    changes: changes.filter((change) => !omitted.has(change)),
    problems: problems.map(({ kind, target, text }) => ({ kind, target, text })),
    warnings: found.flat().flatMap(({ isUncertain, text }) => (isUncertain ? [text] : [])),
  };
}

async function runChecks(scope: Scope, cluster: ClusterState): Promise<(Finding & { readonly target: string })[]> {
  const { target } = scope;
  const found: Finding[] = [];
  for (const [subject, check] of Object.entries(isNamespace(target) ? NAMESPACE_CHECKS : TOPIC_CHECKS)) {
    try {
      for await (const finding of check(scope, cluster)) found.push(finding);
    } catch (error) {
      // A custom authorization provider can let a role prepare a topic, but not read all its policies.
      if (!isDenied(error)) throw error;
      found.push({ kind: "topic", isUncertain: true, text: `cannot check ${subject} on ${target}: ${error.message}` });
    }
  }
  return found.map((finding) => ({ target, ...finding }));
}

/** Indexes items by their topic and by their namespace. */
function byTarget<T>(items: readonly T[], nameOf: (item: T) => string): (target: string) => T[] {
  const index = new Map<string, T[]>();
  for (const item of items) {
    const name = nameOf(item);
    for (const key of isNamespace(name) ? [name] : [ownerOf(name), namespaceOf(name)]) {
      if (!index.has(key)) index.set(key, []);
      index.get(key)?.push(item);
    }
  }
  return (target) => index.get(target) ?? [];
}
