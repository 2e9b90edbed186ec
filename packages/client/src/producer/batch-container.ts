import { BatchWriter, type Int64, type MessageId } from "@pulsewire/protocol";
import { batchMemory } from "./batch-memory.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";
import type { SendReject, SendResolve } from "./send-op.ts";

export interface BatchLimits {
  readonly maxMessages: number;
  /** Payload bytes before compression. */
  readonly maxBytes: number;
}

/** Messages that share an entry, in send order. */
export interface Batch {
  readonly writer: BatchWriter;
  readonly first: OutgoingMessage;
  readonly firstSequenceId: Int64;
  readonly lastSequenceId: Int64;
  readonly startedAtMs: number;
  readonly publishTimeMs: number;
  readonly memoryBytes: number;
  readonly resolves: SendResolve<MessageId>[];
  readonly rejects: SendReject[];
}

/** Decides which messages share an entry. */
export interface Batcher {
  /** Maximum container size, including metadata, that fits the broker's limit. */
  maxContainerBytes: number;
  /** Whether the count or byte limit is reached. */
  readonly isFull: boolean;
  /** Whether the message can be added. Always true when empty. */
  accepts(message: OutgoingMessage, sequenceId: Int64): boolean;
  /**
   * Adds a message. Check {@link accepts} first.
   *
   * @param startedAtMs returns monotonic time
   * @param publishTimeMs returns wall-clock time. Used only for a batch's first message.
   */
  add(message: OutgoingMessage, sequenceId: Int64, startedAtMs: () => number, publishTimeMs: () => number): void;
  /** Removes and returns all batches in publish order. */
  takeAll(): Batch[];
}

type OpenBatch = { -readonly [K in keyof Batch]: Batch[K] };

/** Estimated per-message overhead. Used only to size the initial buffer. */
const ESTIMATED_OVERHEAD_BYTES = 16;
const SMALLEST_CAPACITY_BYTES = 1024;

/**
 * Builds a batch. Payloads are copied immediately, so the caller can reuse its buffer once `send()` returns. The
 * producer decides when to flush.
 */
export class BatchContainer implements Batcher {
  readonly #limits: BatchLimits;
  maxContainerBytes: number = Number.POSITIVE_INFINITY;
  #open: OpenBatch | undefined;
  #payloadBytes = 0;
  #capacityBytes = SMALLEST_CAPACITY_BYTES;

  constructor(limits: BatchLimits) {
    this.#limits = limits;
  }

  get count(): number {
    return this.#open?.resolves.length ?? 0;
  }

  /**
   * Sequence ids must increase within a batch. The broker deduplicates by the first and last id, and would drop new
   * messages along with duplicates.
   */
  accepts(message: OutgoingMessage, sequenceId: Int64): boolean {
    const open = this.#open;
    return (
      open === undefined ||
      (sequenceId > open.lastSequenceId &&
        // An entry has a single schema version.
        message.schemaVersion === open.first.schemaVersion &&
        this.#payloadBytes + message.payload.length <= this.#limits.maxBytes &&
        // The first message's key is repeated in the entry metadata.
        open.writer.sizeBytes + message.sizeBytes + open.first.sizeBytes - open.first.payload.length <=
          this.maxContainerBytes)
    );
  }

  get isFull(): boolean {
    return this.count >= this.#limits.maxMessages || this.#payloadBytes >= this.#limits.maxBytes;
  }

  add(message: OutgoingMessage, sequenceId: Int64, startedAtMs: () => number, publishTimeMs: () => number): void {
    const open = this.#open ?? this.#start(message, sequenceId, startedAtMs, publishTimeMs);
    open.writer.add(message, message.payload);
    open.lastSequenceId = sequenceId;
    open.memoryBytes += message.sizeBytes;
    open.resolves.push(message.resolve);
    open.rejects.push(message.reject);
    this.#payloadBytes += message.payload.length;
  }

  takeAll(): Batch[] {
    const open = this.#open;
    if (open === undefined) return [];
    this.#open = undefined;
    this.#payloadBytes = 0;
    // The next batch is likely to be about as large as this one.
    this.#capacityBytes = Math.max(SMALLEST_CAPACITY_BYTES, open.writer.sizeBytes + (open.writer.sizeBytes >> 4));
    return [open];
  }

  #start(
    message: OutgoingMessage,
    sequenceId: Int64,
    startedAtMs: () => number,
    publishTimeMs: () => number,
  ): OpenBatch {
    const capacity = Math.max(this.#capacityBytes, message.payload.length + ESTIMATED_OVERHEAD_BYTES);
    const open: OpenBatch = {
      writer: new BatchWriter(batchMemory.take(capacity)),
      first: message,
      firstSequenceId: sequenceId,
      lastSequenceId: sequenceId,
      startedAtMs: message.startedAtMs === 0 ? startedAtMs() : message.startedAtMs,
      publishTimeMs: publishTimeMs(),
      memoryBytes: 0,
      resolves: [],
      rejects: [],
    };
    this.#open = open;
    return open;
  }
}
