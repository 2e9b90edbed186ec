import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { Deadline } from "../src/deadline.ts";

it("rejects with ABORTED when the caller aborts", async () => {
  const caller = new AbortController();
  const deadline = new Deadline("startup", { signal: caller.signal }, 60_000);
  const pause = deadline.pause(60_000);
  caller.abort(new Error("enough"));
  await expect(pause).rejects.toMatchObject({ code: "ABORTED", message: "startup was aborted" });
  expect(deadline.isExpired).toBe(true);
});

it("rejects with TIMEOUT when its own or the caller's timeout expires", async () => {
  const deadline = new Deadline("startup", { timeoutMs: 1 }, 60_000);
  await expect(deadline.pause(60_000)).rejects.toMatchObject({
    code: "TIMEOUT",
    message: "timed out after 1 ms waiting for startup",
  });
  const inner = new Deadline("a nested step", { signal: deadline.signal }, 60_000);
  expect(inner.error()).toMatchObject({ code: "TIMEOUT" });
});

it("rejects an invalid timeout", () => {
  expect(() => new Deadline("it", { timeoutMs: 0 }, 1)).toThrow("timeoutMs must be a positive number, was 0");
});

it("times out after a garbage collection", async () => {
  setFlagsFromString("--expose-gc");
  const deadline = new Deadline("the wait", { signal: new AbortController().signal }, 50);
  await setImmediate();
  runInNewContext("gc")();
  await expect(deadline.pause(3000)).rejects.toMatchObject({ code: "TIMEOUT" });
});
