import type { History } from "./history.ts";
import { type Scenario, scenarioOf } from "./scenario.ts";

/** Returns the scenarios for a list of seeds such as `17,100-199`. */
export function scenariosOf(seeds: string): Scenario[] {
  return seeds.split(",").flatMap((range) => {
    const [first = 0, last = first] = range.split("-").map(Number);
    return Array.from({ length: last - first + 1 }, (_, index) => scenarioOf(first + index));
  });
}

/** Prints each failure and a summary, and sets the exit code. */
export class Report {
  readonly #counts = new Map<string, number>();

  async add({ seed }: Scenario, result: Promise<History>): Promise<void> {
    try {
      const { calls } = await result;
      this.#count("seeds passed");
      for (const { end, runs } of calls) {
        this.#count(end?.kind === "error" ? String(end.code).replace(/ \d+$/, "") : String(end?.kind));
        if (runs.length > 1) this.#count("ran again");
      }
    } catch (error) {
      process.stdout.write(`seed ${seed}: ${(error as Error).message}\n`);
      process.exitCode = 1;
      this.#count("seeds failed");
    }
  }

  print(): void {
    process.stdout.write(`${[...this.#counts].map(([name, count]) => `${count} ${name}`).join(", ")}\n`);
  }

  #count(name: string): void {
    this.#counts.set(name, (this.#counts.get(name) ?? 0) + 1);
  }
}
