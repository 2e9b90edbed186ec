// @module-tag long
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import { backlogOf } from "../../src/suite/backlog.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { type Context, familyOf } from "./family-instances.ts";
import { SOON } from "./worker-instances.ts";

const PROGRAM = fileURLToPath(new URL("family-worker.mjs", import.meta.url));
const JOBS_PER_SEND = 100;

/** Adds each job that the process finishes to `finished`. */
function spawnWorker(context: Context, finished: string[]) {
  const args = [PROGRAM, context.broker.serviceUrl, context.topic];
  const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "inherit"] });
  const ended = once(child, "close");
  const stop = (signal: NodeJS.Signals): Promise<unknown[]> => {
    child.kill(signal);
    return ended;
  };
  context.onEnd(() => stop("SIGKILL"));
  const lines = createInterface(child.stdout).on("line", (line) => finished.push(line));
  return { stop, untilBusy: () => once(lines, "line") };
}

onEachBroker("two processes of a family", (behaviour) => {
  behaviour(
    "lose no job through a deploy and a kill -9",
    async (context) => {
      const [family, client] = [familyOf(context), context.connect()];
      const producer = await client.createProducer({ topic: family, blockIfQueueFull: true });
      const [sent, finished, dead]: [string[], string[], string[]] = [[], [], []];
      const tenants = ["dead", "a", "b", "c"];
      // Each round also brings a new tenant.
      const send = (): Promise<unknown> => {
        tenants.push(`new${tenants.length}`);
        const jobs = tenants.flatMap((tenant) =>
          Array.from({ length: JOBS_PER_SEND }, (_, index) => ({ tenant, id: sent.length + index })),
        );
        sent.push(...jobs.map(({ tenant, id }) => `${tenant}/${id}`));
        return producer.sendMany(jobs.map((value) => ({ value })));
      };
      const untilBusy = async ({ untilBusy }: ReturnType<typeof spawnWorker>): Promise<void> => {
        let isBusy = false;
        void untilBusy().then(() => (isBusy = true));
        // Another process may finish a round before this one has subscribed.
        await expect.poll(async () => isBusy || void (await send()), { ...SOON, interval: 1000 }).toBe(true);
      };

      const [first, second] = [spawnWorker(context, finished), spawnWorker(context, finished)];
      await untilBusy(first);
      await untilBusy(second);
      const third = spawnWorker(context, finished);
      await untilBusy(third);
      await Promise.all([first.untilBusy(), send()]);
      expect(await first.stop("SIGTERM")).toEqual([0, null]);
      await Promise.all([second.untilBusy(), send()]);
      await second.stop("SIGKILL");
      expect(finished.length).toBeLessThan(sent.filter((job) => !job.startsWith("dead/")).length);
      spawnWorker(context, finished);
      await send();

      await client.subscribe({
        topic: family.named(`${context.topic}=dead=-s-DLQ`),
        subscription: "s",
        subscriptionInitialPosition: "Earliest",
        messageListener: ({ value }) => void dead.push(`${value?.tenant}/${value?.id}`),
      });
      const missing = (): string[] => {
        const ended = new Set([...finished, ...dead]);
        return sent.filter((job) => !ended.has(job));
      };
      await expect.poll(missing, { timeout: 90_000 }).toEqual([]);
      for (const { name } of tenants.map((tenant) => family.for(tenant))) {
        for (const topic of [name, `${name}-s-RETRY`])
          await expect.poll(() => backlogOf(context, topic, "s"), SOON).toBe(0);
      }
    },
    180_000,
  );
});
