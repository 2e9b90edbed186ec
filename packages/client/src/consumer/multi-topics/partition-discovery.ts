import type { ClientContext } from "../../core/client-context.ts";
import { PartitionUpdates } from "../../lookup/partition-updates.ts";
import { parseTopic, partitionsOf, type TopicPartitions } from "../../lookup/topic-partitions.ts";

export interface PartitionDiscoveryOptions {
  readonly intervalMs: number;
  readonly context: ClientContext;
  /** Returns a topic's known partition count. */
  readonly known: (topic: string) => number;
  /** Subscribes to new partitions. A rejection is logged and retried on the next poll. */
  readonly onMore: (added: TopicPartitions, signal: AbortSignal) => Promise<void>;
}

/** Polls topics for new partitions. */
export class PartitionDiscovery {
  readonly #options: PartitionDiscoveryOptions;
  readonly #updates: Map<string, PartitionUpdates> = new Map();

  constructor(options: PartitionDiscoveryOptions) {
    this.#options = options;
  }

  get topics(): string[] {
    return [...this.#updates.keys()];
  }

  start(topic: string): void {
    const { intervalMs, context, known, onMore } = this.#options;
    const updates = new PartitionUpdates({
      topic,
      intervalMs,
      context,
      known: () => known(topic),
      onMore: (count, signal) => {
        const partitions = partitionsOf(parseTopic(topic), count, known(topic));
        return onMore({ topic, partitions, count }, signal);
      },
    });
    this.#updates.set(topic, updates);
    updates.start();
  }

  /** Cancels any poll in progress. Resolves with whether the topic was being watched. */
  async stop(topic: string): Promise<boolean> {
    const updates = this.#updates.get(topic);
    this.#updates.delete(topic);
    await updates?.stop();
    return updates !== undefined;
  }

  async stopAll(): Promise<void> {
    await Promise.all(this.topics.map((topic) => this.stop(topic)));
  }
}
