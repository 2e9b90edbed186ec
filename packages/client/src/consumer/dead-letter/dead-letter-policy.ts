import { TopicName } from "@pulsewire/protocol";
import type { OptionReader } from "../../options/option-reader.ts";
import type { ProducerOptions } from "../../producer/producer-options.ts";

/** Options of the producer of dead or retry letters that are the application's to choose. */
export type LetterProducerOptions = Omit<
  ProducerOptions,
  "topic" | "schema" | "interceptors" | "messageRouter" | "initialSubscriptionName"
>;

/** What becomes of messages that cannot be processed, as in the Java client. */
export interface DeadLetterPolicy {
  /**
   * Redeliveries before a message becomes a dead letter, at least 1. Only redeliveries that a consumer requests are counted,
   * such as by a negative acknowledgement or an ack timeout. A crash is not counted, and the count is kept in memory: by the
   * broker for Shared and Key_Shared, by each consumer for Exclusive and Failover. For {@link Consumer.reconsumeLater} it is
   * the number of retries, which is stored in the message.
   */
  readonly maxRedeliverCount: number;
  /** Topic of the dead letters. Default `<topic>-<subscription>-DLQ`; of a partitioned topic see the README. */
  readonly deadLetterTopic?: string | undefined;
  /** Topic of the messages that are to be consumed later. Default `<topic>-<subscription>-RETRY`. */
  readonly retryLetterTopic?: string | undefined;
  /**
   * Uses `<subscription>-RETRY` and `<subscription>-DLQ` in the first topic's namespace instead of the default names, each
   * only if it already exists, as the Java client does. Requires `retryEnable`. Default false.
   */
  readonly useLegacyTopics?: boolean | undefined;
  /**
   * Durable subscription to create on the dead letter topic before the first dead letter is published. Default none, which
   * logs a warning: the broker deletes the messages of a topic that has neither a subscription nor retention.
   */
  readonly initialSubscriptionName?: string | undefined;
  /** Options of the producer of dead letters, in place of its own: no batches, chunks where a message needs them. */
  readonly deadLetterProducer?: LetterProducerOptions | undefined;
  /** Options of the producer of retry letters, likewise. */
  readonly retryLetterProducer?: LetterProducerOptions | undefined;
}

/** Retries of a consumer that names no number of them, as in the Java client. */
export const DEFAULT_MAX_RECONSUME_TIMES = 16;

/** The largest `maxRedeliverCount`, which in practice turns automatic dead letters off. */
export const UNLIMITED_REDELIVERIES = 2_147_483_647;

/** Reads such an option; undefined when it is absent. */
export function readDeadLetterPolicy(read: OptionReader, name: string): DeadLetterPolicy | undefined {
  if (!read.has(name)) return undefined;
  const nested = read.nested(name);
  const policy: DeadLetterPolicy = {
    maxRedeliverCount: nested.requiredInteger("maxRedeliverCount", { default: 1, min: 1, max: UNLIMITED_REDELIVERIES }),
    deadLetterTopic: nested.text("deadLetterTopic"),
    retryLetterTopic: nested.text("retryLetterTopic"),
    useLegacyTopics: nested.boolean("useLegacyTopics", false),
    initialSubscriptionName: nested.text("initialSubscriptionName"),
    deadLetterProducer: nested.value("deadLetterProducer", undefined, isOptions, "an object"),
    retryLetterProducer: nested.value("retryLetterProducer", undefined, isOptions, "an object"),
  };
  if (policy.useLegacyTopics && !read.boolean("retryEnable", false)) {
    nested.problem("useLegacyTopics", true, "false unless retryEnable is set");
  }
  nested.finish();
  return Object.freeze(policy);
}

/** The default name of the topic of dead letters. */
export function deadLetterTopicOf(topic: string, subscription: string): string {
  return `${topic}-${subscription}-DLQ`;
}

/** The default name of the topic of messages to be consumed later. */
export function retryLetterTopicOf(topic: string, subscription: string): string {
  return `${topic}-${subscription}-RETRY`;
}

/** Whether a topic has the dead or retry letters of a subscription. @param topic its full name, or that of a partition */
export function isLetterTopic(topic: string, subscription: string, policy: DeadLetterPolicy): boolean {
  const { partitionedTopic } = TopicName.parse(topic);
  const name = partitionedTopic.toString();
  const given = [policy.deadLetterTopic, policy.retryLetterTopic].filter((other) => other !== undefined);
  const endings = [deadLetterTopicOf("", subscription), retryLetterTopicOf("", subscription)];
  return endings.some((ending) => name.endsWith(ending)) || given.some((other) => isSameTopic(other, name));
}

function isSameTopic(other: string, name: string): boolean {
  try {
    return TopicName.parse(other).toString() === name;
  } catch {
    return false;
  }
}

function isOptions(value: unknown): value is LetterProducerOptions {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
