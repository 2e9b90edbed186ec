import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type MemoryAccount, MemoryBudget } from "../../src/util/memory-budget.ts";

let budget: MemoryBudget;
let evicted: string[];

beforeEach(() => {
  vi.useFakeTimers();
  budget = new MemoryBudget(1000);
  evicted = [];
});
afterEach(() => void vi.useRealTimers());

function open(name: string, bytes: number): MemoryAccount {
  const account = budget.open(() => void evicted.push(name));
  account.add(bytes);
  vi.advanceTimersByTime(1);
  return account;
}

it("evicts the account that has been stalled longest, but none within its share", async () => {
  open("small", 10);
  const busy = open("busy", 600);
  const stalled = open("stalled", 300);
  busy.add(-1);
  stalled.add(-1, false);
  open("new", 200);
  await vi.advanceTimersByTimeAsync(0);
  expect(evicted).toEqual(["stalled"]);
});

it("spares slow accounts that exceed their share only because many others are idle", async () => {
  for (let index = 0; index < 100; index++) open("idle", 0);
  for (let index = 0; index < 10; index++) open("slow", 10);
  open("stalled", 600);
  open("new", 400);
  await vi.advanceTimersByTimeAsync(0);
  expect(evicted).toEqual(["stalled"]);
});

it("raises the share of a busy account among idle ones, until it is idle too", () => {
  for (let index = 0; index < 248; index++) open("idle", 0);
  const [busy, quiet] = [open("busy", 5), open("quiet", 1)];
  expect([busy.shareBytes, quiet.shareBytes]).toEqual([1000 / 128, 1]);
  for (let second = 0; second < 2; second++) {
    vi.advanceTimersByTime(1000);
    quiet.add(1);
  }
  expect(busy.shareBytes).toBe(1);
});

it("delays a large reservation while others make progress, and evicts them once they stall", async () => {
  const holder = open("holder", 760);
  const onGranted = vi.fn();
  void open("large", 0).reserve(500)?.then(onGranted);
  expect(open("small", 0).reserve(5)).toBeUndefined();
  for (let second = 0; second < 10; second++) {
    holder.add(0);
    await vi.advanceTimersByTimeAsync(1000);
  }
  expect([evicted, onGranted.mock.calls.length]).toEqual([[], 0]);
  await vi.advanceTimersByTimeAsync(3000);
  expect([evicted, onGranted.mock.calls.length, vi.getTimerCount()]).toEqual([["holder"], 1, 0]);
});

it("does not count the wait for a reservation as a stall once it is granted", async () => {
  const waiter = open("waiter", 100);
  open("stalled", 600);
  void waiter.reserve(500);
  void open("next", 0).reserve(500);
  await vi.advanceTimersByTimeAsync(4000);
  expect(evicted).toEqual(["stalled"]);
});

it("does not evict an account for its own reservation", async () => {
  const account = open("alone", 500);
  const waiting = account.reserve(500);
  await vi.advanceTimersByTimeAsync(10_000);
  account.add(-500);
  await vi.advanceTimersByTimeAsync(1);
  await expect(waiting).resolves.toBeUndefined();
  expect(evicted).toEqual([]);
});

it.each(["resolves", "rejects"])("does not count the server's work as a stall, until it %s", async (end) => {
  const work = new Promise((resolve, reject) => setTimeout(end === "resolves" ? resolve : reject, 10_000));
  open("holder", 700).waitsFor?.(work);
  for (const name of ["first", "second"]) void open(name, 0).reserve(300);
  await vi.advanceTimersByTimeAsync(12_000);
  expect(evicted).toEqual([]);
  await vi.advanceTimersByTimeAsync(2000);
  expect(evicted).toEqual(["holder"]);
});

it("evicts an account at the limit even while it waits for the server", async () => {
  open("holder", 700).waitsFor?.(new Promise(() => {}));
  open("new", 400);
  await vi.advanceTimersByTimeAsync(0);
  expect(evicted).toEqual(["holder"]);
});

it("does not count a blocked event loop as a stall", async () => {
  open("holder", 700);
  void open("large", 0).reserve(500);
  const now = performance.now.bind(performance);
  using _ = vi.spyOn(performance, "now").mockImplementation(() => now() + 10_000);
  await vi.advanceTimersByTimeAsync(2000);
  expect(evicted).toEqual([]);
  await vi.advanceTimersByTimeAsync(2000);
  expect(evicted).toEqual(["holder"]);
});

it("divides a quarter of the budget equally, up to each account's own limit", () => {
  const accounts = [budget.open(() => {}, 100), budget.open(() => {}, 200)];
  expect(accounts.map(({ shareBytes }) => shareBytes)).toEqual([100, 125]);
});

it("grants large reservations up to three quarters of the budget", () => {
  const account = open("holder", 500);
  expect(account.reserve(251)).toBeInstanceOf(Promise);
  expect(account.reserve(250)).toBeUndefined();
});
