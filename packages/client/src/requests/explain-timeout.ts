import { isNonPersistent } from "@pulsewire/protocol/internal";
import type { PulsarClient } from "../client.ts";
import { retriedRefusalOf } from "../client-internals.ts";
import { type PulsarError, TimeoutError } from "../errors.ts";
import type { PendingRequest } from "./pending-request.ts";

const DROPS = " (the broker drops an unstored request or reply if its receiver is disconnected or cannot keep up)";

interface Evidence {
  readonly client: PulsarClient;
  readonly replyTopic: string;
  /** Why the reply topic has refused this caller's test producer. */
  readonly producerRefusal: PulsarError | undefined;
  /** Whether the request's topic has had a reply before. */
  readonly hasReplied: boolean;
}

/** Returns the error of a request that has timed out, with the likely cause. */
export function explainTimeout(pending: PendingRequest, evidence: Evidence): TimeoutError {
  const { topic, timeoutMs } = pending;
  const { reason, cause } = findRefusal(pending, evidence) ?? { reason: explain(pending, evidence) };
  const note = pending.isStored && isNonPersistent(topic) ? DROPS : "";
  return new TimeoutError(`timed out after ${timeoutMs} ms waiting for a reply from ${topic}: ${reason}${note}`, {
    topic,
    cause,
  });
}

function findRefusal(pending: PendingRequest, evidence: Evidence): { reason: string; cause: PulsarError } | undefined {
  const { client, replyTopic, producerRefusal } = evidence;
  const ofRequest = pending.isStored ? undefined : retriedRefusalOf(client, pending.topic);
  const cause = ofRequest ?? retriedRefusalOf(client, replyTopic);
  if (cause) return { reason: `the broker refuses ${ofRequest ? "requests" : "replies"}: ${cause.message}`, cause };
  // The broker may refuse only this caller's test producer, and not the service's.
  if (!pending.isStored || producerRefusal === undefined) return undefined;
  const reason = `either the broker refuses replies: ${producerRefusal.message}; or ${explain(pending, evidence)}`;
  return { reason, cause: producerRefusal };
}

/** The binary protocol cannot list a topic's subscriptions, so this goes by the replies received so far. */
function explain(
  { topic, next, isStored, onTimeout, stream, permittedRun }: PendingRequest,
  { hasReplied }: Evidence,
): string {
  if (next > 0) return `the stream stalled after reply ${next}${stream?.problem ? `; ${stream.problem}` : ""}`;
  const known = isStored ? onTimeout.map((reasonOf) => reasonOf()).find((reason) => reason !== undefined) : undefined;
  if (known !== undefined) return known;
  if (stream !== undefined) return stream.problem ?? "the handler has started, but has sent no value";
  if (permittedRun !== undefined)
    return "an instance has taken the request, and is slow or has stopped; no other will run it";
  if (!isStored) return "the broker has not confirmed the request; check that it is reachable";
  if (hasReplied && isNonPersistent(topic))
    return "the service has replied before, so it is slow, overloaded or has stopped";
  if (hasReplied) return "the service has replied before, so it is slow or has stopped";
  return "no service subscribes to this topic, or it is too slow; check that it runs, the topic's name and namespace, and that both sides have the same storeRequests";
}
