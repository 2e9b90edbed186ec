import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { type Gated, StartGate } from "../src/lifecycle/start-gate.ts";
import { announce } from "../src/outgoing.ts";
import "./support.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function create() {
  const gate = new StartGate(false);
  const gated = { a: true, b: true };
  const consumerOf = (own: "a" | "b"): Gated => ({
    handles: ({ topic }) => topic === own,
    setGated: (isGated) => {
      gated[own] = isGated;
    },
  });
  gate.add(consumerOf("a"));
  gate.add(consumerOf("b"));
  return { gate, gated };
}

it("waits for a slow transport and a slow onModuleInit, but only briefly for onApplicationBootstrap", async () => {
  const { gate, gated } = create();
  const takeAMinute = async (): Promise<void> => void (await vi.advanceTimersByTimeAsync(60_000));
  await gate.whileStarting(() => gate.whileStarting(async () => {}).then(takeAMinute));
  expect(gated).toEqual({ a: true, b: true });
  await gate.initialize(takeAMinute);
  expect(gated).toEqual({ a: true, b: true });
  await gate.bootstrap(async () => {
    await vi.advanceTimersByTimeAsync(3000);
    expect(gated).toEqual({ a: false, b: false });
  });
});

it("releases a handler 10 seconds after a hook emits to it", async () => {
  const { gate, gated } = create();
  await gate.initialize(async () => {
    announce("a", false);
    await vi.advanceTimersByTimeAsync(9999);
    expect(gated).toEqual({ a: true, b: true });
    await vi.advanceTimersByTimeAsync(1);
  });
  expect(gated).toEqual({ a: false, b: true });
});

it("does not release a handler for a request from outside the hooks", async () => {
  const { gate, gated } = create();
  const initializing = gate.initialize(async () => {});
  announce("a", true);
  await initializing;
  expect(gated).toEqual({ a: true, b: true });
});
