import type { Position } from "../position/position.ts";
import type { ReadableTopic, SubscribeRequest } from "../topic/topic.ts";
import type { SubscriptionCore } from "./dispatch/dispatch-source.ts";
import { PersistentSubscription } from "./persistent-subscription.ts";
import { firstPublishedFrom } from "./publish-time.ts";
import { markDeleteBefore } from "./start-position.ts";
import type { Subscription } from "./subscription.ts";

/**
 * Creates a non-durable subscription, which is deleted when its last consumer leaves. The entry at the start position
 * is delivered in full, and the client skips any messages before the requested one.
 */
export function createReaderSubscription(
  core: SubscriptionCore,
  topic: ReadableTopic,
  name: string,
  request: SubscribeRequest,
): Subscription {
  const start = readerStart(core, topic, request);
  const markDelete = markDeleteBefore(topic.ledger, start, request.readCompacted);
  return new PersistentSubscription(core, topic, name, false, markDelete, { ...request.subscriptionProperties });
}

function readerStart(
  { clock }: SubscriptionCore,
  { ledger }: ReadableTopic,
  { startPosition, startMessageRollbackDurationMs, initialPosition, readCompacted }: SubscribeRequest,
): Position | "earliest" | "latest" {
  if (startMessageRollbackDurationMs > 0) {
    return firstPublishedFrom(ledger, clock.now() - startMessageRollbackDurationMs) ?? "latest";
  }
  if (startPosition !== undefined) return startPosition;
  return readCompacted || initialPosition === "Earliest" ? "earliest" : "latest";
}
