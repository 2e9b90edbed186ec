import type { MessageBatcher, ProducerMessage } from "@pulsewire/client";
import { batchByKeyInOrder } from "@pulsewire/client/internal";
import type { ProducerSettings } from "../producers.ts";

/** Marks a message that the default batching keeps out of batches. Other batching ignores it. */
export const UNBATCHED: unique symbol = Symbol("unbatched");

export type MarkedMessage = ProducerMessage<unknown> & { [UNBATCHED]?: boolean };

/** Whether the application decides which messages share a batch. */
export function hasOwnGrouping({ batcher, batchingType }: ProducerSettings): boolean {
  return batcher !== undefined || batchingType !== undefined;
}

/** Returns the batching options to add to one producer's settings. */
export function defaultBatching(settings: ProducerSettings): ProducerSettings {
  if (hasOwnGrouping(settings) || settings.batchingEnabled === false) return {};
  // A batcher does not see a key that the schema derives from the value.
  const hasHiddenKey = ({ schema = settings.schema }: MarkedMessage): boolean => schema?.split !== undefined;
  if (Object.entries(settings).some(([name, value]) => name.startsWith("batch") && value !== undefined)) {
    return { batcher: batchByKeyUnless(hasHiddenKey) };
  }
  return {
    // A batch goes to a single consumer, so a large one would keep one instance busy and the others idle. 16 is a
    // handler's default concurrency.
    batchingMaxMessages: 16,
    batchingMaxPublishDelayMs: 0,
    batcher: batchByKeyUnless((message) => message[UNBATCHED] === true || hasHiddenKey(message)),
  };
}

/** Key_Shared routes a whole batch by its first key. Only consecutive messages share a name, which keeps their order. */
function batchByKeyUnless(isAlone: (message: MarkedMessage) => boolean): MessageBatcher<unknown> {
  const runOf = batchByKeyInOrder();
  let batch = 0;
  let previous: string | undefined;
  return (message) => {
    const run = isAlone(message) ? undefined : runOf(message);
    if (run === undefined || run !== previous) batch += 1;
    previous = run;
    return String(batch);
  };
}
