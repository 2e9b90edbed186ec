import { PulsarClient, Schema } from "@pulsewire/client";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { EmbeddedBroker } from "../src/index.ts";
import { createFolder } from "./fixtures/folder.ts";

// Vitest cannot fake nextTick in a forked worker.
beforeEach(() => {
  vi.useFakeTimers({
    toFake: ["setTimeout", "setInterval", "setImmediate", "queueMicrotask", "Date", "performance"],
  });
});
afterEach(() => {
  vi.useRealTimers();
});

async function useTopic(broker: EmbeddedBroker): Promise<void> {
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const options = { topic: "t", schema: Schema.string } as const;
  const consumer = await client.subscribe({ ...options, subscription: "s", subscriptionType: "Shared" });
  const producer = await client.createProducer(options);
  await producer.send({ value: "later", deliverAfterMs: 20 });
  const message = await consumer.receive();
  expect(message.value).toBe("later");
  await consumer.acknowledge(message);
  await broker.topics.get("t").waitForBacklog("s", 0);
}

it("serves clients under fake timers", async () => {
  await using broker = await EmbeddedBroker.start();
  await useTopic(broker);
});

it("writes to a data directory under fake timers", async () => {
  const dataDir = createFolder();
  const broker = await EmbeddedBroker.start({ dataDir });
  await useTopic(broker);
  await broker.restart({ kill: true });
  await broker.close();
});

it("lets a busy listener yield, and refuses a receive after a close, under fake timers", async () => {
  await using broker = await EmbeddedBroker.start();
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const options = { topic: "t", schema: Schema.string } as const;
  const producer = await client.createProducer(options);
  await producer.sendMany(["a", "b", "c"].map((value) => ({ value })));
  const consumer = await client.subscribe({
    ...options,
    subscription: "s",
    subscriptionInitialPosition: "Earliest",
    messageListener: (message, own) => {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 25);
      return own.acknowledge(message);
    },
  });
  await broker.topics.get("t").waitForBacklog("s", 0);
  await consumer.close();
  const reader = await client.createReader({ ...options, startMessageId: "earliest" });
  await reader.close();
  await expect(reader.readNext()).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
});
