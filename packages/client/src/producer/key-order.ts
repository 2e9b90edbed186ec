// Decides which messages may share a batch. The broker routes an entry by its first key, and compacts an encrypted one
// by that key too, so a batch that mixes keys reorders or loses messages.
import { isNonPersistent } from "@pulsewire/protocol/internal";
import { groupOfKey, keyGroupsOn } from "../key-groups.ts";
import type { MessageBatcher } from "./message-batcher.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";
import type { ResolvedProducerOptions } from "./producer-options.ts";

type KeyBatching<T> = Pick<ResolvedProducerOptions<T>, "batcher" | "batchingType" | "splitsByKey">;

/** Returns how a producer with these options keeps keys apart. The application's own batcher is kept. */
export function keyBatchingOf<T>(options: Omit<ResolvedProducerOptions<T>, "splitsByKey">): KeyBatching<T> {
  const { topic, definition, batcher, batchingType } = options;
  const groups = keyGroupsOn(topic, definition);
  if (batcher !== undefined || groups === 0) {
    // Apache Pulsar drops part of a burst of many small non-persistent entries, which is worse than mixed keys.
    const splitsByKey = batcher === undefined && batchingType === "Default" && !isNonPersistent(topic);
    return { batcher, batchingType, splitsByKey };
  }
  // KeyBased batching follows the ordering key, so it would batch by group even where that is unsafe.
  const splitsByKey = !mayBatchGroups(options);
  return { batcher: splitsByKey ? undefined : batchByGroup(groups), batchingType: "Default", splitsByKey };
}

export function hasSameKeys(a: OutgoingMessage, b: OutgoingMessage): boolean {
  if (a.partitionKey !== b.partitionKey || a.partitionKeyB64Encoded !== b.partitionKeyB64Encoded) return false;
  if (a.orderingKey === undefined || b.orderingKey === undefined) return a.orderingKey === b.orderingKey;
  return Buffer.compare(a.orderingKey, b.orderingKey) === 0;
}

function mayBatchGroups<T>(options: Pick<ResolvedProducerOptions<T>, "encryptionKeys" | "initialSequenceId">): boolean {
  if (options.encryptionKeys?.length) return false;
  // The application resumes after the last stored id, so messages must be stored in the order of their ids.
  return options.initialSequenceId === undefined;
}

function batchByGroup<T>(groups: number): MessageBatcher<T> {
  let batch = 0;
  // The name of each group's open batch. Messages without a key count as one more group.
  let names: (string | undefined)[] = [];
  return ({ key, sequenceId }) => {
    // If a later id were stored first, deduplication would drop the application's retry of this one.
    if (sequenceId !== undefined) {
      // Batches are sent in the order of their last message. If an open one took a later message, this one would overtake it.
      names = [];
      return String(++batch);
    }
    const group = key === undefined ? groups : groupOfKey(key, groups);
    names[group] ??= String(++batch);
    return names[group];
  };
}
