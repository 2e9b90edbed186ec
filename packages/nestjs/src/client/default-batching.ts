import type { ProducerMessage } from "@pulsewire/client";
import type { ProducerSettings } from "../producers.ts";

/** Marks a message that the default batching keeps out of batches. Other batching ignores it. */
export const UNBATCHED: unique symbol = Symbol("unbatched");

export type MarkedMessage = ProducerMessage<unknown> & { [UNBATCHED]?: boolean };

/** Returns the batching options for one producer. */
export function defaultBatching(): ProducerSettings {
  let batch = 0;
  let wasUnbatched = false;
  return {
    // A batch goes to a single consumer, so a large one would keep one instance busy and the others idle. 16 is a
    // handler's default concurrency.
    batchingMaxMessages: 16,
    batchingMaxPublishDelayMs: 0,
    // Only consecutive messages share a name, which keeps their order.
    batcher: ({ [UNBATCHED]: isUnbatched = false }: MarkedMessage) => {
      if (isUnbatched || wasUnbatched) batch += 1;
      wasUnbatched = isUnbatched;
      return String(batch);
    },
  };
}
