import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema } from "@pulsewire/client";
import { expect, it, type TestContext } from "vitest";
import { type PulsarContext, type PulsarHandlerOptions, PulsarServer } from "../src/index.ts";
import { listen } from "./support.ts";

const SOON = { timeout: 10_000 };

type Handler = (value: string, context: PulsarContext) => unknown;

/** Publishes each list as one batch, with a value's first letter as its key. Returns a function that starts a server. */
async function publish(test: TestContext, ...batches: string[][]) {
  const broker = await EmbeddedBroker.start({
    config: { batchIndexAckEnabled: false, transactionCoordinatorEnabled: false },
  });
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  test.onTestFinished(() => client.close().then(() => broker.close()));
  const producer = await client.createProducer({
    topic: "t",
    schema: Schema.string,
    batchingType: "MixedKeys",
    batchingMaxPublishDelayMs: 60_000,
  });
  for (const values of batches) {
    await Promise.all([...values.map((value) => producer.send({ key: value.slice(0, 1), value })), producer.flush()]);
  }
  return async (options: PulsarHandlerOptions, ...handlers: Handler[]) => {
    const retry = { minDelayMs: 1, maxAttempts: 2 };
    const server = new PulsarServer({
      client,
      subscription: "s",
      subscriptionInitialPosition: "Earliest",
      schema: Schema.string,
      retry,
    });
    for (const handler of handlers)
      server.addHandler("t", async (value, context) => handler(value, context), true, { ...options });
    test.onTestFinished(() => server.close());
    await listen(server);
    return server;
  };
}

it("retries a handler that has called nack() while another one threw", async (test) => {
  const start = await publish(test, ["a"]);
  const stored: string[] = [];
  await start(
    {},
    (_, context) => (context.getAttempt() === 1 ? context.nack() : stored.push("first")),
    (_, context) => (context.getAttempt() === 1 ? Promise.reject(new Error("not now")) : stored.push("second")),
  );
  await expect.poll(() => stored, SOON).toEqual(["first", "second"]);
});

it("makes a key wait for nack() until the last attempt", async (test) => {
  const start = await publish(test, ["a1"], ["a2"]);
  const calls: string[] = [];
  await start({ ordering: "key" }, (value, context) => {
    calls.push(value);
    if (!calls.includes("a2")) context.nack();
  });
  await expect.poll(() => calls, SOON).toEqual(["a1", "a1", "a2", "a1"]);
});

it("repeats a key's later event if a manual handler leaves part of its earlier batch unsettled", async (test) => {
  const start = await publish(test, ["a1", "b1"], ["a2"]);
  const applied: string[] = [];
  const handler: Handler = (value, context) => value !== "b1" && applied.push(value) && context.ack();
  const first = await start({ ordering: "key", ackMode: "manual" }, handler);
  await expect.poll(() => applied, SOON).toEqual(["a1", "a2"]);
  await first.close();
  await start({ ordering: "key", ackMode: "manual" }, handler);
  await expect.poll(() => applied, SOON).toEqual(["a1", "a2", "a1", "a2"]);
});

it("does not count the wait for a batch toward the handler's timeout", async (test) => {
  const start = await publish(test, ["a", "b"]);
  const calls: unknown[] = [];
  await start({ batch: { maxMessages: 5, maxWaitMs: 300 }, handlerTimeoutMs: 100 }, (values) => calls.push(values));
  await expect.poll(() => calls, SOON).toEqual([["a", "b"]]);
});

it("shrinks a batch to the rate limit", async (test) => {
  const start = await publish(test, ["a", "b", "c", "d"]);
  const calls: unknown[] = [];
  await start({ batch: { maxMessages: 50, maxWaitMs: 60_000 }, maxMessagesPerSecond: 3 }, (values) =>
    calls.push(values),
  );
  await expect.poll(() => calls, SOON).toEqual([["a", "b", "c"]]);
});

it("keeps batches to the rate limit during shutdown", async (test) => {
  const start = await publish(
    test,
    Array.from({ length: 10 }, () => "a"),
  );
  const times: number[] = [];
  const startedAtMs = performance.now();
  const server = await start({ batch: { maxMessages: 5, maxWaitMs: 60_000 }, maxMessagesPerSecond: 5 }, (values) =>
    times.push(...Array.from(values, () => performance.now())),
  );
  await expect.poll(() => times.length, SOON).toBeGreaterThan(0);
  await server.close();
  expect(times).toHaveLength(10);
  expect(Number(times[5]) - startedAtMs).toBeGreaterThan(900);
});

it.for(["auto", "manual"] as const)("gives each handler its own payload with ackMode %s", async (ackMode, test) => {
  const start = await publish(test, ["a"]);
  const seen: string[] = [];
  const handler = (value: unknown) => {
    seen.push(String(value));
    (value as Buffer).fill("x");
  };
  await start({ ackMode, schema: Schema.bytes }, handler, handler);
  await expect.poll(() => seen, SOON).toEqual(["a", "a"]);
});
