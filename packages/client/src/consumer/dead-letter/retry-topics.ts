import {
  classicNameOf,
  deadLetterTopicOf,
  fullName,
  isDeadLetterOrRetryTopic,
  isScalable,
  javaRetryTopicOf,
  namespaceTopicsOf,
  parentTopicOf,
  reasonOf,
  retryTopicOf,
  warnOnce,
} from "@pulsewire/protocol/internal";
import type { ClientContext } from "../../core/client-context.ts";
import { AuthorizationError, TopicNotFoundError } from "../../errors.ts";
import { findPartitions, parseTopic, type TopicPartitions } from "../../topics/topic-partitions.ts";
import type { ResolvedConsumerOptions } from "../options/resolve-consumer-options.ts";
import type { DeadLetterPolicy } from "./dead-letter-policy.ts";
import { RetryTopicSearch } from "./retry-topic-search.ts";

type RetryOptions = Pick<ResolvedConsumerOptions<unknown>, "selection" | "retryEnable" | "deadLetterPolicy">;

/** Returns the full name of the retry topic that a pattern consumer subscribes to. It has no default name. */
export function patternRetryTopic({ selection, retryEnable, deadLetterPolicy }: RetryOptions): string | undefined {
  const topic = selection.kind === "pattern" && retryEnable ? deadLetterPolicy?.retryLetterTopic : undefined;
  return topic && parseTopic(topic).toString();
}

/** Whether a partition or segment holds the subscription's retries. */
export function isRetryPartition(
  options: RetryOptions &
    Pick<ResolvedConsumerOptions<unknown>, "topic" | "subscription" | "javaRetryTopics" | "readsLeftovers">,
): boolean {
  const { topic, subscription, retryEnable, deadLetterPolicy, javaRetryTopics = [] } = options;
  if (!retryEnable) return options.readsLeftovers === true;
  const parentOf = (name: string): string => parentTopicOf(fullName(classicNameOf(name)));
  const parent = parentOf(topic);
  if (parent.endsWith(retryTopicOf("", subscription))) return true;
  return [deadLetterPolicy?.retryLetterTopic, ...javaRetryTopics].some((name) => name && parentOf(name) === parent);
}

/** Whether a pattern consumer skips a match because it holds its own dead letters or retries. */
export function isSkippedMatch(
  topic: string,
  { subscription, retryEnable, deadLetterPolicy: policy }: RetryOptions & { readonly subscription: string },
): boolean {
  if (policy === undefined) return false;
  const parent = parentTopicOf(topic);
  if ([policy.deadLetterTopic, policy.retryLetterTopic].some((name) => name && fullName(name) === parent)) return true;
  // A Java pattern consumer has a retry topic for each of its topics, and reads those that match the pattern.
  if (retryEnable && parent.endsWith(retryTopicOf("", subscription))) return false;
  return isDeadLetterOrRetryTopic(topic, subscription);
}

/** Chooses the topics of a consumer with `retryEnable`: the configured name, else an existing legacy topic, else the default. */
export async function resolveRetryTopics(
  given: string,
  subscription: string,
  policy: DeadLetterPolicy,
  context: ClientContext,
  signal: AbortSignal,
): Promise<{ readonly retryLetterTopic: string; readonly deadLetterTopic: string }> {
  const findLegacy = async (kind: "retryTopic" | "deadLetterTopic"): Promise<string | undefined> => {
    if (policy.useLegacyTopics !== true) return undefined;
    const { domain, namespace } = parseTopic(given);
    return (await findExisting(namespaceTopicsOf(domain, namespace.toString(), subscription)[kind], context, signal))
      ?.topic;
  };
  const name = isScalable(given) ? given : parseTopic(given).toString();
  return {
    retryLetterTopic: policy.retryLetterTopic ?? (await findLegacy("retryTopic")) ?? retryTopicOf(name, subscription),
    deadLetterTopic:
      policy.deadLetterTopic ??
      (await findLegacy("deadLetterTopic")) ??
      deadLetterTopicOf(parentTopicOf(name), subscription),
  };
}

/**
 * Returns the full names under which a Java consumer with the same options may have left retries. It names them after
 * the first topic in sorted order, and keeps a partition suffix.
 */
export function javaRetryTopicsOf(topics: readonly string[], subscription: string, policy: DeadLetterPolicy): string[] {
  const [first] = [...topics].sort();
  if (first === undefined || policy.retryLetterTopic !== undefined || topics.some(isScalable)) return [];
  const name = parseTopic(first);
  if (!name.isPersistent) return [];
  const current = javaRetryTopicOf(name.toString(), subscription);
  // Unrelated consumers in the namespace can share the legacy topic, so it is only read on request.
  if (policy.useLegacyTopics !== true) return [current];
  return [current, namespaceTopicsOf(name.domain, name.namespace.toString(), subscription).retryTopic];
}

/** Attaches to a Java client's retry topic if it exists. The consumer works without it, so only an abort rejects. */
export async function addJavaRetryTopic(
  topic: string,
  attach: (found: TopicPartitions) => Promise<void>,
  context: ClientContext,
  signal: AbortSignal,
): Promise<void> {
  let found: TopicPartitions | undefined;
  try {
    if (await new RetryTopicSearch(context, signal, false).isSafeToLookUp(topic))
      found = await findExisting(topic, context, signal);
    if (found !== undefined) await attach(found);
  } catch (error) {
    signal.throwIfAborted();
    if (error instanceof TopicNotFoundError) return;
    const text = `retries that a Java client may have left in ${topic} are not consumed: ${reasonOf(error)}`;
    // A role without a grant is refused whether or not the topic exists, and usually it does not.
    if (found === undefined && error instanceof AuthorizationError) context.logger.debug(text, { topic });
    else warnOnce(context.logger, "PULSEWIRE_JAVA_RETRY_TOPIC_SKIPPED", text, { topic });
  }
}

async function findExisting(
  topic: string,
  context: ClientContext,
  signal: AbortSignal,
): Promise<TopicPartitions | undefined> {
  const name = parseTopic(topic);
  try {
    const found = await findPartitions(name, context, { signal, autoCreate: false });
    // A non-persistent topic without partitions only exists while it is in use.
    return name.isPersistent || found.count > 0 ? found : undefined;
  } catch (error) {
    if (error instanceof TopicNotFoundError) return undefined;
    throw error;
  }
}
