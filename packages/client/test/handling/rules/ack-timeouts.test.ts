import { expect, it } from "vitest";
import { single, texts } from "../../consumer/entries.ts";
import { fail, keyed, type Options, start, startManual } from "../../worker/worker-fixture.ts";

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

it.each<[string, Options]>([
  ["its key", { subscriptionType: "Key_Shared", concurrency: 4 }],
  ["the rate limit", { maxMessagesPerSecond: 0.2, concurrency: 4 }],
])("does not run the ack timeout while a job waits for %s", async (_, options) => {
  const test = await startManual({ ...options, consumer: { ackTimeoutMs: 1000 } });
  const values = texts("a", 4);
  await test.deliver(...values.map((value, entry) => keyed(entry, [value])));
  for (const value of values) {
    while (test.contextOf(value) === undefined) await test.advance(100);
    await test.advance(800);
    await test.succeed(value);
  }
  expect([test.connection.acked.length, test.connection.redeliveries]).toEqual([4, []]);
});

it.each([
  [2, ["a/1", "a/2"]],
  [1, ["a/1"]],
])("runs a redelivery beside an overdue call only if maxAttempts %i allows it", async (maxAttempts, calls) => {
  const test = await startManual({
    concurrency: 2,
    retry: { mode: "nack", maxAttempts },
    consumer: { ackTimeoutMs: 1000 },
  });
  await test.deliver(single(0, "a"));
  await test.advance(2000);
  await test.deliver(single(0, "a", { redeliveryCount: 1 }));
  expect(test.calls).toEqual(calls);
});
