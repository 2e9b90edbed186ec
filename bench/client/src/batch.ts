import { Schema } from "@pulsewire/client";
import { BatchWriter, type CompressionCodec, compressionRegistry } from "@pulsewire/protocol";
import { schemaOf, toValue } from "./formats.ts";
import type { Job } from "./job.ts";
import { readSamples } from "./samples.ts";

export interface Batch {
  readonly count: number;
  readonly plainBytes: number;
  readonly compressed: Uint8Array;
  readonly codec: CompressionCodec;
}

/** Packs a job's first samples into a batch of the size that Pulsewire would choose. */
export async function packBatch(job: Job): Promise<Batch> {
  const schema = schemaOf(job.format, Schema);
  await schema.load?.();
  const most = job.kind === "await" ? job.openSends : Math.min(1000, Math.ceil(job.openSends / 8));
  // Keys rarely repeat, so a batch of one key has one message.
  const sharesEntries = job.batched && !job.keyBasedBatching;
  const batch = new BatchWriter();
  let count = 0;
  for (const sample of readSamples(job.samplesFile).slice(0, sharesEntries ? most : 1)) {
    if (batch.bytes().length >= 131_072) break;
    const properties = Object.entries(sample.properties ?? {}).map(([key, value]) => ({ key, value }));
    const metadata = { sequenceId: count++, partitionKey: sample.key, properties };
    batch.add(metadata, schema.encode(toValue(sample, job.format)));
  }
  const codec = await compressionRegistry.load(job.compression);
  return { count, plainBytes: batch.bytes().length, compressed: codec.compress(batch.bytes()), codec };
}
