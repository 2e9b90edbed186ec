import type { IncomingMessage } from "node:http";
import type { SessionRequest } from "@pulsewire/gateway";
import { fullTopicName, topicOf } from "../broker/topic-name.ts";

/** What a session will use, by the names that it will really use. */
export interface RequestedSession {
  readonly kind: "producer" | "consumer" | "reader";
  /** Full names of all topics, the dead letter topics of a consumer included. A partition has the name of its topic. */
  readonly topics: readonly string[];
  /** Of a consumer. */
  readonly subscription: string | undefined;
  /** Whether a consumer asks for all topics that match a pattern, which nobody can name beforehand. */
  readonly isOfPattern: boolean;
}

type Endpoint = NonNullable<SessionRequest["endpoint"]>;

/**
 * Returns what must be authorized for a session: the session itself and, as if it were another consumer, the subscription
 * that it creates on its dead letter topics.
 *
 * @throws HttpProblem 400 for an invalid topic name
 */
export function requestedSessions(endpoint: Endpoint, request: IncomingMessage): RequestedSession[] {
  // Split as the gateway does it: a URL would end before a `#`.
  const [, ...parameters] = (request.url ?? "/").split("?");
  const query = new URLSearchParams(parameters.join("?"));
  const isOfSeveral = endpoint.kind === "multi-topic-consumer";
  const consumed = isOfSeveral
    ? query.getAll("topics").flatMap((list) => list.split(",").map((topic) => topic.trim()))
    : [nameOf(endpoint)];
  const isConsumer = isOfSeveral || endpoint.kind === "consumer";
  const subscription = "subscription" in endpoint ? endpoint.subscription : undefined;
  const named = isConsumer ? query.getAll("deadLetterTopic") : [];
  // Without a name the client makes one of each topic's.
  const hasLetters = isConsumer && query.has("maxRedeliverCount") && named.length === 0;
  const letters = hasLetters ? consumed.map((topic) => `${topic}-${subscription}-DLQ`) : named;
  const session: RequestedSession = {
    kind: isOfSeveral ? "consumer" : endpoint.kind,
    topics: [...consumed, ...letters].map((topic) => fullTopicName(topicOf(topic))),
    subscription,
    isOfPattern: isOfSeveral && query.has("topicsPattern"),
  };
  const topics = session.topics.slice(consumed.length);
  const initialSubscriptions = isConsumer ? query.getAll("initialSubscriptionName") : [];
  return [session, ...initialSubscriptions.map((name) => ({ ...session, topics, subscription: name }))];
}

/** The name as the gateway makes it: one of the old form, with a cluster, has four parts and passes no check. */
function nameOf({
  domain,
  tenant,
  cluster,
  namespace,
  topic,
}: Exclude<Endpoint, { kind: "multi-topic-consumer" }>): string {
  return `${domain}://${[tenant, cluster, namespace, topic].filter((part) => part !== undefined).join("/")}`;
}
