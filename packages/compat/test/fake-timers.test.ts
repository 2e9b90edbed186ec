import { expect, it, onTestFinished, vi } from "vitest";

it("gives out turns under fake timers that were enabled before the import", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { inOwnTurn } = await import("../src/own-turn.ts");
  expect(await inOwnTurn(Promise.resolve("message"))).toBe("message");
});
