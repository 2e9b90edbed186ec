import type { CommandSendError, CommandSendReceipt, MessageId, MessageIdData } from "@pulsewire/protocol";
import { fromServerError } from "../connection/server-errors.ts";
import { BrokerPersistenceError, NotConnectedError, type PulsarError, type PulsarErrorContext } from "../errors.ts";
import { batchMemory } from "./batch-memory.ts";
import type { PendingQueue } from "./pending-queue.ts";
import type { PendingWriter } from "./pending-writer.ts";
import { sendErrorAction } from "./send-error-policy.ts";
import { isIntact } from "./send-frame.ts";
import type { SendOp } from "./send-op.ts";
import type { SendOutcomes } from "./send-outcomes.ts";
import type { SequenceIds } from "./sequence-ids.ts";

/** The action a producer must take after a SEND response. */
export type SendResult =
  | { readonly kind: "continue" }
  | { readonly kind: "reconnect"; readonly error: PulsarError; readonly hasChunks: boolean }
  | { readonly kind: "fail"; readonly error: PulsarError };

export interface SendResponsesOptions {
  readonly pending: PendingQueue<MessageId>;
  readonly writer: PendingWriter;
  readonly outcomes: SendOutcomes;
  readonly sequenceIds: SequenceIds;
  readonly isPersistent: boolean;
  /** Whether receipts can arrive out of order, which is possible once transactions are used. */
  readonly mayReorder: () => boolean;
  readonly errorContext: () => PulsarErrorContext;
}

const CONTINUE: SendResult = { kind: "continue" };

/** Matches each SEND_RECEIPT and SEND_ERROR to a pending entry and settles it. */
export class SendResponses {
  readonly #options: SendResponsesOptions;

  constructor(options: SendResponsesOptions) {
    this.#options = options;
  }

  /** The broker stored an entry, or dropped it as a duplicate (id -1:-1). */
  onSendReceipt(receipt: CommandSendReceipt): SendResult {
    const { pending, mayReorder, errorContext } = this.#options;
    const match = pending.takeReceipted(receipt.sequenceId);
    switch (match.kind) {
      case "settled":
        this.#resolve(match.op, receipt.messageId);
        if (match.op.chunked !== undefined) this.#resolveDuplicateChunks(match.op, receipt);
        return CONTINUE;
      case "stale":
        return CONTINUE;
      case "ahead": {
        // Apache Pulsar handles transactional sends on a separate path, so receipts can be reordered.
        const overtaking = mayReorder() ? pending.takeWritten(receipt.sequenceId) : undefined;
        if (overtaking !== undefined) {
          this.#resolve(overtaking, receipt.messageId);
          return CONTINUE;
        }
        const message = `the receipt for sequence id ${receipt.sequenceId} arrived out of order`;
        return {
          kind: "reconnect",
          error: new NotConnectedError(message, errorContext()),
          hasChunks: pending.hasChunksInFlight,
        };
      }
    }
  }

  onSendError(sendError: CommandSendError): SendResult {
    const { pending, writer, outcomes, errorContext } = this.#options;
    const error = fromServerError(sendError.error, sendError.message, errorContext());
    switch (sendErrorAction(sendError.error)) {
      case "failEntry": {
        const op = pending.takeWritten(sendError.sequenceId);
        if (op !== undefined) outcomes.reject([op], error);
        return CONTINUE;
      }
      case "verifyAndResend": {
        const oldest = pending.peek();
        // The entry was already abandoned, and the error does not affect the others.
        if (oldest === undefined || sendError.sequenceId < oldest.sequenceId) return CONTINUE;
        const op = pending.findWritten(sendError.sequenceId);
        if (op !== undefined) op.wasRejected = true;
        // Chunks share a sequence id, so the receipts of the later ones would be mistaken for this one's.
        if (op !== undefined && (op.chunked !== undefined || !isIntact(op.frame))) {
          pending.takeWritten(op.sequenceId);
          outcomes.reject([op], error);
        }
        pending.rewind();
        writer.write();
        return CONTINUE;
      }
      case "failProducer":
        return { kind: "fail", error };
      case "reconnect":
        return { kind: "reconnect", error, hasChunks: pending.hasChunksInFlight };
    }
  }

  /** Deduplication drops only a last chunk. That receipt needs no write, so it overtakes those of the other chunks. */
  #resolveDuplicateChunks({ chunked }: SendOp<MessageId>, { sequenceId, messageId }: CommandSendReceipt): void {
    const { pending, isPersistent } = this.#options;
    if (!isPersistent || (messageId?.entryId ?? -1) >= 0) return;
    while (pending.peek()?.chunked === chunked) {
      const match = pending.takeReceipted(sequenceId);
      if (match.kind !== "settled") return;
      this.#resolve(match.op, messageId);
    }
  }

  #resolve(op: SendOp<MessageId>, id: MessageIdData | undefined): void {
    const { writer, outcomes } = this.#options;
    if (op.memory !== undefined && op.writes === 1 && writer.isFlushed(op)) batchMemory.release(op.memory);
    const isStored = id !== undefined && id.entryId >= 0;
    if (isStored && op.mayBeInTransactionTwice) {
      const message = "the connection was lost before the receipt, so the message may be in its transaction twice";
      outcomes.reject([op], new NotConnectedError(message, this.#options.errorContext()));
    } else if (isStored || this.#mayLackPosition(op)) outcomes.resolve(op, id);
    else {
      const message = `the broker dropped sequence id ${op.sequenceId} as a duplicate, but this producer had not published it before; check whether another producer uses the same name`;
      outcomes.reject([op], new BrokerPersistenceError(message, this.#options.errorContext()));
    }
  }

  /** On a persistent topic, a receipt without a position means success only if the entry can have been stored before. */
  #mayLackPosition(op: SendOp<MessageId>): boolean {
    const { isPersistent, sequenceIds } = this.#options;
    return !isPersistent || (op.writes > 1 && op.wasRejected !== true) || sequenceIds.isRepeat(op.highestSequenceId);
  }
}
