import fc from "fast-check";

/** Returns a seeded sample, unless `PULSEWIRE_CHANGES` is `all` or has numbers from a failure's report, such as `17,40`. */
export function chooseChanges<T extends { readonly index: number }>(
  changes: T[],
  sampleSize: number,
  { PULSEWIRE_CHANGES: chosen, PULSEWIRE_FUZZ_SEED: seed = "1" }: NodeJS.ProcessEnv = process.env,
): T[] {
  if (chosen === "all") return changes;
  if (chosen) {
    if (!/^\d+(,\d+)*$/u.test(chosen)) throw new Error(`PULSEWIRE_CHANGES must be all or numbers, got "${chosen}"`);
    return changes.filter(({ index }) => chosen.split(",").map(Number).includes(index));
  }
  const size = Math.min(sampleSize, changes.length);
  const samples = fc.subarray(changes, { minLength: size, maxLength: size });
  return fc.sample(samples, { seed: Number(seed), numRuns: 1, unbiased: true })[0] ?? [];
}
