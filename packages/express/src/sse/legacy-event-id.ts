import type { PulsarClient, ReaderOptions } from "@pulsewire/client";
import { PartitionKeys } from "./partition-keys.ts";
import { Positions } from "./positions.ts";

/**
 * Adds the topic to an id that names none, as the first release issued for single-topic streams. A ledger belongs to
 * one partition, so the id is from the topic that has its ledger. Returns the id unchanged if no topic does. So with
 * several topics, the message of an id such as `0.12.0.-1` must still be stored. If the stream cannot resume there, it
 * reports the gap in a comment line, unless the URL has `?positionEvents=true`.
 */
export async function upgradeEventId(
  id: string,
  topics: readonly string[],
  client: PulsarClient,
  limits: Pick<ReaderOptions, "maxDecompressedSizeBytes">,
  signal: AbortSignal,
): Promise<string> {
  if (topics.length === 1 || id.includes("~")) return id;
  for (const topic of topics) {
    const positions = Positions.parse(id, new PartitionKeys([topic]));
    if (!positions.has(topic)) break;
    for (const partition of await client.getPartitionsForTopic(topic, { signal })) {
      const startMessageId = positions.startOf(partition);
      if (startMessageId === "earliest") continue;
      const options = { topic: partition, startMessageId, startMessageIdInclusive: true, receiverQueueSize: 1 };
      const reader = await client.createReader({ ...options, ...limits }, { signal });
      try {
        const first = (await reader.hasMessageAvailable({ signal })) ? await reader.readNext({ signal }) : undefined;
        if (first?.messageId.ledgerId === startMessageId.ledgerId) return positions.toString();
      } finally {
        await reader.close();
      }
    }
  }
  return id;
}
