import { describe, expect, it } from "vitest";
import { batch, texts } from "../consumer/entries.ts";
import { nth, TOPIC } from "../test-kit.ts";
import { keyed, type Options, start, startManual } from "../worker/worker-fixture.ts";

/** Starts a worker whose broker redelivers only the unacknowledged messages of a batch. */
async function startWithBatchIndexes(options: Options) {
  const test = await startManual(options);
  const consumerMarkDeletePosition = { ledgerId: 1, entryId: 99 };
  test.connection.answers.set("GET_LAST_MESSAGE_ID", () => ({ consumerMarkDeletePosition }));
  return test;
}

describe("close() on a broker with batch index acknowledgement", () => {
  it("leaves the rest of a batch to the next instance, and leaves no timer", async () => {
    const { deliver, succeed, worker, calls, broker } = await startWithBatchIndexes({});
    await deliver(batch(0, ["a", "b"]));
    void worker.close();
    await succeed("a");
    expect([calls, worker.state, broker.clock.pendingTimers]).toEqual([["a/1"], "closed", 0]);
  });

  it("does not wait for a retry", async () => {
    const { deliver, succeed, fail, advance, worker } = await startWithBatchIndexes({});
    await deliver(batch(0, ["a", "b"]));
    await succeed("a");
    await fail("b");
    void worker.close();
    await advance(5);
    expect(worker.state).toBe("closed");
  });

  it("leaves a batch whose key has later messages that have not started", async () => {
    const { deliver, succeed, advance, worker, calls } = await startWithBatchIndexes({
      ordering: "key",
      concurrency: 2,
    });
    await deliver(keyed(0, ["a1", "a2"]), keyed(1, ["a3"]));
    void worker.close();
    await advance(5);
    await succeed("a1");
    expect([calls, worker.state]).toEqual([["a1/1"], "closed"]);
  });

  it.each([
    ["finished", ["a1", "a2"], ["b1", "b2", "c1"]],
    ["running", ["a1"], ["b1", "a2", "b2", "c1"]],
  ])("finishes only the batch for which a %s message's acknowledgement waits", async (_, before, after) => {
    const test = await startWithBatchIndexes({ ordering: "key", concurrency: 3 });
    await test.deliver(keyed(0, ["a1", "b1", "b2"]), keyed(1, ["a2"]), keyed(2, ["c1", "c2"]));
    for (const value of before) await test.succeed(value);
    void test.worker.close();
    await test.advance(5);
    await test.succeed("b1");
    expect(test.calls).toContain("b2/1");
    for (const value of after) await test.succeed(value);
    expect(test.calls).not.toContain("c2/1");
    expect(test.connection.acked).toContain("1:1");
  });
});

describe("close() on a broker that may redeliver a batch whole", () => {
  it.each([
    [25_000, 1000],
    [2000, 200],
  ])("with %i ms, finishes the batch if the broker has not answered after %i ms", async (timeoutMs, waitMs) => {
    const { deliver, succeed, advance, worker, calls, connection } = await startManual({});
    connection.answers.set("GET_LAST_MESSAGE_ID", () => new Promise(() => {}));
    await advance(60_000);
    await deliver(batch(0, ["a", "b"]));
    void worker.close({ timeoutMs });
    await succeed("a");
    await advance(waitMs - 50);
    expect(calls).toEqual(["a/1"]);
    await advance(100);
    expect(calls).toEqual(["a/1", "b/1"]);
  });

  it("does not start a batch that waits behind a running call", async () => {
    const { deliver, succeed, worker, calls } = await startManual({ ordering: "key", concurrency: 2 });
    await deliver(keyed(0, ["a1"]), keyed(1, ["a2", "a3"]));
    void worker.close();
    await succeed("a1");
    expect([calls, worker.state]).toEqual([["a1/1"], "closed"]);
  });

  it.each([
    ["leaves a batch whose only call has failed", 1, [], ["a/1"]],
    ["continues after a failure if another call is running", 2, [], ["a/1", "b/1", "c/1"]],
    ["continues after a failure if a message is finished", 1, ["a"], ["a/1", "b/1", "c/1"]],
  ])("%s", async (_, concurrency, finished, expected) => {
    const { deliver, succeed, fail, worker, calls } = await startManual({ concurrency, retry: { mode: "nack" } });
    await deliver(batch(0, ["a", "b", "c"]));
    for (const value of finished) await succeed(value);
    void worker.close();
    await fail(finished.length === 0 ? "a" : "b");
    expect(calls).toEqual(expected);
  });

  it("retries an earlier message that the rest of a started batch waits for", async () => {
    const { deliver, succeed, fail, advance, worker, calls } = await startManual({ ordering: "key", concurrency: 2 });
    await deliver(keyed(0, ["a1"]), keyed(1, ["b1", "a2"]));
    await fail("a1");
    await succeed("b1");
    void worker.close();
    await advance(1000);
    await succeed("a1");
    expect(calls).toEqual(["a1/1", "b1/1", "a1/2", "a2/1"]);
  });

  it("finishes one batch before it continues another", async () => {
    const topics = { topic: undefined, topics: [TOPIC, `${TOPIC}2`] } as Options;
    const { broker, succeed, advance, worker, calls } = await startManual({ ...topics, ordering: "topic" });
    nth(broker.connections, 0).deliver(batch(0, texts("a", 4)));
    nth(broker.connections, 1).deliver(batch(0, texts("b", 4)));
    await advance(5);
    await succeed("a0");
    void worker.close();
    for (let index = 1; index < 8; index++) await succeed(nth(calls, index).slice(0, 2));
    expect(calls.map((call) => call[0]).join("")).toMatch(/^ab(aaabbb|bbbaaa)$/);
  });

  it.each<[string, Options, boolean]>([
    ["gives up a long batch of one key", { ordering: "key" }, false],
    ["gives up a long batch of an ordered partition", { ordering: "topic" }, false],
    ["continues a long batch that runs concurrently", { retry: { mode: "nack" } }, true],
  ])("%s, if each call takes a second", async (_, options, continues) => {
    const { deliver, succeed, advance, worker, calls } = await startManual({ ...options, concurrency: 10 });
    await deliver(keyed(0, texts("a", 100)));
    await advance(1000);
    await succeed("a0");
    await advance(1000);
    await succeed("a1");
    void worker.close();
    await advance(1000);
    const before = calls.length;
    await succeed("a2");
    expect(calls.length > before).toBe(continues);
  });

  it("continues a long batch of slow calls that is nearly finished", async () => {
    const { deliver, succeed, advance, worker, calls } = await startManual({});
    await deliver(batch(0, texts("a", 40)));
    for (const value of texts("a", 30)) await advance(1000).then(() => succeed(value));
    void worker.close();
    await advance(1000);
    await succeed("a30");
    expect(calls.at(-1)).toBe("a31/1");
  });

  it("finishes a long batch that a slow handler takes ten messages at a time", async () => {
    const handled: unknown[] = [];
    const { broker, connection, advance, worker } = await start([], {
      batch: { maxMessages: 10 },
      handler: (values: readonly unknown[]) => {
        handled.push(...values);
        return new Promise<void>((resolve) => broker.clock.setTimeout(resolve, 1000));
      },
    });
    connection.deliver(batch(0, texts("a", 100)));
    await advance(3500);
    await Promise.all([worker.close(), advance(10_000)]);
    expect(handled).toEqual(texts("a", 100));
  });
});
