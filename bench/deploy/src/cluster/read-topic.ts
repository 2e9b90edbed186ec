import { type Message, PulsarClient, TokenAuthentication } from "@pulsewire/client";
import type { Update } from "../services/contract.ts";
import type { Brokers } from "./brokers.ts";

export interface StoredUpdate extends Update {
  /** Why the message was retried or dead-lettered. */
  readonly reason: string | undefined;
}

/** Returns the messages of a retry or dead letter topic, which it reads with the role `auditor`. */
export async function readTopic({ cluster }: Brokers, topic: string): Promise<StoredUpdate[]> {
  const authentication = new TokenAuthentication(cluster.token("auditor"));
  await using client = new PulsarClient({ serviceUrl: cluster.serviceUrl, authentication });
  const reader = await client.createReader({ topic, startMessageId: "earliest" });
  const messages: Message<Uint8Array>[] = [];
  while (await reader.hasMessageAvailable()) messages.push(await reader.readNext());
  return messages.map(({ value, properties }) => ({
    ...(JSON.parse(Buffer.from(value ?? []).toString()) as Update),
    reason: properties["pw-reason"],
  }));
}
