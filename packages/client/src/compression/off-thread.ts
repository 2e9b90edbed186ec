import type { CompressionCodec } from "@pulsewire/protocol";
import { isBuiltInCodec, untilAborted } from "@pulsewire/protocol/internal";
import { Limiter } from "../util/limiter.ts";
import { nextTurn } from "../util/sleep.ts";
import type { CompressionJob } from "./job.ts";
import { isWorkerAvailable, postToWorker } from "./worker-thread.ts";

/** How the process handles large payloads. Only tests change this. */
export const largePayloads: {
  /** Below this size, even ZLIB blocks the event loop for less than 50 ms. */
  minBytes: number;
  /** How much to encode before the event loop runs again. Plain copies take four times as much. */
  bytesPerTurn: number;
  postToWorker: typeof postToWorker;
} = { minBytes: 4 * 1024 * 1024, bytesPerTurn: 1024 * 1024, postToWorker };

export type OffThreadJob = Pick<CompressionJob, "level" | "uncompressedSize" | "maxSize"> & {
  readonly input: Uint8Array;
};

const running = new Limiter(1);
let lastId = 0;

/** Counts the jobs that are queued or running. */
export function unfinishedCompressionJobs(): number {
  return running.used + running.waiting;
}

/**
 * Runs a codec in a worker thread that the whole process shares. The input must not change in the meantime. An abort
 * cancels the job, and rejects with the signal's reason.
 *
 * @returns undefined for a custom codec, for corrupt input, or if the worker dies or cannot run, as in a bundle. The
 * caller then runs the codec itself, which also produces the right error.
 */
export async function runOffThread(
  codec: CompressionCodec,
  job: OffThreadJob,
  signal?: AbortSignal,
): Promise<Uint8Array | undefined> {
  if (!isBuiltInCodec(codec)) return undefined;
  await running.acquire(1, signal);
  let release: (() => void) | undefined;
  let output: Uint8Array | undefined;
  try {
    if (largePayloads.postToWorker !== postToWorker || isWorkerAvailable()) {
      // Copied instead of transferred, because the caller still needs it if the worker fails.
      const input = await copyInSlices(job.input, signal);
      const id = ++lastId;
      const post = (resolve: (output: Uint8Array | undefined) => void): void => {
        release = largePayloads.postToWorker({ ...job, id, type: codec.type, input }, (result) => {
          if (result.id === id) resolve(result.output);
        });
      };
      output = await untilAborted(signal, () => new Promise(post));
    }
  } catch {
    // Either aborted, or the worker could not be created.
  }
  release?.();
  running.release(1);
  signal?.throwIfAborted();
  return output;
}

async function copyInSlices(bytes: Uint8Array, signal: AbortSignal | undefined): Promise<Uint8Array<ArrayBuffer>> {
  const copy = new Uint8Array(bytes.length);
  const sliceBytes = 4 * largePayloads.bytesPerTurn;
  for (let at = 0; at < copy.length; at += sliceBytes) {
    await nextTurn();
    signal?.throwIfAborted();
    copy.set(bytes.subarray(at, at + sliceBytes), at);
  }
  return copy;
}
