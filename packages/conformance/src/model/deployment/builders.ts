// The parts of the example deployments.
import type { Deployment, InstanceSpec, Step, UpdateSpec } from "./program.ts";

export const instance: InstanceSpec = { name: "m", fields: "same", isSlow: false, cleanupMs: 0 };
export const join = { op: "join", instance } satisfies Step;
/** The broker gives the only key group to the instance with this name. */
export const takeKeyGroup = { op: "join", instance: { ...instance, name: "z" } } satisfies Step;
export const wait: Step = { op: "sleep", ms: 1200 };
export const longWait: Step = { op: "sleep", ms: 6000 };
export const cut = { op: "cut", at: "now", index: 0 } satisfies Step;
export const unload: Step = { op: "unload", index: 0 };
export const crash = { op: "restart", how: "crash", index: 0, instance } satisfies Step;

export function publish(count: number, specOf: (n: number) => Partial<UpdateSpec> = () => ({})): Step {
  const usual: UpdateSpec = { key: "a", usesSecondTopic: false, workMs: 0, failures: 0, bytes: 10 };
  return { op: "publish", updates: Array.from({ length: count }, (_, n) => ({ ...usual, ...specOf(n) })), gapMs: 0 };
}

export function deployment(
  worker: Partial<Deployment["worker"]>,
  steps: Step[],
  producer: Partial<Deployment["producer"]> = {},
): Deployment {
  return {
    steps,
    instances: [instance],
    topics: "one",
    partitions: 0,
    schema: "bytes",
    hasOldTopics: false,
    brokerSettings: { batchIndexAckEnabled: false, transactionCoordinatorEnabled: false },
    producer: { batching: "off", chunks: false, suppliesIds: false, ...producer },
    worker: {
      ordering: "none",
      type: "Shared",
      concurrency: 2,
      batchSize: undefined,
      retryMode: "retryTopic",
      maxAttempts: 3,
      retryDelayMs: 100,
      hasTimeout: false,
      maxMessagesPerSecond: undefined,
      queueSize: undefined,
      ackGroupMs: undefined,
      ackReceipt: false,
      shareWork: false,
      maxCrashes: undefined,
      ...worker,
    },
  };
}

export const slowUpdate = publish(1, () => ({ workMs: 7000 }));
