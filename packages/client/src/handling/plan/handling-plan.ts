import { type DefinitionParts, fullName, isScalable, withoutDomain } from "@pulsewire/protocol/internal";
import type { ConsumerSettings } from "../../consumer/options/consumer-options.ts";
import { namesOf, readTopicSelection, type TopicSelection } from "../../consumer/options/topic-selection.ts";
import { isOrdered } from "../../consumer/subscription/subscribe-command.ts";
import { keyGroupsOn } from "../../key-groups.ts";
import type { Message } from "../../message.ts";
import { OptionReader } from "../../options/option-reader.ts";
import { CRASH_TOPIC_PREFIX } from "../../topics/crash-topic-name.ts";
import type { BatchOptions, HandlingOptions } from "./handling-options.ts";

/**
 * The default of Apache Pulsar's `delayedDeliveryTickTimeMillis`. The broker ignores a delivery delay within it. A
 * worker, or the server of NestJS's `PulsarModule`, waits out a retry delay of up to this length before it copies the
 * message.
 */
export const BROKER_TICK_MS = 1000;

/** The configuration of a `Processor`: its topics, and how it handles their messages. */
export interface HandlingPlan {
  /** Names the topics in logs and metrics. */
  readonly label: string;
  readonly options: HandlingOptions;
  /** The topics, the schema and any consumer options of the user, which `subscribe` validates. */
  readonly consumer: Partial<ConsumerSettings<unknown>> & {
    readonly topicsPattern?: unknown;
    readonly regexSubscriptionMode?: string | undefined;
  };
  /** The dead letter topic of all messages. Undefined if each consumed topic has its own. */
  readonly deadLetterTopic: string | undefined;
  readonly readsNonPersistent: boolean;
  /** Set if `consumer.topic` is the plain topic of a family, whose members are handled too. */
  readonly isFamily?: boolean | undefined;
  /** The number of key groups that publishers should use, or 0 for none. Set for a topic definition with a key. */
  readonly keyGroups?: number | undefined;
  /** Set if each call takes several messages. */
  readonly batch?: BatchOptions | undefined;
  /**
   * Set if handlers acknowledge their messages themselves. They may do so through the consumer, so only the broker can
   * count attempts.
   */
  readonly isManual?: boolean | undefined;
  readonly isTransactional?: boolean | undefined;
  /** Set if a caller may be waiting for a reply to some of the messages. */
  readonly requests?: RequestPlan | undefined;
  /** The longest delay of the `retryTopic` mode that passes in process, before the copy is published. */
  readonly maxLocalDelayMs?: number | undefined;
}

export interface RequestPlan {
  readonly isRequest: (message: Message<unknown>) => boolean;
  /** Whether the broker keeps no copy of requests, so that a closing instance must answer all that it has received. */
  readonly isUnstored?: boolean | undefined;
  /** Selects the only messages to handle. The rest are left to other instances, if the subscription can return them. */
  readonly isWanted?: ((message: Message<unknown>) => boolean) | undefined;
}

/** Returns the number of key groups that publishers should use, or undefined if the definition has no key. */
export function plannedKeyGroups(topic: string, definition: DefinitionParts | undefined): number | undefined {
  return definition?.encodeWithKey === undefined ? undefined : keyGroupsOn(topic, definition);
}

/** Returns how many messages keep the handlers busy. With `batch`, one more batch fills while the others run. */
export function activeMessagesOf({ options: { concurrency }, batch }: HandlingPlan): number {
  return batch === undefined ? concurrency : (concurrency + 1) * batch.maxMessages;
}

/** Returns how many jobs may wait for an earlier message with their key, a retry, or the storing of their copy. */
export function maxWaitingJobsOf({ options: { retry, circuitBreaker } }: HandlingPlan): number {
  // A failed message leaves for the retry topic within a second. In other modes it can stay for all its attempts, and
  // with a circuit breaker for a whole outage.
  return retry.mode === "retryTopic" && circuitBreaker === undefined ? 1000 : 10_000;
}

/** Whether a job keeps its `concurrency` slot while it waits for a retry, so that later messages wait too. */
export function retriesKeepSlots({ options: { ordering, retry } }: HandlingPlan): boolean {
  return ordering === "none" && retry.mode === "inline";
}

/**
 * Whether prefetched messages can go back to the broker for other instances. They cannot with manual acknowledgement,
 * because the scheduler does not know which messages the application still holds.
 */
export function canReturnPrefetch(plan: HandlingPlan): boolean {
  return canReturnMessages(plan) && plan.isManual !== true;
}

/** Whether the broker can pass a returned message to another instance. */
export function canReturnMessages({ options, consumer, readsNonPersistent }: HandlingPlan): boolean {
  return options.subscriptionType === "Shared" && !readsNonPersistent && consumer.subscriptionMode !== "NonDurable";
}

/**
 * Whether the receiver queue may grow past its default size. A handler that slows down must not keep its messages from
 * other instances, so they must be able to go back to the broker, or be of no use to another instance.
 */
export function mayGrowQueue(plan: HandlingPlan): boolean {
  const { receiverQueueSize, maxTotalReceiverQueueSizeAcrossPartitions: total } = plan.consumer;
  if ((receiverQueueSize ?? total) !== undefined) return false;
  // A worker rereads what exceeds its byte limit, which a compacted or non-persistent topic does not allow.
  const canReread = !plan.readsNonPersistent && plan.consumer.readCompacted !== true;
  return canReturnPrefetch(plan) || (canReread && isOnlyReceiver(plan));
}

/** Whether each partition sends to only one instance. Several can share a segment of a scalable topic. */
function isOnlyReceiver({ options, consumer }: HandlingPlan): boolean {
  return isOrdered(options.subscriptionType) && !namesOf(selectionOf(consumer)).some(isScalable);
}

function selectionOf(consumer: HandlingPlan["consumer"]): TopicSelection {
  return readTopicSelection(new OptionReader("consumer options", consumer));
}

/** Divides `concurrency` among the topics. A pattern or family can have any number of them, so each gets one slot. */
export function slotsPerTopicOf({ consumer, isFamily, options: { concurrency } }: HandlingPlan): number {
  const selection = selectionOf(consumer);
  return selection.kind === "pattern" || isFamily ? 1 : concurrency / Math.max(1, namesOf(selection).length);
}

/**
 * Returns the topic in which `maxCrashes` stores its counts. Its name has a prefix, so that a pattern like `orders.*`
 * does not match it.
 */
export function crashTopicOf({ consumer, options }: HandlingPlan): string {
  const selection = selectionOf(consumer);
  const nameIn = (namespace: string): string =>
    `persistent://${namespace}/${CRASH_TOPIC_PREFIX}${options.subscription}`;
  if (selection.kind === "pattern") return nameIn(selection.pattern.namespace);
  const first = selection.kind === "topic" ? selection.topic : (selection.topics[0] ?? "");
  return nameIn(withoutDomain(fullName(first)).split("/", 2).join("/"));
}
