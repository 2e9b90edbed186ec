import type { ProducerMessage } from "@pulsewire/client";
import { keyOrderOptions } from "@pulsewire/client/internal";
import type { ProducerSettings } from "../producers.ts";

/** Marks a message that the default batching keeps out of batches. Other batching ignores it. */
export const UNBATCHED: unique symbol = Symbol("unbatched");

export type MarkedMessage = ProducerMessage<unknown> & { [UNBATCHED]?: boolean };

export function hasBatchOption(settings: ProducerSettings): boolean {
  return Object.entries(settings).some(([name, value]) => name.startsWith("batch") && value !== undefined);
}

/** Returns the batching and routing options to add to one producer's settings. */
export function defaultBatching(topic: string, settings: ProducerSettings): ProducerSettings {
  if (hasBatchOption(settings)) return keyOrderOptions({ ...settings, topic });
  return {
    // A batch goes to a single consumer, so a large one would keep one instance busy and the others idle. 16 is a
    // handler's default concurrency.
    batchingMaxMessages: 16,
    batchingMaxPublishDelayMs: 0,
    ...keyOrderOptions({ ...settings, topic }, (message: MarkedMessage) => message[UNBATCHED] === true),
  };
}
