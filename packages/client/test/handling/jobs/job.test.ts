import { expect, it } from "vitest";
import { single, texts } from "../../consumer/entries.ts";
import { fail, start, startManual } from "../../worker/worker-fixture.ts";

it("retries each message of a handler's failed batch alone", async () => {
  const calls: string[] = [];
  const handler = (values: readonly unknown[]) => calls.push(values.join()) && values.includes("bad") && fail();
  const { advance } = await start(["a", "bad"], { batch: { maxMessages: 2 }, handler });
  await advance(1500);
  expect(calls).toEqual(["a,bad", "a", "bad"]);
});

it("aborts the calls that are still running, after a call between them has ended", async () => {
  const { deliver, succeed, worker, contextOf } = await startManual({ concurrency: 3 });
  await deliver(...texts("a", 4).map((value, entry) => single(entry, value)));
  await succeed("a1");
  await worker.close({ drain: false });
  expect(texts("a", 4).map((value) => contextOf(value)?.signal.aborted)).toEqual([true, false, true, true]);
});
