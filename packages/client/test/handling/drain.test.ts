import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect, it, vi } from "vitest";
import { batch, single, texts } from "../consumer/entries.ts";
import { nth, outcome, TOPIC } from "../test-kit.ts";
import { fail, keyed, type Options, start, startManual } from "../worker/worker-fixture.ts";

const twoTopics = { topic: undefined, topics: [TOPIC, `${TOPIC}2`] } as Options;

describe("close()", () => {
  it("finishes a started batch, with its retries, and starts no other", async () => {
    const test = await startManual({});
    await test.deliver(batch(0, ["a", "b"]), batch(1, ["c", "d"]));
    const closed = test.worker.close();
    await test.succeed("a");
    await test.fail("b");
    await test.advance(1000);
    await test.succeed("b");
    await closed;
    expect([test.calls, test.connection.acked.at(-1)]).toEqual([["a/1", "b/1", "b/2"], "1:0"]);
  });

  it("runs the earlier messages that the rest of a started batch waits for", async () => {
    const { deliver, succeed, worker, calls } = await startManual({ ordering: "key", concurrency: 2 });
    await deliver(keyed(0, ["a1"]), keyed(1, ["a2"]), keyed(2, ["b1", "a3"]), keyed(3, ["a4"]));
    const closed = worker.close();
    for (const value of ["b1", "a1", "a2", "a3"]) await succeed(value);
    await closed;
    expect(calls).toEqual(["a1/1", "b1/1", "a2/1", "a3/1"]);
  });

  it.each([
    ["gives up a batch that cannot finish in time", 1000, 2],
    ["continues a batch after one slow call", 0, 3],
  ])("%s", async (_, firstCallMs, expected) => {
    const { deliver, succeed, advance, worker, calls } = await startManual({ retry: { mode: "nack" } });
    await deliver(batch(0, texts("a", 100)));
    await advance(firstCallMs);
    await succeed("a0");
    void worker.close();
    await advance(1000);
    await succeed("a1");
    expect(calls).toHaveLength(expected);
  });

  it("continues a rate-limited batch that just fits after one slow call", async () => {
    const { deliver, succeed, advance, worker, calls } = await startManual({
      retry: { mode: "nack" },
      maxMessagesPerSecond: 1,
    });
    await deliver(batch(0, texts("a", 20)));
    void worker.close();
    await advance(7000);
    await succeed("a0");
    expect(calls).toHaveLength(2);
  });

  it("gives up a rate-limited batch whose last call would be too late, even if one call was fast", async () => {
    const { deliver, succeed, advance, worker, calls } = await startManual({
      retry: { mode: "nack" },
      maxMessagesPerSecond: 0.2,
    });
    await deliver(batch(0, texts("a", 10)));
    await succeed("a0");
    await advance(9900);
    await succeed("a1");
    await advance(5000);
    await succeed("a2");
    await advance(2000);
    void worker.close();
    await advance(4900);
    await succeed("a3");
    await advance(1000);
    expect(calls).toHaveLength(4);
  });

  it("gives up a batch whose queued messages cannot finish in time, and finishes another topic's", async () => {
    const { broker, succeed, advance, worker, calls } = await startManual(twoTopics);
    nth(broker.connections, 0).deliver(batch(0, texts("a", 100)));
    nth(broker.connections, 1).deliver(batch(0, texts("b", 3)));
    for (const value of ["a0", "b0"]) await advance(1000).then(() => succeed(value));
    void worker.close();
    for (const value of ["a1", "b1", "b2"]) await advance(1000).then(() => succeed(value));
    expect(calls).toEqual(["a0/1", "b0/1", "a1/1", "b1/1", "b2/1"]);
  });

  it("continues a batch of fast calls after two slow ones", async () => {
    const { deliver, succeed, advance, worker, calls } = await startManual({ ordering: "topic" });
    await deliver(batch(0, texts("a", 110)));
    for (const value of texts("a", 40)) await succeed(value);
    await advance(10_000);
    await succeed("a40");
    await advance(10_000);
    void worker.close();
    await succeed("a41");
    expect(calls.at(-1)).toBe("a42/1");
  });

  it("continues a batch of slow calls once a retry is fast", async () => {
    const { deliver, succeed, fail, advance, worker, calls } = await startManual({ ordering: "topic" });
    await deliver(batch(0, texts("a", 5)));
    await advance(10_000);
    await succeed("a0");
    await advance(10_000);
    await fail("a1");
    await advance(1000);
    void worker.close();
    await succeed("a1");
    expect(calls).toEqual(["a0/1", "a1/1", "a1/2", "a2/1"]);
  });

  it.each([
    ["a failed message and the next one of its key", ["x1", "x2", "x3"], 1000],
    ["retries that are due after the timeout", ["b1", "x1", "y1", "c1"], 60_000],
  ])("finishes a batch while another topic fills the slots with %s", async (_, other, minDelayMs) => {
    const calls: string[] = [];
    const { broker, advance, worker } = await start([], {
      ...twoTopics,
      subscriptionType: "Key_Shared",
      concurrency: 2,
      retry: { mode: "inline", minDelayMs },
      handler: (value: string | null) => {
        calls.push(`${value}`);
        if (/^[xy]/.test(`${value}`)) throw new Error("the database is down");
      },
    } as Options);
    nth(broker.connections, 0).deliver(keyed(0, texts("a", 10)));
    nth(broker.connections, 1).deliver(keyed(0, other));
    await advance(5);
    const rest = texts("a", 10).filter((value) => !calls.includes(value));
    expect(rest).not.toEqual([]);
    calls.length = 0;
    await worker.close();
    expect(calls).toEqual(rest);
  });

  it.each([
    ["failed", [keyed(1, ["a1", "b1"], { ackSet: [2] })], "b1"],
    ["not started", [keyed(0, ["b0"]), keyed(1, ["a1", "b1"], { ackSet: [2] })], "b0"],
  ])("finishes another instance's batch whose rest has %s, to acknowledge later messages", async (_, entries, bad) => {
    const handler: Options["handler"] = (value, { attempt }) => value === bad && attempt === 1 && fail();
    const { worker, advance, connection } = await start([], { ordering: "key", concurrency: 2, handler });
    connection.deliver(...entries, keyed(2, ["a2"]));
    await advance(5);
    const closed = worker.close();
    await advance(2000);
    await closed;
    expect(connection.acked).toContain("1:2");
  });

  it("does not retry another instance's batch if no acknowledgement waits for it", async () => {
    const calls: unknown[] = [];
    const handler: Options["handler"] = (value) => calls.push(value) && fail();
    const { worker, advance, connection } = await start([], { ordering: "key", handler });
    connection.deliver(keyed(1, ["a1", "a2"], { ackSet: [2] }), keyed(2, ["a3"]));
    await advance(5);
    const closed = worker.close();
    await advance(20_000);
    await closed;
    expect(calls).toHaveLength(1);
  });

  it("makes a last attempt rather than repeat many messages", async () => {
    const handler: Options["handler"] = (value, { attempt }) => value === "bad" && attempt === 1 && fail();
    const { worker, advance, connection } = await start([], { ordering: "key", retry: { maxAttempts: 2 }, handler });
    connection.deliver(keyed(0, ["a", "bad"]), keyed(1, texts("a", 100)));
    await advance(100);
    await Promise.all([worker.close(), advance(1000)]);
    expect(connection.acked.slice(-2)).toEqual(["1:0", "1:1"]);
  });

  it.each<Options>([{ ordering: "key" }, { ordering: "topic" }])(
    "stops retrying after two seconds with %o",
    async (options) => {
      const retry = { mode: "inline", maxAttempts: 100, minDelayMs: 300, maxDelayMs: 300 } as const;
      const handler: Options["handler"] = (value) => value === "bad" && fail();
      const { worker, advance, connection } = await start([], { ...options, retry, handler });
      connection.deliver(keyed(0, ["a", "bad"]));
      await advance(5);
      void worker.close();
      await advance(1500);
      expect(worker.state).toBe("closing");
      await advance(500);
      expect(worker.state).toBe("closed");
      expect(connection.acked).not.toContain("1:0");
    },
  );

  it.each([
    ["does not count the time of calls against its wait for retries", "topic", 500],
    ["waits longer than two seconds for retries without ordering", "none", 3000],
  ] as const)("%s", async (_, ordering, minDelayMs) => {
    const retry = { mode: "inline", minDelayMs, maxDelayMs: minDelayMs } as const;
    const { deliver, succeed, fail, advance, worker, calls } = await startManual({ ordering, retry });
    await deliver(batch(0, ["a", "b", "c"]));
    void worker.close({ timeoutMs: 60_000 });
    await succeed("a");
    for (const value of ["b", "c"]) {
      await fail(value);
      await advance(4000);
      await succeed(value);
    }
    expect(calls).toEqual(["a/1", "b/1", "b/2", "c/1", "c/2"]);
  });

  it("starts no call that the timeout would interrupt", async () => {
    const { deliver, succeed, advance, worker, calls } = await startManual({});
    await deliver(batch(0, ["a", "b"]));
    const closed = worker.close({ timeoutMs: 5000 });
    await advance(3000);
    await succeed("a");
    await closed;
    expect(calls).toEqual(["a/1"]);
  });

  it.each([{ maxAttempts: 2 }, { minDelayMs: 60_000 }])(
    "leaves a retry to the next instance with %o",
    async (retry) => {
      const { deliver, succeed, fail, worker } = await startManual({ retry: { mode: "inline", ...retry } });
      await deliver(batch(0, ["a", "b"]));
      await succeed("a");
      await fail("b");
      expect(await outcome(worker.close())).not.toBe("pending");
    },
  );

  it("finishes a started batch on close, although its first message was slow three times", async () => {
    const { worker, deliver, advance, fail, succeed, calls } = await startManual({ ordering: "topic" });
    await deliver(batch(0, texts("a", 100)));
    for (const _ of [1, 2]) {
      await advance(4000);
      await fail("a0");
    }
    await advance(4000);
    void worker.close();
    await succeed("a0");
    expect(calls).toEqual(["a0/1", "a0/2", "a0/3", "a1/1"]);
    for (const value of texts("a", 100).slice(1)) await succeed(value);
    expect([calls.length, worker.state]).toEqual([102, "closed"]);
  });

  it("frees the slot of a retry that close() leaves to the next instance", async () => {
    const { worker, deliver, fail, succeed, advance, calls } = await startManual({ concurrency: 2 });
    await deliver(single(0, "x"), batch(1, texts("a", 3)));
    await fail("x");
    await succeed("a0");
    void worker.close();
    await advance(5);
    expect(calls).toEqual(["x/1", "a0/1", "a1/1", "a2/1"]);
    await succeed("a1");
    await succeed("a2");
    expect(worker.state).toBe("closed");
  });

  it.each([
    [true, 25_000],
    [false, 40_000],
  ])("gives handlers 25 s, unless the operation timeout is set (default: %s)", async (isDefault, timeoutMs) => {
    const { broker, worker, deliver, advance, contextOf } = await startManual({});
    Object.assign(broker.context, { isOperationTimeoutDefault: isDefault, operationTimeoutMs: 40_000 });
    await deliver(single(0, "a"));
    const closed = worker.close();
    await advance(timeoutMs - 1);
    expect(contextOf("a")?.signal.aborted).toBe(false);
    await advance(2);
    expect(contextOf("a")?.signal.aborted).toBe(true);
    await closed;
  });

  it("sets the time limit of a worker that was stopped without one", async () => {
    const { worker, deliver, advance, contextOf } = await startManual({});
    await deliver(single(0, "a"));
    void worker.stopListener?.(Number.POSITIVE_INFINITY);
    await advance(60_000);
    expect(contextOf("a")?.signal.aborted).toBe(false);
    const closed = worker.close();
    await advance(60_000);
    expect(contextOf("a")?.signal.aborted).toBe(true);
    await closed;
  });

  it("handles a partial batch and waits for it", async () => {
    const release = new Deferred<void>();
    const { worker, advance, connection } = await start(["a"], {
      batch: { maxMessages: 5 },
      handler: () => release.promise,
    });
    await advance(10);
    const closed = worker.close();
    expect([await outcome(closed), worker.state]).toEqual(["pending", "closing"]);
    release.resolve();
    await closed;
    expect([connection.acked, worker.state]).toEqual([["1:0"], "closed"]);
  });

  it("during a backoff does not let a later message overtake", async () => {
    const handler = vi.fn(() => Promise.reject(new Error("not now")));
    const { worker, advance, connection } = await start(["a", "b"], { ordering: "topic", handler });
    await advance(10);
    await worker.close();
    expect([handler.mock.calls.length, connection.acked]).toEqual([1, []]);
  });

  it.each([
    [5, 5],
    [200, 1],
  ])("closes after handling a batch of %i only if the rate limit leaves time for it", async (size, calls) => {
    const handler = vi.fn(() => {});
    const { worker, connection, advance } = await start([], { handler, maxMessagesPerSecond: 10, ordering: "topic" });
    connection.deliver(batch(0, Array.from({ length: size }, String)));
    await advance(10);
    const closed = worker.close({ timeoutMs: 3000 });
    await advance(3000);
    await closed;
    expect(handler).toHaveBeenCalledTimes(calls);
  });
});
