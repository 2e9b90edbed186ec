import { isNonPersistent } from "@pulsewire/protocol/internal";
import type { ProducerMessage } from "../producer-message.ts";
import type { MessageBatcher } from "./message-batcher.ts";
import { type ProducerOptions, ROUTES_BY_ORDERING_KEY } from "./producer-options.ts";

/** Returns undefined for a message that shares no batch. */
type KeyOf = (message: ProducerMessage<unknown>) => string | undefined;

/**
 * Returns the options to add to one producer's own, so that its keys are safe for `ordering: "key"`. The application's
 * own batching and routing are kept.
 *
 * @param isAlone keeps a message out of batches
 */
export function keyOrderOptions<T>(
  { topic, batcher, batchingType, batchingEnabled, messageRoutingMode, schema }: ProducerOptions<T>,
  isAlone?: (message: ProducerMessage<unknown>) => boolean,
): { readonly batcher?: MessageBatcher<unknown> } {
  // Round-robin routing would spread one ordering key over all partitions.
  const routing: object = messageRoutingMode === undefined ? { [ROUTES_BY_ORDERING_KEY]: true } : {};
  if (batcher !== undefined || batchingType !== undefined || batchingEnabled === false) return routing;
  // Apache Pulsar drops part of a burst of many small non-persistent entries, which is worse than mixed keys.
  if (isNonPersistent(topic)) {
    return { ...routing, ...(isAlone && { batcher: batchInOrder((message) => (isAlone(message) ? undefined : "")) }) };
  }
  const keyOf: KeyOf = (message) => {
    // A batcher does not see a key that the schema derives from the value.
    const hasHiddenKey = (message.schema ?? schema)?.split !== undefined;
    return hasHiddenKey || isAlone?.(message) === true ? undefined : routingKeyOf(message);
  };
  return { ...routing, batcher: batchInOrder(keyOf) };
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
  if (orderingKey instanceof Uint8Array) return `o${Buffer.from(orderingKey).toString("base64")}`;
  if (key instanceof Uint8Array) return `b${Buffer.from(key).toString("base64")}`;
  return typeof key === "string" ? `t${key}` : "";
}
