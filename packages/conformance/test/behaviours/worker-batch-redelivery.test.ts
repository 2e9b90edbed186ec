import { Schema } from "@pulsewire/client";
import { Deferred } from "@pulsewire/protocol/internal";
import { expect } from "vitest";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";

const POLL = { timeout: 20_000 };
const quiet = { logger: { debug() {}, info() {}, warn() {}, error() {} } };

/** Starts a worker and sends it one batch. "slow" ends only after "flaky" has failed and been redelivered. */
async function start(context: BehaviourContext<BehaviourBroker>, endSlow: (attempt: number) => void) {
  const { topic } = context;
  const client = context.connect(quiet);
  const redelivered = new Deferred<void>();
  const calls: string[] = [];
  const deadLetters: string[] = [];
  const worker = await client.createWorker({
    topic,
    subscription: "s",
    schema: Schema.string,
    concurrency: 10,
    retry: { mode: "nack", minDelayMs: 100 },
    nonRetriable: [RangeError],
    handler: async (value, { attempt }) => {
      calls.push(value);
      if (value === "slow") await redelivered.promise.then(() => endSlow(attempt));
      else if (attempt === 1) throw new Error("the database is down");
      else redelivered.resolve();
    },
  });
  worker.on("deadLetter", ({ reason }) => deadLetters.push(reason));
  const producer = await client.createProducer({ topic, schema: Schema.string, batchingMaxPublishDelayMs: 50 });
  await Promise.all(["slow", "flaky"].map((value) => producer.send({ value })));
  await expect.poll(() => backlogOf(context, topic, "s"), POLL).toBe(0);
  await worker.close();
  return { calls, deadLetters };
}

onEachBroker("a message whose batch is redelivered while a worker handles it", (behaviour) => {
  behaviour("is handled once", async (context) => {
    const { calls } = await start(context, () => {});
    expect(calls).toEqual(["slow", "flaky", "flaky"]);
  });

  behaviour("is dead-lettered once", async (context) => {
    const { deadLetters } = await start(context, () => {
      throw new RangeError("invalid");
    });
    expect(deadLetters).toEqual(["invalid"]);
  });

  behaviour("is retried after its call has failed", async (context) => {
    const { calls } = await start(context, (attempt) => {
      if (attempt === 1) throw new Error("the database is down");
    });
    expect(calls).toEqual(["slow", "flaky", "flaky", "slow"]);
  });
});
