/** A seeded random number generator. */
export class Random {
  #state: number;

  constructor(seed: number) {
    this.#state = seed >>> 0;
  }

  /** Returns an integer in [0, limit). */
  below(limit: number): number {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.#state / 2 ** 32) * limit);
  }

  /** Returns true with probability 1 / times. */
  once(times: number): boolean {
    return this.below(times) === 0;
  }

  pick<T>(items: readonly T[]): T {
    const item = items[this.below(items.length)];
    if (item === undefined) throw new Error("nothing to pick from");
    return item;
  }

  bytes(length: number): Buffer {
    return Buffer.from(Array.from({ length }, () => this.below(256)));
  }
}

/** Defaults to the seed in scripts/test-seed.mjs. */
export const FUZZ_SEED = Number(process.env["PULSEWIRE_FUZZ_SEED"]);

/** Returns one test's share of PULSEWIRE_FUZZ_SECONDS (default 5). */
export function fuzzBudgetMs(shares: number): number {
  return (Number(process.env["PULSEWIRE_FUZZ_SECONDS"] ?? 5) * 1000) / shares;
}
