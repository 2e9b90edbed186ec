// Runs in a worker thread. The name is unusual because a bundle looks for this file in the application's directory.
import { parentPort } from "node:worker_threads";
import { compressionRegistry, decompressPayload } from "@pulsewire/protocol";
import type { CompressionJob } from "./off-thread.ts";

async function run({ type, input, level, uncompressedSize: size }: CompressionJob): Promise<void> {
  const codec = await compressionRegistry.load(type);
  const output = size === undefined ? codec.compress(input, level) : decompressPayload(codec, input, size, size);
  // A view may share its memory with the codec or with Node's buffer pool.
  const own = output.length === output.buffer.byteLength ? output : new Uint8Array(output);
  parentPort?.postMessage(own, [own.buffer as ArrayBuffer]);
}

parentPort?.on("message", (job: CompressionJob) => {
  run(job).catch(() => parentPort?.postMessage(undefined));
});
