import type { Int64 } from "@pulsewire/protocol";
import type { TxnIdBits } from "../transaction/transaction-id.ts";
import type { Batch, Batcher } from "./batch-container.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";

/**
 * Batches each transaction separately, because an entry belongs to at most one. It wraps the batcher on the first
 * transactional send, so other producers pay no overhead.
 */
export class TransactionBatches implements Batcher {
  readonly #batcher: Batcher;
  #isEmpty = true;
  /** The open batch's transaction, if any. */
  #transaction: TxnIdBits | undefined;

  /** @param batcher must be empty */
  constructor(batcher: Batcher) {
    this.#batcher = batcher;
  }

  get maxContainerBytes(): number {
    return this.#batcher.maxContainerBytes;
  }

  set maxContainerBytes(bytes: number) {
    this.#batcher.maxContainerBytes = bytes;
  }

  get isFull(): boolean {
    return this.#batcher.isFull;
  }

  accepts(message: OutgoingMessage, sequenceId: Int64): boolean {
    return this.#isEmpty || (message.transaction === this.#transaction && this.#batcher.accepts(message, sequenceId));
  }

  add(message: OutgoingMessage, sequenceId: Int64, startedAtMs: () => number, publishTimeMs: () => number): void {
    this.#isEmpty = false;
    this.#transaction = message.transaction;
    this.#batcher.add(message, sequenceId, startedAtMs, publishTimeMs);
  }

  takeAll(): Batch[] {
    this.#isEmpty = true;
    this.#transaction = undefined;
    return this.#batcher.takeAll();
  }
}
