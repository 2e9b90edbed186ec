import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import type { LogFields } from "@pulsewire/protocol/internal";
import { expect, onTestFinished } from "vitest";
import { EmbeddedBroker } from "../../src/embedded-broker.ts";
import type { BrokerOptions } from "../../src/options/broker-options.ts";

/** A broker whose logged and uncaught errors are recorded. */
export interface WatchedBroker {
  readonly broker: EmbeddedBroker;
  readonly reasons: () => string[];
  /** Asserts that no error was recorded. */
  readonly expectNoErrors: () => void;
}

/** Starts a broker and closes it after the test. */
export async function startWatched(options: BrokerOptions = {}): Promise<WatchedBroker> {
  const errors: unknown[] = [];
  const reasons: string[] = [];
  const onLog = (message: string, fields?: LogFields): void => {
    if (message === "connection closed" && reasons.length < 10_000) reasons.push(String(fields?.["reason"]));
  };
  const onError = (message: string, fields?: LogFields): void => void errors.push([message, fields]);
  const onUncaught = (error: unknown): void => void errors.push(["uncaught", error]);
  process.on("unhandledRejection", onUncaught);
  process.on("uncaughtException", onUncaught);
  const logger = { debug: onLog, info: onLog, warn: onLog, error: onError };
  const broker = await EmbeddedBroker.start({ logger, ...options });
  onTestFinished(async () => {
    await broker.close();
    process.off("unhandledRejection", onUncaught);
    process.off("uncaughtException", onUncaught);
  });
  return { broker, reasons: () => reasons, expectNoErrors: () => expect(errors.slice(0, 3)).toEqual([]) };
}

setFlagsFromString("--expose-gc");
const collect = runInNewContext("gc") as () => void;

/** Returns heap and buffer usage after garbage collection. */
export function usedBytes(): number {
  collect();
  // Buffers are freed on a background thread, which the next collection waits for.
  collect();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}
