import { silentLogger } from "@pulsewire/protocol/internal";
import { Schema } from "../../src/schema/schema.ts";
import { createWorker } from "../../src/worker/consumer-worker.ts";
import type { WorkerEvents } from "../../src/worker/worker.ts";
import { type BatchWorkerOptions, planWorker, type WorkerOptions } from "../../src/worker/worker-options.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { single } from "../consumer/entries.ts";
import { outcome, TOPIC } from "../test-kit.ts";

export type Options = Partial<WorkerOptions<string, string | null>>;

export const base = { topic: TOPIC, subscription: "s", schema: Schema.string };

/** Only `maxCrashes` opens topics through the client, so an empty one will do. */
export function create(options: object, { context }: FakeConsumerBroker) {
  return createWorker(planWorker({ ...base, ...options }), context, new AbortController().signal, {} as never);
}

/** Starts a worker that retries in process, and delivers the values to it. */
export async function start(values: readonly string[], options: Options | Partial<BatchWorkerOptions<string>>) {
  const broker = new FakeConsumerBroker();
  Object.assign(broker.context, { logger: silentLogger });
  const worker = await create({ retry: { mode: "inline" }, ...options }, broker);
  const failures: WorkerEvents["failed"][] = [];
  const stopListening = worker.on("failed", (failure) => failures.push(failure));
  const { connection } = broker;
  connection.deliver(...values.map((value, index) => single(index, value)));
  const advance = async (ms: number): Promise<void> => {
    await outcome(Promise.resolve());
    await broker.clock.advance(ms);
  };
  return { worker, broker, connection, advance, failures, stopListening };
}
