import { isNonPersistent } from "@pulsewire/protocol/internal";
import { DEFINITION, type HiddenProducerOptions, ROUTES_BY_ORDERING_KEY } from "../hidden-options/sending.ts";
import { groupOfKey, isKeyGroup, keyGroupsOn } from "../key-groups.ts";
import type { ProducerMessage } from "../producer-message.ts";
import type { MessageBatcher } from "./message-batcher.ts";
import type { ProducerOptions } from "./producer-options.ts";

/** Returns undefined for a message that shares no batch. */
type KeyOf = (message: ProducerMessage<unknown>) => string | undefined;

/**
 * Returns the options to add to one producer's own, so that its keys are safe for `ordering: "key"`. The application's
 * own batching and routing are kept.
 *
 * @param isAlone keeps a message out of batches
 */
export function keyOrderOptions<T>(
  options: ProducerOptions<T> & HiddenProducerOptions,
  isAlone?: (message: ProducerMessage<unknown>) => boolean,
): { readonly batcher?: MessageBatcher<unknown>; readonly batchingType?: undefined } {
  const { topic, batcher, batchingEnabled, messageRoutingMode, schema } = options;
  // KeyBased batching follows the ordering key, so it would batch by group even where that is unsafe.
  const isGrouped = keyGroupsOn(topic, options[DEFINITION]) > 0;
  const batchingType = isGrouped ? undefined : options.batchingType;
  // Round-robin routing would spread one ordering key over all partitions.
  const routing: object = messageRoutingMode === undefined ? { [ROUTES_BY_ORDERING_KEY]: true } : {};
  if (batcher !== undefined || batchingType !== undefined || batchingEnabled === false) return routing;
  // Apache Pulsar drops part of a burst of many small non-persistent entries, which is worse than mixed keys.
  if (isNonPersistent(topic)) {
    return { ...routing, ...(isAlone && { batcher: batchInOrder((message) => (isAlone(message) ? undefined : "")) }) };
  }
  const groups = batchedGroupsOf(options);
  if (groups > 0) return { ...routing, batchingType: undefined, batcher: batchByGroup(groups, isAlone) };
  const keyOf: KeyOf = (message) => {
    // A batcher does not see a key that the schema derives from the value.
    const hasHiddenKey = (message.schema ?? schema)?.split !== undefined;
    return hasHiddenKey || isAlone?.(message) === true ? undefined : routingKeyOf(message);
  };
  return { ...routing, batchingType: undefined, batcher: batchInOrder(keyOf) };
}

/** Returns the number of key groups that the producer batches by, or 0. */
function batchedGroupsOf<T>(options: ProducerOptions<T> & HiddenProducerOptions): number {
  // Compaction takes an encrypted batch for one message with its first key, and would drop the other keys.
  if (options.encryptionKeys?.length) return 0;
  // The application resumes after the last stored id, so messages must be stored in the order of their ids.
  if (options.initialSequenceId !== undefined) return 0;
  return keyGroupsOn(options.topic, options[DEFINITION]);
}

function batchByGroup(
  groups: number,
  isAlone?: (message: ProducerMessage<unknown>) => boolean,
): MessageBatcher<unknown> {
  let batch = 0;
  // The name of each group's open batch. Messages without a key count as one more group.
  let names: (string | undefined)[] = [];
  return (message) => {
    const { key, sequenceId } = message;
    // If a later id were stored first, deduplication would drop the application's retry of this one.
    if (sequenceId !== undefined || isAlone?.(message) === true) {
      // Batches are sent in the order of their last message. If an open one took a later message, this one would overtake it.
      names = [];
      return String(++batch);
    }
    const group = key === undefined ? groups : groupOfKey(key, groups);
    names[group] ??= String(++batch);
    return names[group];
  };
}

/** Batches consecutive messages with the same key. `KeyBased` batching would let a message overtake those of other keys. */
function batchInOrder(keyOf: KeyOf): MessageBatcher<unknown> {
  let batch = 0;
  let name = "";
  let previous: string | undefined;
  return (message) => {
    const key = keyOf(message);
    if (key === undefined || key !== previous) name = String(++batch);
    previous = key;
    return name;
  };
}

/** The prefixes keep ordering, binary and string keys distinct. */
function routingKeyOf({ key, orderingKey }: ProducerMessage<unknown>): string {
  const isOwn = orderingKey instanceof Uint8Array && (key === undefined || !isKeyGroup(orderingKey));
  if (isOwn) return `o${Buffer.from(orderingKey).toString("base64")}`;
  if (key instanceof Uint8Array) return `b${Buffer.from(key).toString("base64")}`;
  return typeof key === "string" ? `t${key}` : "";
}
