import { expect, it } from "vitest";
import { planWorker, type WorkerOptions } from "../../src/worker/worker-options.ts";
import { chunk } from "../consumer/entries.ts";
import { TOPIC } from "../test-kit.ts";
import { base, start } from "./worker-fixture.ts";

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

it("requests a chunk that it cannot assemble again within seconds", async () => {
  const { worker, connection, advance } = await start([], { handler() {} });
  connection.deliver(chunk(5, "u", 1, ["a", "b"]));
  await advance(2000);
  expect(worker.statistics().numRedeliveriesRequested).toBe(1);
});
