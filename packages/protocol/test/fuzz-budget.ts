import type { Parameters } from "fast-check";

/** Roughly the number of properties that share the package's time budget. */
const SHARES = 40;

/** Limits a property test to `shares` shares of PULSEWIRE_FUZZ_SECONDS (default 10 for the whole package). */
export function fuzzBudget<T = unknown>(shares = 1): Parameters<T> {
  const seconds = Number(process.env["PULSEWIRE_FUZZ_SECONDS"] ?? 10);
  return {
    numRuns: 1_000_000,
    interruptAfterTimeLimit: Math.max(20, (seconds * 1000 * shares) / SHARES),
  };
}
