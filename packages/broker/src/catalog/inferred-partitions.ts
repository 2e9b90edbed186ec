import type { TopicName } from "@pulsewire/protocol";
import { PARTITION_SUFFIX } from "@pulsewire/protocol/internal";
import type { Catalog } from "./catalog.ts";

const MAX_INFERRED_PARTITIONS = 1000;

/**
 * After the command restarts without its data, running clients ask for their partitions by name. This creates the
 * partitioned topic from those requests. Otherwise a new client would create a plain topic, and miss their messages.
 */
export class InferredPartitions {
  /** False once the topic is left to the user. */
  readonly #isInferred = new Map<string, boolean>();
  /** The partitions of each topic that new clients have named. They are no sign of a lost topic. */
  readonly #named = new Map<string, Set<number>>();

  /** Call when a client asks whether a partition has partitions itself. A client that reconnects does not ask. */
  onNamed({ partitionedTopic: parent, partitionIndex }: TopicName): void {
    if (partitionIndex >= MAX_INFERRED_PARTITIONS) return;
    const named = this.#named.get(parent.toString()) ?? new Set();
    this.#named.set(parent.toString(), named.add(partitionIndex));
  }

  /** @param atLeast the number of partitions that automatic creation would choose */
  onRequested(catalog: Catalog, { partitionedTopic: parent, partitionIndex }: TopicName, atLeast: number): void {
    const count = catalog.partitions(parent) ?? 0;
    if (partitionIndex < count || partitionIndex >= MAX_INFERRED_PARTITIONS) return;
    const named = this.#named.get(parent.toString()) ?? new Set();
    const mayInfer = this.#isInferred.get(parent.toString()) ?? (count === 0 && !named.has(partitionIndex));
    if (!mayInfer || parent.localName.includes(PARTITION_SUFFIX)) return;
    catalog.replacePartitions(parent, Math.max(Math.max(partitionIndex, ...named) + 1, atLeast));
    this.#isInferred.set(parent.toString(), true);
  }

  /** Leaves a partitioned topic to the user from now on. Returns whether it was inferred. */
  release(topic: TopicName): boolean {
    const wasInferred = this.#isInferred.get(topic.toString()) === true;
    this.#isInferred.set(topic.toString(), false);
    return wasInferred;
  }
}
