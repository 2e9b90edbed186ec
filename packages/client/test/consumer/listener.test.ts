import { AsyncLocalStorage } from "node:async_hooks";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect, it, vi } from "vitest";
import { neverCloses } from "../../src/consumer/receiving/message-listener.ts";
import { outcome } from "../test-kit.ts";
import { FakeConsumerBroker } from "./consumer-fixture.ts";
import { single } from "./entries.ts";

it("close() waits for the listener when a message arrives in the same tick", async () => {
  const broker = new FakeConsumerBroker();
  const handled = new Deferred<void>();
  const values: (string | null)[] = [];
  const consumer = await broker.subscribe({
    messageListener: async (message, own) => {
      values.push(message.value);
      await handled.promise;
      await own.acknowledge(message);
    },
  });
  broker.connection.deliver(single(0, "a"));
  const closed = consumer.close();
  expect(await outcome(closed)).toBe("pending");
  expect(values).toEqual(["a"]);
  handled.resolve();
  await closed;
  expect(broker.connection.acked).toEqual(["1:0"]);
});

it("calls a listener that never closes its consumer without AsyncLocalStorage", async () => {
  using run = vi.spyOn(AsyncLocalStorage.prototype, "run");
  const broker = new FakeConsumerBroker();
  const received = new Deferred<string | null>();
  await broker.subscribe({ messageListener: neverCloses(({ value }) => received.resolve(value)) });
  broker.connection.deliver(single(0, "a"));
  expect(await received.promise).toBe("a");
  expect(run).not.toHaveBeenCalled();
});
