import type { PulsarClient } from "@pulsewire/client";

/**
 * Makes the broker retain new messages on a topic. Without a subscription or a retention policy, Apache Pulsar
 * periodically deletes full or closed ledgers, even before a reader has read them. An unload closes the current ledger.
 */
export async function keepMessages(client: PulsarClient, topic: string): Promise<void> {
  const keeper = await client.subscribe({ topic, subscription: "keeper" });
  await keeper.close();
}
