import { type StickyKeySource, stickyKeyOf } from "@pulsewire/protocol/internal";

/** Hashes a message's sticky key. Avoids copying string keys. */
export function hashStickyKey(source: StickyKeySource, hash: (key: string | Uint8Array) => number): number {
  const { orderingKey, partitionKey, partitionKeyB64Encoded } = source;
  if (orderingKey === undefined && partitionKey !== undefined && partitionKeyB64Encoded !== true)
    return hash(partitionKey);
  return hash(stickyKeyOf(source));
}
