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

/** Counts unacknowledged entries. With `mayEndInMarker`, a last entry that the broker has not read is left out. */
export async function countBacklog(admin: AdminClient, topic: string, mayEndInMarker: boolean): Promise<number> {
  const stats = await admin.request("GET", `/admin/v2/${topic.replace("://", "/")}/stats?getPreciseBacklog=true`);
  const { msgBacklog } = (stats as { subscriptions: BySubscription<{ msgBacklog: number }> }).subscriptions[
    SUBSCRIPTION
  ];
  if (msgBacklog !== 1 || !mayEndInMarker) return msgBacklog;
  const { cursors, lastConfirmedEntry } = await admin.topicInternalStats(topic);
  return (cursors as BySubscription<{ readPosition: string }>)[SUBSCRIPTION].readPosition === lastConfirmedEntry
    ? 0
    : 1;
}
