// @module-tag long-on-pulsar
import { expect, vi } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { collectLog, WAIT } from "./readiness-kit.ts";

function fail(): never {
  throw new Error("a bug");
}

onEachBroker("an exception in a callback", (behaviour) => {
  behaviour("is printed with limited repeats", async (context) => {
    const { topic } = context;
    const { logger, lines } = collectLog();
    const client = context.connect({ logger });
    const handler = vi.fn(fail);
    const consumer = { interceptors: [{ beforeConsume: fail }] };
    const retry = { maxAttempts: 1 };
    const worker = await client.createWorker({ topic, subscription: "s", consumer, retry, handler });
    worker.on("failed", fail);
    const producer = await client.createProducer({ topic });
    await producer.sendMany(Array.from({ length: 15 }, () => ({ value: Buffer.from("1") })));
    await expect.poll(() => handler.mock.calls.length, WAIT).toBe(15);
    for (const what of [/a "failed" listener failed: a bug/, /an interceptor of .* failed: a bug/]) {
      expect(lines.filter((line) => line.startsWith("PULSEWIRE_CALLBACK_FAILED") && what.test(line))).toHaveLength(10);
    }
  });
});
