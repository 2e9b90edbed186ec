import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { PulsarClient, TimeoutError } from "@pulsewire/client";
import type { Pool } from "pg";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { startRelay } from "../src/relay.ts";
import { ordersTopic } from "../src/topics.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });

it("keeps the keys of rows that it publishes together in separate entries", async () => {
  const rows = ["A", "B"].map((id) => ({ id, event: { id, cents: 1 } }));
  const query = async (command: string) => ({ command, rows: command.includes("FROM outbox") ? rows.splice(0) : [] });
  const pool = { connect: async () => ({ query, release: () => {} }) } as unknown as Pool;
  await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const consumer = await client.subscribe({ topic: ordersTopic, subscription: "test" });
  const stop = startRelay(pool, client);
  const [first, second] = [await consumer.receive(), await consumer.receive()];
  await stop();
  expect([first.key, second.key]).toEqual(["A", "B"]);
  expect(first.messageId.entryId).not.toBe(second.messageId.entryId);
});

it("sends fewer rows after a timeout, and full batches again once they succeed", async () => {
  const logged = vi.spyOn(console, "error").mockImplementation(() => {});
  onTestFinished(() => logged.mockRestore());
  const batches: number[] = [];
  const query = async (command: string) => {
    const length = Number(/FROM outbox .* LIMIT (\d+)/.exec(command)?.[1] ?? 0);
    // Lets the test's timers run.
    await new Promise(setImmediate);
    if (length > 0) batches.push(length);
    return { command, rows: Array.from({ length }, () => ({ id: "A", event: {} })) };
  };
  const pool = { connect: async () => ({ query, release: () => {} }) } as unknown as Pool;
  // The link is too narrow for the first full batch, and recovers once a smaller one has followed.
  let isNarrow = true;
  const send = async (): Promise<void> => {
    if (batches.at(-1) !== 100) isNarrow &&= !batches.includes(100);
    else if (isNarrow) throw new TimeoutError("timed out");
  };
  const client = { createProducer: async () => ({ send, close: async () => {} }) } as unknown as PulsarClient;
  onTestFinished(startRelay(pool, client));
  const afterTimeout = () => batches.slice(batches.indexOf(100) + 1).slice(0, 9);
  await expect.poll(afterTimeout, { timeout: 4000 }).toEqual([1, 2, 4, 8, 16, 32, 64, 100, 100]);
  expect(logged).toHaveBeenCalledOnce();
});
