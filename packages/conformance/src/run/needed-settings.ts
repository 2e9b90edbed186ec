import type { BrokerName } from "../broker/broker-adapter.ts";
import { sharedSettings } from "./profiles.ts";

/** The tests that need a setting to be on, by the start of `"<group title> > <test title>"`. */
const testsBySetting: Readonly<Record<string, readonly string[]>> = {
  transactionCoordinatorEnabled: [
    "a transaction",
    "transactional ",
    "protocol: transactions >",
    "a message that two consumers acknowledge in transactions >",
    "a conflict in an acknowledged list >",
  ],
  webSocketServiceEnabled: [
    "a WebSocket consumer >",
    "a WebSocket producer >",
    "a WebSocket reader >",
    "a WebSocket session that is cut repeatedly >",
    "an encrypted message over WebSocket >",
    "the broker's built-in WebSocket service >",
    "the examples in Pulsar's documentation >",
  ],
  acknowledgmentAtBatchIndexLevelEnabled: [],
  exposingBrokerEntryMetadataToClientEnabled: [],
};

/** Returns why a test cannot pass in this run, if `PULSEWIRE_PROFILE` turns off a feature that it needs. */
export function whySkippedOnProfile(broker: BrokerName, group: string, behaviour: string): string | undefined {
  const settings = sharedSettings();
  const title = `${group} > ${behaviour}`;
  for (const [setting, tests] of Object.entries(testsBySetting)) {
    // The embedded broker always serves WebSockets.
    if (settings?.[setting] !== false || (broker === "embedded" && setting === "webSocketServiceEnabled")) continue;
    if (tests.some((start) => title.startsWith(start))) return `needs ${setting}`;
  }
  return undefined;
}
