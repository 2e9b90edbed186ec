import { expect, it } from "vitest";
import { chooseChanges } from "../../src/definition-changes/sample.ts";

const changes = Array.from({ length: 1000 }, (_, index) => ({ index }));
const choose = (env: NodeJS.ProcessEnv, size = 40) => chooseChanges(changes, size, env).map(({ index }) => index);

it("samples distinct changes from the whole list, and others for another seed", () => {
  const sample = choose({});
  expect(new Set(sample).size).toBe(40);
  expect(new Set(sample.map((index) => Math.floor(index / 250))).size).toBe(4);
  expect(choose({})).toEqual(sample);
  expect(choose({ PULSEWIRE_FUZZ_SEED: "2" })).not.toEqual(sample);
});

it("keeps every change of a list that fits the sample", () => {
  expect(chooseChanges(changes, Infinity, {})).toEqual(changes);
  expect(chooseChanges([], 40, {})).toEqual([]);
});

it("lets PULSEWIRE_CHANGES replace the sample, and rejects an invalid value", () => {
  expect(choose({ PULSEWIRE_CHANGES: "all" })).toHaveLength(1000);
  expect(choose({ PULSEWIRE_CHANGES: "17,40" }, 1)).toEqual([17, 40]);
  expect(() => choose({ PULSEWIRE_CHANGES: "al" })).toThrow('got "al"');
});
