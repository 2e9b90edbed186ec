import { oldGenerationBytes } from "@pulsewire/protocol/internal";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { HeapGuard } from "../../src/util/heap-guard.ts";
import { MemoryBudget } from "../../src/util/memory-budget.ts";

function guardOf(live: number, garbage = 0) {
  const heap = {
    live,
    garbage,
    limitBytes: 1000,
    usedBytes: (): number => heap.live + heap.garbage,
    collect: vi.fn((): boolean => {
      heap.garbage = 0;
      vi.advanceTimersByTime(10);
      return true;
    }),
  };
  return { heap, guard: new HeapGuard(heap) };
}

describe("the heap guard", () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ["performance"] }));
  afterEach(() => void vi.useRealTimers());

  it("collects only if the heap looks full, and never refuses because of garbage", () => {
    const { heap, guard } = guardOf(100);
    for (heap.garbage of [600, 850, 850]) expect(guard.take(20)).toBe(true);
    expect(heap.collect).toHaveBeenCalledTimes(2);
  });

  it("stays 3% below the size at which V8 may abort", () => {
    expect([740, 741].map((live) => guardOf(live).guard.take(20))).toEqual([true, false]);
  });

  it("counts sessions that are still opening at twice their size", () => {
    const { guard } = guardOf(700);
    guard.addOpening(21);
    expect(guard.take(20)).toBe(false);
    guard.addOpening(-21);
    expect(guard.take(20)).toBe(true);
  });

  it("accepts 1% on a full heap, and replacements for sessions that close", () => {
    const { guard } = guardOf(900);
    expect([5, 5, 5].map((bytes) => guard.take(bytes))).toEqual([true, true, false]);
    guard.release(5);
    expect([5, 5].map((bytes) => guard.take(bytes))).toEqual([true, false]);
  });

  it("pauses after a collection that found no room, then notices freed memory", () => {
    const { heap, guard } = guardOf(900);
    expect(guard.take(20)).toBe(false);
    Object.assign(heap, { live: 0, garbage: 900 });
    vi.advanceTimersByTime(199);
    expect(guard.take(20)).toBe(false);
    vi.advanceTimersByTime(1);
    expect(guard.take(20)).toBe(true);
  });

  it("limits buffers to what fits into 85% of the heap, but always allows 2%", () => {
    expect(guardOf(840, 100).guard.addBuffered(200)).toBe(0);
    expect(guardOf(870).guard.addBuffered(200)).toBe(20);
    expect(guardOf(950).guard.addBuffered(60)).toBe(40);
  });

  it("makes a budget evict below its own limit", async () => {
    const shared = vi.spyOn(HeapGuard, "shared", "get").mockReturnValue(guardOf(870).guard);
    const budget = new MemoryBudget(10_000);
    const evicted: number[] = [];
    for (const bytes of [5, 200, 10]) budget.open(() => evicted.push(bytes)).add(bytes);
    shared.mockRestore();
    await Promise.resolve();
    expect(evicted).toEqual([200]);
  });

  it("accepts if the runtime cannot collect on request", () => {
    const { heap, guard } = guardOf(0, 900);
    heap.collect.mockReturnValue(false);
    expect(guard.take(20)).toBe(true);
  });
});

function setFlags(flags: string): void {
  vi.stubEnv("NODE_OPTIONS", flags);
  onTestFinished(() => void vi.unstubAllEnvs());
}

it("believes a flag in a worker thread with a large young generation", () => {
  setFlags("--max-old-space-size=256");
  expect(oldGenerationBytes(640 * 2 ** 20, 4096, 384) / 2 ** 20).toBe(256);
});

it.each([
  [304, "--max-old-space-size=256", undefined, 256],
  [448, "--max-old-space-size=100 --max_old_space_size=256", undefined, 256],
  [4288, "", undefined, 4096],
  [4864, "--max-semi-space-size=256", undefined, 4096],
  [280, "", undefined, 252],
  [448, "", 256, 256],
  [640, "--max-old-space-size=256 --max-semi-space-size=100", undefined, 256],
  [640, "--max-old-space-size=256 --max-semi-space-size=100 --min-semi-space-size=1", undefined, 256],
  // NODE_OPTIONS was set after the start.
  [4288, "--max-old-space-size=128", undefined, 4096],
  [4288, "--max-old-space-size=128 --max-semi-space-size=64", undefined, 4096],
  [4288, "--max-old-space-size-percentage=0.01", undefined, 4096],
  [1216, "--max-old-space-size=128", 1024, 1024],
])("finds the old generation of a %i MiB heap with flags '%s'", (totalMib, flags, workerMib, expected) => {
  setFlags(flags);
  expect(oldGenerationBytes(totalMib * 2 ** 20, workerMib) / 2 ** 20).toBe(expected);
});
