import { InvalidMessageError } from "../errors.ts";
import { BatchContainer, type Batcher, type BatchLimits } from "./batch-container.ts";
import { KeyBasedBatches, keySharedKeyOf } from "./key-based-batches.ts";
import type { ProducerMessage } from "./producer-message.ts";
import type { ResolvedProducerOptions } from "./producer-options.ts";

/** Returns a message's batch key. Only messages with equal keys share a batch. Runs on every `send()`: keep it fast. */
export type MessageBatcher<T> = (message: ProducerMessage<T>) => string;

export function createBatcher<T>(
  { batchingType, batcher }: Pick<ResolvedProducerOptions<T>, "batchingType" | "batcher">,
  limits: BatchLimits,
): Batcher {
  if (batcher !== undefined) return new KeyBasedBatches(limits, ({ batchName }) => batchName);
  return batchingType === "KeyBased" ? new KeyBasedBatches(limits, keySharedKeyOf) : new BatchContainer(limits);
}

/** @throws InvalidMessageError if the batcher throws or does not return a string */
export function batchNameOf<T>(batcher: MessageBatcher<T>, message: ProducerMessage<T>): string {
  let name: unknown;
  try {
    name = batcher(message);
  } catch (cause) {
    throw new InvalidMessageError("the batcher failed", { cause });
  }
  if (typeof name === "string") return name;
  throw new InvalidMessageError(`the batcher must return a string, got ${name === null ? "null" : typeof name}`);
}
