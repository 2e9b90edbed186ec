import { MessageId } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import type { Reader } from "../../src/reader/reader.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { batch, single, texts } from "../consumer/entries.ts";
import { outcome } from "../test-kit.ts";
import { reactions } from "../util/manual-clock.ts";

it("delivers messages in order, disables readNext and emits listenerError", async () => {
  const broker = new FakeConsumerBroker();
  const seen: [string | null, Reader<string>][] = [];
  const reader = await broker.read({
    readerListener: async (message, own) => {
      seen.push([message.value, own]);
      if (message.value === "m1") throw new Error("broken");
    },
  });
  const errors: unknown[] = [];
  reader.on("listenerError", ({ error }) => errors.push((error as Error).message));
  broker.connection.deliver(batch(0, texts("m", 3)));
  await reactions();
  expect(seen).toEqual([0, 1, 2].map((index) => [`m${index}`, reader]));
  expect(errors).toEqual(["broken"]);
  expect(await outcome(reader.readNext())).toBe("NOT_ALLOWED");
  await broker.clock.advance(120_000);
  // A reader never requests redelivery.
  expect(broker.connection.redeliveries).toEqual([]);
  expect(broker.connection.acked).toEqual(["<=1:0"]);
  await reader.close();
});

it("is not called before the initial seek completes", async () => {
  const broker = new FakeConsumerBroker();
  const seen: (string | null)[] = [];
  broker.prepare = (connection) => {
    connection.answers.set("SEEK", () => {
      connection.deliver(single(9, "behind the end"));
      connection.closeConsumer();
      return {};
    });
  };
  const reader = await broker.read({
    startMessageId: undefined,
    startTimestamp: 5,
    readerListener: (message) => void seen.push(message.value),
  });
  broker.connection.deliver(single(1, "first"));
  await reactions();
  expect(seen).toEqual(["first"]);
  await reader.seek(MessageId.earliest);
  await reader.close();
});
