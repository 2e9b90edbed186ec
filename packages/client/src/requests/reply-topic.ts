import { randomUUID } from "node:crypto";
import { domainOf, isNonPersistent, partitionNameOf } from "@pulsewire/protocol/internal";
import type { PulsarClient } from "../client.ts";
import { PulsarError } from "../errors.ts";
import { hasCode } from "../util/has-code.ts";

/** Reply topics store this name, and `pulsewire apply` creates the subscription. */
export const DEFAULT_REPLY_SUBSCRIPTION = "caller";

/** Where a caller receives its replies. */
export interface ReplyTopic {
  /** The full name. */
  readonly topic: string;
  /** The name of the durable subscription. */
  readonly subscription: string;
  /** `temporary`: has a random name. `named`: the user has chosen it. `declared`: the caller also creates it. */
  readonly kind: "temporary" | "named" | "declared";
}

export function temporaryReplyTopic(namespace: string, subscription: string): ReplyTopic {
  return { topic: `persistent://${namespace}/reply-${randomUUID()}`, subscription, kind: "temporary" };
}

/**
 * Whether to use the durable subscription, which keeps the broker from deleting the topic while the callers are down.
 *
 * A topic that the broker creates automatically gets none, because its name may change with each pod. If it has
 * the durable subscription anyway, the callers must use that, or its backlog would grow forever.
 */
export async function isDurable(
  { topic, subscription, kind }: ReplyTopic,
  client: PulsarClient,
  signal: AbortSignal,
): Promise<boolean> {
  if (kind === "temporary" || isNonPersistent(topic)) return false;
  if (kind === "declared" || domainOf(topic) !== "persistent") return true;
  return (
    !(await mayCreateTopics(client, topic, signal)) ||
    (await hasDurableSubscription(client, topic, subscription, signal))
  );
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
    if (hasCode(error, "NOT_ALLOWED")) return true;
    // Another replica is making the same check.
    if (hasCode(error, "CONSUMER_BUSY")) return false;
    throw error;
  }
}
