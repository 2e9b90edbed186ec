import { type Int64, toBigInt } from "../int64/int64.ts";
import { murmur3Hash32 } from "./murmur3.ts";

/** Size of the Key_Shared hash range, 0 to 65535. */
export const STICKY_HASH_RANGE_SIZE = 65536;

/** The metadata fields that determine a message's sticky key. */
export interface StickyKeySource {
  readonly orderingKey?: Uint8Array | undefined;
  readonly partitionKey?: string | undefined;
  /** Whether `partitionKey` is a base64-encoded binary key. Default false. */
  readonly partitionKeyB64Encoded?: boolean | undefined;
  readonly producerName: string;
  readonly sequenceId: Int64;
}

/**
 * Returns the key used for Key_Shared dispatch: the ordering key, else the partition key (decoded if base64), else
 * `<producer name>-<sequence id>`.
 */
export function stickyKeyOf(source: StickyKeySource): Uint8Array {
  if (source.orderingKey !== undefined) return source.orderingKey;
  const { partitionKey } = source;
  if (partitionKey !== undefined) {
    return Buffer.from(partitionKey, source.partitionKeyB64Encoded === true ? "base64" : "utf8");
  }
  return Buffer.from(`${source.producerName}-${toBigInt(source.sequenceId)}`, "utf8");
}

/** Returns a key's hash (1 to 65535) for AUTO_SPLIT with consistent hashing, the broker's default. */
export function stickyKeyHashConsistent(key: string | Uint8Array): number {
  return (murmur3Hash32(key) % (STICKY_HASH_RANGE_SIZE - 1)) + 1;
}

/** Returns a key's hash (1 to 65535) for AUTO_SPLIT with range splitting. */
export function stickyKeyHashRange(key: string | Uint8Array): number {
  return stickyKeyHashSticky(key);
}

/** Returns a key's hash (1 to 65535) for STICKY mode. A hash of 0 becomes 1. */
export function stickyKeyHashSticky(key: string | Uint8Array): number {
  return murmur3Hash32(key) % STICKY_HASH_RANGE_SIZE || 1;
}
