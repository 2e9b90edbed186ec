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
