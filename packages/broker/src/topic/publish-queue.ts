import type { MessageMetadata } from "@pulsewire/protocol";
import type { ServerErrorCode } from "../server-failure.ts";
import type { TxnId } from "../transaction/txn-id.ts";
import type { TopicProducer } from "./topic-producer.ts";

/** `dropped` means that no response is sent because the connection is closing. */
export type PublishOutcome = "waiting" | "stored" | "refused" | "dropped";

/** A SEND that is awaiting its response. Instances are reused, so each is valid only while it is queued. */
export class PendingPublish {
  producer: TopicProducer | undefined;
  sequenceId: number | bigint = 0;
  /** Undefined unless the SEND has a valid highest sequence id. */
  highestSequenceId: number | bigint | undefined;
  numMessages = 1;
  sizeBytes = 0;
  isChunk = false;
  isTransactional = false;
  txn: TxnId | undefined;
  outcome: PublishOutcome = "waiting";
  ledgerId = -1;
  entryId = -1;
  serverError: ServerErrorCode = 0;
  errorMessage = "";
  /** Needed for deduplication once the entry is stored. */
  metadata: MessageMetadata | undefined;
  /** A copy of the payload part, kept while the publish is throttled. */
  throttledBytes: Buffer | undefined;

  get lastSequenceId(): number | bigint {
    return this.highestSequenceId ?? this.sequenceId;
  }

  stored(ledgerId: number, entryId: number): void {
    this.outcome = "stored";
    this.ledgerId = ledgerId;
    this.entryId = entryId;
  }

  refuse(serverError: ServerErrorCode, message: string): void {
    this.outcome = "refused";
    this.serverError = serverError;
    this.errorMessage = message;
  }

  clear(): void {
    this.producer = undefined;
    this.txn = undefined;
    this.metadata = undefined;
    this.throttledBytes = undefined;
  }
}

/**
 * A topic's pending SENDs, in a ring buffer of reusable records to avoid allocations. Queued SENDs are answered in
 * arrival order, even if their outcome is known earlier.
 */
export class PublishQueue {
  #slots: PendingPublish[];
  #head = 0;
  #size = 0;

  constructor(capacity = 16) {
    this.#slots = Array.from({ length: capacity }, () => new PendingPublish());
  }

  get size(): number {
    return this.#size;
  }

  get oldest(): PendingPublish | undefined {
    return this.#size === 0 ? undefined : this.#slots[this.#head];
  }

  /** Returns the next record for the caller to fill in. */
  push(): PendingPublish {
    if (this.#size === this.#slots.length) this.#grow();
    const slot = this.#slots[(this.#head + this.#size) % this.#slots.length] as PendingPublish;
    this.#size++;
    slot.outcome = "waiting";
    slot.ledgerId = -1;
    slot.entryId = -1;
    slot.isTransactional = false;
    return slot;
  }

  dropOldest(): void {
    if (this.#size === 0) return;
    (this.#slots[this.#head] as PendingPublish).clear();
    this.#head = (this.#head + 1) % this.#slots.length;
    this.#size--;
  }

  dropNewest(): void {
    if (this.#size === 0) return;
    this.#size--;
    (this.#slots[(this.#head + this.#size) % this.#slots.length] as PendingPublish).clear();
  }

  #grow(): void {
    const inOrder = [...this.#slots.slice(this.#head), ...this.#slots.slice(0, this.#head)];
    for (let i = inOrder.length; i > 0; i--) inOrder.push(new PendingPublish());
    this.#slots = inOrder;
    this.#head = 0;
  }
}
