import { expect, it } from "vitest";
import { batch, chunk, single } from "../../consumer/entries.ts";
import { startManual } from "../../worker/worker-fixture.ts";

const redelivered = { redeliveryCount: 2 };

it.each([
  ["a message", [single(0, "ab", redelivered)], "ab/3"],
  ["a batch", [batch(0, ["ab", "c"], redelivered)], "ab/1"],
  ["a chunked message", [0, 1].map((id) => chunk(id, "u", id, ["a", "b"], redelivered)), "ab/1"],
])("takes the broker's redelivery count for attempts only if it is exact: %s", async (_, entries, call) => {
  const { deliver, calls } = await startManual({ retry: { mode: "nack" } });
  await deliver(...entries);
  expect(calls).toEqual([call]);
});

it("retries a call that fails after a reconnect only once its message is redelivered", async () => {
  const { deliver, reconnect, fail, advance, calls } = await startManual({});
  await deliver(single(0, "a"));
  await reconnect();
  await fail("a");
  await advance(5000);
  expect(calls).toEqual(["a/1"]);
  await deliver(single(0, "a"));
  expect(calls).toEqual(["a/1", "a/2"]);
});

it("finishes a batch that is redelivered while its calls run, and repeats none", async () => {
  const { deliver, reconnect, succeed, calls, worker } = await startManual({ concurrency: 4 });
  await deliver(batch(0, ["a", "b"]));
  await reconnect();
  await deliver(batch(0, ["a", "b"]));
  await succeed("a");
  await succeed("b");
  await deliver(batch(1, ["c", "d", "e", "f"]));
  expect([calls.join(" "), worker.state]).toEqual(["a/1 b/1 c/1 d/1 e/1 f/1", "ready"]);
});

it("runs non-persistent messages concurrently, although they all have the same id", async () => {
  const { deliver, calls } = await startManual({ topic: "non-persistent://public/default/t", concurrency: 2 });
  await deliver(single(0, "a"), single(0, "b"));
  expect(calls).toEqual(["a/1", "b/1"]);
});
