import { describe, expect, it } from "vitest";
import { RangeList } from "../../../src/subscription/cursor/range-list.ts";
import { FUZZ_SEED, Random } from "../../fixtures/random.ts";

function rangesOf(numbers: ReadonlySet<number>): [number, number][] {
  const ranges: [number, number][] = [];
  for (const value of [...numbers].sort((a, b) => a - b)) {
    const last = ranges.at(-1);
    if (last !== undefined && last[1] === value - 1) last[1] = value;
    else ranges.push([value, value]);
  }
  return ranges;
}

function expectSame(list: RangeList, numbers: ReadonlySet<number>): void {
  const seen: [number, number][] = [];
  list.forEach((start, end) => void seen.push([start, end]));
  const expected = rangesOf(numbers);
  expect(seen).toEqual(expected);
  expect([list.count, list.size]).toEqual([expected.length, numbers.size]);
}

describe(`a list of ranges (seed ${FUZZ_SEED})`, () => {
  it("matches a Set under random operations", { timeout: 60_000 }, () => {
    const random = new Random(FUZZ_SEED);
    for (let run = 0; run < 8; run++) {
      const list = new RangeList();
      const numbers = new Set<number>();
      const limit = 6000;
      for (let i = 0; i < limit; i += 2 + random.below(3)) {
        list.addLast(i, i);
        numbers.add(i);
      }
      for (let step = 0; step < 4000; step++) {
        const value = random.below(limit);
        const isIn = numbers.has(value);
        if (random.once(2)) {
          expect(list.add(value)).toBe(!isIn);
          numbers.add(value);
        } else if (!random.once(800)) {
          expect(list.remove(value)).toBe(isIn);
          numbers.delete(value);
        } else {
          const upTo = random.below(200) + Math.min(...numbers);
          list.removeUpTo(upTo);
          for (const each of numbers) if (each <= upTo) numbers.delete(each);
        }
        const probe = random.below(limit);
        const end = list.endOf(probe);
        expect(end >= 0).toBe(numbers.has(probe));
        if (end >= 0) expect([numbers.has(end), numbers.has(end + 1)]).toEqual([true, false]);
        const first = list.firstFrom(probe);
        if (first !== undefined) expect([first >= probe, numbers.has(first)]).toEqual([true, true]);
        if (step % 500 === 0) expectSame(list, numbers);
      }
      expectSame(list, numbers);
      list.removeUpTo(limit);
      expectSame(list, new Set());
    }
  });

  it("adds and removes a million ranges", { timeout: 60_000 }, () => {
    const list = new RangeList();
    const count = 1_000_000;
    for (let i = count - 1; i >= 0; i--) list.add(2 * i + 1);
    expect(list.count).toBe(count);
    for (let i = 0; i < count / 2; i++) {
      list.add(2 * i);
      list.removeUpTo(2 * i + 1);
    }
    for (let first = list.firstFrom(0); first !== undefined; first = list.firstFrom(0)) list.remove(first);
    expect([list.count, list.size]).toEqual([0, 0]);
  });
});
