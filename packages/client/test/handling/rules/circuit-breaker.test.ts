import { describe, expect, it } from "vitest";
import { batch, texts } from "../../consumer/entries.ts";
import { outcome } from "../../test-kit.ts";
import { type Options, start } from "../../worker/worker-fixture.ts";

/** Starts a worker whose dependency is down. Values that start with "bad" always fail, and exhausted ones are discarded. */
async function startDown(values: string[], options: Options = {}) {
  const state = { isDown: true, handled: [] as string[] };
  const started = await start([], {
    circuitBreaker: true,
    subscriptionType: options.ordering ? undefined : "Key_Shared",
    deadLetter: false,
    ...options,
    retry: { mode: options.ordering ? "inline" : "nack", onExhausted: "ack", ...options.retry },
    handler: (value: string | null, { attempt }: { attempt: number }) => {
      if (state.isDown || value?.startsWith("bad")) throw new RangeError("down");
      state.handled.push(`${value}/${attempt}`);
    },
  });
  const singles = values.map((value) => ({ orderingKey: Buffer.from(value) }));
  started.connection.deliver(batch(0, values, { singles }));
  return Object.assign(state, started);
}

describe("the circuit breaker", () => {
  it.each([1, 5])("uses up none of %i attempts in an outage of two hours", async (maxAttempts) => {
    const values = texts("a", 20);
    const worker = await startDown(values, { retry: { maxAttempts } });
    await worker.advance(400);
    expect(worker.failures).toHaveLength(5);
    await worker.advance(7_200_000);
    expect(worker.failures.length).toBeLessThan(750);
    worker.isDown = false;
    await worker.advance(10_100);
    expect(worker.handled.sort()).toEqual(values.map((value) => `${value}/1`).sort());
  });

  it("gets past a run of bad messages, which then use up their attempts", async () => {
    const worker = await startDown([...texts("bad", 100), ...texts("good", 4)]);
    worker.isDown = false;
    await worker.advance(60_000);
    expect(worker.handled).toEqual(texts("good", 4).map((value) => `${value}/1`));
    await worker.advance(240_000);
    expect(worker.connection.acked.at(-1)).toBe("1:0");
  });

  it("lets bad messages hold up a partition only for maxBlockedMs", async () => {
    const options = {
      ordering: "topic",
      subscriptionType: "Exclusive",
      circuitBreaker: { maxBlockedMs: 300_000 },
    } as const;
    const worker = await startDown([...texts("bad", 4), "good"], options);
    worker.isDown = false;
    await worker.advance(300_000);
    expect(worker.handled).toEqual([]);
    // Each bad message then needs four minutes for its attempts.
    await worker.advance(1_200_000);
    expect(worker.handled).toEqual(["good/1"]);
  });

  it("stays closed for errors that skip the retries", async () => {
    const worker = await startDown(texts("a", 20), { nonRetriable: [RangeError] });
    await worker.advance(100);
    expect(worker.failures).toHaveLength(20);
  });

  it("leaves an unconfirmed last attempt to the next instance when it closes", async () => {
    const { worker, advance, connection } = await startDown(["a", "b"], { retry: { maxAttempts: 1 } });
    await advance(100);
    const closed = worker.close();
    await advance(5);
    expect(await outcome(closed)).toBe("resolved");
    expect(connection.acked).toEqual([]);
  });

  it("requests no redelivery for the failures that open it", async () => {
    const { advance, connection } = await startDown(["a"]);
    for (let entry = 1; entry < 5; entry++) connection.deliver(batch(entry, ["b"]));
    await advance(5000);
    expect(connection.log.join()).not.toMatch(/redeliver/i);
  });

  it("keeps probing when a failed probe goes behind other messages of its key", async () => {
    const worker = await startDown(Array.from({ length: 8 }, () => "a"));
    await worker.advance(60_000);
    worker.isDown = false;
    await worker.advance(10_100);
    expect(worker.handled).toHaveLength(8);
  });

  it("does not delay close()", async () => {
    const { worker, advance, connection } = await startDown(texts("a", 20));
    await advance(100);
    const closed = worker.close();
    await advance(5);
    expect(await outcome(closed)).toBe("resolved");
    expect(connection.acked).toEqual([]);
  });

  it("returns a Shared subscription's messages for healthy instances, and stays ready", async () => {
    const { worker, advance, connection } = await startDown(texts("a", 20), { subscriptionType: "Shared" });
    const states: string[] = [];
    worker.on("stateChange", ({ state }) => states.push(state));
    await advance(25_000);
    expect(connection.log).not.toContain("CLOSE_CONSUMER");
    await advance(15_000);
    expect(connection.log).toContain("CLOSE_CONSUMER");
    expect([worker.state, ...states]).toEqual(["ready"]);
  });
});
