import { Queue, Worker } from "bullmq";
import type { Job, Side } from "./side.ts";

export const bullmq: Side = {
  async openQueue({ url, queue: name }) {
    const queue = new Queue<Job>(name, {
      connection: { url },
      // Matches the Pulsewire worker's retries.
      defaultJobOptions: { attempts: 5, backoff: { type: "exponential", delay: 1000 }, removeOnComplete: true },
    });
    await queue.waitUntilReady();
    return {
      send: (jobs) => queue.addBulk(jobs.map((data) => ({ name: "job", data }))),
      deadLetters: async () => (await queue.getFailed()).map(({ data }) => data.id),
      close: () => queue.close(),
    };
  },

  async startWorker({ url, queue }, { concurrency, maxCrashes }, handler) {
    const worker = new Worker<Job>(queue, ({ data }) => handler(data), {
      connection: { url },
      concurrency,
      // The defaults take at least 30 s to notice each crash.
      lockDuration: 2000,
      stalledInterval: 1000,
      // It counts recoveries, and the last crash has none.
      ...(maxCrashes !== undefined && { maxStalledCount: maxCrashes - 1 }),
    });
    await worker.waitUntilReady();
    return worker;
  },
};
