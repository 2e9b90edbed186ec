// @module-tag each-node
import { AsyncLocalStorage } from "node:async_hooks";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect, it, vi } from "vitest";
import { AuthorizationError, TimeoutError } from "../../src/errors.ts";
import { Schema } from "../../src/schema/schema.ts";
import type { Worker } from "../../src/worker/worker.ts";
import { planWorker, type WorkerOptions } from "../../src/worker/worker-options.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { batch, chunk, single } from "../consumer/entries.ts";
import { outcome, TOPIC } from "../test-kit.ts";
import { base, create, type Options, start } from "./worker-fixture.ts";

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

it("counts a batch as one call, and starts a partial batch after maxWaitMs", async () => {
  const release = new Deferred<void>();
  const batches: string[] = [];
  const handler = (values: string[]): Promise<void> => {
    batches.push(values.join());
    return release.promise;
  };
  const { advance } = await start(["a", "b", "c", "d", "e"], { batch: { maxMessages: 2 }, handler });
  await advance(500);
  expect(batches).toEqual(["a,b"]);
  release.resolve();
  await advance(99);
  expect(batches).toEqual(["a,b", "c,d"]);
  await advance(1);
  expect(batches).toEqual(["a,b", "c,d", "e"]);
});

it("spaces calls by the rate limit, and saves nothing up during a pause", async () => {
  const handler = vi.fn();
  const { worker, advance } = await start(Array.from("abcdefgh"), { concurrency: 8, maxMessagesPerSecond: 2, handler });
  await advance(999);
  expect(handler).toHaveBeenCalledTimes(2);
  worker.pause();
  await advance(10_000);
  worker.resume();
  await advance(499);
  expect(handler).toHaveBeenCalledTimes(3);
});

it("counts each message of a batch towards the rate limit", async () => {
  const handler = vi.fn();
  const { advance } = await start(Array.from("abcdef"), {
    batch: { maxMessages: 3 },
    maxMessagesPerSecond: 3,
    handler,
  });
  await advance(999);
  expect(handler).toHaveBeenCalledTimes(1);
  await advance(1);
  expect(handler).toHaveBeenCalledTimes(2);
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

it("fails an attempt that times out, and ignores its late result", async () => {
  const late = new Deferred<void>();
  const signals: AbortSignal[] = [];
  const options: Options = {
    handlerTimeoutMs: 100,
    handler: (_, { signal }) => signals.push(signal) > 1 || late.promise,
  };
  const { advance, failures, connection } = await start(["a"], options);
  await advance(100);
  expect(signals[0]?.reason).toBeInstanceOf(TimeoutError);
  late.resolve();
  await advance(999);
  expect([failures.map(({ error }) => error), connection.acked]).toEqual([[signals[0]?.reason], []]);
  await advance(500);
  expect([signals[1]?.aborted, connection.acked]).toEqual([false, ["1:0"]]);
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

it("drops held messages after a reconnect in favour of their redelivery, and keeps the attempt count", async () => {
  const calls: string[] = [];
  const { broker, advance } = await start([], {
    ordering: "key",
    retry: { minDelayMs: 100_000 },
    handler: (value: string | null, { attempt }: { attempt: number }) => {
      if (calls.push(`${value}/${attempt}`) === 1) throw new Error("not now");
    },
  });
  const entries = ["a", "b"].map((value, index) => single(index, value, { metadata: { partitionKey: "k" } }));
  broker.connection.deliver(...entries);
  await advance(0);
  broker.connection.close();
  (await broker.reconnect()).deliver(...entries);
  await advance(100_000);
  expect(calls).toEqual(["a/1", "a/2", "b/1"]);
});

it("passes a null value to the handler with allowNull", async () => {
  const handler = vi.fn();
  const { advance, connection } = await start([], { allowNull: true, handler });
  connection.deliver(single(0, "", { metadata: { nullValue: true } }));
  await advance(0);
  expect(handler.mock.calls).toMatchObject([[null, { attempt: 1 }]]);
});

it("does not retry a nonRetriable error", async () => {
  const handler = vi.fn(() => Promise.reject(new RangeError("no such account")));
  const retry = { mode: "inline", onExhausted: "ack" } as const;
  const { advance, connection } = await start(["a"], { nonRetriable: [RangeError], deadLetter: false, retry, handler });
  await advance(5000);
  expect([handler.mock.calls.length, connection.acked]).toEqual([1, ["1:0"]]);
});

it("prints every error with its stack if there is no logger and no listener", async () => {
  using emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const error = new Error("card declined");
  const { advance, stopListening } = await start(["a"], { handler: () => Promise.reject(error) });
  await advance(10);
  expect(emit).not.toHaveBeenCalled();
  stopListening();
  await advance(3000);
  expect(emit.mock.calls).toMatchObject(
    [2, 3].map((attempt) => [expect.stringMatching(`attempt ${attempt} of 5.*card declined`), { detail: error.stack }]),
  );
});

it("close() handles a partial batch and waits for it", async () => {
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

it("close() during a backoff does not let a later message overtake", async () => {
  const handler = vi.fn(() => Promise.reject(new Error("not now")));
  const { worker, advance, connection } = await start(["a", "b"], { ordering: "topic", handler });
  await advance(10);
  await worker.close();
  expect([handler.mock.calls.length, connection.acked]).toEqual([1, []]);
});

it("acknowledges the message of a handler that awaits close()", async () => {
  const started: { worker: Worker } & Awaited<ReturnType<typeof start>> = await start(["a", "b"], {
    handler: () => started.worker.close(),
  });
  await started.advance(10);
  expect([started.connection.acked, started.worker.state]).toEqual([["1:0"], "closed"]);
});

it.each([
  [{ handler: undefined }, "handler must be a function"],
  [{ concurency: 2 }, 'unknown option "concurency"'],
  [{ ordering: "key", retry: { mode: "nack" } }, "retry.mode must be inline"],
  [{ ordering: "key", batch: { maxMessages: 2 } }, "batch must be omitted"],
  [{ deadLetter: { topic: TOPIC } }, "deadLetter.topic must be a topic that the worker does not consume"],
  [{ deadLetter: { topic: "a/b" } }, "a/b"],
  [{ maxMessagesPerSecond: 0 }, "maxMessagesPerSecond must be a positive number"],
  [{ consumer: { retryEnable: true } }, "consumer.retryEnable must be omitted"],
  [{ topic: "non-persistent://public/default/t", retry: { mode: "nack" } }, "inline for non-persistent"],
  [{ topic: undefined, topicsPattern: "t.*", retry: { mode: "retryTopic" } }, "nack or inline for a topic pattern"],
])("rejects %j", (options, text) => {
  expect(() => planWorker({ ...base, handler: () => {}, ...(options as object) } as WorkerOptions<string>)).toThrow(
    text,
  );
});

async function startWithoutSchema() {
  const handler = vi.fn();
  const schema = { ...Schema.string, forWriter: () => Schema.string };
  const started = await start([], { schema, handler, deadLetter: false });
  const lookup = vi.fn().mockRejectedValue(new AuthorizationError("the token has expired"));
  Object.assign(started.broker.context.lookup, { schema: lookup });
  started.connection.deliver(single(0, "a", { metadata: { schemaVersion: new Uint8Array(8) } }));
  await started.advance(10);
  return { ...started, handler, lookup };
}

it("retries a message whose schema the broker could not provide", async () => {
  const { handler, lookup, advance, failures } = await startWithoutSchema();
  await advance(14_900);
  lookup.mockResolvedValue({ info: Schema.string.info });
  await advance(200);
  expect(handler).toHaveBeenCalledExactlyOnceWith("a", expect.objectContaining({ attempt: 1 }));
  expect(failures).toEqual([]);
});

it("waits for a schema only as long as the retries would take", async () => {
  const { advance, failures } = await startWithoutSchema();
  await advance(14_900);
  expect(failures).toEqual([]);
  await advance(200);
  expect(failures).toMatchObject([{ attempt: 1, reason: expect.stringContaining("the token has expired") }]);
});

it.each([
  { handlerMs: 0, min: 16, max: 1000 },
  { handlerMs: 1000, min: 1, max: 4 },
])("prefetches $min to $max messages if each takes $handlerMs ms", async ({ handlerMs, min, max }) => {
  let release = new Deferred<void>();
  const { connection, advance } = await start([], { handler: () => release.promise });
  for (let entry = 0; entry < 40; entry++) {
    release = new Deferred();
    connection.deliver(single(entry, "a"));
    await advance(handlerMs);
    release.resolve();
    await advance(1);
  }
  expect(connection.permits).toBeGreaterThanOrEqual(min);
  expect(connection.permits).toBeLessThanOrEqual(max);
});

it("grants enough permits for the broker to dispatch chunks", async () => {
  const { connection, advance } = await start([], { handler() {} });
  connection.deliver(chunk(0, "u", 0, ["a", "b"]));
  await advance(10);
  expect(connection.permits).toBeGreaterThanOrEqual(20);
});

it("requests a chunk that it cannot assemble again within seconds", async () => {
  const { worker, connection, advance } = await start([], { handler() {} });
  connection.deliver(chunk(5, "u", 1, ["a", "b"]));
  await advance(2000);
  expect(worker.statistics().numRedeliveriesRequested).toBe(1);
});

it("warns once of a batch with several keys if it keeps order by key", async () => {
  using emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const { connection, advance } = await start([], { ordering: "key", handler() {} });
  const deliver = (entry: number, keys: string[]): Promise<void> => {
    const singles = keys.map((partitionKey) => ({ partitionKey }));
    connection.deliver(batch(entry, keys, { metadata: { partitionKey: "a" }, singles }));
    return advance(10);
  };
  await deliver(0, ["a", "a"]);
  expect(emit).not.toHaveBeenCalled();
  await deliver(1, ["a", "b", "c"]);
  expect(emit.mock.calls).toMatchObject([[expect.stringContaining("KeyBased"), { code: "PULSEWIRE_MIXED_KEYS" }]]);
});

it("explains a missing permission on the retry topic", async () => {
  const broker = new FakeConsumerBroker();
  const cause = new AuthorizationError("not authorized", { topic: `${TOPIC}-s-RETRY` });
  Object.assign(broker.context.lookup, { partitions: () => Promise.reject(cause) });
  const created = create({ handler() {} }, broker);
  await expect(created).rejects.toMatchObject({
    code: "AUTHORIZATION",
    message: expect.stringContaining("the retry topic is not permitted: grant access"),
    cause,
  });
});

it.each<[string, (context: object) => object]>([
  ["a copy", (context) => ({ ...context })],
  ["a Proxy", (context) => new Proxy(context, {})],
  ["an object that inherits", (context) => Object.create(context) as object],
])("passes a plain context whose signal works through %s", async (_, wrap) => {
  const handler = vi.fn((_value: unknown, _context: object) => {});
  const { advance } = await start(["a"], { handler });
  await advance(10);
  const context = handler.mock.calls[0]?.[1] ?? {};
  expect(Reflect.get(wrap(context), "signal")).toBeInstanceOf(AbortSignal);
  expect(context).toStrictEqual({
    message: expect.anything(),
    id: expect.any(String),
    attempt: 1,
    signal: expect.any(AbortSignal),
  });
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
