import { randomUUID } from "node:crypto";
import { type PulsarClient, PulsarError, type TopicDeclaration } from "@pulsewire/client";
import { domainOf, isNonPersistent, partitionNameOf } from "@pulsewire/protocol/internal";
import { topicOfPattern } from "../wire/topic-of-pattern.ts";
import type { ResolvedProxyOptions } from "./client-proxy-options.ts";

type Options = Pick<ResolvedProxyOptions, "replyTopic" | "replySubscription" | "namespace" | "declareTopics">;

export interface ReplyTopic {
  readonly topic: string;
  /** The name of the durable subscription. */
  readonly subscription: string;
  /** Whether to use the durable subscription, which keeps the broker from deleting the topic while the caller is down. */
  readonly isDurable: (signal: AbortSignal) => Promise<boolean>;
}

/** Returns what must exist for a proxy to receive replies, or undefined if its reply topic has a random name. */
export function replyTopicDeclaration({
  replyTopic,
  replySubscription,
  namespace,
}: Options): TopicDeclaration | undefined {
  if (replyTopic === undefined) return undefined;
  const topic = topicOfPattern(replyTopic, namespace);
  return { topic, subscriptions: isNonPersistent(topic) ? [] : [replySubscription] };
}

/**
 * A topic that the broker creates automatically stays temporary, because its name may change with each pod. If it has
 * the durable subscription anyway, the proxy must use that, or its backlog would grow forever.
 */
export function replyTopicOf(options: Options, client: PulsarClient): ReplyTopic {
  const { replyTopic, replySubscription: subscription, namespace, declareTopics } = options;
  const topic = topicOfPattern(replyTopic ?? `reply-${randomUUID()}`, namespace);
  const isNamed = replyTopic !== undefined;
  const isDurable = async (signal: AbortSignal): Promise<boolean> => {
    if (!isNamed || isNonPersistent(topic)) return false;
    if (declareTopics !== undefined || domainOf(topic) !== "persistent") return true;
    return (
      !(await mayCreateTopics(client, topic, signal)) ||
      (await hasDurableSubscription(client, topic, subscription, signal))
    );
  };
  return { topic, subscription, isDurable };
}

/** Looks up a missing topic in the same namespace. The lookup of a partition's name creates nothing. */
async function mayCreateTopics(client: PulsarClient, topic: string, signal: AbortSignal): Promise<boolean> {
  try {
    await client.getPartitionsForTopic(partitionNameOf(topic.replace(/[^/]+$/u, `reply-${randomUUID()}`), 0), {
      signal,
    });
    return true;
  } catch (error) {
    if (PulsarError.isPulsarError(error) && !error.retryable) return false;
    throw error;
  }
}

/** The binary protocol cannot list subscriptions, but it rejects a non-durable one with the name of a durable one. */
async function hasDurableSubscription(
  client: PulsarClient,
  topic: string,
  subscription: string,
  signal: AbortSignal,
): Promise<boolean> {
  try {
    const options = { topic, subscription, subscriptionMode: "NonDurable" } as const;
    await (await client.subscribe(options, { signal })).close();
    return false;
  } catch (error) {
    if (PulsarError.isPulsarError(error) && error.code === "NOT_ALLOWED") return true;
    throw error;
  }
}
