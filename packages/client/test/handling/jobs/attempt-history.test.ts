import { expect, it } from "vitest";
import { batch, single } from "../../consumer/entries.ts";
import { start, startManual } from "../../worker/worker-fixture.ts";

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
