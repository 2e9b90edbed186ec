import { expect, it, onTestFinished, vi } from "vitest";
import { machineBytes } from "../../src/limits/heap-size.ts";
import { SendAccount, sendHeap, sendHeapBytes, sendLimitOf } from "../../src/limits/send-account.ts";

const MIB = 1024 * 1024;

it.each([
  [64, 16],
  [256, 88],
  [512, 216],
  [4096, 2008],
])("gives a heap of %s MiB a limit of %i MiB", (heapMib, limitMib) => {
  expect(sendLimitOf(heapMib * MIB) / MIB).toBe(limitMib);
});

it("admits one send of any size, and the next one only once that is released", async () => {
  const account = new SendAccount();
  const bytes = 2 * sendHeap.limitBytes;
  expect(account.admits(bytes)).toBe(true);
  account.add(bytes);
  expect(account.admits(1)).toBe(false);
  account.add(1 - bytes);
  await Promise.resolve();
  expect(account.admits(1)).toBe(true);
  account.add(-1);
});

it("does without the machine's memory if the runtime refuses to report it", () => {
  const totalmem = vi.spyOn(process.getBuiltinModule("os"), "totalmem").mockImplementation(() => {
    throw new Error('Requires sys access to "systemMemoryInfo"');
  });
  onTestFinished(() => totalmem.mockRestore());
  expect(machineBytes()).toBe(Number.POSITIVE_INFINITY);
});

it("takes half of the machine's memory as the heap of Bun", () => {
  Object.defineProperty(process.versions, "bun", { value: "1.4.5", configurable: true });
  onTestFinished(() => void Reflect.deleteProperty(process.versions, "bun"));
  expect(sendHeapBytes()).toBe(machineBytes() / 2);
});
