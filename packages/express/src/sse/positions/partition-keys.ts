import { createHash } from "node:crypto";
import { parentTopicOf, partitionOf, withDomain } from "@pulsewire/protocol/internal";

/**
 * Names partitions in event ids by topic hash and index, e.g. `0f3a91c2d4~2`, so that a route can gain or lose topics.
 * A non-partitioned topic counts as one partition, and a segment as the partition with its id.
 */
export class PartitionKeys {
  readonly #hashes: ReadonlyMap<string, string>;

  /**
   * @param topics full names
   * @param region see `regionOf`. It is part of each hash, so an id from another region names no known topic.
   */
  constructor(topics: readonly string[], region = "") {
    this.#hashes = new Map(topics.map((topic) => [topic, hashOf(region + topic)]));
  }

  /** Returns the key for the full name of a partition, segment or non-partitioned topic. */
  of(name: string, index?: number): string {
    const topic = parentTopicOf(name);
    // The oldest segments of a migrated topic are its former partitions.
    const hash = this.#hashes.get(topic) ?? this.#hashes.get(withDomain("topic", topic));
    return `${hash}~${index ?? Math.max(partitionOf(name), 0)}`;
  }

  /** Returns the stream's topic with this hash, if any. A stored id may have no hash, which fits only a single topic. */
  topicWith(hash: string | undefined): string | undefined {
    return [...this.#hashes].find(([, each]) => (hash === undefined ? this.#hashes.size === 1 : each === hash))?.[0];
  }

  /** Whether the key belongs to the topic. */
  belongsTo(key: string, topic: string): boolean {
    return key.startsWith(`${this.#hashes.get(topic)}~`);
  }
}

function hashOf(topic: string): string {
  return createHash("sha256").update(topic).digest("hex").slice(0, 10);
}
