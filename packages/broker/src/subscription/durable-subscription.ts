import type { Position } from "../position/position.ts";
import type { ReadableTopic } from "../topic/topic.ts";
import { fromCursorJson } from "./cursor/cursor-document.ts";
import { cursorsPath } from "./cursor/cursor-store.ts";
import type { SubscriptionCore } from "./dispatch/dispatch-source.ts";
import { PersistentSubscription } from "./persistent-subscription.ts";
import { markDeleteBefore } from "./start-position.ts";
import type { Subscription } from "./subscription.ts";

/**
 * Creates and stores a durable subscription. The caller registers it with the topic.
 * @param start the first entry to deliver
 * @param readCompacted whether to include compacted entries that precede the topic's first entry
 */
export function createDurableSubscription(
  core: SubscriptionCore,
  topic: ReadableTopic,
  name: string,
  start: Position | "earliest" | "latest",
  properties: Readonly<Record<string, string>> = {},
  readCompacted = false,
): Subscription {
  const markDelete = markDeleteBefore(topic.ledger, start, readCompacted);
  const subscription = new PersistentSubscription(core, topic, name, true, markDelete, { ...properties });
  subscription.persist();
  return subscription;
}

/** Loads a topic's durable subscriptions. Logs and skips unreadable cursors without deleting them. */
export function openDurableSubscriptions(core: SubscriptionCore, topic: ReadableTopic): Subscription[] {
  const { metadata } = core.storage;
  const prefix = cursorsPath(topic.name);
  const subscriptions: Subscription[] = [];
  for (const path of metadata.list(prefix)) {
    const encoded = path.slice(prefix.length + 1);
    // Deeper paths belong to topics with legacy names, which have an extra segment.
    if (encoded.includes("/")) continue;
    try {
      const document = fromCursorJson(metadata.get(path));
      if (document === undefined) throw new Error("invalid cursor document");
      const name = decodeURIComponent(encoded);
      const { state, properties, isReplicated, pendingAcks } = document;
      const subscription = new PersistentSubscription(core, topic, name, true, state, properties);
      if (isReplicated) subscription.markReplicated();
      subscription.pendingAcks.load(pendingAcks);
      if (pendingAcks.length > 0) subscription.persist();
      subscriptions.push(subscription);
    } catch (error) {
      core.logger.error("failed to load cursor", { path, error });
    }
  }
  return subscriptions;
}
