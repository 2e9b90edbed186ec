import { crc32 } from "node:zlib";
import type { TopicName } from "@pulsewire/protocol";

export const DEFAULT_BUNDLES = 4;

const HASH_RANGE = 2 ** 32;
const LAST_HASH = HASH_RANGE - 1;

/** Returns the `count + 1` hash boundaries of a namespace's bundles, in the admin API's format. */
export function bundleBoundaries(count: number): string[] {
  const size = Math.floor(HASH_RANGE / count);
  const starts = Array.from({ length: count }, (_, index) => index * size);
  return [...starts, LAST_HASH].map((boundary) => `0x${boundary.toString(16).padStart(8, "0")}`);
}

/** Maps the CRC-32 of the full topic name onto equal-sized ranges, as Pulsar's clients and tools do. */
export function bundleIndexOf(topic: TopicName, count: number): number {
  const size = Math.floor(HASH_RANGE / count);
  // The last bundle includes the remainder.
  return Math.min(Math.floor(crc32(topic.toString()) / size), count - 1);
}

/** Returns the topic's bundle range, such as `0x40000000_0x80000000`. */
export function bundleRangeOf(topic: TopicName, count: number): string {
  const boundaries = bundleBoundaries(count);
  const index = bundleIndexOf(topic, count);
  return `${boundaries[index]}_${boundaries[index + 1]}`;
}
