import { setImmediate } from "node:timers/promises";
import { PATTERN_COMPILER, type PatternCompiler } from "@pulsewire/client/internal";
import { expect, it } from "vitest";
import { compileAutomaton, matchesAutomaton } from "../src/patterns/automaton.ts";
import { untrustedPattern } from "../src/patterns/untrusted-pattern.ts";

function compile(source: string): ReturnType<PatternCompiler> {
  return (Reflect.get(untrustedPattern(source), PATTERN_COMPILER) as PatternCompiler)(source, "u");
}

it("agrees with RegExp on generated patterns", () => {
  let seed = Number(process.env["PULSEWIRE_FUZZ_SEED"]) || 1;
  const pick = <T>(items: readonly T[]): T => {
    seed = (seed * 48_271) % 2_147_483_647;
    return items[seed % items.length] as T;
  };
  const atoms =
    String.raw`a a b ab a.a 😀a . . - [ab] [^a] [\])|] \w \W \x61 \u0062 \u{1f600} \ud83d\ude00 😀 \( \*`.split(" ");
  const repeat = (): string => pick(["", "", "", "*", "*", "+", "?", "*?", "??", "{0}", "{2}", "{1,}", "{0,2}?"]);
  let groups = 0;
  const generate = (depth: number): string => {
    if (depth === 0) return pick(atoms) + repeat();
    const inner = (): string => generate(depth - 1);
    return pick([
      () => inner() + inner(),
      () => `${inner()}|${pick(["", inner()])}`,
      () => `(${pick(["", "?:", `?<g${groups++}>`])}${inner()})${repeat()}`,
      () => `${pick(["", ".*"])}(?${pick(["=", "!", "<=", "<!"])}${inner()})${inner()}`,
      () => inner() + pick(["^", "$", "\\b", "\\B"]),
    ])();
  };
  const wrong: unknown[] = [];
  let matches = 0;
  for (let round = 0; round < 1500; round++) {
    const [source, flags] = [generate(3), pick(["u", "iu"])];
    const [automaton, expression] = [compileAutomaton(source, flags), new RegExp(`^(?:${source})$`, flags)];
    for (const length of [0, 1, 1, 2, 2, 3, 3, 4, 5]) {
      const text = Array.from({ length }, () => pick(["a", "a", "b", "A", "-", "😀"])).join("");
      const isMatch = matchesAutomaton(automaton, text, () => {});
      if (isMatch) matches += 1;
      if (isMatch !== expression.test(text)) wrong.push({ source, flags, text, isMatch });
    }
  }
  expect(wrong).toEqual([]);
  expect(matches).toBeGreaterThan(1000);
});

it.each(["([a-z]+-?)+(?<!-test)-v2", "(a|a)*b", "((?=(a*)*$)a)*b"])("matches %s in linear time", (source) => {
  const automaton = compileAutomaton(source, "u");
  let steps = 0;
  expect(matchesAutomaton(automaton, "a".repeat(999), () => steps++)).toBe(false);
  expect(steps).toBeLessThanOrEqual(automaton.size * 1000);
});

it.each([
  ["backreference", "(a)\\1"],
  ["backreference", "(?<a>a)\\k<a>"],
  ["2000 states", "((){999}){99999999999}"],
  ["2000 states", ".*".repeat(8000)],
  ["2000 states", "(|.)".repeat(900)],
  ["2000 states", "|".repeat(2000)],
  ["16384 characters", "a".repeat(16_385)],
  ["2000 brackets and backslashes", "(".repeat(1001) + ")".repeat(1001)],
  ["20 \\p classes", "\\p{L}".repeat(21)],
])("rejects a pattern and names the limit: %s", (reason, source) => {
  expect(() => compile(source)).toThrow(reason);
});

it.each(["device-(IDS)", ".*-(IDS)(-v\\d+)?", "device-(?=IDS).*", ".*(?<=IDS)"])("matches 400 ids in %s", (shape) => {
  const id = (index: number): string => `${index}.`.padEnd(36, "0f-");
  const ids = Array.from({ length: 400 }, (_, index) => id(index).replace(".", "\\."));
  const { test, isSafeForBroker } = compile(shape.replace("IDS", ids.join("|")));
  expect([0, 399, 400].map((index) => test(`device-${id(index)}`))).toEqual([true, true, false]);
  expect(isSafeForBroker).toBe(false);
});

it("matches a list of 1900 short names", () => {
  const { test } = compile(Array.from({ length: 1900 }, (_, index) => `t${index}`).join("|"));
  expect(["t0", "t1899", "t1900"].map(test)).toEqual([true, true, false]);
});

it("limits the work for a very long name", () => {
  const { test } = compile("(.*){495}");
  expect(test("a".repeat(255))).toBe(true);
  expect(() => test("a".repeat(10_000))).toThrow(RangeError);
  expect(compile("a.*").test("a".repeat(10_000))).toBe(true);
});

it("runs one costly pattern in each turn of the event loop", async () => {
  const patterns = [compile("(.*){99}"), compile("(.*){99}")];
  let tested = 0;
  const done = patterns.map(async ({ test, waitForTurn }) => {
    for (let name = 0; name < 3; name++, tested++) {
      await waitForTurn?.();
      test("a".repeat(100));
    }
  });
  for (let turn = 1; turn < 6; turn++) {
    await setImmediate();
    expect(tested).toBeLessThanOrEqual(turn);
  }
  await Promise.all(done);
});

it("sends the broker only patterns that are cheap with backtracking", () => {
  const cheap = ["orders-.*", "(?:(eu|us)-[a-z]+-\\d+(-v2)?)", ".*-.*-.*", `d-${"[0-9a-fA-F]".repeat(24)}`];
  const costly = ["(a+)+b", "(a|a){30}b", ".*.*.*.*b", "a?".repeat(25), ".*.{900}", `.*${"a".repeat(900)}`];
  expect([...cheap, ...costly].filter((source) => compile(source).isSafeForBroker)).toEqual(cheap);
});
