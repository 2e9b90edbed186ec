import { randomInt } from "node:crypto";
import fc from "fast-check";
import { report } from "../run/environment.ts";
import type { Program } from "./program.ts";
import type { RestartBarrier } from "./restart-barrier.ts";
import { type BrokerUrls, runProgram } from "./runner.ts";

const RANDOM_MS = Number(process.env["PULSEWIRE_MODEL_MINUTES"] ?? 0) * 60_000;
const SEEDS = process.env["PULSEWIRE_MODEL_SEEDS"]?.split(",").map(Number);
const SHRINK_MS = 120_000;
/** Programs mostly wait, so several run at once. */
export const WORKERS = 24;
export const TIMEOUT_MS: number = RANDOM_MS + 600_000;

/** Yields one seed per program. */
function* chooseSeeds(fixed: number): Generator<number> {
  if (RANDOM_MS === 0) yield* SEEDS ?? Array.from({ length: fixed }, (_, index) => index + 1);
  for (const end = Date.now() + RANDOM_MS; Date.now() < end; ) yield randomInt(2 ** 31);
}

interface Check {
  /** Describes the run in its report. */
  readonly name: string;
  readonly programs: fc.Arbitrary<Program>;
  readonly fixedSeeds: number;
  readonly broker: BrokerUrls;
  /** Needed if the programs restart the broker. */
  readonly barrier?: RestartBarrier;
}

/** Runs the fixed seeds, or those that the environment asks for. Rejects with every failure, the first one shrunk. */
export async function checkPrograms({ name, programs, fixedSeeds, broker, barrier }: Check): Promise<void> {
  const seeds = chooseSeeds(fixedSeeds);
  const failures: string[] = [];
  let shrinking: { readonly seed: number; readonly until: number } | undefined;
  let passed = 0;
  const check = async (seed: number): Promise<void> => {
    const property = fc.asyncProperty(programs, async (program) => {
      // Only the first failure is shrunk. A candidate that is not run counts as passing.
      if (shrinking !== undefined && (shrinking.seed !== seed || Date.now() > shrinking.until)) return;
      await runProgram(program, broker, barrier).catch((error: unknown) => {
        shrinking ??= { seed, until: Date.now() + SHRINK_MS };
        throw error;
      });
    });
    const { failed, numShrinks, counterexample, errorInstance } = await fc.check(property, {
      seed,
      numRuns: 1,
      unbiased: true,
    });
    const title = `PULSEWIRE_MODEL_SEEDS=${seed}, shrunk ${numShrinks} times`;
    if (!failed) passed += 1;
    else if (shrinking?.seed !== seed) failures.push(`${title}: ${String(errorInstance).split("\n", 12).join("\n")}`);
    else failures.unshift(`${title}:\n${JSON.stringify(counterexample?.[0])}\n${String(errorInstance)}`);
  };
  const work = async (): Promise<void> => {
    for (const seed of seeds) {
      if (shrinking !== undefined) return;
      await check(seed);
    }
  };
  await Promise.all(Array.from({ length: WORKERS }, () => work().finally(() => barrier?.leave())));
  report(`${passed} generated programs passed on ${name}`);
  if (failures.length > 0) throw new Error(failures.join("\n"));
}
