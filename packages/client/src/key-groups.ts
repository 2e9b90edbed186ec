// A definition's `keyGroups`. A message's ordering key names its group, so the broker routes a batch of the group's keys
// to one consumer. The format is public: see docs/reference/topics.md.
import { murmur3Hash32 } from "@pulsewire/protocol";
import { type DefinitionParts, isNonPersistent, isScalable } from "@pulsewire/protocol/internal";

export interface KeyGroup {
  readonly index: number;
  /** The publisher's number of groups. */
  readonly count: number;
}

const PREFIX = "pw-group-";
const NUMBERS = /^(\d{1,4})\/([1-9]\d{0,3})$/;

/** The ordering keys in use, by the number of groups and the group. */
const orderingKeys: Map<number, Buffer[]> = new Map();

/**
 * Returns the number of groups on one topic of a definition, or 0 for none. A scalable topic has buckets instead. A
 * non-persistent topic needs whole batches, or the broker drops part of a burst.
 */
export function keyGroupsOn(topic: string, definition: DefinitionParts | undefined): number {
  if (definition?.keyGroups === undefined || isScalable(topic) || isNonPersistent(topic)) return 0;
  return definition.keyGroups;
}

/** A binary key is hashed as base64, as it is for its partition. */
export function groupOfKey(key: string | Uint8Array, count: number): number {
  return murmur3Hash32(typeof key === "string" ? key : Buffer.from(key).toString("base64")) % count;
}

/**
 * Returns the ordering key of a key's group, or undefined without a key or groups. Do not change its bytes.
 *
 * These messages carry their group, but share no batch with other keys, and so are no faster:
 * - encrypted messages, because compaction would drop the batch's other keys;
 * - messages with a `sequenceId` or `initialSequenceId`, because deduplication needs them in order;
 * - messages from the gateway, and requests with the default batching.
 */
export function groupOrderingKey(key: unknown, count: number): Buffer | undefined {
  if (count === 0 || (typeof key !== "string" && !(key instanceof Uint8Array))) return undefined;
  let keys = orderingKeys.get(count);
  if (keys === undefined) {
    keys = Array.from({ length: count }, (_, index) => Buffer.from(`${PREFIX}${index}/${count}`));
    orderingKeys.set(count, keys);
  }
  return keys[groupOfKey(key, count)];
}

export function isKeyGroup(orderingKey: Uint8Array): boolean {
  for (let at = 0; at < PREFIX.length; at++) if (orderingKey[at] !== PREFIX.charCodeAt(at)) return false;
  return true;
}

/** Returns undefined for any other ordering key. */
export function parseKeyGroup(orderingKey: Uint8Array | undefined): KeyGroup | undefined {
  if (orderingKey === undefined || !isKeyGroup(orderingKey)) return undefined;
  const match = NUMBERS.exec(Buffer.from(orderingKey).toString("latin1", PREFIX.length));
  return match === null ? undefined : { index: Number(match[1]), count: Number(match[2]) };
}
