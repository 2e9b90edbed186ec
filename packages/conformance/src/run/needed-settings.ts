import { featureSettings } from "@pulsewire/apache-pulsar";
import type { BrokerName } from "../broker/broker-adapter.ts";
import { sharedSettings } from "./profiles.ts";

/** The tests that need the shared broker's usual value of a setting, by the start of `"<group title> > <test title>"`. */
const testsBySetting: Readonly<Record<string, readonly string[]>> = {
  transactionCoordinatorEnabled: [
    "a transaction",
    "transactional ",
    "a WebSocket reader through the gateway > gets the messages that an open transaction hid",
    "protocol: transactions >",
    "a message that two consumers acknowledge in transactions >",
    "a conflict in an acknowledged list >",
    "the admin client > omits aborted and uncommitted messages",
    "closing > lets a running listener send, acknowledge and commit",
    "chunked messages > do not expire behind an open transaction",
    "compressed messages > over the consumer's limit survive a cumulative acknowledgement, transaction true",
    "printing > prints a client and what it creates",
    "admin REST: routes > inspects and aborts transactions",
    "pulsewire dead-letters finds dead letters > before entries that are never delivered",
    "protocol: rejected sends > takes the transaction id from the command",
  ],
  webSocketServiceEnabled: [
    "a WebSocket consumer >",
    "a WebSocket producer >",
    "a WebSocket reader >",
    "a WebSocket publish >",
    "a WebSocket client behind a reverse proxy >",
    "a dead letter topic > causes one warning per client",
    "a WebSocket session that is cut repeatedly >",
    "an encrypted message over WebSocket >",
    "the broker's built-in WebSocket service >",
    "the examples in Pulsar's documentation >",
  ],
  acknowledgmentAtBatchIndexLevelEnabled: [
    "acknowledgement > redelivers only the unacknowledged messages of a batch",
    "acknowledgement > applies a cumulative acknowledgement in the middle of a batch",
    "acknowledgement > flushes pending acknowledgements on close",
    "acknowledgement > accepts a deserialized message id",
    "the admin client's topic methods > create and move a subscription to a message inside a batch",
    "a WebSocket session with a maximum age > delivers each message once to a consumer that acknowledges in time",
    "transactional acknowledgements > apply to individual messages in a batch: Exclusive",
    "transactional acknowledgements > can be cumulative, even in the middle of a batch",
    "transactional consume-transform-produce >",
    "a transactional Nest handler > does not time out while it waits for resume()",
    "pulsewire dead-letters in batches > leaves out the acknowledged and the replayed part",
    "protocol: acknowledgement > redelivers a partly acknowledged batch",
    "protocol: acknowledgement > applies a cumulative ack inside a batch",
    "a gateway > keeps partial batch acknowledgements",
    "protocol: acknowledgement > merges ack sets",
    "protocol: acknowledgement > acknowledges a batch once all its messages are acknowledged",
    "protocol: acknowledgement > uses signed ack set words",
    "protocol: redelivery > includes the ack set of a partly acknowledged batch",
    "protocol: seek > delivers the whole entry with the requested ack set",
    "pulsar-client: Consumer > persists partial batch acknowledgements",
  ],
  exposingBrokerEntryMetadataToClientEnabled: [
    "protocol: broker entry metadata > includes the broker timestamp",
    "protocol: broker entry metadata > counts messages",
  ],
  brokerEntryMetadataInterceptors: ["protocol: seek > seeks by broker timestamp"],
  brokerDeleteInactiveTopicsEnabled: ["admin REST: routes > sets, reads and removes topic policies"],
};

/** Returns why a test cannot pass in this run, if `PULSEWIRE_PROFILE` changes a setting that it needs. */
export function whySkippedOnProfile(broker: BrokerName, group: string, behaviour: string): string | undefined {
  const settings = sharedSettings();
  const title = `${group} > ${behaviour}`;
  for (const [setting, tests] of Object.entries(testsBySetting)) {
    const needed = featureSettings[setting];
    if ((settings?.[setting] ?? needed) === needed) continue;
    // The embedded broker always serves WebSockets.
    if (broker === "embedded" && setting === "webSocketServiceEnabled") continue;
    if (tests.some((start) => title.startsWith(start))) return `needs ${setting}=${needed}`;
  }
  return undefined;
}
