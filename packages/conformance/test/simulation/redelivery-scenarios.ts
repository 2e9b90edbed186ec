// Needs a process of its own, because it replaces timers and sockets.
// biome-ignore-all assist/source/organizeImports: the timers and sockets must be replaced first
import { type Handler, scenario } from "./service.ts";
import { deepEqual } from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";

const good = ["a", "b", "c", "d", "e", "f", "g"];
const batch = good.toSpliced(3, 0, "bad");

function failing(attempts: number[]): Handler["work"] {
  return async (value, _crash, attempt) => {
    if (value !== "bad") return sleep(500);
    attempts.push(attempt);
    throw new Error("the job is invalid");
  };
}

// The second unload comes before the batch has returned, before the bad job's turn, and after it.
for (const pauseMs of [0, 150, 700, 2500]) {
  for (const options of [{}, { retry: { maxAttempts: 1 }, ordering: "topic" } as const]) {
    const title = JSON.stringify({ pauseMs, ...options });
    await scenario(`keeps one series of retries through four unloads, ${title}`, async (service) => {
      const attempts: number[] = [];
      const retry = { mode: "retryTopic", maxAttempts: 5 } as const;
      await service.start({ retry, ...options, work: failing(attempts) });
      await service.send(batch, { batchSize: batch.length });
      await sleep(2200);
      for (let count = 0; count < 4; count++) {
        await service.broker.faults.unload("jobs");
        await sleep(pauseMs);
      }
      await sleep(120_000);
      deepEqual(attempts, "ordering" in options ? [1] : [1, 2, 3, 4, 5]);
      service.expectSaved(good, { deadLetters: ["bad"], mayRepeat: true });
    });
  }
}

await scenario("keeps one series of retries if the copy is stored after the unload", async (service) => {
  const attempts: number[] = [];
  await service.start({ retry: { mode: "retryTopic", maxAttempts: 5 }, work: failing(attempts) });
  await service.send(batch, { batchSize: batch.length });
  service.broker.faults.incoming("SEND").delay(300);
  await sleep(1600);
  for (const pauseMs of [400, 0]) await service.broker.faults.unload("jobs").then(() => sleep(pauseMs));
  await sleep(120_000);
  deepEqual(attempts, [1, 2, 3, 4, 5]);
});

for (const [sign, laterJobs, waitMs] of [
  ["a later message", ["later"], 1000],
  ["a quiet connection", [], 3000],
] as const) {
  await scenario(`runs a replayed job again if ${sign} shows that its batch went elsewhere`, async (service) => {
    const attempts: number[] = [];
    const consumer = { topic: "jobs", subscription: "service", subscriptionType: "Shared" } as const;
    await service.start({ retry: { maxAttempts: 1 }, work: failing(attempts) });
    await service.client.subscribe({ topic: "jobs", subscription: "retains" });
    await service.send(batch, { batchSize: batch.length });
    const other = await service.client.subscribe({ ...consumer, startPaused: true });
    await sleep(2200);
    // The instance cannot tell this from a batch that another instance has finished.
    await other.seek("latest");
    await service.send([...laterJobs]);
    await sleep(waitMs);
    await other.seek("earliest");
    await sleep(60_000);
    deepEqual(attempts, [1, 1]);
  });
}

process.stderr.write("all scenarios ran\n");
