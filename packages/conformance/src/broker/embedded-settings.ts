import type { Settings } from "@pulsewire/apache-pulsar";
import type { BrokerConfig } from "@pulsewire/broker";

/** Durations: the embedded broker's name for each, and the milliseconds per unit. */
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

/** Settings that are applied to Apache Pulsar only. */
const apacheOnly: ReadonlySet<string> = new Set([
  "metadataStoreSessionTimeoutMillis",
  "delayedDeliveryTickTimeMillis",
  "retentionCheckIntervalInSeconds",
  "webSocketServiceEnabled",
]);

/** Translates Apache Pulsar's settings. The embedded broker rejects any that it does not know. */
export function toEmbeddedConfig(settings: Settings): Partial<BrokerConfig> {
  const config: Record<string, unknown> = {};
  for (const [setting, value] of Object.entries(settings)) {
    if (apacheOnly.has(setting)) continue;
    const duration = durations[setting];
    if (duration !== undefined) config[duration[0]] = Number(value) * duration[1];
    else if (setting === "brokerEntryMetadataInterceptors") config["brokerEntryMetadataEnabled"] = value !== "";
    else config[renamed[setting] ?? setting] = value;
  }
  return config;
}
