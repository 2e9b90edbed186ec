import type { Int64 } from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/protocol/internal";
import { largePayloads } from "../compression/off-thread.ts";
import { keyGroupsOn } from "../key-groups.ts";
import { BatchContainer } from "./batch-container.ts";
import { hasSameKeys } from "./key-order.ts";
import { keySharedKeyOf } from "./message-batcher.ts";
import type { OutgoingMessage, SendReject, SendResolve } from "./outgoing-message.ts";
import type { ProducerSettings } from "./producer-options.ts";
import { oldestOf } from "./send-timer.ts";

/** Messages that share an entry, in send order. */
export interface Batch {
  readonly container: BatchContainer;
  /** Its `payload` is still the caller's buffer, which may have been changed, resized or detached since. */
  readonly first: OutgoingMessage;
  readonly firstPayloadBytes: number;
  firstSequenceId: Int64;
  lastSequenceId: Int64;
  /** Monotonic `send()` time of the oldest message. */
  startedAtMs: number;
  readonly publishTimeMs: number;
  memoryBytes: number;
  payloadBytes: number;
  readonly resolves: SendResolve[];
  readonly rejects: SendReject[];
}

const SMALLEST_CAPACITY_BYTES = 1024;
/** Keeps the cost of reading the clock low, and an overdue batch large enough to be worth sending. */
const MESSAGES_PER_AGE_CHECK = 32;
/** After this many new keys in a row, the next key is not expected to repeat either. */
const NEW_KEYS_IN_A_ROW = 16;

/**
 * Collects messages into batches. Payloads are copied immediately, so the caller can reuse its buffer once `send()`
 * returns. The pipeline decides when to flush.
 *
 * Key-based batching builds one batch per key, e.g. so that a Key_Shared subscription can route each to the right
 * consumer. Those batches share the limits and are flushed together. The batches of key groups are flushed together too,
 * but each has the limits to itself. Otherwise they would shrink with the number of groups.
 */
export class Batcher {
  readonly #clock: Clock;
  readonly #isEnabled: boolean;
  readonly #splitsByKey: boolean;
  readonly #maySkipBatch: boolean;
  readonly #maxMessages: number;
  /** Payload bytes before compression. */
  readonly #maxBytes: number;
  /** The same two limits for all open batches together. */
  readonly #maxTotalMessages: number;
  readonly #maxTotalBytes: number;
  readonly #keyGroups: number;
  /** A payload of this size or more is sent as a plain message. */
  readonly #plainFromBytes: number;
  /** Set for key-based batching, which uses `#openByKey` instead of `#open`. */
  readonly #keyOf: ((message: OutgoingMessage) => string) | undefined;
  #openByKey: Map<string, Batch> = new Map();
  #open: Batch | undefined;
  /** The first message of the newest open batch. */
  #newest: OutgoingMessage | undefined;
  #lastKey: string | undefined;
  #newKeys = 0;
  #count = 0;
  #payloadBytes = 0;
  #hasFullBatch = false;
  #capacityBytes = SMALLEST_CAPACITY_BYTES;
  /** Maximum container size, including metadata, that fits the broker's limit. */
  maxContainerBytes: number = Number.POSITIVE_INFINITY;

  constructor(options: ProducerSettings, clock: Clock) {
    this.#clock = clock;
    this.#isEnabled = options.batchingEnabled;
    this.#splitsByKey = options.splitsByKey;
    // Outside a batch, a small chunk size would split the message.
    this.#maySkipBatch = options.splitsByKey && !options.chunkingEnabled;
    this.#maxMessages = options.batchingMaxMessages;
    this.#maxBytes = options.batchingMaxBytes;
    const groups = keyGroupsOn(options.topic, options.definition);
    this.#keyGroups = groups;
    // Half of the pending messages stay with the broker, so that it need not wait for the producer.
    const window = Math.min(this.#maxMessages * groups, options.maxPendingMessages / 2 || Number.POSITIVE_INFINITY);
    this.#maxTotalMessages = Math.max(this.#maxMessages, window);
    this.#maxTotalBytes = this.#maxBytes * Math.max(1, groups);
    // The C++ client gives a larger message its own batch. But a batch is neither chunked nor compressed off-thread.
    const batchesLarger = options.usesCppBatching && !options.chunkingEnabled;
    this.#plainFromBytes = Math.max(this.#maxBytes, batchesLarger ? largePayloads.minBytes : 0);
    if (options.batcher !== undefined) this.#keyOf = ({ batchName }) => batchName;
    else if (options.batchingType === "KeyBased") this.#keyOf = keySharedKeyOf;
  }

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  get isFull(): boolean {
    return this.#hasFullBatch || this.#count >= this.#maxTotalMessages || this.#payloadBytes >= this.#maxTotalBytes;
  }

  /** Whether the open batches together would fill one batch. Only those of key groups do so before they are full. */
  get fillsOneBatch(): boolean {
    return this.#count >= this.#maxMessages || this.#payloadBytes >= this.#maxBytes;
  }

  /** Whether the batch is older than the delay. No timer fires during a long turn, and the broker would be left idle. */
  isOverdue(delayMs: number): boolean {
    const open = this.#count % MESSAGES_PER_AGE_CHECK === 0 ? this.#open : undefined;
    return open !== undefined && this.#clock.now() - open.publishTimeMs > delayMs;
  }

  get oldestMs(): number {
    return this.#open?.startedAtMs ?? oldestOf(this.#openByKey.values());
  }

  /** Whether the message can share an entry at all. Delivery delay and replication apply per entry. */
  isBatchable(message: OutgoingMessage): boolean {
    return (
      this.#isEnabled &&
      message.isUnbatched !== true &&
      message.payload.length < this.#plainFromBytes &&
      message.sizeBytes <= this.maxContainerBytes &&
      message.deliverAtTime === undefined &&
      message.replicateTo === undefined &&
      message.encryption === undefined
    );
  }

  /**
   * Whether the message would most likely stay alone in its batch, which would cost a copy and a timer for nothing.
   * Call it once for each batchable message.
   */
  wouldBeAlone({ partitionKey }: OutgoingMessage): boolean {
    if (!this.#maySkipBatch) return false;
    this.#newKeys = partitionKey === this.#lastKey ? 0 : this.#newKeys + 1;
    this.#lastKey = partitionKey;
    return this.#newKeys > NEW_KEYS_IN_A_ROW;
  }

  /**
   * Whether the message can be added without a flush.
   *
   * @param maxBytes lowers the limit on one batch
   */
  accepts(message: OutgoingMessage, sequenceId: Int64, maxBytes: number = this.#maxBytes): boolean {
    const newest = this.#newest;
    if (newest === undefined) return true;
    // An entry belongs to at most one transaction.
    if (message.transaction !== newest.transaction) return false;
    if (this.#splitsByKey && !hasSameKeys(newest, message)) return false;
    if (this.#payloadBytes + message.payload.length > this.#maxTotalBytes) return false;
    const batch = this.#openBatch(this.#keyOf?.(message));
    if (batch === undefined) return true;
    const { first, firstPayloadBytes, container } = batch;
    return (
      batch.payloadBytes + message.payload.length <= Math.min(maxBytes, this.#maxBytes) &&
      // The broker deduplicates by the first and last id, and would drop new messages along with duplicates.
      sequenceId > batch.lastSequenceId &&
      // An entry has a single schema version.
      message.schemaVersion === first.schemaVersion &&
      // The first message's key is repeated in the entry metadata.
      container.writer.sizeBytes + message.sizeBytes + first.sizeBytes - firstPayloadBytes <= this.maxContainerBytes
    );
  }

  /** Check {@link accepts} first. Returns the message's batch. */
  add(message: OutgoingMessage, sequenceId: Int64): Batch {
    const key = this.#keyOf?.(message);
    const open = this.#openBatch(key);
    open?.container.writer.add(message, message.payload);
    const batch = open ?? this.#start(key, message, sequenceId);
    if (message.entryHashes !== undefined) widenHashes(batch.first.entryHashes, message.entryHashes);
    if (message.startedAtMs !== undefined) batch.startedAtMs = Math.min(batch.startedAtMs, message.startedAtMs);
    batch.lastSequenceId = sequenceId;
    batch.memoryBytes += message.sizeBytes;
    batch.resolves.push(message.resolve);
    batch.rejects.push(message.reject);
    this.#count += 1;
    this.#payloadBytes += message.payload.length;
    batch.payloadBytes += message.payload.length;
    if (batch.resolves.length >= this.#maxMessages) this.#hasFullBatch = true;
    return batch;
  }

  /** Removes and returns all batches in publish order. */
  takeAll(byFirstMessage = false): Batch[] {
    if (this.#count === 0) return [];
    this.#count = 0;
    this.#newest = undefined;
    this.#payloadBytes = 0;
    this.#hasFullBatch = false;
    const open = this.#open;
    if (open !== undefined) {
      this.#open = undefined;
      // The next batch is likely to be about as large as this one.
      const bytes = open.container.approximateBytes;
      this.#capacityBytes = Math.max(SMALLEST_CAPACITY_BYTES, bytes + (bytes >> 4));
      return [open];
    }

    const batches = [...this.#openByKey.values()];
    if (this.#keyGroups > 0) {
      // Empty groups count too, or one large message would set the size of every group's next buffer.
      const meanBytes = batches.reduce((sum, { container }) => sum + container.approximateBytes, 0) / this.#keyGroups;
      this.#capacityBytes = Math.max(SMALLEST_CAPACITY_BYTES, Math.ceil(1.5 * meanBytes));
    }
    // A cleared Map would keep the batches alive until a full garbage collection: see `BusyMap`.
    this.#openByKey = new Map();
    // Sequence ids interleave across keys but must increase at the broker, so each batch has one id and sorts by it.
    for (const batch of batches) {
      if (byFirstMessage) batch.lastSequenceId = batch.firstSequenceId;
      else batch.firstSequenceId = batch.lastSequenceId;
    }
    return batches.sort((a, b) => (a.lastSequenceId < b.lastSequenceId ? -1 : 1));
  }

  #openBatch(key: string | undefined): Batch | undefined {
    return key === undefined ? this.#open : this.#openByKey.get(key);
  }

  #start(key: string | undefined, message: OutgoingMessage, sequenceId: Int64): Batch {
    const batch: Batch = {
      container: new BatchContainer(message, this.#capacityBytes),
      first: message,
      firstPayloadBytes: message.payload.length,
      firstSequenceId: sequenceId,
      lastSequenceId: sequenceId,
      startedAtMs: message.startedAtMs ?? this.#clock.monotonicNow(),
      publishTimeMs: this.#clock.now(),
      memoryBytes: 0,
      payloadBytes: 0,
      resolves: [],
      rejects: [],
    };
    if (key === undefined) this.#open = batch;
    else this.#openByKey.set(key, batch);
    this.#newest = message;
    return batch;
  }
}

function widenHashes(range: OutgoingMessage["entryHashes"], by: NonNullable<OutgoingMessage["entryHashes"]>): void {
  if (range === undefined) return;
  range.entryHashMin = Math.min(range.entryHashMin, by.entryHashMin);
  range.entryHashMax = Math.max(range.entryHashMax, by.entryHashMax);
}
