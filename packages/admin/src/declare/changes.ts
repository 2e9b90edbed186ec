import type { CallOptions } from "@pulsewire/client";

/** A change that `declareTopics()` made. */
export type TopicChange = {
  /** The full name. */
  readonly topic: string;
  /** The change as a line for a log. */
  readonly description: string;
} & (
  | { readonly kind: "topicCreated" }
  | { readonly kind: "partitionsRestored"; readonly indexes: readonly number[] }
  | { readonly kind: "subscriptionCreated"; readonly subscription: string }
  | { readonly kind: "compactionEnabled" }
);

/** Only `pulsewire apply --add-partitions` makes this change. */
export interface Growth extends Pick<TopicChange, "topic"> {
  readonly kind: "partitionsAdded";
  readonly from: number;
  readonly to: number;
}

/** Options for `declareTopics()`. */
export interface DeclareTopicsOptions extends CallOptions {
  /** Called after each change, so it also reports the changes of a call that fails later. */
  readonly onChange?: ((change: TopicChange) => void) | undefined;
}

/** A change that a topic needs, and the requests that make it. */
export interface Step {
  readonly change: TopicChange | Growth;
  readonly apply: () => Promise<unknown>;
}

/** Compares one topic with its declaration. */
export interface Inspector {
  /** Only reads. Returns no steps if the topic is as declared. Later steps may depend on these. */
  nextSteps(): Promise<Step[]>;
}

/** Nothing shows whether a topic's publishers use keys, so this applies to every topic that grows. */
export const KEY_ORDER_RISK: string =
  "more partitions move keys, so a key's messages can be handled out of order. If the messages have keys, first stop " +
  "the publishers and let the backlog empty";

export function topicCreated(topic: string, count: number, unit: "partition" | "segment"): TopicChange {
  const size = count === 0 ? "" : ` with ${count} ${unit}${count === 1 ? "" : "s"}`;
  return { kind: "topicCreated", topic, description: `created ${topic}${size}` };
}

export function subscriptionCreated(topic: string, subscription: string): TopicChange {
  const description = `created subscription ${JSON.stringify(subscription)} on ${topic}`;
  return { kind: "subscriptionCreated", topic, subscription, description };
}
