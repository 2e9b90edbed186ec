import { type Parameters, type Plugin, PreconditionFailure } from "fast-check";

/** Roughly the number of properties that share the package's time budget. */
const SHARES = 40;
/** A busy machine can use up the time before the first input, which fails under fast-check's own limit. */
const MIN_RUNS = 10;

/** Limits a property test to `shares` shares of PULSEWIRE_FUZZ_SECONDS (default 10 for the whole package). */
export function fuzzBudget<T = unknown>(shares = 1): Parameters<T> {
  const seconds = Number(process.env["PULSEWIRE_FUZZ_SECONDS"] ?? 10);
  const timeLimit: Plugin<T> = () => {
    const end = performance.now() + (seconds * 1000 * shares) / SHARES;
    let runs = 0;
    return {
      decorateRun: (run) => (value) =>
        runs++ >= MIN_RUNS && performance.now() >= end ? new PreconditionFailure(true) : run(value),
    };
  };
  return { numRuns: 1_000_000, plugins: [timeLimit] };
}
