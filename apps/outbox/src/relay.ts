import { setTimeout as sleep } from "node:timers/promises";
import type { Producer, PulsarClient } from "@pulsewire/client";
import type { Pool, PoolClient } from "pg";
import { transaction } from "./database.ts";
import { ordersTopic, updatesTopic } from "./topics.ts";

type Outbox = "outbox" | "update_outbox";

const MAX_BATCH_ROWS = 100;

/** Publishes the oldest rows that no other relay holds, and returns their count. A rollback restores them. */
async function publishRows<Event>(
  sql: PoolClient,
  table: Outbox,
  producer: Producer<Event>,
  limit: number,
): Promise<number> {
  const { rows } = await sql.query<{ id: string; event: Event }>(`
    WITH batch AS (SELECT position FROM ${table} ORDER BY position LIMIT ${limit} FOR UPDATE SKIP LOCKED),
      deleted AS (DELETE FROM ${table} queued USING batch WHERE queued.position = batch.position RETURNING queued.*)
    SELECT id, event FROM deleted ORDER BY position`);
  await Promise.all(rows.map((row) => producer.send({ value: row.event, idempotencyKey: row.id })));
  return rows.length;
}

/** Moves events from the outboxes to the broker. Returns a function that stops after the current batches. */
export function startRelay(pool: Pool, client: PulsarClient): () => Promise<void> {
  let isStopping = false;

  async function run<Event>(table: Outbox, producer: Producer<Event>): Promise<void> {
    try {
      // A full batch may never fit the send timeout on a narrow link. So each run starts small, and a failure ends it.
      for (let limit = 1; !isStopping; limit = Math.min(2 * limit, MAX_BATCH_ROWS)) {
        const count = await transaction(pool, (sql) => publishRows(sql, table, producer, limit));
        if (count === 0) await sleep(100);
      }
    } finally {
      await producer.close();
    }
  }

  // Each run has a new producer, because some errors close a producer permanently.
  async function runUntilStopped<Event>(table: Outbox, createProducer: () => Promise<Producer<Event>>): Promise<void> {
    while (!isStopping) {
      try {
        await run(table, await createProducer());
      } catch (error) {
        // The rows may have been published. Their consumers skip duplicates.
        console.error(`retrying the unconfirmed rows of the ${table} in 1 s: ${String(error)}`);
        await sleep(1000);
      }
    }
  }

  const sendTimeoutMs = 10_000;
  const running = Promise.all([
    // A topic without a subscription may discard its messages, and billing may not have started yet.
    runUntilStopped("outbox", () =>
      client.createProducer({ topic: ordersTopic, sendTimeoutMs, initialSubscriptionName: "billing" }),
    ),
    // This topic needs no subscription: a page that has missed updates gets a new snapshot.
    runUntilStopped("update_outbox", () => client.createProducer({ topic: updatesTopic, sendTimeoutMs })),
  ]);
  return async () => {
    isStopping = true;
    await running;
  };
}
