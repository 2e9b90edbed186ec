import { crc32c } from "../checksum/crc32c.ts";

/**
 * Hashes a topic list for GET_TOPICS_OF_NAMESPACE and WATCH_TOPIC_LIST (PIP-145). Returns the CRC-32C of the sorted,
 * comma-joined names as little-endian hex.
 */
export function topicListHash(topics: Iterable<string>): string {
  const sum = Buffer.alloc(4);
  sum.writeUInt32LE(crc32c(Buffer.from([...topics].sort().join(","), "utf8")));
  return sum.toString("hex");
}
