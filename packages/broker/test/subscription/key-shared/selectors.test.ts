import { murmur3Hash32 } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { ConsistentHashSelector } from "../../../src/subscription/key-shared/consistent-hash-selector.ts";
import { RangeSplitSelector } from "../../../src/subscription/key-shared/range-split-selector.ts";
import type { KeyConsumer, StickyKeySelector } from "../../../src/subscription/key-shared/sticky-key-selector.ts";
import { StickyRangeSelector } from "../../../src/subscription/key-shared/sticky-range-selector.ts";

function named(consumerName: string, ranges?: readonly (readonly [number, number])[]): KeyConsumer {
  const hashRanges = ranges?.map(([start, end]) => ({ start, end }));
  return { consumerName, keySharedMeta: hashRanges && { keySharedMode: 1, hashRanges } };
}

function owners(selector: StickyKeySelector<KeyConsumer>): (KeyConsumer | undefined)[] {
  return Array.from({ length: 65_535 }, (_, i) => selector.select(i + 1));
}

/** Asserts that `rangesOf` agrees with `select`. */
function expectRangesToMatch(selector: StickyKeySelector<KeyConsumer>, consumers: readonly KeyConsumer[]): void {
  const served = owners(selector);
  for (const consumer of consumers) {
    const listed = new Set<number>();
    for (const [start, end] of selector.rangesOf(consumer))
      for (let hash = start; hash <= end; hash++) listed.add(hash);
    listed.delete(0);
    expect(served.filter((owner) => owner === consumer)).toHaveLength(listed.size);
    expect(served.every((owner, i) => (owner === consumer) === listed.has(i + 1))).toBe(true);
  }
}

describe("a consistent hash ring", () => {
  it("spreads hashes, moves only a leaving consumer's, and restores them when it returns", () => {
    const selector = new ConsistentHashSelector<KeyConsumer>(100);
    const consumers = ["a", "b", "b"].map((name) => named(name));
    for (const consumer of consumers) selector.add(consumer);
    expectRangesToMatch(selector, consumers);
    const before = owners(selector);
    for (const consumer of consumers) {
      expect(before.filter((owner) => owner === consumer).length).toBeGreaterThan(10_000);
    }
    selector.remove(consumers[1] as KeyConsumer);
    const without = owners(selector);
    expect(without.every((owner, i) => owner === before[i] || before[i] === consumers[1])).toBe(true);
    selector.add(consumers[1] as KeyConsumer);
    expect(owners(selector)).toEqual(before);
  });

  it("puts the points where Pulsar does", () => {
    const selector = new ConsistentHashSelector<KeyConsumer>(1);
    const [a, b] = [named("a"), named("b")];
    selector.add(a);
    selector.add(b);
    const pointOf = (name: string): number => (murmur3Hash32(`${name}\0${0}\0${0}`) % 65_535) + 1;
    expect(selector.select(pointOf("a"))).toBe(a);
    expect(selector.select(pointOf("b"))).toBe(b);
    const lower = pointOf("a") < pointOf("b") ? a : b;
    expect(selector.select(Math.max(pointOf("a"), pointOf("b")) + 1)).toBe(lower);
  });
});

describe("splitting ranges", () => {
  it("gives a new consumer the lower half of the largest range", () => {
    const selector = new RangeSplitSelector<KeyConsumer>();
    const [a, b, c] = [named("a"), named("b"), named("c")];
    selector.add(a);
    selector.add(b);
    expect([selector.select(1), selector.select(32_768), selector.select(32_769)]).toEqual([b, b, a]);
    selector.add(c);
    expectRangesToMatch(selector, [a, b, c]);
    selector.remove(a);
    expectRangesToMatch(selector, [b, c]);
    expect(selector.select(65_535)).toBe(b);
    selector.remove(b);
    selector.remove(c);
    expect(selector.select(1)).toBeUndefined();
  });
});

describe("sticky ranges", () => {
  it("are inclusive and leave unclaimed hashes unassigned", () => {
    const selector = new StickyRangeSelector<KeyConsumer>();
    const [a, b] = [
      named("a", [
        [0, 99],
        [300, 400],
      ]),
      named("b", [[100, 200]]),
    ];
    for (const each of [a, b]) {
      expect(selector.conflictWith(each)).toBeUndefined();
      selector.add(each);
    }
    expect([1, 99, 100, 200, 201, 300, 400, 401].map((hash) => selector.select(hash)?.consumerName)).toEqual([
      "a",
      "a",
      "b",
      "b",
      undefined,
      "a",
      "a",
      undefined,
    ]);
    expect(selector.conflictWith(named("c", [[200, 250]]))).toBe(b);
    expect(() => selector.conflictWith(named("c", [[9, 5]]))).toThrow("start > end");
    expect(() => selector.conflictWith(named("c", []))).toThrow("must not be empty");
    selector.remove(b);
    expect(selector.conflictWith(named("c", [[100, 200]]))).toBeUndefined();
  });
});
