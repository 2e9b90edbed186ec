import { createHash } from "node:crypto";
import { partitionOf, topicOf } from "../broker/topic-name.ts";

const SEGMENT = /^segment(:.*)\/[\da-f-]+-(\d+)$/;

/**
 * Names partitions in event ids by topic hash and index, e.g. `0f3a91c2d4~2`, so that a route can gain or lose topics.
 * A non-partitioned topic counts as one partition, and a segment as the partition with its id.
 */
export class PartitionKeys {
  readonly #hashes: ReadonlyMap<string, string>;

  /** @param topics full names */
  constructor(topics: readonly string[]) {
    this.#hashes = new Map(topics.map((topic) => [topic, hashOf(topic)]));
  }

  /** Returns the key for the full name of a partition, segment or non-partitioned topic. */
  of(name: string, index?: number): string {
    const partition = name.replace(SEGMENT, "topic$1-partition-$2");
    const topic = topicOf(partition);
    // The oldest segments of a migrated topic are its former partitions.
    const hash = this.#hashes.get(topic) ?? this.#hashes.get(topic.replace("persistent:", "topic:"));
    return `${hash}~${index ?? partitionOf(partition)}`;
  }

  /** Returns the stream's topic with this hash, if any. Legacy ids of single-topic streams have no hash. */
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
