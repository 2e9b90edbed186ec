import type { PulsarClient } from "@pulsewire/client";
import type { ReaderStart } from "@pulsewire/messages";

/**
 * Finds each partition's first message published at or after `from` (epoch milliseconds). Falls back to the last
 * message.
 */
export async function findStarts(client: PulsarClient, topic: string, from: number): Promise<readonly ReaderStart[]> {
  const partitions = await client.getPartitionsForTopic(topic);
  return Promise.all(partitions.map((partition) => findStart(client, partition, from)));
}

async function findStart(client: PulsarClient, topic: string, startTimestamp: number): Promise<ReaderStart> {
  await using reader = await client.createReader({ topic, startTimestamp, receiverQueueSize: 1 });
  const id = (await reader.hasMessageAvailable())
    ? (await reader.readNext({ timeoutMs: 5000 })).messageId
    : await reader.getLastMessageId();
  return { topic, startMessageId: id.entryId < 0n ? "earliest" : id.toBase64() };
}
