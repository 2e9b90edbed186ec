import type { Int64 } from "@pulsewire/protocol";
import { type Batch, BatchContainer, type Batcher, type BatchLimits } from "./batch-container.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";

/**
 * Builds one batch per key, e.g. so that a Key_Shared subscription can route each to the right consumer. The batches
 * share the limits and are flushed together.
 */
export class KeyBasedBatches implements Batcher {
  readonly #limits: BatchLimits;
  readonly #keyOf: (message: OutgoingMessage) => string;
  readonly #containers: Map<string, BatchContainer> = new Map();
  maxContainerBytes: number = Number.POSITIVE_INFINITY;
  #count = 0;
  #payloadBytes = 0;

  constructor(limits: BatchLimits, keyOf: (message: OutgoingMessage) => string) {
    this.#limits = limits;
    this.#keyOf = keyOf;
  }

  accepts(message: OutgoingMessage, sequenceId: Int64): boolean {
    if (this.#count === 0) return true;
    if (this.#payloadBytes + message.payload.length > this.#limits.maxBytes) return false;
    const container = this.#containers.get(this.#keyOf(message));
    if (container === undefined) return true;
    container.maxContainerBytes = this.maxContainerBytes;
    return container.accepts(message, sequenceId);
  }

  get isFull(): boolean {
    return this.#count >= this.#limits.maxMessages || this.#payloadBytes >= this.#limits.maxBytes;
  }

  add(message: OutgoingMessage, sequenceId: Int64, startedAtMs: () => number, publishTimeMs: () => number): void {
    const key = this.#keyOf(message);
    let container = this.#containers.get(key);
    if (container === undefined) {
      container = new BatchContainer(this.#limits);
      this.#containers.set(key, container);
    }
    container.add(message, sequenceId, startedAtMs, publishTimeMs);
    this.#count += 1;
    this.#payloadBytes += message.payload.length;
  }

  /** Sequence ids interleave across keys but must increase at the broker, so batches use and sort by their last id. */
  takeAll(): Batch[] {
    const batches = [...this.#containers.values()].flatMap((container) => container.takeAll());
    this.#containers.clear();
    this.#count = 0;
    this.#payloadBytes = 0;
    return batches
      .map((batch) => ({ ...batch, firstSequenceId: batch.lastSequenceId }))
      .sort((a, b) => (a.lastSequenceId < b.lastSequenceId ? -1 : 1));
  }
}

/** Returns the Key_Shared routing key. The prefixes keep ordering, binary and string keys distinct. */
export function keySharedKeyOf({ orderingKey, partitionKey, partitionKeyB64Encoded }: OutgoingMessage): string {
  if (orderingKey !== undefined) return `o${Buffer.from(orderingKey).toString("base64")}`;
  if (partitionKey === undefined) return "";
  return partitionKeyB64Encoded === true ? `b${partitionKey}` : `t${partitionKey}`;
}
