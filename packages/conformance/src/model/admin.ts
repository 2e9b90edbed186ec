import type { AdminClient } from "@pulsewire/apache-pulsar";
import { SUBSCRIPTION } from "./client-options.ts";

type BySubscription<T> = { readonly [SUBSCRIPTION]: T };

export const namespaceOf = (deduplication: boolean): string =>
  `public/model-${deduplication ? "deduplicated" : "plain"}`;

/** Call once per broker, before the first program. */
export async function createNamespaces(admin: AdminClient): Promise<void> {
  for (const deduplication of [false, true]) {
    const namespace = namespaceOf(deduplication);
    await admin.createNamespace(namespace);
    await admin.setNamespacePolicy(namespace, "deduplication", deduplication);
    // A seek needs the acknowledged messages.
    await admin.setNamespacePolicy(namespace, "retention", { retentionTimeInMinutes: -1, retentionSizeInMB: -1 });
  }
}

/** Whether everything is acknowledged, optionally except for entries that the transaction buffer still hides. */
export async function isBacklogEmpty(admin: AdminClient, topic: string, ignoresHidden: boolean): Promise<boolean> {
  const name = topic.replace("persistent://", "");
  const stats = await admin.request("GET", `/admin/v2/persistent/${name}/stats?getPreciseBacklog=true`);
  if ((stats as { subscriptions: BySubscription<{ msgBacklog: number }> }).subscriptions[SUBSCRIPTION].msgBacklog === 0)
    return true;
  if (!ignoresHidden) return false;
  const { cursors } = await admin.topicInternalStats(topic);
  const { markDeletePosition } = (cursors as BySubscription<{ markDeletePosition: string }>)[SUBSCRIPTION];
  return markDeletePosition === (await maxReadPosition(admin, topic));
}

/** Whether Apache Pulsar's cursor waits for a new entry although it could read one. */
export async function isCursorStalled(admin: AdminClient, topic: string): Promise<boolean> {
  const { cursors } = await admin.topicInternalStats(topic);
  const cursor = (cursors as BySubscription<{ readPosition: string; waitingReadOp: boolean }>)[SUBSCRIPTION];
  if (!cursor.waitingReadOp) return false;
  return cursor.readPosition.localeCompare(await maxReadPosition(admin, topic), "en", { numeric: true }) <= 0;
}

async function maxReadPosition(admin: AdminClient, topic: string): Promise<string> {
  const path = `/admin/v3/transactions/transactionBufferStats/${topic.replace("persistent://", "")}`;
  return ((await admin.request("GET", path)) as { maxReadPosition: string }).maxReadPosition;
}
