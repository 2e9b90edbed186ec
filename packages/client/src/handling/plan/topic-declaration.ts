// These types are here so that NestJS can use them without its optional peer, @pulsewire/admin.

/** A topic that must exist, with its subscriptions. `declareTopics()` of `@pulsewire/admin` creates it. */
export interface TopicDeclaration<Topic = string> {
  /** A short or full name, or a definition. `topic://` names need Pulsar 5. */
  readonly topic: Topic;
  /**
   * The minimum number of partitions, or 0 for a non-partitioned topic. By default any existing topic is accepted, and
   * a new one is non-partitioned.
   */
  readonly partitions?: number | undefined;
  /** The initial segments of a new `topic://` topic. Default 1. */
  readonly segments?: number | undefined;
  /** Durable subscriptions. A non-persistent topic cannot have any. */
  readonly subscriptions?: readonly (string | SubscriptionDeclaration)[] | undefined;
}

/** A durable subscription that must exist. */
export interface SubscriptionDeclaration {
  readonly name: string;
  /** Where a new subscription starts. Default `Earliest`, the only choice on a `topic://` topic. */
  readonly initialPosition?: "Earliest" | "Latest" | undefined;
  /** For a `topic://` topic: `QUEUE` for Shared consumers, and `STREAM` (default) for the others. */
  readonly type?: "STREAM" | "QUEUE" | undefined;
}
