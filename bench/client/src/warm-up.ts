import { readdirSync, readFileSync } from "node:fs";

/** One timed stretch of load on one side. */
export interface Turn {
  readonly perSecond: number;
  /** From {@link watchCompiler}. */
  readonly compilerShare: number;
}

const MAX_RISE = 1.05;
const MAX_COMPILER_SHARE = 0.1;
/** A single turn may be slow by chance, or fall between two compilations. */
const STEADY_TURNS = 2;
const MIN_TURNS = STEADY_TURNS + 1;

/** Warms up the sides of one run within a total time. */
export class WarmUp {
  readonly #notSteady: string[] = [];
  #remainingMs: number;

  constructor(seconds: number) {
    this.#remainingMs = seconds * 1000;
  }

  /**
   * Repeats a turn until its rate stops rising and the JIT compiler is nearly idle. Uses at most half of the remaining
   * time, because the first side warms up most of the broker.
   */
  async run(name: string, takeTurn: () => Promise<Turn>): Promise<void> {
    const startMs = performance.now();
    const hasTime = (): boolean => performance.now() - startMs < this.#remainingMs / 2;
    let [steadyTurns, best] = [0, 0];
    for (let count = 1; steadyTurns < STEADY_TURNS && (count <= MIN_TURNS || hasTime()); count++) {
      const turn = await takeTurn();
      logTurn(`${name}, warm-up ${count}`, turn);
      const isSteady = turn.perSecond < best * MAX_RISE && turn.compilerShare < MAX_COMPILER_SHARE;
      steadyTurns = isSteady ? steadyTurns + 1 : 0;
      best = Math.max(best, turn.perSecond);
    }
    const elapsedMs = performance.now() - startMs;
    this.#remainingMs -= elapsedMs;
    if (steadyTurns === STEADY_TURNS) return;
    this.#notSteady.push(name);
    console.error(`${name}: not steady after ${(elapsedMs / 1000).toFixed(0)} s; raise --warm-up-seconds`);
  }

  /** Returns lines for below the table, so that a cold side cannot pass for a warm one. */
  notes(): string[] {
    return this.#notSteady.length === 0 ? [] : ["", `Not steady after the warm-up: ${this.#notSteady.join("; ")}.`];
  }
}

export function logTurn(name: string, { perSecond, compilerShare }: Turn): void {
  console.error(
    `${name}: ${(perSecond / 1000).toFixed(1)} k/s, JIT compiler ${(compilerShare * 100).toFixed(0)}% busy`,
  );
}

/**
 * Returns a function that reports for which share of the time since this call the JIT compilers were busy. It adds up
 * their threads, so it can exceed 1. It is 0 without a JVM. Linux only.
 */
export function watchCompiler(jvmPid: number | undefined): () => number {
  if (jvmPid === undefined) return () => 0;
  const [before, startMs] = [compilerTimes(jvmPid), performance.now()];
  return () => {
    let busyMs = 0;
    for (const [thread, ms] of compilerTimes(jvmPid)) busyMs += ms - (before.get(thread) ?? 0);
    return busyMs / (performance.now() - startMs);
  };
}

/** Includes the time spent waiting for a core. Otherwise a compiler would seem idle while the load starves it. */
function compilerTimes(pid: number): Map<string, number> {
  const times = new Map<string, number>();
  for (const thread of readdirSync(`/proc/${pid}/task`)) {
    const read = (file: string): string => readFileSync(`/proc/${pid}/task/${thread}/${file}`, "utf8");
    try {
      if (!/^C[12] CompilerThre/.test(read("comm"))) continue;
      const [runningNs = 0, waitingNs = 0] = read("schedstat").split(" ").map(Number);
      times.set(thread, (runningNs + waitingNs) / 1e6);
    } catch {
      // The thread has ended.
    }
  }
  if (times.size === 0) throw new Error(`cannot read the JIT compiler's times in /proc/${pid}/task`);
  return times;
}
