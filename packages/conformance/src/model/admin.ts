import { type PulsarAdmin, PulsarAdminError } from "@pulsewire/admin";
import { SUBSCRIPTION } from "./client-options.ts";

/** Short, because a broker watches only patterns of up to 50 characters. */
export const namespaceOf = (deduplication: boolean): string => `public/${deduplication ? "model-dedup" : "model"}`;

/** Call before the first program. */
export async function createNamespaces(admin: PulsarAdmin): Promise<void> {
  for (const deduplication of [false, true]) {
    const namespace = namespaceOf(deduplication);
    await admin.namespaces.createNamespace(namespace).catch((error: unknown) => {
      if (!(error instanceof PulsarAdminError && error.code === "CONFLICT")) throw error;
    });
    await admin.namespaces.setDeduplicationStatus(namespace, deduplication);
    // A seek needs the acknowledged messages.
    await admin.namespaces.setRetention(namespace, { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
  }
}

/** Whether everything is acknowledged, optionally except for entries that the transaction buffer still hides. */
export async function isBacklogEmpty(admin: PulsarAdmin, topic: string, ignoresHidden: boolean): Promise<boolean> {
  if (topic.startsWith("topic:")) {
    return (await admin.scalableTopics.getStats(topic)).subscriptions[SUBSCRIPTION]?.msgBacklog === 0;
  }
  const { subscriptions } = await admin.topics.getStats(topic, { getPreciseBacklog: true });
  if (subscriptions[SUBSCRIPTION]?.msgBacklog === 0) return true;
  if (!ignoresHidden) return false;
  const { cursors } = await admin.topics.getInternalStats(topic);
  return cursors[SUBSCRIPTION]?.markDeletePosition === (await maxReadPosition(admin, topic));
}

/**
 * Whether Apache Pulsar's cursor waits for a new entry although it could read or replay one. On Failover, that follows a
 * reconnect during a read, also with `activeConsumerFailoverDelayTimeMillis=0`. On Key_Shared, it follows a full
 * receiver queue (apache/pulsar#26236).
 */
export async function isCursorStalled(admin: PulsarAdmin, topic: string): Promise<boolean> {
  const { cursors } = await admin.topics.getInternalStats(topic);
  const cursor = cursors[SUBSCRIPTION];
  if (cursor?.["waitingReadOp"] !== true) return false;
  if (cursor.readPosition.localeCompare(await maxReadPosition(admin, topic), "en", { numeric: true }) <= 0) return true;
  const subscription = (await admin.topics.getStats(topic)).subscriptions[SUBSCRIPTION];
  if (subscription?.type !== "Key_Shared" || subscription["msgInReplay"] === 0) return false;
  // A missing permit or acknowledgement would be the client's fault.
  const { consumers } = subscription;
  return consumers.length > 0 && consumers.every((c) => c.availablePermits > 0 && c.unackedMessages === 0);
}

async function maxReadPosition(admin: PulsarAdmin, topic: string): Promise<string> {
  const path = `/admin/v3/transactions/transactionBufferStats/${topic.replace("persistent://", "")}`;
  return (await admin.request<{ maxReadPosition: string }>("GET", path)).maxReadPosition;
}
