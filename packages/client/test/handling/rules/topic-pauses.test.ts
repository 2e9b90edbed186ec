import { afterAll, beforeEach, expect, it, vi } from "vitest";
import { RateLimitedError } from "../../../src/index.ts";
import { single, texts } from "../../consumer/entries.ts";
import { keyed, type Options, start } from "../../worker/worker-fixture.ts";

const PAUSE_MS = 60_000;

const emit = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
beforeEach(() => void emit.mockClear());
afterAll(() => emit.mockRestore());

/** Starts a worker whose first calls are rate limited. */
async function startLimited(options: Options, limited = 1) {
  const calls: string[] = [];
  const handler: Options["handler"] = async (value, { attempt }) => {
    if (calls.push(`${value}/${attempt}`) <= limited) throw new RateLimitedError("busy", PAUSE_MS);
  };
  const test = await start([], { ...options, handler });
  return { ...test, calls };
}

it.for([
  [90_000, 90_000],
  [0.5, 100],
  [undefined, 5000],
  [Number(null) * 1000, 5000],
  [Number.NaN, 5000],
  [-1, 5000],
  [1.8e12, 3_600_000],
  [Number.POSITIVE_INFINITY, 3_600_000],
] as const)("turns a delay of %s into a pause of %i ms, despite nonRetriable", async ([given, pauseMs]) => {
  const handler = vi.fn<() => Promise<void>>().mockRejectedValueOnce(new RateLimitedError("busy", given));
  const { advance, failures } = await start(["a"], { handler, nonRetriable: [Error] });
  await advance(0);
  await advance(pauseMs - 1);
  expect(handler).toHaveBeenCalledTimes(1);
  await advance(1);
  expect([handler.mock.calls.length, failures]).toEqual([2, []]);
});

it("refuses a delay that is not a number", () => {
  expect(() => new RateLimitedError("busy", "60" as never)).toThrow("delayMs");
});

it.each<[string, Options]>([
  ["the inline mode", {}],
  ["the nack mode", { retry: { mode: "nack", maxAttempts: 1 } }],
  ["key ordering", { ordering: "key", concurrency: 4 }],
  ["topic ordering", { ordering: "topic", concurrency: 4 }],
  ["a circuit breaker", { circuitBreaker: { failureThreshold: 1, minDelayMs: 600_000, maxDelayMs: 600_000 } }],
  ["an ack timeout", { consumer: { ackTimeoutMs: 1000 } }],
  ["a rate limit of its own", { maxMessagesPerSecond: 10, concurrency: 4 }],
])("keeps the order and the last attempt through two pauses, with %s", async (_, options) => {
  const test = await startLimited({ retry: { mode: "inline", maxAttempts: 1 }, ...options }, 2);
  test.connection.deliver(...["a1", "a2", "a3"].map((value, entry) => keyed(entry, [value])));
  await test.advance(PAUSE_MS - 1);
  expect(test.calls).toEqual(["a1/1"]);
  await test.advance(PAUSE_MS);
  expect(test.calls).toHaveLength(2);
  await test.advance(1000);
  if (options.maxMessagesPerSecond === undefined) expect(test.calls).toEqual(["a1/1", "a1/1", "a1/1", "a2/1", "a3/1"]);
  expect([test.connection.acked.length, test.connection.redeliveries, test.failures]).toEqual([3, [], []]);
});

it("holds a retry that falls due during the pause", async () => {
  const handler = vi.fn<() => Promise<void>>().mockRejectedValueOnce(new Error("no"));
  handler.mockRejectedValueOnce(new RateLimitedError("busy", PAUSE_MS));
  const { advance } = await start(["a", "b"], { handler, concurrency: 2 });
  await advance(PAUSE_MS - 1);
  expect(handler).toHaveBeenCalledTimes(2);
  await advance(10);
  expect(handler).toHaveBeenCalledTimes(4);
});

it("holds the batch that is filling, and does not split the limited one", async () => {
  const sizes: number[] = [];
  const handler = async (values: string[]): Promise<void> => {
    if (sizes.push(values.length) === 1) throw new RateLimitedError("busy", PAUSE_MS);
  };
  const retry = { mode: "inline", maxAttempts: 1 } as const;
  const { advance } = await start(texts("m", 6), { handler, retry, batch: { maxMessages: 4 } });
  await advance(PAUSE_MS - 1);
  expect(sizes).toEqual([4]);
  await advance(1000);
  expect(sizes).toEqual([4, 4, 2]);
});

it("lets a later error lengthen the pause, but not shorten it, and logs it once", async () => {
  const handler = vi.fn<() => Promise<void>>();
  for (const ms of [1000, 9000, 2000]) handler.mockRejectedValueOnce(new RateLimitedError("busy", ms));
  const { advance } = await start(["a", "b", "c"], { handler, concurrency: 3 });
  await advance(8999);
  expect(handler).toHaveBeenCalledTimes(3);
  await advance(1);
  expect(handler).toHaveBeenCalledTimes(6);
  expect(emit.mock.calls).toMatchObject([[expect.stringContaining("busy"), { code: "PULSEWIRE_RATE_LIMITED" }]]);
});

it("keeps the pause through resume() and a reconnect", async () => {
  const { worker, broker, connection, advance, calls } = await startLimited({});
  connection.deliver(single(0, "a"));
  await advance(10);
  worker.pause();
  worker.resume();
  connection.close();
  await broker.reconnect();
  broker.connection.deliver(single(0, "a"));
  await advance(PAUSE_MS / 2);
  expect(calls).toEqual(["a/1"]);
  await advance(PAUSE_MS);
  expect(calls).toEqual(["a/1", "a/1"]);
});

it.each<Options>([{}, { ordering: "key" }, { ordering: "topic" }])(
  "closes during a pause, with %o",
  async (options) => {
    const { worker, broker, connection, advance, calls } = await startLimited(options);
    connection.deliver(keyed(0, ["a1", "a2"]));
    await advance(10);
    void worker.close();
    await advance(1500);
    expect([worker.state, calls, connection.acked, broker.clock.pendingTimers]).toEqual(["closed", ["a1/1"], [], 0]);
  },
);
