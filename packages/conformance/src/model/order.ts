import type { MessageId } from "@pulsewire/client";
import type { Reasons } from "./ledger.ts";
import type { Model, Tracked } from "./model.ts";
import { isScalable, isShared, isWorker, type Program } from "./program.ts";

/** Two stream consumers can share a segment, whatever their type. */
const mayShare = (program: Program): boolean =>
  isShared(program) || (isScalable(program) && program.consumer.count > 1);

const positionOf = (m: Tracked): MessageId | undefined => m.id ?? (m.state === "due" ? m.receipt?.id : undefined);

/** Whether the subscription's type promises that `a` arrives before `b`. See docs/concepts.md#subscriptions. */
export function mustPrecede(program: Program, a: Tracked, b: Tracked): boolean {
  if (a.n >= b.n || a.producer !== b.producer) return false;
  const hasSameKey = a.spec.key !== null && a.spec.key === b.spec.key;
  // A key stays in order across segments, but nothing else is ordered.
  if (isScalable(program) ? !hasSameKey : a.id?.partitionIndex !== positionOf(b)?.partitionIndex) return false;
  // Results have an Exclusive consumer of their own.
  return a.source !== undefined || !mayShare(program) || (program.consumer.type !== "Shared" && hasSameKey);
}

/** Returns the allowances under which `b` may still overtake `a`. */
export function reasonsToOvertake(program: Program, model: Model, a: Tracked, b: Tracked): Reasons {
  const { count } = program.consumer;
  const maySuspectCrash = isWorker(program) && program.protections?.maxCrashes !== undefined && model.hadFault;
  const onAnyTopic: Reasons = {
    ...a.reorders.reasons,
    ...b.reorders.reasons,
    // A forced close can count as a crash. Without `ordering`, later messages overtake one that waits to run alone.
    suspectOvertaken: maySuspectCrash && !program.worker.isOrdered,
    // A transaction's first messages wait for the coordinator.
    transactionOvertaken: a.transaction !== undefined && (a.source !== undefined || a.transaction !== b.transaction),
  };
  if (a.source !== undefined) return onAnyTopic;
  const chunksOvertaken = model.hasReleasedChunks && a.id?.firstChunkMessageId !== undefined;
  if (!mayShare(program)) {
    const keyBasedBatching = a.producer.batching === "KeyBased" && a.spec.key !== b.spec.key;
    return { ...onAnyTopic, chunksOvertaken, keyBasedBatching };
  }
  const later = positionOf(b);
  const areRoutedTogether = a.id !== undefined && later !== undefined && model.areRoutedTogether(a.id, later);
  return {
    ...onAnyTopic,
    chunksOvertaken,
    redeliveryOvertaken: a.id !== undefined && model.redeliveries.isRequested(a.id, true),
    delayedOvertaken: a.deliverAt !== undefined,
    mixedKeysInBatch: a.producer.batching === "MixedKeys" && !program.segments && !areRoutedTogether,
    // It happens when one of several consumers leaves during a read.
    pulsarReordersKey: program.broker === "apache-pulsar" && count > 1 && model.hadFault,
  };
}
