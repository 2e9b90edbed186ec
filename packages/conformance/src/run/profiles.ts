import { defaultSettings, type Settings } from "@pulsewire/apache-pulsar";
import type { OwnBrokerOptions } from "../broker/broker-adapter.ts";

/** The brokers that test files share, besides the one with every feature that `onEachBroker` uses. */
export const profiles = {
  defaults: { config: defaultSettings },
  transactions: { config: { ...defaultSettings, transactionCoordinatorEnabled: true } },
  /** Creates topics with partitions, and within seconds deletes the topics and entries that nothing retains. */
  production: {
    config: {
      ...defaultSettings,
      allowAutoTopicCreationType: "partitioned",
      defaultNumPartitions: 3,
      brokerDeleteInactiveTopicsFrequencySeconds: 1,
      brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 3,
      // There is no retention by default, but a broker only deletes closed ledgers.
      managedLedgerMaxEntriesPerLedger: 10,
      managedLedgerMinLedgerRolloverTimeMinutes: 0,
      retentionCheckIntervalInSeconds: 1,
    },
  },
  secured: {
    tls: { authenticate: true },
    authorization: true,
    auth: true,
    users: { admin: "open sesame", otto: "hunter2" },
    // The refresh interval is also the time a client has to answer a challenge.
    config: { authenticationRefreshCheckSeconds: 2, proxyRoles: "proxy" },
  },
  /** The only profile that tests may stop. They take turns. */
  restartable: {},
} as const satisfies Record<string, OwnBrokerOptions>;

export type Profile = keyof typeof profiles;

/** Returns the settings of the profile that `PULSEWIRE_PROFILE` chooses for the broker of `onEachBroker`. */
export function sharedSettings(env: NodeJS.ProcessEnv = process.env): Settings | undefined {
  const value = env["PULSEWIRE_PROFILE"] || undefined;
  if (value === undefined) return undefined;
  if (value === "defaults" || value === "transactions") return profiles[value].config;
  throw new Error(`PULSEWIRE_PROFILE must be defaults or transactions, got "${value}"`);
}
