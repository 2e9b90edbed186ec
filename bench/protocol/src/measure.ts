import { median } from "@pulsewire/bench-client/results";

/** The work done by one call. */
export interface Work {
  /** Operations per call: messages, frames, commands. */
  readonly operations: number;
  /** Bytes per call. Omit if byte throughput is not meaningful. */
  readonly bytes?: number;
}

/** CPU time per operation, including garbage collection. */
export interface Measurement {
  readonly name: string;
  readonly nanosPerOperation: number;
  /** Undefined if `Work.bytes` was omitted. */
  readonly megabytesPerSecond: number | undefined;
}

export interface InterleavedMeasurement extends Measurement {
  readonly secondsByRound: readonly number[];
}

export interface Effort {
  readonly rounds: number;
  readonly roundMs: number;
}

const DEFAULT_EFFORT: Effort = { rounds: 9, roundMs: 60 };

/** Holds results so that the optimizer can't eliminate the calls. */
export const sink: { value: unknown } = { value: undefined };

export interface Case {
  readonly name: string;
  readonly work: Work;
  readonly run: () => unknown;
}

/** Calibrates the calls per round, warms up for two rounds, then returns the best round. */
export function measure(name: string, work: Work, run: () => unknown, effort: Effort = DEFAULT_EFFORT): Measurement {
  const calls = callsPerRound(run, effort);
  let best = Number.POSITIVE_INFINITY;
  for (let round = 0; round < effort.rounds; round++) best = Math.min(best, secondsOf(run, calls));
  return measurementOf(name, work, best / calls);
}

/**
 * Interleaves the cases' rounds, so that changes in machine speed don't skew their ratios. Uses medians, because one
 * case's best round may fall in an unusually fast period.
 */
export function measureInterleaved(
  cases: readonly Case[],
  effort: Effort = { rounds: 31, roundMs: 60 },
): InterleavedMeasurement[] {
  const running = cases.map((each) => ({ ...each, calls: callsPerRound(each.run, effort), seconds: [] as number[] }));
  for (let round = 0; round < effort.rounds; round++) {
    for (const { run, calls, seconds } of running) seconds.push(secondsOf(run, calls) / calls);
  }
  return running.map(({ name, work, seconds }) => ({
    ...measurementOf(name, work, median(seconds)),
    secondsByRound: seconds,
  }));
}

function callsPerRound(run: () => unknown, { roundMs }: Effort): number {
  let calls = 1;
  while (secondsOf(run, calls) < roundMs / 1000) calls *= 2;
  for (let round = 0; round < 2; round++) secondsOf(run, calls);
  return calls;
}

function measurementOf(name: string, work: Work, secondsPerCall: number): Measurement {
  return {
    name,
    nanosPerOperation: (secondsPerCall / work.operations) * 1e9,
    megabytesPerSecond: work.bytes === undefined ? undefined : work.bytes / secondsPerCall / 1e6,
  };
}

function secondsOf(run: () => unknown, calls: number): number {
  // Don't charge this round for the previous round's garbage.
  globalThis.gc?.({ type: "minor", execution: "sync" });
  const before = process.cpuUsage();
  for (let call = 0; call < calls; call++) sink.value = run();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e6;
}
