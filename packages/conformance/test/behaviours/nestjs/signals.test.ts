import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { firstValueFrom } from "rxjs";
import { expect } from "vitest";
import type { BehaviourBroker, BehaviourContext } from "../../../src/suite/behaviour-context.ts";
import { connectNestClient, spawnNestService } from "../../../src/suite/nest-service.ts";
import { onEachBroker } from "../../../src/suite/on-each-broker.ts";

const PROGRAM = fileURLToPath(new URL("signalled-service.mjs", import.meta.url));

/** Starts the service and waits until it is listening. */
async function startProcess(context: BehaviourContext<BehaviourBroker>) {
  const { service, ended } = spawnNestService(context, PROGRAM);
  const lines: string[] = [];
  createInterface({ input: service.stdout }).on("line", (line) => lines.push(line));
  const numbers = (step: string): number[] =>
    lines.filter((line) => line.startsWith(step)).map((line) => Number(line.split(" ")[1]));
  await expect.poll(() => lines, { timeout: 30_000 }).toContain("listening");
  return { service, ended, lines, numbers };
}

const skipReason = process.platform === "win32" ? "Windows cannot send SIGTERM to a child process" : undefined;

onEachBroker(
  "a Nest service that receives SIGTERM",
  (behaviour) => {
    behaviour("finishes in-flight events, leaves the rest to the next instance and exits", async (context) => {
      const first = await startProcess(context);
      const events = Array.from({ length: 40 }, (_, index) => index);
      await firstValueFrom(connectNestClient(context).emitBatch(context.topic, events));
      await expect.poll(() => first.numbers("begun").length, { timeout: 30_000 }).toBeGreaterThan(0);
      first.service.kill("SIGTERM");
      // Nest re-raises the signal after shutting down.
      expect(await first.ended).toEqual([null, "SIGTERM"]);
      const stored = first.numbers("stored");
      expect(stored.length).toBeLessThan(events.length);
      expect(new Set(stored)).toEqual(new Set(first.numbers("begun")));
      expect(first.lines.at(-1)).toBe("database closed");

      const second = await startProcess(context);
      const all = (): number[] => [...stored, ...second.numbers("stored")].sort((a, b) => a - b);
      await expect.poll(all, { timeout: 30_000 }).toEqual(events);
      second.service.kill("SIGTERM");
      await second.ended;
    });
  },
  { skipReason },
);
