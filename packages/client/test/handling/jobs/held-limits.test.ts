import { expect, it, vi } from "vitest";
import { batch, single, texts } from "../../consumer/entries.ts";
import { nth, TOPIC } from "../../test-kit.ts";
import { fail, keyed, type Options, start, startManual } from "../../worker/worker-fixture.ts";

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

it("takes no more messages while 10,000 wait", async () => {
  const { deliver, fail, worker } = await startManual({ ordering: "key" });
  await deliver(...texts("", 30).map((_, entry) => keyed(entry, texts("a", 500))));
  await fail("a0");
  expect(worker.statistics().totalMsgsReceived).toBe(10_500);
});

it("continues with other keys behind a running retry's long backlog", async () => {
  const { deliver, fail, advance, calls } = await startManual({ ordering: "key", concurrency: 2 });
  await deliver(keyed(0, texts("a", 200)));
  await fail("a0");
  await advance(1000);
  await deliver(keyed(1, ["b0"]));
  expect(calls).toEqual(["a0/1", "a0/2", "b0/1"]);
});

it("leaves no timer when it closes with a long lane", async () => {
  const { deliver, worker, broker } = await startManual({ ordering: "key", concurrency: 2 });
  await deliver(...texts("a", 200).map((value, entry) => keyed(entry, [value])));
  await worker.close({ drain: false });
  expect(broker.clock.pendingTimers).toBe(0);
});

it("runs messages concurrently that each exceed the byte limit", async () => {
  const { deliver, calls } = await startManual({ concurrency: 3, consumer: { receiverQueueSizeBytes: 1000 } });
  await deliver(...["a", "b", "c"].map((value, entry) => single(entry, value.repeat(1000))));
  expect(calls).toHaveLength(3);
});

it("continues with another topic while large messages of ordered topics wait for a retry", async () => {
  const handler = vi.fn(fail);
  const topics = { topic: undefined, topics: texts(TOPIC, 3) } as Options;
  const consumer = { receiverQueueSizeBytes: 1000 };
  const { broker, advance } = await start([], { ...topics, ordering: "topic", consumer, handler });
  for (const index of [0, 1, 2]) nth(broker.connections, index).deliver(single(0, "x".repeat(1000)));
  await advance(500);
  expect(handler).toHaveBeenCalledTimes(3);
});

it("counts the failed messages of batches toward the byte limit, until they finish", async () => {
  const attempts: number[] = [];
  const handler: Options["handler"] = (_, { attempt }) => attempts.push(attempt) && attempt === 1 && fail();
  const consumer = { receiverQueueSizeBytes: 10_000 };
  const { advance, connection } = await start([], { retry: { mode: "nack" }, consumer, handler });
  connection.deliver(...texts("", 12).map((_, entry) => batch(entry, texts("x".repeat(1000), 2))));
  await advance(500);
  expect(attempts.splice(0)).toEqual(Array(6).fill(1));
  await advance(1000);
  expect(attempts.filter((attempt) => attempt === 1)).toHaveLength(6);
});
