import { type Standalone, startStandalone } from "@pulsewire/apache-pulsar";

/** Starts the broker that all clients are measured against. */
export async function startBroker(): Promise<Standalone> {
  return await startStandalone({
    heapMb: 1024,
    directMemoryMb: 1024,
    config: {
      // The default of 10 gives every client an end-to-end latency of 10 ms.
      managedLedgerNewEntriesCheckDelayInMillis: 0,
      journalSyncData: false,
      // Unlimited retention lets every client consume the same messages.
      defaultRetentionTimeInMinutes: -1,
      defaultRetentionSizeInMB: -1,
      backlogQuotaDefaultLimitGB: -1,
      brokerDeduplicationEnabled: false,
      // A topic definition derives another schema than the Java client, which fills the topic.
      schemaCompatibilityStrategy: "ALWAYS_COMPATIBLE",
      // Frees the storage of deleted topics within seconds, so that a run fits on a RAM disk.
      gcWaitTime: 500,
      flushInterval: 1000,
      logSizeLimit: 128 * 1024 * 1024,
      journalMaxSizeMB: 128,
      journalMaxBackups: 0,
      // These write to system topics for every run, which would keep its log files alive.
      transactionCoordinatorEnabled: false,
      topicLevelPoliciesEnabled: false,
    },
    onProgress: (line) => console.error(line),
  });
}
