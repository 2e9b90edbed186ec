import { Deferred } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { chunk, single } from "../../consumer/entries.ts";
import { start } from "../../worker/worker-fixture.ts";

it.each([
  ["as many permits as messages of 1 MiB fit, after a burst of small ones", 30, 64, {}],
  ["a whole queue of permits while the rate stays high", 45, 1000, { receiverQueueSize: 1000 }],
  ["more permits to a fast handler with the default queue", 45, 8000, {}],
])("grants %s", async (_, rounds, expected, consumer) => {
  const { advance, connection } = await start([], { consumer, handler() {} });
  let most = 0;
  for (let round = 0, entry = 0; round < rounds; round++) {
    most = Math.max(most, connection.permits);
    connection.deliver(...Array.from({ length: connection.permits }, () => single(entry++, "a")));
    await advance(10);
  }
  expect(most).toBeGreaterThan(expected / 2);
  expect(most).toBeLessThanOrEqual(expected);
});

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
