import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect, it, vi } from "vitest";
import { Schema } from "../../src/schema/schema.ts";
import type { WorkerContext } from "../../src/worker/worker.ts";
import { batch, type EntryFields, single, texts } from "../consumer/entries.ts";
import { nth, outcome, TOPIC } from "../test-kit.ts";
import { type Options, start } from "../worker/worker-fixture.ts";

/** An entry in which each value's first letter is its key. */
function keyed(entry: number, values: string[], fields: EntryFields = {}) {
  const singles = values.map((value) => ({ orderingKey: Buffer.from(value.slice(0, 1)) }));
  return batch(entry, values, { singles, ...fields });
}

/** Starts a worker whose calls run until the test ends them. */
async function startManual(options: Options) {
  const calls: string[] = [];
  const running = new Map<string | null, { result: Deferred<void>; context: WorkerContext<string> }>();
  const handler: Options["handler"] = (value, context) => {
    const result = new Deferred<void>();
    calls.push(`${value}/${context.attempt}`);
    running.set(value, { result, context });
    return result.promise;
  };
  const started = await start([], { ...options, handler });
  const end = (value: string, how: "resolve" | "reject"): Promise<void> => {
    running.get(value)?.result[how](undefined);
    return started.advance(5);
  };
  return {
    ...started,
    calls,
    contextOf: (value: string) => running.get(value)?.context,
    succeed: (value: string) => end(value, "resolve"),
    fail: (value: string) => end(value, "reject"),
    deliver: (...entries: ReturnType<typeof single>[]) => {
      started.broker.connection.deliver(...entries);
      return started.advance(5);
    },
    reconnect: () => {
      started.broker.connection.close();
      return started.broker.reconnect();
    },
  };
}

function fail(): never {
  throw new Error("not now");
}

describe("with ordering", () => {
  it("acknowledges a key's later entry only after all of its earlier batch", async () => {
    const { deliver, succeed, connection } = await startManual({ ordering: "key", concurrency: 4 });
    await deliver(keyed(0, ["a1", "b1"]), keyed(1, ["a2", "c1"]), keyed(2, ["c2"]), keyed(3, ["d1"]));
    for (const value of ["a1", "a2", "c1", "c2", "d1"]) await succeed(value);
    expect(connection.acked).toEqual(["1:0[2]", "1:3"]);
    await succeed("b1");
    expect(connection.acked.slice(2)).toEqual(["1:0", "1:1", "1:2"]);
  });

  it("also waits for a batch whose message of that key another consumer has acknowledged", async () => {
    const { deliver, succeed, connection } = await startManual({ ordering: "key", concurrency: 2 });
    await deliver(keyed(0, ["a1", "b1"], { ackSet: [2] }), keyed(1, ["a2"]));
    await succeed("a2");
    // These are the check for batch index acknowledgement, on its temporary subscription.
    expect(connection.acked).toEqual(["1:0[1]", "1:0[2]"]);
    await succeed("b1");
    expect(connection.acked).toContain("1:1");
  });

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

  it("continues with other keys behind a failing key's long backlog", async () => {
    const { deliver, fail, calls } = await startManual({ ordering: "key" });
    await deliver(keyed(0, texts("a", 2000)), keyed(1, ["b0"]));
    await fail("a0");
    expect(calls).toEqual(["a0/1", "b0/1"]);
  });

  it("takes little behind a running call, until that call seems stuck", async () => {
    const { deliver, advance, worker, calls } = await startManual({ ordering: "key", concurrency: 2 });
    await deliver(...texts("a", 300).map((value, entry) => keyed(entry, [value])), keyed(300, ["b0"]));
    expect(worker.statistics().totalMsgsReceived).toBe(101);
    await advance(1000);
    expect(calls).toEqual(["a0/1", "b0/1"]);
  });
});

describe("attempts", () => {
  it("retries a batched message in process, and ignores the count that its neighbours raised", async () => {
    const test = await startManual({ retry: { mode: "nack" } });
    await test.deliver(batch(0, ["a", "b"], { redeliveryCount: 7 }));
    await test.fail("a");
    await test.succeed("b");
    await test.advance(1000);
    expect([test.calls, test.connection.redeliveries]).toEqual([["a/1", "b/1", "a/2"], []]);
    expect(test.contextOf("a")?.message.redeliveryCount).toBe(8);
  });

  it.each([1, 2])("does not repeat a call that outlasts a reconnect, with a concurrency of %i", async (concurrency) => {
    const test = await startManual({ concurrency, retry: { mode: "nack" } });
    await test.deliver(single(0, "a"));
    const connection = await test.reconnect();
    await test.deliver(single(0, "a"));
    await test.succeed("a");
    expect([test.calls, connection.acked[0]]).toEqual([["a/1"], "1:0"]);
    // As after an administrator has reset the subscription.
    await test.reconnect();
    await test.deliver(single(0, "a"));
    expect(test.calls).toEqual(["a/1", "a/1"]);
  });

  it("gives each attempt the bytes as they were sent", async () => {
    const seen: string[] = [];
    const handler = (bytes: Buffer): void => {
      seen.push(bytes.toString());
      bytes.fill("x");
      fail();
    };
    const { advance } = await start(["abc"], { schema: Schema.bytes, handler } as unknown as Options);
    await advance(1500);
    expect(seen).toEqual(["abc", "abc"]);
  });

  it("does not run the ack timeout during a backoff", async () => {
    const retry = { mode: "inline", minDelayMs: 10_000 } as const;
    const { advance, connection } = await start(["a"], { retry, consumer: { ackTimeoutMs: 1000 }, handler: fail });
    await advance(9000);
    expect(connection.redeliveries).toEqual([]);
  });

  it("leaves the retry of a call that outlasts the ack timeout to its redelivery", async () => {
    const test = await startManual({ consumer: { ackTimeoutMs: 1000 } });
    await test.deliver(single(0, "a"));
    await test.advance(2000);
    await test.fail("a");
    await test.advance(10_000);
    expect(test.calls).toEqual(["a/1"]);
    await test.deliver(single(0, "a", { redeliveryCount: 1 }));
    expect(test.calls).toEqual(["a/1", "a/2"]);
  });
});

describe("close()", () => {
  const twoTopics = { topic: undefined, topics: [TOPIC, `${TOPIC}2`] } as Options;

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
});

describe("limits", () => {
  it("takes no more messages while those that wait for a retry fill half the byte limit", async () => {
    const handler = vi.fn(fail);
    const consumer = { receiverQueueSizeBytes: 10_000 };
    const { advance } = await start(Array(50).fill("x".repeat(1000)), { ordering: "key", consumer, handler });
    await advance(500);
    expect(handler).toHaveBeenCalledTimes(5);
  });

  it.each<Options>([{ ordering: "key" }, { retry: { mode: "nack" } }])(
    "does not count the finished rest of a failed message's batch with %o",
    async (options) => {
      const seen: (string | null)[] = [];
      const handler = (value: string | null): unknown => seen.push(value) && value === "bad" && fail();
      const { advance, connection } = await start([], {
        ...options,
        consumer: { receiverQueueSizeBytes: 10_000 },
        handler,
      });
      connection.deliver(...texts("", 20).map((_, entry) => keyed(entry, ["x".repeat(1000), "bad"])));
      await advance(500);
      expect(seen.splice(0).filter((value) => value !== "bad")).toHaveLength(20);
      await advance(1000);
      expect(seen[0]).toBe("bad");
    },
  );

  it.each([
    ["as many permits as messages of 1 MiB fit, after a burst of small ones", 30, 64, {}],
    ["a whole queue of permits while the rate stays high", 45, 1000, { receiverQueueSize: 1000 }],
    ["more permits to a fast handler with the default queue", 45, 8000, {}],
  ])("grants %s", async (_, rounds, expected, consumer) => {
    const { advance, connection } = await start([], { consumer, handler() {} });
    let most = 0;
    for (let round = 0, entry = 0; round < rounds; round++) {
      most = Math.max(most, connection.permits);
      connection.deliver(...Array.from({ length: connection.permits }, () => single(entry++, "a")));
      await advance(10);
    }
    expect(most).toBeGreaterThan(expected / 2);
    expect(most).toBeLessThanOrEqual(expected);
  });

  it("keeps to the rate in every second, whatever the batch sizes", async () => {
    const times: number[] = [];
    const handler = (values: string[]): unknown => times.push(...values.map(() => broker.clock.monotonicNow()));
    const options = { maxMessagesPerSecond: 10, batch: { maxMessages: 50 }, handler };
    const { broker, connection, advance } = await start(texts("a", 7), options);
    await advance(200);
    connection.deliver(batch(7, texts("b", 43)));
    await advance(6000);
    const counts = times.map((from) => times.filter((at) => at >= from && at < from + 1000).length);
    expect([times.length, Math.max(...counts)]).toEqual([50, 10]);
  });
});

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
  const { worker, deliver, fail, succeed, calls } = await startManual({ concurrency: 2 });
  await deliver(single(0, "x"), batch(1, texts("a", 3)));
  await fail("x");
  await succeed("a0");
  void worker.close();
  expect(calls).toEqual(["x/1", "a0/1", "a1/1", "a2/1"]);
  await succeed("a1");
  await succeed("a2");
  expect(worker.state).toBe("closed");
});
