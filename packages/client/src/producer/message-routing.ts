import { boostHash, javaStringHash, murmur3Hash32, type Schema } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import type { ProducerMessage } from "../producer-message.ts";
import type { ProducerSettings, ResolvedProducerOptions } from "./producer-options.ts";

/** How messages without a key are spread over the partitions of a topic. */
export type MessageRoutingMode = "RoundRobinPartition" | "SinglePartition" | "CustomPartition";

/** The hash function that maps a key to a partition. */
export type HashingScheme = "JavaStringHash" | "Murmur3_32Hash" | "BoostHash";

/** Topic information passed to a message router. */
export interface TopicMetadata {
  /** The current number of partitions. It may increase between calls. */
  readonly numPartitions: number;
}

/** Returns a message's zero-based partition. Runs on every `send()`, even with a key: keep it fast. */
export type MessageRouter<T> = (message: ProducerMessage<T>, topic: TopicMetadata) => number;

const HASHES: Readonly<Record<HashingScheme, (key: string) => number>> = {
  JavaStringHash: javaStringHash,
  Murmur3_32Hash: murmur3Hash32,
  BoostHash: boostHash,
};

/**
 * Creates the router for a mode. Except with CustomPartition, keyed messages are routed by hash. Binary keys are hashed
 * as base64 to match the Java client.
 *
 * @param partitions the initial partition count
 * @param isDisconnected whether round-robin routing should pass a partition over
 */
export function createMessageRouter<T>(
  options: ResolvedProducerOptions<T>,
  { clock, random }: Pick<ClientContext, "clock" | "random">,
  partitions: number,
  isDisconnected: (partition: number) => boolean = () => false,
): MessageRouter<T> {
  if (options.messageRouter !== undefined) return options.messageRouter;
  const hash = HASHES[options.hashingScheme];
  const start = Math.floor(random() * partitions);
  const keyless =
    options.messageRoutingMode === "SinglePartition"
      ? () => start
      : skipping(roundRobin(options, clock, start), isDisconnected);
  return (message, { numPartitions }) => {
    const key = message.key ?? (options.routesByOrderingKey ? message.orderingKey : undefined);
    if (typeof key === "string") return hash(key) % numPartitions;
    if (key instanceof Uint8Array) return hash(Buffer.from(key).toString("base64")) % numPartitions;
    return keyless(numPartitions);
  };
}

/** Sets the key if the schema derives it from the value. Errors are left for `send()` to report. */
export function withKey<T, S>(message: ProducerMessage<T>, schema: Schema<S>): ProducerMessage<unknown> {
  const own: Schema<unknown> = (message.schema ?? schema) as Schema<unknown>;
  if (own.split === undefined || message.value === null) return message;
  try {
    return { ...message, key: own.split(message.value).key ?? undefined };
  } catch {
    return message;
  }
}

type KeylessRouter = (numPartitions: number) => number;

/** Takes the next connected partition instead, if there is one. A message without a key has no order to keep. */
function skipping(route: KeylessRouter, isDisconnected: (partition: number) => boolean): KeylessRouter {
  return (numPartitions) => {
    const first = route(numPartitions);
    for (let offset = 0; offset < numPartitions; offset++) {
      const partition = (first + offset) % numPartitions;
      if (!isDisconnected(partition)) return partition;
    }
    return first;
  };
}

/** Switches partition on every message, or on an interval so that batches can fill up. */
function roundRobin(options: ProducerSettings, clock: Clock, start: number): KeylessRouter {
  if (!options.batchingEnabled || options.batchingMaxPublishDelayMs === 0) {
    let next = start;
    return (numPartitions) => {
      const partition = next % numPartitions;
      next = partition + 1;
      return partition;
    };
  }
  const intervalMs = options.batchingMaxPublishDelayMs * options.batchingPartitionSwitchFrequencyByPublishDelay;
  const startedAtMs = clock.monotonicNow();
  return (numPartitions) => (Math.floor((clock.monotonicNow() - startedAtMs) / intervalMs) + start) % numPartitions;
}
