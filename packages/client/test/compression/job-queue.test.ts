// @module-tag quick
import { inflateSync } from "node:zlib";
import { compressionRegistry } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { runOffThread, unfinishedCompressionJobs } from "../../src/compression/off-thread.ts";
import { FakeWorker } from "./fake-worker.ts";

const codec = await compressionRegistry.load("ZLIB");

it("cancels queued and running jobs, and ignores a late result", async () => {
  const worker = new FakeWorker();
  const abort = new AbortController();
  const cancelled = ["a", "b"].map((text) => runOffThread(codec, { input: Buffer.from(text) }, abort.signal));
  const kept = runOffThread(codec, { input: Buffer.from("c") });
  await worker.untilPosted(1);
  expect(unfinishedCompressionJobs()).toBe(3);
  abort.abort("stop");
  await Promise.all(cancelled.map((job) => expect(job).rejects.toBe("stop")));
  await worker.untilPosted(2);
  worker.jobs[1]?.respond({ id: worker.jobs[0]?.job.id ?? 0, output: Buffer.from("late") });
  await worker.finish(1);
  expect(inflateSync((await kept) ?? "").toString()).toBe("c");
  expect([worker.jobs.length, worker.active, unfinishedCompressionJobs()]).toEqual([2, 0, 0]);
});
