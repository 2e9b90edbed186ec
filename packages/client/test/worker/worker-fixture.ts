import { Deferred, silentLogger } from "@pulsewire/protocol/internal";
import { Schema } from "../../src/schema/schema.ts";
import { createWorker } from "../../src/worker/consumer-worker.ts";
import type { WorkerContext, WorkerEvents } from "../../src/worker/worker.ts";
import { type BatchWorkerOptions, planWorker, type WorkerOptions } from "../../src/worker/worker-options.ts";
import { FakeConsumerBroker } from "../consumer/consumer-fixture.ts";
import { batch, type EntryFields, single } from "../consumer/entries.ts";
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

/** An entry in which each value's first letter is its key. */
export function keyed(entry: number, values: string[], fields: EntryFields = {}) {
  const singles = values.map((value) => ({ orderingKey: Buffer.from(value.slice(0, 1)) }));
  return batch(entry, values, { singles, ...fields });
}

/** Starts a worker whose calls run until the test ends them. */
export async function startManual(options: Options) {
  const calls: string[] = [];
  const running = new Map<string | null, { result: Deferred<void>; context: WorkerContext<string> }>();
  const handler: Options["handler"] = (value, context) => {
    const result = new Deferred<void>();
    calls.push(`${value}/${context.attempt}`);
    running.set(value, { result, context });
    return result.promise;
  };
  const started = await start([], { ...options, handler });
  const end = (value: string, how: "resolve" | "reject"): Promise<void> => {
    running.get(value)?.result[how](undefined);
    return started.advance(5);
  };
  return {
    ...started,
    calls,
    contextOf: (value: string) => running.get(value)?.context,
    succeed: (value: string) => end(value, "resolve"),
    fail: (value: string) => end(value, "reject"),
    deliver: (...entries: ReturnType<typeof single>[]) => {
      started.broker.connection.deliver(...entries);
      return started.advance(5);
    },
    reconnect: () => {
      started.broker.connection.close();
      return started.broker.reconnect();
    },
  };
}

export function fail(): never {
  throw new Error("not now");
}
