import { randomInt } from "node:crypto";
import fc from "fast-check";
import { report } from "../run/environment.ts";
import type { Ledger } from "./ledger.ts";
import { Tally } from "./tally.ts";

const RANDOM_MS = Number(process.env["PULSEWIRE_MODEL_MINUTES"] ?? 0) * 60_000;
const SEEDS = process.env["PULSEWIRE_MODEL_SEEDS"]?.split(",").map(Number);
const SHRINK_MS = 120_000;
/** On real time, programs mostly wait, so several run at once. */
export const WORKERS = 24;
export const TIMEOUT_MS: number = RANDOM_MS + 600_000;

/** The simulation replaces the other clocks. */
const realMs = (): number => process.uptime() * 1000;

/** Yields one seed per program. */
function* chooseSeeds(fixed: number): Generator<number> {
  if (RANDOM_MS === 0) yield* SEEDS ?? Array.from({ length: fixed }, (_, index) => index + 1);
  for (const end = realMs() + RANDOM_MS; realMs() < end;) yield randomInt(2 ** 31);
}

interface Check<Program> {
  /** Describes the run in its report. */
  readonly name: string;
  readonly programs: fc.Arbitrary<Program> | ((seed: number) => fc.Arbitrary<Program>);
  readonly fixedSeeds: number;
  readonly workers: number;
  readonly run: (program: Program, seed: number) => Promise<Ledger>;
  /** Called when a worker has no more programs to run. */
  readonly onWorkerDone?: () => void;
}

/** Runs the fixed seeds, or those that the environment asks for. Rejects with every failure, the first one shrunk. */
export async function checkPrograms<Program>({
  name,
  programs,
  fixedSeeds,
  workers,
  run,
  onWorkerDone,
}: Check<Program>): Promise<void> {
  const seeds = chooseSeeds(fixedSeeds);
  const failures: string[] = [];
  let shrinking: { readonly seed: number; readonly until: number } | undefined;
  let passed = 0;
  const tally = new Tally();
  const check = async (seed: number): Promise<void> => {
    const property = fc.asyncProperty(typeof programs === "function" ? programs(seed) : programs, async (program) => {
      // Only the first failure is shrunk. A candidate that is not run counts as passing.
      if (shrinking !== undefined && (shrinking.seed !== seed || realMs() > shrinking.until)) return;
      const ledger = await run(program, seed).catch((error: unknown) => {
        shrinking ??= { seed, until: realMs() + SHRINK_MS };
        throw error;
      });
      if (shrinking?.seed !== seed) tally.add(ledger);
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
  await Promise.all(Array.from({ length: workers }, () => work().finally(onWorkerDone)));
  report(`${passed} generated programs passed on ${name}\n${tally.toString()}`);
  if (failures.length > 0) throw new Error(failures.join("\n"));
}
