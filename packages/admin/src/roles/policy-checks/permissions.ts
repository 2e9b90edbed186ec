// The rules of Pulsar's authorization that a grant does not satisfy.
import type { GrantAction } from "@pulsewire/client";
import { partitionsOf } from "../../paths.ts";
import type { AuthAction, Permissions } from "../../policies.ts";
import type { ClusterChange } from "../cluster-change.ts";
import type { ClusterState } from "../cluster-state.ts";
import { authPoliciesOf } from "../plan-grants.ts";
import { namespaceOf } from "../wanted.ts";
import { type Finding, missingGrants, type Scope } from "./policy-check.ts";

export async function* checkSubscriptionNames(
  { target, uses, changes }: Scope,
  cluster: ClusterState,
): AsyncIterable<Finding> {
  const namespace = namespaceOf(target);
  const policies = cluster.policiesOf(target);
  const owners = new Map(Object.entries(authPoliciesOf(policies).subscription_auth_roles ?? {}));
  const needsPrefix = policies?.["subscription_auth_mode"] === "Prefix";
  if (!needsPrefix && owners.size === 0) return;
  for (const { role, actions, subscriptions = [], consumers = [] } of uses) {
    if (!actions?.includes("consume") || (await cluster.isUnrestricted(role, target))) continue;
    const listed = subscriptions.map((each) => (typeof each === "string" ? each : each.name));
    for (const name of new Set([...listed, ...consumers.flatMap(({ subscription = [] }) => subscription)])) {
      if (needsPrefix && !name.startsWith(role)) {
        const text = `${namespace} requires subscription names that start with the role; rename "${name}" to "${role}-${name}"`;
        yield { kind: "subscription", target: namespace, text };
      }
      const permitted = owners.get(name) ?? [];
      if (permitted.length === 0 || permitted.some((owner) => matches(role, owner))) continue;
      yield {
        kind: "subscription-permissions",
        target: namespace,
        text: `only ${permitted.toSorted().join(", ")} may use the subscription "${name}" in ${namespace}; give ${role} another name, or add it with "pulsar-admin namespaces grant-subscription-permission"`,
        // After a rename, it would have no consumer.
        heldBack: changes.filter((change) => change.kind === "subscription" && change.name === name),
      };
    }
  }
}

/** For a partition, Pulsar only looks for the exact role among the grants of its partitioned topic. */
export async function* checkWildcardRoles(scope: Scope, cluster: ClusterState): AsyncIterable<Finding> {
  const { target, uses, declared } = scope;
  const namespace = namespaceOf(target);
  const { namespace_auth: inherited, destination_auth: byTopic } = authPoliciesOf(cluster.policiesOf(target));
  for (const { role, actions = [] } of uses) {
    if (!/^\*|\*$/u.test(role) || actions.length === 0 || (await cluster.isUnrestricted(role, target))) continue;
    if (cluster.broker?.["authorizationAllowWildcardsMatching"] === "false") {
      const text = `the broker has wildcards turned off, so ${role} matches no role; list each role, or set authorizationAllowWildcardsMatching`;
      yield { kind: "wildcard-role", target: namespace, text };
      continue;
    }
    const planned = partitionsOf(target, declared.find(({ topic }) => topic === target)?.partitions ?? 0);
    const partitions = [...planned, ...(await cluster.partitions(target))].filter((name) => name !== target);
    const isCovered = (action: GrantAction): boolean => {
      const isIn = (grants: typeof inherited): boolean => permits(grants, role, action);
      const willInherit = missingGrants(scope.changes, role, action).some((grant) => grant.target === namespace);
      return willInherit || isIn(inherited) || partitions.every((name) => isIn(byTopic?.[name]));
    };
    if (actions.every(isCovered)) continue;
    const text = `Pulsar does not apply a grant for ${role} to the partitions of ${target}; list each role, or add an entry for the namespace ${namespace}`;
    yield { kind: "wildcard-role", text };
  }
}

/** Returns the planned grants that a role cannot connect without. It may be exempt, or match a wildcard's grant. */
export async function requiredGrants({ target, changes }: Scope, cluster: ClusterState): Promise<ClusterChange[]> {
  const { namespace_auth: inherited, destination_auth: byTopic } = authPoliciesOf(cluster.policiesOf(target));
  const required: ClusterChange[] = [];
  for (const change of changes) {
    if (change.kind !== "grant" || (await cluster.isUnrestricted(change.role, target))) continue;
    const isGranted = (action: AuthAction): boolean =>
      [inherited, byTopic?.[target]].some((grants) => permits(grants, change.role, action));
    if (!change.actions.every(isGranted)) required.push(change);
  }
  return required;
}

function permits(grants: Permissions | undefined, role: string, action: AuthAction): boolean {
  return Object.entries(grants ?? {}).some(([granted, given]) => matches(granted, role) && given.includes(action));
}

function matches(pattern: string, role: string): boolean {
  if (pattern.endsWith("*") && role.startsWith(pattern.slice(0, -1))) return true;
  return pattern.startsWith("*") ? role.endsWith(pattern.slice(1)) : pattern === role;
}
