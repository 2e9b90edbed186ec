import { MessageId, type MessageIdData } from "@pulsewire/protocol";
import { MESSAGE_OVERHEAD_BYTES } from "./outgoing-message.ts";
import type { PendingQueue } from "./pending-queue.ts";
import type { SendOp } from "./send-op.ts";
import type { SequenceIds } from "./sequence-ids.ts";

export interface SendOutcomesOptions {
  /** SEND_RECEIPT does not carry it. -1 for a non-partitioned topic. */
  readonly partitionIndex: number;
  readonly pending: PendingQueue<MessageId>;
  readonly sequenceIds: SequenceIds;
  /** Called for each receipt, with the number of messages that it completes. */
  readonly onReceipt: (op: SendOp<MessageId>, messages: number) => void;
  /** Releases the capacity of settled messages. Called last, because it unblocks other sends. */
  readonly release: (messages: number, bytes: number) => void;
}

/** Settles the promises of entries removed from the pending queue, and counts the outcomes. */
export class SendOutcomes {
  readonly #options: SendOutcomesOptions;
  #receipts = 0;
  #messagesSent = 0;
  #bytesSent = 0;
  #messagesFailed = 0;

  constructor(options: SendOutcomesOptions) {
    this.#options = options;
  }

  /** Entries that were stored. */
  get receipts(): number {
    return this.#receipts;
  }

  /** Messages that were stored. */
  get messagesSent(): number {
    return this.#messagesSent;
  }

  /** Includes payloads, keys and properties. */
  get bytesSent(): number {
    return this.#bytesSent;
  }

  /** Messages that were accepted and later rejected. */
  get messagesFailed(): number {
    return this.#messagesFailed;
  }

  /** Resolves an entry that was stored, or dropped as a duplicate (id -1:-1). */
  resolve(op: SendOp<MessageId>, id: MessageIdData | undefined): void {
    const { partitionIndex, sequenceIds, pending, release } = this.#options;
    const ledger = id?.ledgerId ?? -1;
    const entry = id?.entryId ?? -1;
    const { resolves, chunked } = op;
    const size = resolves.length;
    if (op.isBatch) {
      for (let index = 0; index < size; index++) {
        resolves[index]?.(new MessageId(ledger, entry, partitionIndex, index, size));
      }
    } else if (chunked === undefined) {
      resolves[0]?.(new MessageId(ledger, entry, partitionIndex));
    } else {
      chunked.firstId ??= new MessageId(ledger, entry, partitionIndex);
      resolves[0]?.(new MessageId(ledger, entry, partitionIndex, -1, 0, chunked.firstId));
    }
    // The id of a chunked message is confirmed by its last chunk.
    if (size > 0) sequenceIds.confirm(op.highestSequenceId);
    this.#receipts += 1;
    this.#options.onReceipt(op, size);
    this.#messagesSent += size;
    this.#bytesSent += op.memoryBytes - size * MESSAGE_OVERHEAD_BYTES;
    pending.notifySettled();
    release(size, op.memoryBytes);
  }

  /** Rejects entries. If one chunk fails, so do the other pending chunks of its message. */
  reject(ops: readonly SendOp<MessageId>[], error: unknown): void {
    const { pending, release } = this.#options;
    let messages = 0;
    let bytes = 0;
    const fail = ({ rejects, memoryBytes }: SendOp<MessageId>): void => {
      for (const reject of rejects) reject(error);
      messages += rejects.length;
      bytes += memoryBytes;
    };
    for (const op of ops) {
      fail(op);
      if (op.chunked === undefined) continue;
      for (const chunk of pending.takeIf(({ chunked }) => chunked === op.chunked)) fail(chunk);
    }
    this.#messagesFailed += messages;
    pending.notifySettled();
    release(messages, bytes);
  }

  /** Rejects accepted messages that were never encoded into an entry. */
  refuse(rejects: readonly ((error: unknown) => void)[], memoryBytes: number, error: unknown): void {
    for (const reject of rejects) reject(error);
    this.#messagesFailed += rejects.length;
    this.#options.release(rejects.length, memoryBytes);
  }
}
