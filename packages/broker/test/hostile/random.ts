/** Random numbers that a seed repeats. */
export class Random {
  #state: number;

  constructor(seed: number) {
    this.#state = seed >>> 0;
  }

  /** A whole number from 0, below the limit. */
  below(limit: number): number {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.#state / 2 ** 32) * limit);
  }

  /** True once in so many times. */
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

/** Time that one of these tests has, of the `shares` that PULSEWIRE_FUZZ_SECONDS is split into; 5 s in all by default. */
export function fuzzBudgetMs(shares: number): number {
  return (Number(process.env["PULSEWIRE_FUZZ_SECONDS"] ?? 5) * 1000) / shares;
}
