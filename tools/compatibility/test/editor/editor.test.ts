// @module-tag long
import { describe, expect, it } from "vitest";
import { compilers, complete } from "./compilers.ts";
import { completions } from "./completions.ts";
import { flawOf, rightCode, wrongCode } from "./judge.ts";
import { knownFlaws, mistakes } from "./mistakes.ts";

describe.each(["5.9", "7"] as const)("TypeScript %s", (version) => {
  it("gives a good error for each mistake, except for the known flaws", () => {
    const errors = compilers[version](mistakes.map(wrongCode));

    for (const [index, mistake] of mistakes.entries()) {
      const [name] = mistake;
      const own = errors.filter(({ snippet }) => snippet === index);
      const report = [name, ...own.map(({ text }) => text)].join("\n");
      expect.soft(flawOf(mistake, own), report).toBe(knownFlaws[name]?.[version]);
    }
  });

  it("compiles every correction", () => {
    expect(compilers[version](mistakes.map(rightCode))).toEqual([]);
  });

  it("has a known flaw for at most one mistake in five", () => {
    const flawed = Object.entries(knownFlaws).flatMap(([name, flaws]) => (flaws[version] ? [name] : []));

    expect(mistakes.map(([name]) => name)).toEqual(expect.arrayContaining(flawed));
    expect(flawed.length).toBeLessThanOrEqual(mistakes.length / 5);
  });
});

it("completes values and options, except for the known gaps", () => {
  const offers = complete(completions.map(([code]) => code));

  expect(offers).toHaveLength(completions.length);
  for (const [index, [code, name, knownGap]] of completions.entries()) {
    // Without a type, the editor offers every name in scope, which may include this one.
    const isOffered = offers[index]?.includes(name) && !offers[index].includes("globalThis");
    expect.soft(isOffered, `${name} in ${code}`).toBe(knownGap === undefined);
  }
});
