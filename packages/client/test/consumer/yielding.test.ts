// @module-tag quick
import { Deferred, flushPromises } from "@pulsewire/protocol/internal";
import { expect, it, vi } from "vitest";
import { outcome } from "../test-kit.ts";
import { FakeConsumerBroker } from "./consumer-fixture.ts";
import { batch, single } from "./entries.ts";

/** Moves the time on without running timers, as synchronous work does. */
function block({ clock }: FakeConsumerBroker, ms = 30): void {
  const laterMs = clock.monotonicNow() + ms;
  vi.spyOn(clock, "monotonicNow").mockReturnValue(laterMs);
}

/** Returns a consumer that has taken "a", and must yield before "b". */
async function busyConsumer() {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({});
  broker.connection.deliver(batch(0, ["a", "b", "c"]));
  await consumer.receive();
  block(broker);
  return { broker, consumer };
}

it("serves the receives that wait for the event loop in order, even with a timeout of 0", async () => {
  const { broker, consumer } = await busyConsumer();
  const received = Promise.all([consumer.receive({ timeoutMs: 0 }), consumer.receive()]);
  expect(await outcome(received)).toBe("pending");
  await broker.clock.advance(10);
  expect((await received).map(({ value }) => value)).toEqual(["b", "c"]);
});

it("leaves the message queued if a receive is aborted while it waits for the event loop", async () => {
  const { broker, consumer } = await busyConsumer();
  const abort = new AbortController();
  const aborted = consumer.receive({ signal: abort.signal });
  abort.abort("stop");
  await broker.clock.advance(10);
  await expect(aborted).rejects.toBe("stop");
  expect((await consumer.receive()).value).toBe("b");
});

it("ends the calls that wait for the event loop when the consumer closes", async () => {
  const { broker, consumer } = await busyConsumer();
  const [received, batched, next] = [consumer.receive(), consumer.batchReceive(), consumer.messages().next()];
  expect(await outcome(batched)).toBe("pending");
  await consumer.close();
  await expect(received).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
  await expect(batched).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
  expect(await next).toEqual({ done: true, value: undefined });
  expect(broker.clock.pendingTimers).toBe(0);
});

it.each([
  [15, ["0", "1", "2", "3"]],
  [30, ["0"]],
])("yields between the reads of one turn only after a long call: %i ms", async (ms, expected) => {
  const broker = new FakeConsumerBroker();
  const values: (string | null)[] = [];
  await broker.subscribe({
    messageListener: ({ value }) => {
      values.push(value);
      block(broker, ms);
    },
  });
  await flushPromises();
  for (let entry = 0; entry < 4; entry++) {
    broker.connection.deliver(single(entry, String(entry)));
    await flushPromises();
  }
  expect(values).toEqual(expected);
});

it("gives batchReceive() the full time again after it has waited for a message", async () => {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({ batchReceivePolicy: { maxNumMessages: 1 } });
  for (let entry = 0; entry < 4; entry++) {
    const received = consumer.batchReceive();
    await flushPromises();
    broker.connection.deliver(single(entry, "a"));
    expect(await outcome(received)).toHaveLength(1);
    block(broker, 15);
  }
});

it("calls a listener only after the code that awaits its consumer", async () => {
  const broker = new FakeConsumerBroker();
  const messageListener = vi.fn();
  await broker.subscribe({ messageListener });
  broker.connection.deliver(single(0, "a"));
  for (let tick = 0; tick < 100; tick++) await Promise.resolve();
  expect(messageListener).not.toHaveBeenCalled();
  await flushPromises();
  expect(messageListener).toHaveBeenCalledOnce();
});

it("keeps a listener going if a seek drops a key's waiting messages during a yield", async () => {
  const broker = new FakeConsumerBroker();
  const first = new Deferred<void>();
  const values: (string | null)[] = [];
  const consumer = await broker.subscribe({
    subscriptionType: "Key_Shared",
    listenerConcurrency: 2,
    messageListener: ({ value }) => (values.push(value) === 1 ? first.promise : undefined),
  });
  const metadata = { partitionKey: "k" };
  broker.connection.deliver(single(0, "a", { metadata }), single(1, "dropped", { metadata }));
  await broker.clock.advance(0);
  block(broker);
  first.resolve();
  await flushPromises();
  expect(values).toEqual(["a"]);
  await consumer.seek("latest");
  await broker.clock.advance(10);
  broker.connection.deliver(single(2, "new", { metadata }));
  await broker.clock.advance(0);
  expect(values).toEqual(["a", "new"]);
});
