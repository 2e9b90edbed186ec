/** A message to publish. Only `value` is required. */
export interface ProducerMessage<T> {
  /** The value, encoded by the producer's schema. The WebSocket API does not support null values. */
  readonly value: T;
  /** Used for partition routing, compaction and Key_Shared ordering. */
  readonly key?: string | undefined;
  /** Application-defined string properties. */
  readonly properties?: Readonly<Record<string, string>> | undefined;
  /** Time at which the event occurred, as epoch milliseconds or a Date. */
  readonly eventTime?: number | Date | undefined;
  /** Earliest delivery time, as epoch milliseconds or a Date. Applies to Shared and Key_Shared subscriptions only. */
  readonly deliverAt?: number | Date | undefined;
  /**
   * Delivery delay, measured from when the service receives the message. A negative delay counts as 0. Incompatible with
   * `deliverAt`.
   */
  readonly deliverAfterMs?: number | undefined;
  /** Overrides the namespace's replication clusters for this message. */
  readonly replicationClusters?: readonly string[] | undefined;
}

/** Options for `send()` and `flush()`. */
export interface SendOptions {
  /**
   * Rejects the call with the abort reason. A message blocked on a full queue is never sent, but one that is already
   * queued may still be published.
   */
  readonly signal?: AbortSignal | undefined;
}
