// @module-tag quick
import { expect, it } from "vitest";
import type { Worker } from "../../src/worker/worker.ts";
import { type Options, start } from "./worker-fixture.ts";

it.each([
  ["the operation timeout", {}, 30_000],
  ["timeoutMs", { timeoutMs: 90_000 }, 90_000],
])("close() aborts a handler after %s and leaves its message", async (_, options, limitMs) => {
  const signals: AbortSignal[] = [];
  const handler: Options["handler"] = (_value, { signal }) => new Promise(() => signals.push(signal));
  const { worker, advance, connection, failures } = await start(["a"], { handler });
  await advance(0);
  const closed = worker.close(options);
  await advance(limitMs - 1);
  expect(signals[0]?.aborted).toBe(false);
  await advance(1);
  await closed;
  expect([signals[0]?.aborted, connection.acked, failures]).toEqual([true, [], []]);
});

it("a second close() cuts the draining short", async () => {
  const { worker, advance } = await start(["a"], { handler: () => new Promise(() => {}) });
  await advance(0);
  await Promise.all([worker.close(), worker.close({ drain: false })]);
  expect(worker.state).toBe("closed");
});

it("acknowledges the message of a handler that awaits close()", async () => {
  const started: { worker: Worker } & Awaited<ReturnType<typeof start>> = await start(["a", "b"], {
    handler: () => started.worker.close(),
  });
  await started.advance(10);
  expect([started.connection.acked, started.worker.state]).toEqual([["1:0"], "closed"]);
});

it("leaves no timer if a handler begins a close that is then forced", async () => {
  const started: { worker: Worker } & Awaited<ReturnType<typeof start>> = await start(["a"], {
    handler: () => started.worker.close().then(() => new Promise(() => {})),
  });
  await started.advance(0);
  await started.worker.close({ drain: false });
  expect(started.broker.clock.pendingTimers).toBe(0);
});
