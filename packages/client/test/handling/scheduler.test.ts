// @module-tag quick
import { AsyncLocalStorage } from "node:async_hooks";
import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect, it, vi } from "vitest";
import { single } from "../consumer/entries.ts";
import { keyed, start, startManual } from "../worker/worker-fixture.ts";

it("limits concurrent calls", async () => {
  const release = new Deferred<void>();
  const handler = vi.fn(() => release.promise);
  const { advance } = await start(["a", "b", "c"], { concurrency: 2, handler });
  await advance(10);
  expect(handler).toHaveBeenCalledTimes(2);
  release.resolve();
  await advance(10);
  expect(handler).toHaveBeenCalledTimes(3);
});

it("starts neither prefetched messages nor retries while paused", async () => {
  const calls: string[] = [];
  const { worker, advance } = await start(["a", "b", "c"], {
    concurrency: 2,
    handler: (value: string | null) => {
      if (calls.push(String(value)) > 1) return;
      worker.pause();
      throw new Error("not now");
    },
  });
  await advance(60_000);
  expect([calls, worker.isPaused, worker.state]).toEqual([["a"], true, "ready"]);
  worker.resume();
  await advance(0);
  expect(calls).toEqual(["a", "b", "a", "c"]);
});

it("runs each message in a fresh async context", async () => {
  const storage = new AsyncLocalStorage<string>();
  const seen: (string | undefined)[] = [];
  const handler = async (value: string | null): Promise<void> => {
    seen.push(storage.getStore());
    storage.enterWith(String(value));
    await Promise.resolve();
    seen.push(storage.getStore());
  };
  await storage.run("startup", async () => {
    const { advance } = await start(["a", "b"], { handler });
    await advance(10);
  });
  storage.disable();
  expect(seen).toEqual([undefined, "a", undefined, "b"]);
});

it.each([undefined, { maxMessages: 1 }])(
  "starts an inline retry in a fresh async context (batch: %o)",
  async (batch) => {
    const storage = new AsyncLocalStorage<string>();
    const seen: (string | undefined)[] = [];
    const handler = (): never => {
      seen.push(storage.getStore());
      storage.enterWith("previous attempt");
      throw new Error("not now");
    };
    const { advance } = await start(["a"], {
      handler,
      retry: { mode: "inline", minDelayMs: 10 },
      ...(batch && { batch }),
    });
    await advance(50);
    storage.disable();
    expect(seen.slice(0, 3)).toEqual([undefined, undefined, undefined]);
  },
);

describe("with ordering", () => {
  it("aborts a call on a disconnect, waits for it, and repeats it without using an attempt", async () => {
    const test = await startManual({ ordering: "key", concurrency: 2 });
    await test.deliver(keyed(0, ["a1"]), keyed(1, ["a2"]));
    await test.reconnect();
    await test.deliver(keyed(0, ["a1"]), keyed(1, ["a2"]));
    expect([test.contextOf("a1")?.signal.aborted, test.calls]).toEqual([true, ["a1/1"]]);
    await test.fail("a1");
    await test.succeed("a1");
    expect([test.calls, test.failures]).toEqual([["a1/1", "a1/1", "a2/1"], []]);
  });

  it("sends no acknowledgement from before a disconnect", async () => {
    const test = await startManual({ ordering: "key", consumer: { acknowledgmentGroupTimeMs: 100 } });
    await test.deliver(keyed(0, ["a1"]), keyed(1, ["a2"]));
    await test.succeed("a1");
    const connection = await test.reconnect();
    await test.succeed("a2");
    await test.advance(1000);
    expect(connection.acked).toEqual([]);
  });

  it("stops when it loses the Failover role", async () => {
    const { deliver, succeed, connection, calls, contextOf } = await startManual({ ordering: "topic" });
    await deliver(single(0, "a"), single(1, "b"));
    connection.setActive(false);
    await succeed("a");
    expect([calls, contextOf("a")?.signal.aborted, connection.acked]).toEqual([["a/1"], true, []]);
  });

  it("rewinds after it gains the Failover role, once the last acknowledgements of another have arrived", async () => {
    const { deliver, advance, connection, calls } = await startManual({ ordering: "topic" });
    connection.setActive(true);
    await deliver(single(0, "a", { consumerEpoch: 0 }));
    await advance(100);
    expect([calls, connection.redeliveries]).toMatchObject([[], [{ consumerEpoch: 1 }]]);
    await deliver(single(0, "a", { consumerEpoch: 1 }));
    expect(calls).toEqual(["a/1"]);
  });

  it("acknowledges a message that finished just before the worker lost its partition", async () => {
    const handler = vi.fn();
    const { connection, advance } = await start(["a"], { ordering: "topic", handler });
    await advance(0);
    expect(handler).toHaveBeenCalledOnce();
    connection.setActive(false);
    await advance(5);
    expect(connection.acks).toHaveLength(1);
  });
});
