// Checks generated programs in the simulation. It needs a process of its own, because it replaces timers and sockets.
// biome-ignore-all assist/source/organizeImports: the timers must be replaced first
import { simulate } from "./simulate.ts";
import { equal, match } from "node:assert/strict";
import { checkPrograms } from "../model/check-programs.ts";
import type { Ledger } from "../model/ledger.ts";
import type { Program } from "../model/program.ts";
import type { Deployment } from "../model/deployment/program.ts";
import { EXAMPLES } from "../model/deployment/examples.ts";
import { programsOf } from "./kinds.ts";

const FIXED_SEEDS = 540;
/** One program in this many runs twice, to check that its seed replays it exactly. */
const REPLAY_INTERVAL = 25;

async function run(program: Program | Deployment, seed: number): Promise<Ledger> {
  if (seed % REPLAY_INTERVAL !== 0) return await simulate(program, seed);
  const first: string[] = [];
  const second: string[] = [];
  await simulate(program, seed, (event) => first.push(event));
  const ledger = await simulate(program, seed, (event) => second.push(event));
  equal(second.join("\n"), first.join("\n"));
  return ledger;
}

async function runExamples(): Promise<void> {
  for (const [name, { program, reaches }] of Object.entries(EXAMPLES)) {
    const log: string[] = [];
    await simulate(program, 1, (event) => log.push(event)).catch((error: Error) => {
      throw new Error(`the example "${name}" failed: ${error.message}`);
    });
    match(log.join("\n"), reaches, `the example "${name}" no longer reaches ${reaches}:\n${log.join("\n")}`);
  }
}

try {
  if (process.env["PULSEWIRE_MODEL_SEEDS"] === undefined) await runExamples();
  await checkPrograms({
    name: "the simulation",
    programs: programsOf,
    fixedSeeds: FIXED_SEEDS,
    workers: 1,
    run,
  });
} catch (error) {
  process.stderr.write(`${(error as Error).message}\n`);
  process.exitCode = 1;
}
