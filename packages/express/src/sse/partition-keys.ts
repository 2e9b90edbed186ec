import { createHash } from "node:crypto";
import { partitionOf, topicOf } from "../broker/topic-name.ts";

/**
 * Names partitions in event ids: `2` in a single-topic stream, otherwise prefixed with a topic hash (`0f3a91c2d4~2`) so
 * that topics can be added or removed. A non-partitioned topic counts as one partition.
 */
export class PartitionKeys {
  readonly #hashes: ReadonlyMap<string, string>;

  /** @param topics full names */
  constructor(topics: readonly string[]) {
    this.#hashes = new Map(topics.map((topic) => [topic, hashOf(topic)]));
  }

  /** Returns the key for the full name of a partition or non-partitioned topic. */
  of(partition: string): string {
    return this.#key(this.#hashes.get(topicOf(partition)) ?? "", partitionOf(partition));
  }

  /** Returns the key for one part of an event id, or undefined if its topic is not in this stream. */
  read(hash: string | undefined, partition: number): string | undefined {
    const isOurs = hash === undefined ? this.#hashes.size === 1 : [...this.#hashes.values()].includes(hash);
    return isOurs ? this.#key(hash ?? "", partition) : undefined;
  }

  /** Whether the key belongs to the topic. */
  belongsTo(key: string, topic: string): boolean {
    return this.#hashes.size === 1 || key.startsWith(`${this.#hashes.get(topic)}~`);
  }

  #key(hash: string, partition: number): string {
    return this.#hashes.size === 1 ? String(partition) : `${hash}~${partition}`;
  }
}

function hashOf(topic: string): string {
  return createHash("sha256").update(topic).digest("hex").slice(0, 10);
}
