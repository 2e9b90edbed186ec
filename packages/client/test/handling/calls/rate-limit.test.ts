import { expect, it, vi } from "vitest";
import { batch, texts } from "../../consumer/entries.ts";
import { start } from "../../worker/worker-fixture.ts";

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
