import { setTimeout as sleep } from "node:timers/promises";
import type { Producer, PulsarClient } from "@pulsewire/client";
import type { Pool, PoolClient } from "pg";
import { transaction } from "./database.ts";
import { type Order, ordersTopic } from "./topics.ts";

/** Publishes the oldest rows that no other relay holds, and returns their count. A rollback restores them. */
async function publishRows(sql: PoolClient, producer: Producer<Order>): Promise<number> {
  const { rows } = await sql.query<{ id: string; event: Order }>(`
    WITH batch AS (SELECT position FROM outbox ORDER BY position LIMIT 100 FOR UPDATE SKIP LOCKED),
      deleted AS (DELETE FROM outbox USING batch WHERE outbox.position = batch.position RETURNING outbox.*)
    SELECT id, event FROM deleted ORDER BY position`);
  await Promise.all(rows.map((row) => producer.send({ value: row.event, idempotencyKey: row.id })));
  return rows.length;
}

/** Moves events from the outbox to the broker. Returns a function that stops after the current batch. */
export function startRelay(pool: Pool, client: PulsarClient): () => Promise<void> {
  let isStopping = false;

  async function run(): Promise<void> {
    const producer = await client.createProducer({
      topic: ordersTopic,
      sendTimeoutMs: 10_000,
      // A topic without a subscription may discard its messages, and billing may not have started yet.
      initialSubscriptionName: "billing",
    });
    try {
      while (!isStopping) {
        const count = await transaction(pool, (sql) => publishRows(sql, producer));
        if (count === 0) await sleep(100);
      }
    } finally {
      await producer.close();
    }
  }

  // Each run has a new producer, because some errors close a producer permanently.
  async function runUntilStopped(): Promise<void> {
    while (!isStopping) {
      try {
        await run();
      } catch (error) {
        console.error(`failed to relay the outbox, retrying in 1 s: ${String(error)}`);
        await sleep(1000);
      }
    }
  }

  const running = runUntilStopped();
  return () => {
    isStopping = true;
    return running;
  };
}
