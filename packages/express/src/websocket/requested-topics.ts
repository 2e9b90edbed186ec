import type { IncomingMessage } from "node:http";
import type { SessionRequest } from "@pulsewire/gateway";
import { TopicName } from "@pulsewire/protocol";
import { deadLetterTopicOf, parentTopicOf, withoutPartitionSuffix } from "@pulsewire/protocol/internal";
import { endpointTopicName } from "@pulsewire/protocol/websocket";
import { fullTopicName } from "../broker/topic-name.ts";

/** The resources that a session will use, after topic mapping. */
export interface RequestedSession {
  readonly kind: "producer" | "consumer" | "reader";
  /**
   * Full topic names, including a consumer's dead letter topics. Partitions are reported as their parent topic. The
   * default dead letter topic of a partitioned topic stands for those of its partitions.
   */
  readonly topics: readonly string[];
  /** Set for consumers only. */
  readonly subscription: string | undefined;
  /** True for a pattern consumer, whose topics are not known in advance. */
  readonly isPattern?: boolean;
  /** @deprecated Use `isPattern`. */
  readonly isOfPattern: boolean;
}

/**
 * Returns what must be authorized for a session: the session itself and, as if it were another consumer, the subscription
 * that it creates on its dead letter topics.
 *
 * @throws HttpProblem 400 for an invalid topic name
 */
export function requestedSessions(
  endpoint: NonNullable<SessionRequest["endpoint"]>,
  request: IncomingMessage,
): RequestedSession[] {
  // Splits the same way as the gateway. `URL` would stop at a `#`.
  const [, ...parameters] = (request.url ?? "/").split("?");
  const query = new URLSearchParams(parameters.join("?"));
  const isMultiTopic = endpoint.kind === "multi-topic-consumer";
  const given = isMultiTopic
    ? query.getAll("topics").flatMap((list) => list.split(",").map((topic) => topic.trim()))
    : [endpointTopicName(endpoint)];
  const subscription = "subscription" in endpoint ? endpoint.subscription : undefined;
  const isPattern = isMultiTopic && query.has("topicsPattern");
  const kind = isMultiTopic ? "consumer" : endpoint.kind;
  const session = { kind, topics: given.map(authorizedName), subscription, isPattern, isOfPattern: isPattern };
  if (subscription === undefined) return [session];

  // Allow-lists name the topic's default dead letter topic, although each partition publishes to its own.
  const deadLetterTopics =
    query.has("maxRedeliverCount") && !query.has("deadLetterTopic")
      ? given.map((name) => deadLetterTopicOf(TopicName.parse(name).toString(), subscription))
      : query.getAll("deadLetterTopic");
  const topics = deadLetterTopics.map(authorizedName);
  const initial = query.getAll("initialSubscriptionName").map((name) => ({ ...session, topics, subscription: name }));
  return [{ ...session, topics: [...session.topics, ...topics] }, ...initial];
}

/**
 * A partition is authorized as its topic, but `orders-partition-01` under its own name. A legacy name with a cluster has
 * four parts and fails validation.
 */
function authorizedName(name: string): string {
  const stem = withoutPartitionSuffix(name);
  return parentTopicOf(`${fullTopicName(stem)}${name.slice(stem.length)}`);
}
