import type { GrantAction, TopicDeclaration } from "@pulsewire/client";
import type { DeclaredTopic } from "../../declare/declarations.ts";
import type { ClusterChange } from "../cluster-change.ts";
import type { ClusterState } from "../cluster-state.ts";

/**
 * The kinds of problem that `--allow` accepts for the policies that refuse something. Each problem's text has its cause
 * and remedy. `apply` leaves out these changes:
 * - `backlog`: the subscription that would turn the stored messages into a backlog over the quota.
 * - `retention-quota`: the retention, which must exceed a backlog quota.
 * - `subscription-permissions`: the subscription, whose name only other roles may use.
 * - `encryption-required`: the grant of a producer without `encryptionKeys`, as with all replies to requests.
 * - `schema-validation`: the first schema of a topic that is in use.
 * - `max-producers`, `max-consumers`, `max-consumers-per-subscription`: new grants, if there is no room for one
 *   instance of each role.
 * - `max-subscriptions`: new subscriptions, and readers' grants.
 * - `max-topics`: the topics for which there is no room.
 *
 * `subscription-types` also covers readers, callers and `maxCrashes`, which need Exclusive, as does a broker with
 * transactions.
 */
export const POLICY_PROBLEM_KINDS = [
  "backlog",
  "retention-quota",
  "subscription-types",
  "subscription-permissions",
  "wildcard-role",
  "auto-topic-creation",
  "auto-subscription-creation",
  "schema-auto-update",
  "encryption-required",
  "schema-validation",
  "delayed-delivery",
  "max-producers",
  "max-consumers",
  "max-consumers-per-subscription",
  "max-subscriptions",
  "max-topics",
  "terminated",
] as const;

export type PolicyProblemKind = (typeof POLICY_PROBLEM_KINDS)[number];

export interface Finding {
  readonly kind: PolicyProblemKind | "schema" | "subscription" | "partitions" | "topic" | "topic-policies";
  /** Default: the target of the check. */
  readonly target?: string;
  /** Names the target, the cause and the remedy. */
  readonly text: string;
  /** Set if the services may work anyway. The plan then has a warning instead of a problem. */
  readonly isUncertain?: boolean;
  /** The changes that would fail, or would stop a running service. */
  readonly heldBack?: readonly ClusterChange[];
}

/** The part of a plan that concerns one topic with its partitions, or one namespace. */
export interface Scope {
  readonly target: string;
  readonly declared: readonly DeclaredTopic[];
  readonly uses: readonly (TopicDeclaration & { readonly role: string })[];
  /** For a topic, this includes the grants on its namespace. */
  readonly changes: readonly ClusterChange[];
}

export type PolicyCheck = (scope: Scope, cluster: ClusterState) => AsyncIterable<Finding>;

/** Returns the entries that apply to a partition. */
export function onPartition<T extends { readonly topic: string }>(
  entries: readonly T[],
  { target }: Scope,
  partition: string,
): T[] {
  return entries.filter(({ topic }) => topic === target || topic === partition);
}

/** Returns the planned grants of an action to a role. */
export function missingGrants(changes: readonly ClusterChange[], role: string, action: GrantAction): ClusterChange[] {
  return changes.filter((change) => change.kind === "grant" && change.role === role && change.actions.includes(action));
}
