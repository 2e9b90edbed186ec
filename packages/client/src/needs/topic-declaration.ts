// These types are here so that NestJS can use them without its optional peer, @pulsewire/admin.

import type { Schema } from "../schema/schema.ts";

/** An action that a role can be granted on a topic or namespace. */
export type GrantAction = "produce" | "consume";

/**
 * A topic that must exist, and what a role needs on it. `declareTopics()` of `@pulsewire/admin` creates the topic and its
 * subscriptions, and turns on compaction. `pulsewire apply` also provides the rest.
 */
export interface TopicDeclaration<Topic = string> {
  /** A short or full name, or a definition. `topic://` names need Pulsar 5. */
  readonly topic: Topic;
  /**
   * The minimum number of partitions, or 0 for a non-partitioned topic. By default any existing topic is accepted, and
   * a new one is non-partitioned. An existing topic with fewer is refused: only `pulsewire apply --add-partitions` grows it.
   */
  readonly partitions?: number | undefined;
  /** The initial segments of a new `topic://` topic. Default 1. */
  readonly segments?: number | undefined;
  /** Durable subscriptions. A non-persistent topic cannot have any. */
  readonly subscriptions?: readonly (string | SubscriptionDeclaration)[] | undefined;
  /** Whether a table view reads the topic. A persistent topic without a compaction threshold then gets one of 10 MB. */
  readonly needsCompaction?: boolean | undefined;
  /** The grants that the role needs on the topic. Default none. */
  readonly actions?: readonly GrantAction[] | undefined;
  /**
   * The schema that the role writes with if it produces, and otherwise reads with. Default: that of the definition in
   * `topic`.
   */
  readonly schema?: Pick<Schema<unknown>, "info"> | undefined;
  /** Whether the role's producer has exclusive access, so that the start check must not attach one of its own. */
  readonly isExclusive?: boolean | undefined;
  /** The role's producer, which `pulsewire plan` compares with the topic's policies. A missing field means unknown. */
  readonly producer?:
    | { readonly hasSchema?: boolean | undefined; readonly isEncrypted?: boolean | undefined }
    | undefined;
  /** The role's consumers and readers, which `pulsewire plan` compares with the topic's policies. */
  readonly consumers?: readonly ConsumerDeclaration[] | undefined;
  /** The longest delivery delay that the role publishes with. Default 0. */
  readonly maxDelayMs?: number | undefined;
  /** The minimum time for which the topic keeps acknowledged messages. It is rounded up to whole minutes. */
  readonly retentionMs?: number | undefined;
  /** Whether pages resume from a position, which only works while retention keeps the messages. */
  readonly needsRetention?: boolean | undefined;
  /** Where the role receives replies to its requests on this topic. Null stands for a temporary topic. */
  readonly replyTopic?: string | null | undefined;
  /** Set if the role answers requests on this topic: where it receives cancellations and heartbeats. */
  readonly controlTopic?: string | undefined;
  /**
   * Set for a topic with `topicPer`: its only subscription. A role with any action then needs both grants on the
   * namespace, which must create topics, subscriptions and schemas. Default: that of the family in `topic`.
   */
  readonly familySubscription?: string | undefined;
  /** Grants on whole namespaces that the same part needs. */
  readonly namespaces?: readonly NamespaceDeclaration[] | undefined;
}

/** A consumer or reader that a role attaches to a topic. */
export interface ConsumerDeclaration {
  /** A reader is `Exclusive`. */
  readonly type: "Exclusive" | "Shared" | "Failover" | "Key_Shared";
  /** Omitted for a temporary subscription with a generated name, such as a reader's. */
  readonly subscription?: string | undefined;
  /** Default true, if the subscription has a name. */
  readonly isDurable?: boolean | undefined;
}

/** Grants on a whole namespace, which topic patterns and transactions need. */
export interface NamespaceDeclaration {
  /** `tenant/namespace` */
  readonly namespace: string;
  readonly actions: readonly GrantAction[];
}

/** A durable subscription that must exist. */
export interface SubscriptionDeclaration {
  readonly name: string;
  /** Where a new subscription starts. Default `Earliest`, the only choice on a `topic://` topic. */
  readonly initialPosition?: "Earliest" | "Latest" | undefined;
  /** For a `topic://` topic: `QUEUE` for Shared consumers, and `STREAM` (default) for the others. */
  readonly type?: "STREAM" | "QUEUE" | undefined;
}
