import { join } from "node:path";
import { Worker } from "node:worker_threads";
import { type CompressionCodec, type CompressionType, isBuiltInCodec } from "@pulsewire/protocol";
import { clearTimeout, setTimeout } from "@pulsewire/protocol/internal";
import { nextTurn } from "../util/sleep.ts";
import { directory } from "./directory.cjs";

/** Below this size, even ZLIB blocks the event loop for less than 50 ms. */
export const LARGE_PAYLOAD_BYTES: number = 4 * 1024 * 1024;

/** Starting a worker takes longer than most jobs, but an idle one holds on to its memory. */
const IDLE_MS = 2000;

export interface CompressionJob {
  readonly type: CompressionType;
  readonly input: Uint8Array;
  readonly level?: number | undefined;
  /** Set to decompress. */
  readonly uncompressedSize?: number;
}

let worker: Worker | undefined;
let idleTimer: ReturnType<typeof setTimeout> | undefined;
let lastJob: Promise<unknown> = Promise.resolve();

/**
 * Runs a codec in a worker thread that the whole process shares. The input must not change in the meantime.
 *
 * @returns undefined for a custom codec, for corrupt input, or if the worker cannot run, as in a bundle. The caller then
 * runs the codec itself, which also produces the right error.
 */
export function runOffThread(
  codec: CompressionCodec,
  job: Omit<CompressionJob, "type">,
): Promise<Uint8Array | undefined> {
  if (!isBuiltInCodec(codec)) return Promise.resolve(undefined);
  const result = lastJob.then(() => run({ ...job, type: codec.type })).catch(() => undefined);
  lastJob = result.then(() => {});
  return result;
}

async function run(job: CompressionJob): Promise<Uint8Array | undefined> {
  clearTimeout(idleTimer);
  // Copied instead of transferred, because the caller still needs it if the worker fails.
  const input = await copyInSlices(job.input);
  worker ??= startWorker();
  const current = worker;
  const output = await new Promise<Uint8Array | undefined>((resolve) => {
    const finish = (output?: Uint8Array): void => {
      current.off("message", finish).off("exit", onExit);
      resolve(output);
    };
    const onExit = (): void => finish();
    current.on("message", finish).on("exit", onExit).ref();
    current.postMessage({ ...job, input }, [input.buffer]);
  });
  current.unref();
  idleTimer = setTimeout(() => {
    worker = undefined;
    void current.terminate();
  }, IDLE_MS).unref();
  return output;
}

function startWorker(): Worker {
  // The application's options may preload instrumentation, or be invalid for a worker.
  const started = new Worker(join(directory(), "pulsewire-worker.js"), { execArgv: [] });
  // An error is followed by the exit event.
  started.on("error", () => {});
  started.on("exit", () => {
    if (worker === started) worker = undefined;
  });
  return started;
}

async function copyInSlices(bytes: Uint8Array): Promise<Uint8Array<ArrayBuffer>> {
  const copy = new Uint8Array(bytes.length);
  for (let at = 0; at < bytes.length; at += LARGE_PAYLOAD_BYTES) {
    await nextTurn();
    copy.set(bytes.subarray(at, at + LARGE_PAYLOAD_BYTES), at);
  }
  return copy;
}
