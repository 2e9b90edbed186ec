// The changes that prepare a cluster. None deletes, revokes or moves anything.
import type { SchemaInfo } from "@pulsewire/client";
import type { DeclaredSubscription, DeclaredTopic } from "../declare/declarations.ts";
import type { AuthAction, Long } from "../policies.ts";

/** `target` is a full topic name, or `tenant/namespace`. */
export type ClusterChange = { readonly target: string } & (
  | { readonly kind: "namespace" }
  | { readonly kind: "topic"; readonly partitions?: number | undefined; readonly segments?: number | undefined }
  | { readonly kind: "partitions"; readonly from: number; readonly to: number }
  | { readonly kind: "missing-partitions"; readonly indexes: readonly number[] }
  | ({ readonly kind: "subscription"; readonly name: string } & DeclaredSubscription)
  | { readonly kind: "schema"; readonly schema: Omit<SchemaInfo, "name"> }
  | {
      readonly kind: "grant";
      readonly role: string;
      readonly actions: readonly AuthAction[];
      /** The actions that the role already has on the target itself. Pulsar's call would take them away. */
      readonly kept: readonly AuthAction[];
    }
  | { readonly kind: "retention"; readonly minutes: number; readonly megabytes: Long }
  | { readonly kind: "compaction" }
  | { readonly kind: "keep-idle" }
);

/** Something that no change fixes. */
export interface ClusterProblem {
  /**
   * Besides the kinds for policies:
   * - `tenant`, `namespace`: the tenant does not exist, or `pulsar/system` does not because transactions are off.
   * - `topic`: the topic is partitioned but its entry has `partitions: 0`, or the reverse; or a listed partition has no
   *   partitioned topic.
   * - `partitions`: the topic has too few partitions, or would have more than the broker allows. Growth always needs
   *   `--add-partitions`, because the command cannot see whether publishers use keys.
   * - `schema`: the broker would refuse a writer's or a reader's schema, or a writer without one under
   *   `schemaValidationEnforced`.
   * - `subscription`: a name must start with the role, or a topic with `topicPer` has a second subscription.
   * - `topic-policies`: the topic needs `retention`, `compaction` or `keep-idle`, but the broker has topic policies
   *   turned off.
   */
  readonly kind: string;
  readonly target: string;
  /** Names the target, the cause and the remedy. */
  readonly text: string;
}

export interface ClusterPlan {
  /** In the order in which they must be made. */
  readonly changes: ClusterChange[];
  readonly problems: ClusterProblem[];
  /**
   * Possible problems that the lists and the cluster do not prove. Examples are a limit that the connected clients have
   * reached, delayed delivery that is off for a worker's retries, a new schema that existing consumers could not read,
   * a definition that does not pin another client's schema, and a policy that the role cannot read.
   */
  readonly warnings?: string[];
}

/** Returns the changes for a topic that does not exist. A partition is created with its partitioned topic. */
export function creationOf(declared: DeclaredTopic): ClusterChange[] {
  const { topic: target, kind, partitions = 0, segments = 1, subscriptions } = declared;
  const subscribe = [...subscriptions.keys()].map((name) => subscriptionOf(declared, name));
  if (kind === "partition") return subscribe;
  return [{ kind: "topic", target, ...(kind === "scalable" ? { segments } : { partitions }) }, ...subscribe];
}

export function subscriptionOf({ topic, subscriptions }: DeclaredTopic, name: string): ClusterChange {
  const { position = "earliest", type } = subscriptions.get(name) ?? {};
  return { kind: "subscription", target: topic, name, position, type };
}

/** Describes a change, to follow its kind. */
export function describeChange(change: ClusterChange): string {
  const { target } = change;
  switch (change.kind) {
    case "namespace":
      return target;
    case "topic": {
      const [count = 0, unit] = change.segments ? [change.segments, "segment"] : [change.partitions, "partition"];
      return count === 0 ? target : `${target} with ${count} ${unit}${count === 1 ? "" : "s"}`;
    }
    case "partitions":
      return `${target} from ${change.from} to ${change.to}`;
    case "missing-partitions":
      return `${change.indexes.join(", ")} of ${target}`;
    case "subscription":
      return `${change.name} on ${target}`;
    case "schema":
      return `${change.schema.type} on ${target}`;
    case "grant":
      return `${change.role}: ${change.actions.join(", ")} on ${target}`;
    case "retention":
      return `${change.minutes} min on ${target}`;
    case "compaction":
      return `${target}, which a table view reads`;
    case "keep-idle":
      return `${target}, which has no subscription, so the broker would delete it with its grants`;
  }
}
