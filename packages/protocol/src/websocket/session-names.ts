import { fullName } from "../topic/full-name.ts";
import { deadLetterTopicOf } from "../topic/naming.ts";
import { endpointTopicName, parseTopicSelection, type WebSocketEndpoint } from "./endpoint-path.ts";

/** The topics and subscriptions that a WebSocket session uses. Topics have full names, with any partition suffix. */
export interface SessionNames {
  /** The topics to publish to, consume or read. Empty for a pattern, and for a list that the gateway will reject. */
  readonly topics: readonly string[];
  /** A consumer's `topicsPattern`. Its topics and their default dead letter topics are not known in advance. */
  readonly pattern: string | undefined;
  /** Set for consumers only. */
  readonly subscription: string | undefined;
  /** The dead letter topic that a consumer chose. */
  readonly deadLetterTopic: string | undefined;
  /** The dead letter topics of a consumer that chose none. Each stands for those of its topic's partitions too. */
  readonly defaultDeadLetterTopics: readonly string[];
  /** The subscription to create on the dead letter topics. */
  readonly initialSubscriptionName: string | undefined;
}

/**
 * Reads the names in a session's URL. Check and use the same result: a name that is put into a URL again may be read
 * differently.
 *
 * @param resolve returns the full name to use for a topic in the URL
 */
export function parseSessionNames(
  endpoint: WebSocketEndpoint,
  query: URLSearchParams,
  resolve: (topic: string) => string = fullName,
): SessionNames {
  const selection =
    endpoint.kind === "multi-topic-consumer"
      ? parseTopicSelection(query)
      : ({ kind: "topics", topics: [endpointTopicName(endpoint)] } as const);
  const topics = selection?.kind === "topics" ? selection.topics.map((topic) => resolve(topic)) : [];
  const pattern = selection?.kind === "pattern" ? selection.pattern : undefined;
  const subscription = "subscription" in endpoint ? endpoint.subscription : undefined;
  const hasDeadLetters = subscription !== undefined && query.has("maxRedeliverCount");
  // The WebSocket client sets this when it names a dead letter topic only to replace Apache Pulsar's faulty default.
  const usesDefault = pattern !== undefined && query.get("deadLetterPerTopic") === "true";
  const chosen = hasDeadLetters && !usesDefault ? query.get("deadLetterTopic") : null;
  return {
    topics,
    pattern,
    subscription,
    deadLetterTopic: chosen === null ? undefined : resolve(chosen),
    defaultDeadLetterTopics:
      hasDeadLetters && chosen === null ? topics.map((topic) => deadLetterTopicOf(topic, subscription)) : [],
    initialSubscriptionName: hasDeadLetters ? (query.get("initialSubscriptionName") ?? undefined) : undefined,
  };
}
