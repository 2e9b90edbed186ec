import type { Reasons } from "./ledger.ts";
import type { Model, Tracked } from "./model.ts";
import { isScalable, isShared, isWorker, type Program } from "./program.ts";

/** Two stream consumers can share a segment, whatever their type. */
const mayShare = (program: Program): boolean =>
  isShared(program) || (isScalable(program) && program.consumer.count > 1);

/** Whether the subscription's type promises that `a` arrives before `b`. See docs/concepts.md#subscriptions. */
export function mustPrecede(program: Program, a: Tracked, b: Tracked): boolean {
  if (a.n >= b.n || a.producer !== b.producer) return false;
  const hasSameKey = a.spec.key !== null && a.spec.key === b.spec.key;
  // A key stays in order across segments, but nothing else is ordered.
  if (isScalable(program) ? !hasSameKey : a.id?.topic !== (b.id ?? b.receipt?.id)?.topic) return false;
  // Results have an Exclusive consumer of their own.
  return a.source !== undefined || !mayShare(program) || (program.consumer.type !== "Shared" && hasSameKey);
}

/** Returns the allowances under which `b` may still overtake `a`. */
export function reasonsToOvertake(program: Program, model: Model, a: Tracked, b: Tracked): Reasons {
  const { count, receiving, concurrency } = program.consumer;
  const isWorkerAfterFault = isWorker(program) && model.hadFault;
  const onAnyTopic: Reasons = {
    ...a.reorders.reasons,
    ...b.reorders.reasons,
    // An iterator that had to wait resolves a few microtasks later than another that did not.
    concurrentIterators: receiving === "iterator" && concurrency > 1,
    // A reconnect mixes old and new deliveries in a handler's batch.
    workerBatchesUnordered: isWorkerAfterFault && program.worker.hasBatches,
    // A forced close can count as a crash. Without `ordering`, later messages overtake one that waits to run alone.
    suspectOvertaken: isWorkerAfterFault && program.protections?.maxCrashes !== undefined && !program.worker.isOrdered,
    // A transaction's first messages wait for the coordinator.
    transactionOvertaken: a.transaction !== undefined && (a.source !== undefined || a.transaction !== b.transaction),
  };
  if (a.source !== undefined) return onAnyTopic;
  const chunksOvertaken = model.hasReleasedChunks && a.id?.firstChunkMessageId !== undefined;
  if (!mayShare(program)) {
    const keyBasedBatching = a.producer.batching === "KeyBased" && a.spec.key !== b.spec.key;
    return { ...onAnyTopic, chunksOvertaken, keyBasedBatching };
  }
  const later = b.id ?? (b.state === "due" ? b.receipt?.id : undefined);
  const areRoutedTogether = a.id !== undefined && later !== undefined && model.areRoutedTogether(a.id, later);
  return {
    ...onAnyTopic,
    chunksOvertaken,
    redeliveryOvertaken: a.id !== undefined && model.isRequested(a.id, true),
    delayedOvertaken: a.deliverAt !== undefined,
    mixedKeysInBatch: a.producer.batching === "Default" && !program.segments && !areRoutedTogether,
    // It happens when one of several consumers leaves during a read.
    pulsarReordersKey: program.broker === "apache-pulsar" && count > 1 && model.hadFault,
  };
}
