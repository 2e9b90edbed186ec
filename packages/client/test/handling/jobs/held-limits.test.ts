import { expect, it, vi } from "vitest";
import { texts } from "../../consumer/entries.ts";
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
