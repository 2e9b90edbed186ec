import { type CompressionCodec, TopicName } from "@pulsewire/protocol";
import type { ClientContext } from "../core/client-context.ts";
import { anySignal } from "../util/any-signal.ts";
import { PartitionProducer, type PartitionProducerOptions } from "./partition-producer.ts";
import type { ResolvedProducerOptions } from "./producer-options.ts";

export interface OpenPartitionsOptions<T> {
  /** The parent producer's options. The topic has no partition suffix. */
  readonly options: ResolvedProducerOptions<T>;
  readonly context: ClientContext;
  readonly codec: CompressionCodec | undefined;
  /** First partition to open. */
  readonly from: number;
  /** Exclusive end of the range. */
  readonly to: number;
  readonly signal: AbortSignal | undefined;
}

/** Creates an unconnected producer for one partition. */
export function createPartition<T>(request: PartitionProducerOptions<T>): PartitionProducer<T> {
  const { options, partitionIndex } = request;
  const topic = TopicName.parse(options.topic).partition(partitionIndex).toString();
  return new PartitionProducer({ ...request, options: { ...options, topic } });
}

/** Connects a producer to each partition in a range. If one fails, closes all and rejects with the first error. */
export async function openPartitions<T>(request: OpenPartitionsOptions<T>): Promise<PartitionProducer<T>[]> {
  const { options, context, codec, from, to } = request;
  const abort = new AbortController();
  const signal = request.signal === undefined ? abort.signal : anySignal(abort.signal, request.signal);
  const producers = Array.from({ length: to - from }, (_, offset) =>
    createPartition({ options, context, codec, partitionIndex: from + offset }),
  );
  let failure: { readonly error: unknown } | undefined;
  const open = async (producer: PartitionProducer<T>): Promise<void> => {
    try {
      await producer.open(signal);
    } catch (error) {
      failure ??= { error };
      abort.abort(error);
    }
  };
  if (options.accessMode === "WaitForExclusive") {
    // Sequential, or two producers could deadlock by each holding a partition that the other needs.
    for (const producer of producers) await open(producer);
  } else {
    await Promise.all(producers.map(open));
  }
  if (failure === undefined) return producers;
  await Promise.allSettled(producers.map((producer) => producer.close({ drain: false })));
  throw failure.error;
}
