import { MessageId, type PulsarClient } from "@pulsewire/client";
import type { ReaderStart } from "@pulsewire/messages";

/** Finds where to start reading each partition to get all messages published since `from` (epoch milliseconds). */
export async function findStarts(client: PulsarClient, topic: string, from: number): Promise<readonly ReaderStart[]> {
  const partitions = await client.getPartitionsForTopic(topic);
  return Promise.all(partitions.map((partition) => findStart(client, partition, from)));
}

async function findStart(client: PulsarClient, topic: string, startTimestamp: number): Promise<ReaderStart> {
  // The page starts at the first message that can be read.
  await using reader = await client.createReader({ topic, startTimestamp, receiverQueueSize: 1, skipListener() {} });
  // Fetched first, so that a message published during the check below is not skipped.
  const last = await reader.getLastMessageId();
  if (await reader.hasMessageAvailable()) {
    const { ledgerId, entryId } = (await reader.readNext({ timeoutMs: 5000 })).messageId;
    // WebSocket readers start after the given id, so step back one entry. Entry -1 is the start of a ledger.
    return { topic, startMessageId: MessageId.of({ ledgerId, entryId: entryId - 1n }).toBase64() };
  }
  return { topic, startMessageId: last.entryId < 0n ? "earliest" : last.toBase64() };
}
