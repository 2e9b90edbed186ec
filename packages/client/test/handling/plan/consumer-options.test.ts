import { Deferred } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { type HandlingPlan, mayGrowQueue } from "../../../src/handling/plan/handling-plan.ts";
import { batch, chunk, single, texts } from "../../consumer/entries.ts";
import { start } from "../../worker/worker-fixture.ts";

it.each([
  ["few permits after a burst", 30, 64, {}],
  ["a whole queue while the backlog lasts", 45, 1000, { ordering: "key" }],
  ["a whole queue of the size that is set", 45, 500, { consumer: { receiverQueueSize: 500 } }],
  ["more permits with the default queue", 47, 8000, {}],
  ["more permits on a Failover subscription", 47, 8000, { ordering: "topic" }],
  ["more permits on an Exclusive subscription", 47, 8000, { ordering: "topic", subscriptionType: "Exclusive" }],
  ["no more permits with readCompacted", 47, 1000, { ordering: "topic", consumer: { readCompacted: true } }],
  ["no more permits than are set", 47, 1000, { ordering: "topic", consumer: { receiverQueueSize: 1000 } }],
] as const)("a fast worker grants %s", async (_, rounds, expected, options) => {
  expect(await mostPermits(options, rounds, 10)).toBe(expected);
});

it.each([
  ["persistent", true],
  ["non-persistent", false],
  ["topic", false],
])("whether the queue of a Failover worker on a %s:// topic may grow is %s", (domain, expected) => {
  const plan = {
    options: { subscriptionType: "Failover" },
    consumer: { topic: `${domain}://public/default/t` },
    readsNonPersistent: domain === "non-persistent",
  };
  expect(mayGrowQueue(plan as unknown as HandlingPlan)).toBe(expected);
});

it.each([
  [false, 8000],
  [true, 64],
])("a worker 100 ms away, with readCompacted %s, grants %i permits", async (readCompacted, expected) => {
  expect(await mostPermits({ ordering: "topic", consumer: { readCompacted } }, 18, 100)).toBe(expected);
});

/** Returns the most permits that a broker with a backlog holds. */
async function mostPermits(options: object, rounds: number, roundTripMs: number): Promise<number> {
  const { advance, connection } = await start([], { ...options, handler() {} });
  Object.assign(connection, { roundTripMs: () => roundTripMs - 10 });
  let most = 0;
  for (let round = 0; round < rounds; round++) {
    most = Math.max(most, connection.permits);
    connection.deliver(batch(round, texts("a", connection.permits)));
    await advance(roundTripMs);
  }
  return most;
}

it.each([
  { handlerMs: 0, min: 16, max: 1000 },
  { handlerMs: 1000, min: 1, max: 4 },
])("prefetches $min to $max messages if each takes $handlerMs ms", async ({ handlerMs, min, max }) => {
  let release = new Deferred<void>();
  const { connection, advance } = await start([], { handler: () => release.promise });
  for (let entry = 0; entry < 40; entry++) {
    release = new Deferred();
    connection.deliver(single(entry, "a"));
    await advance(handlerMs);
    release.resolve();
    await advance(1);
  }
  expect(connection.permits).toBeGreaterThanOrEqual(min);
  expect(connection.permits).toBeLessThanOrEqual(max);
});

it("grants enough permits for the broker to dispatch chunks", async () => {
  const { connection, advance } = await start([], { handler() {} });
  connection.deliver(chunk(0, "u", 0, ["a", "b"]));
  await advance(10);
  expect(connection.permits).toBeGreaterThanOrEqual(20);
});
