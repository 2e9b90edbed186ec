import type { Settings } from "@pulsewire/apache-pulsar";
import type { BrokerConfig } from "@pulsewire/broker";

/** Settings whose unit stands in their name: how many milliseconds it has, and what the embedded broker calls them. */
const durations: Readonly<Record<string, readonly [keyof BrokerConfig, number]>> = {
  authenticationRefreshCheckSeconds: ["authenticationRefreshCheckMs", 1000],
  keepAliveIntervalSeconds: ["keepAliveIntervalMs", 1000],
  messageExpiryCheckIntervalInMinutes: ["housekeepingIntervalMs", 60_000],
  managedLedgerMinLedgerRolloverTimeMinutes: ["minLedgerRolloverMs", 60_000],
  backlogQuotaCheckIntervalInSeconds: ["backlogQuotaCheckIntervalMs", 1000],
  brokerDeleteInactiveTopicsFrequencySeconds: ["housekeepingIntervalMs", 1000],
  brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: ["inactiveTopicMaxDurationMs", 1000],
};

/** Other settings that the embedded broker has under another name. */
const renamed: Readonly<Record<string, keyof BrokerConfig>> = {
  maxMessageSize: "maxMessageSizeBytes",
  brokerDeduplicationEnabled: "deduplicationEnabled",
  acknowledgmentAtBatchIndexLevelEnabled: "batchIndexAckEnabled",
  brokerDeleteInactiveTopicsEnabled: "inactiveTopicDeletionEnabled",
  exposingBrokerEntryMetadataToClientEnabled: "exposeBrokerEntryMetadataToClient",
  isSchemaValidationEnforced: "schemaValidationEnforced",
  managedLedgerMaxEntriesPerLedger: "maxEntriesPerLedger",
  brokerMaxConnections: "maxConnections",
};

/** Settings of what the embedded broker does not have. */
const meaningless: ReadonlySet<string> = new Set([
  "metadataStoreSessionTimeoutMillis",
  "delayedDeliveryTickTimeMillis",
]);

/** Settings in Pulsar's words as the embedded broker takes them; it names itself those that it does not know. */
export function toEmbeddedConfig(settings: Settings): Partial<BrokerConfig> {
  const config: Record<string, unknown> = {};
  for (const [setting, value] of Object.entries(settings)) {
    if (meaningless.has(setting)) continue;
    const duration = durations[setting];
    if (duration !== undefined) config[duration[0]] = Number(value) * duration[1];
    else config[renamed[setting] ?? setting] = value;
  }
  return config;
}
