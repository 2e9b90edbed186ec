import { boostHash, javaStringHash, murmur3Hash32, type Schema } from "@pulsewire/protocol";
import type { ProducerMessage } from "./producer-message.ts";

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

export interface RoutingOptions<T> {
  readonly mode: MessageRoutingMode;
  readonly hashingScheme: HashingScheme;
  /** Set if and only if the mode is CustomPartition. */
  readonly router: MessageRouter<T> | undefined;
  /** How long a batching producer stays on a partition. 0 switches on every message. */
  readonly switchIntervalMs: number;
  /** Returns a number in [0, 1) that picks the first or only partition. */
  readonly random: () => number;
  readonly monotonicNow: () => number;
}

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
 */
export function createMessageRouter<T>(options: RoutingOptions<T>, partitions: number): MessageRouter<T> {
  const { mode, router } = options;
  if (mode === "CustomPartition" && router !== undefined) return router;
  const hash = HASHES[options.hashingScheme];
  const keyless =
    mode === "SinglePartition"
      ? always(Math.floor(options.random() * partitions))
      : roundRobin(options, Math.floor(options.random() * partitions));
  return (message, { numPartitions }) => {
    const { key } = message;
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

function always(partition: number): (numPartitions: number) => number {
  return () => partition;
}

/** Switches partition on every message, or on an interval so that batches can fill up. */
function roundRobin(
  { switchIntervalMs, monotonicNow }: Pick<RoutingOptions<unknown>, "switchIntervalMs" | "monotonicNow">,
  start: number,
): (numPartitions: number) => number {
  if (switchIntervalMs === 0) {
    let next = start;
    return (numPartitions) => {
      const partition = next % numPartitions;
      next = partition + 1;
      return partition;
    };
  }
  const startedAtMs = monotonicNow();
  return (numPartitions) => (Math.floor((monotonicNow() - startedAtMs) / switchIntervalMs) + start) % numPartitions;
}
