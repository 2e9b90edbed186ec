import { type Measurement, type ReaderStart, telemetryTopic } from "@pulsewire/messages";
import type { PulsarWebSocketClient, Reader } from "@pulsewire/websocket";
import { readValue } from "./read-value.ts";

/**
 * Reads measurements from a start time and follows the topic until the signal aborts. Resolves once reading starts.
 *
 * Uses one reader per partition, so each can resume from its position after a reconnect.
 *
 * @param from start time in epoch milliseconds
 */
export async function readTelemetry(
  client: PulsarWebSocketClient,
  from: number,
  onMeasurement: (measurement: Measurement) => void,
  signal: AbortSignal,
): Promise<void> {
  const read = async (reader: Reader<Measurement>): Promise<void> => {
    for await (const message of reader.messages({ signal })) {
      const value = readValue(message);
      if (value !== undefined) onMeasurement(value);
    }
    await reader.close();
  };
  try {
    const starts = await findStarts(from, signal);
    const begin = async ({ topic, startMessageId }: ReaderStart): Promise<void> => {
      // Start reading now, so that an abort closes this reader even if others are still connecting.
      void read(await client.createReader({ topic: telemetryTopic.named(topic), startMessageId }, { signal }));
    };
    await Promise.all(starts.map(begin));
  } catch (error) {
    if (!signal.aborted) throw error;
  }
}

/** Fetches start positions from the gateway, retrying while the broker is down. */
async function findStarts(from: number, signal: AbortSignal): Promise<readonly ReaderStart[]> {
  for (;;) {
    signal.throwIfAborted();
    const response = await fetch(`/api/telemetry/starts?from=${from}`, { signal }).catch(() => undefined);
    if (response?.ok) return (await response.json()) as readonly ReaderStart[];
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}
