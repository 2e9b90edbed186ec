import { hostname } from "node:os";
import { PulsarClient } from "@pulsewire/client";
import { telemetryTopic } from "@pulsewire/messages";

/** Counts the agent's distinct measurements in the topic, ignoring duplicates resent after a reconnect. */
export async function countMeasurements(serviceUrl: string): Promise<number> {
  await using client = new PulsarClient({ serviceUrl });
  const reader = await client.createReader({ topic: telemetryTopic, startMessageId: "earliest" });
  const seen = new Set<string>();
  while (await reader.hasMessageAvailable()) {
    const message = await reader.readNext();
    // Skips the messages that tests published, including invalid ones.
    if (message.key?.startsWith(`${hostname()}/`)) seen.add(`${message.value?.metric} ${message.value?.at}`);
  }
  return seen.size;
}
