import type { SessionNames } from "@pulsewire/protocol/internal";
import { parentTopicOf, partitionOf } from "@pulsewire/protocol/internal";
import type { GatewayClient } from "../clients/gateway-client.ts";
import { RefusedError } from "../upgrade/refusal.ts";

/**
 * Rejects a session that names a partition which its topic does not have. A broker may create such a name as a topic
 * of its own, so one allowed topic would let callers create any number of others.
 */
export async function requireExistingPartitions(
  { topics, deadLetterTopic }: SessionNames,
  client: GatewayClient,
  signal: AbortSignal,
): Promise<void> {
  const partitions = [...topics, deadLetterTopic ?? ""].filter((name) => partitionOf(name) >= 0);
  for (const topic of new Set(partitions.map(parentTopicOf))) {
    if (client.getPartitionsForTopic === undefined) {
      const reason = "allowTopics allows a partition only if the gateway's client has getPartitionsForTopic()";
      throw new RefusedError({ status: 403, reason });
    }
    const existing = new Set((await client.getPartitionsForTopic(topic, { signal })).map(partitionOf));
    if (partitions.some((name) => parentTopicOf(name) === topic && !existing.has(partitionOf(name)))) {
      throw new RefusedError({ status: 404, reason: "the topic has no such partition" });
    }
  }
}
