// Apache Pulsar's WebSocket service ignores `initialSubscriptionName`, and lets a pattern match its own dead letter topic.
// The gateway needs nothing in this file.
import { deadLetterTopicOf, invalidOption } from "@pulsewire/protocol/internal";
import { type ConsumerParameters, formatEndpointPath } from "@pulsewire/protocol/websocket";
import { InvalidConfigurationError, type PulsarError } from "../errors.ts";
import { parseTopic } from "../options/topic.ts";
import { Session } from "../session/session.ts";
import type { SessionEnvironment } from "../session/session-environment.ts";
import { END_OF_TOPIC_REQUEST } from "./end-of-topic-requests.ts";

export type DeadLetterParameters = Pick<
  ConsumerParameters,
  "maxRedeliverCount" | "deadLetterTopic" | "initialSubscriptionName"
>;

export interface ApacheDeadLetters {
  /** The topic that Apache Pulsar's service publishes the dead letters to. */
  readonly topic: string;
  /** The subscription that must retain them, if any. */
  readonly subscription: string | undefined;
  /** Whether the consumer's pattern matches the topic. */
  readonly isLoop: boolean;
  /** Additional parameters for the consumer's session. */
  readonly query: string;
}

interface Selection {
  readonly topic?: string | undefined;
  readonly topics?: readonly string[] | undefined;
  readonly topicsPattern?: string | undefined;
  readonly subscription: string;
}

export function apacheDeadLettersOf(
  { topic: only, topics, topicsPattern: pattern, subscription }: Selection,
  { deadLetterTopic, initialSubscriptionName }: DeadLetterParameters,
): ApacheDeadLetters {
  // The service appends the suffix even to a pattern.
  let topic = deadLetterTopic ?? deadLetterTopicOf(only ?? topics?.[0] ?? pattern ?? "", subscription);
  let query = "&reportGateway=true";
  if (pattern !== undefined && deadLetterTopic === undefined && matches(pattern, topic)) {
    topic = `${pattern.replace(/[^/]*$/, "")}DLQ-${encodeURIComponent(subscription)}`;
    query += `&deadLetterTopic=${encodeURIComponent(topic)}&deadLetterPerTopic=true`;
  }
  const isLoop = pattern !== undefined && matches(pattern, topic);
  return { topic, subscription: initialSubscriptionName, isLoop, query };
}

/** Creates the retaining subscription with a brief session. Rejects like `subscribe()`, and for a loop. */
export async function retainDeadLetters(
  { topic, subscription, isLoop }: ApacheDeadLetters,
  environment: SessionEnvironment,
  signal: AbortSignal | undefined,
): Promise<void> {
  // `topics` is a list, and the web server refuses some of a pattern's characters in a path.
  if (isLoop || topic.includes(",")) {
    const expected = "a topic outside topicsPattern, without commas, on Apache Pulsar's WebSocket service";
    const problem = invalidOption("deadLetterPolicy.deadLetterTopic", topic, expected);
    throw new InvalidConfigurationError("consumer options", [problem]);
  }
  if (subscription === undefined) return;
  const endpoint = formatEndpointPath({ kind: "multi-topic-consumer", subscription });
  // Without permits, the session receives no dead letters.
  const query = "subscriptionType=Shared&subscriptionInitialPosition=Earliest&pullMode=true&receiverQueueSize=1";
  const ignore = (): void => {};
  const session = new Session(
    {
      kind: "consumer",
      errorContext: { topic, subscription },
      path: () => `${endpoint}?topics=${encodeURIComponent(topic)}&${query}`,
      heartbeat: () => END_OF_TOPIC_REQUEST,
      onReady: ignore,
      onText: ignore,
      onDisconnected: ignore,
      onStateChange: ignore,
    },
    environment,
  );
  await session.open({}, signal).catch((error: PulsarError) => {
    // A subscription that has a consumer of another type exists.
    if (error?.code !== "CONSUMER_BUSY") throw error;
  });
  await session.close();
}

function matches(pattern: string, topic: string): boolean {
  try {
    return new RegExp(`^(?:${parseTopic(pattern)?.name ?? pattern})$`).test(parseTopic(topic)?.name ?? topic);
  } catch {
    // Java has syntax that JavaScript lacks.
    return false;
  }
}
