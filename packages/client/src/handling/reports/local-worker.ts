import { fullName, type LocalWorker, localWorkers } from "@pulsewire/protocol/internal";
import type { Consumer } from "../../consumer/consumer.ts";
import { redeliveryDelayMs } from "../../consumer/options/redelivery-backoff.ts";
import type { Closable } from "../../core/client-context.ts";
import { brokenInvariantOf } from "../invariants.ts";
import type { HandlingPlan } from "../plan/handling-plan.ts";
import type { Workload } from "../workload.ts";

/**
 * Makes a scheduler visible to the embedded broker's `waitUntilHandled` and to the conformance simulation, until its
 * consumer ends.
 */
export function addLocalWorker(
  plan: HandlingPlan,
  consumer: Consumer<unknown>,
  workload: Workload,
  skipDelays: () => void,
): void {
  const { topic, topics = topic === undefined ? [] : [topic] } = plan.consumer as { topic?: string; topics?: string[] };
  const { name: consumerName, subscription, ended } = consumer as Consumer<unknown> & Closable;
  const { retry } = plan.options;
  let retriesMs = 0;
  for (let count = 1; count < Math.min(retry.maxAttempts, 100); count++)
    retriesMs += redeliveryDelayMs(retry, count - 1);
  const worker: LocalWorker = {
    consumerName,
    subscription,
    topics: topics.map(fullName),
    retriesMs,
    isCircuitOpen: () => workload.outageSinceMs !== undefined,
    isRateLimited: () => workload.hasPausedTopic,
    isCallingHandler: () => workload.calls.length > 0,
    pendingMessages: () => workload.held.count + workload.queued,
    skipDelays,
    brokenInvariant: () => brokenInvariantOf(workload),
  };
  localWorkers().add(worker);
  void ended.then(() => localWorkers().delete(worker));
}
