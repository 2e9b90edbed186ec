import { compareInt64, type Int64, MessageId, type MessageIdData } from "@pulsewire/protocol";
import { compareEntries } from "../entry-map.ts";

/** Where a reader begins, or where a consumer continues after a seek. */
export type StartPosition =
  | { readonly kind: "earliest" }
  | { readonly kind: "latest" }
  | { readonly kind: "id"; readonly id: MessageId; readonly isInclusive: boolean }
  | {
      readonly kind: "time";
      readonly publishTime: number;
      /** The topic's last message at the time of the seek. Later ones count whatever their publish time. */
      readonly end?: MessageId | undefined;
      /** An entry that is known to be earlier, so that the broker need not send the whole topic. */
      readonly after?: MessageId | undefined;
    };

export const EARLIEST: StartPosition = { kind: "earliest" };

/** `MessageId.earliest` and `MessageId.latest` map to their own kinds. */
export function toStartPosition(id: MessageId, isInclusive: boolean): StartPosition {
  if (id.equals(MessageId.earliest)) return { kind: "earliest" };
  if (id.equals(MessageId.latest)) return { kind: "latest" };
  return { kind: "id", id, isInclusive };
}

/** Builds `start_message_id`. The broker starts at or before that entry, and {@link StartFilter} drops the excess. */
export function toStartMessageId(position: StartPosition): MessageIdData {
  switch (position.kind) {
    case "earliest":
      return toPlainId(MessageId.earliest);
    case "time":
      return toPlainId(position.after ?? MessageId.earliest);
    case "latest":
      return toPlainId(MessageId.latest);
    case "id": {
      // A chunked message begins with its first chunk.
      const { firstChunkMessageId } = position.id;
      return toPlainId(firstChunkMessageId ?? position.id);
    }
  }
}

/** Whether `last` is still unread for a reader positioned at `id`. */
export function isPast(last: MessageId, id: MessageId, isInclusive: boolean): boolean {
  const order = compareInt64(last.ledger, id.ledger) || compareInt64(last.entry, id.entry);
  if (order !== 0) return order > 0;
  // An id without a batch index stands for the whole entry.
  if (id.batchIndex < 0 || last.batchIndex < 0) return isInclusive;
  return isInclusive ? last.batchIndex >= id.batchIndex : last.batchIndex > id.batchIndex;
}

function toPlainId(id: MessageId): MessageIdData {
  const data = { ledgerId: id.ledger, entryId: id.entry };
  return id.batchIndex < 0 ? data : { ...data, batchIndex: id.batchIndex };
}

/**
 * Skips messages before a start position. The broker starts at that entry, or one earlier for a position inside a
 * batch. A durable subscription always starts at the entry itself or at its first chunk, so an earlier one means that
 * the cursor was reset externally, and filtering stops.
 */
export class StartFilter {
  readonly #ledger: Int64;
  readonly #entry: Int64;
  readonly #firstChunk: MessageId;
  /** First batch index to deliver from the start entry, or Infinity for none. */
  readonly #firstIndex: number;
  readonly #publishTime: number;
  readonly #end: MessageId | undefined;
  readonly #isDurable: boolean;
  #isReached = false;
  #isMovedBack = false;

  constructor(position: StartPosition, isDurable: boolean) {
    this.#isDurable = isDurable;
    const id = position.kind === "id" ? position.id : MessageId.earliest;
    this.#ledger = id.ledger;
    this.#entry = id.entry;
    this.#firstChunk = id.firstChunkMessageId ?? id;
    this.#firstIndex = position.kind === "id" ? firstIndex(id.batchIndex, position.isInclusive) : 0;
    this.#publishTime = position.kind === "time" ? position.publishTime : Number.NEGATIVE_INFINITY;
    this.#end = position.kind === "time" ? position.end : undefined;
  }

  /** True once an entry at or after the start has arrived, or the cursor was reset. */
  get isReached(): boolean {
    return this.#isReached || this.#isMovedBack;
  }

  /** Returns the first batch index to deliver: 0 for all, Infinity for none. */
  firstIndexOf(ledger: Int64, entry: Int64, publishTime: Int64): number {
    // Stop checking times once the start is reached: clock skew can give later messages earlier publish times.
    if (!this.#isReached && publishTime < this.#publishTime && !this.#isAfterEnd(ledger, entry))
      return Number.POSITIVE_INFINITY;
    const order = compareInt64(ledger, this.#ledger) || compareInt64(entry, this.#entry);
    if (order < 0 && this.#isDurable && compareEntries({ ledger, entry }, this.#firstChunk) < 0)
      this.#isMovedBack = true;
    if (this.#isMovedBack) return 0;
    if (order < 0) return Number.POSITIVE_INFINITY;
    this.#isReached = true;
    return order > 0 ? 0 : this.#firstIndex;
  }

  /** A chunk may never complete a message, but a reader has still got past it. A time only applies to whole messages. */
  onChunk(ledger: Int64, entry: Int64): void {
    if (!this.#isDurable) this.firstIndexOf(ledger, entry, Number.NEGATIVE_INFINITY);
  }

  /** Whether an unreadable entry precedes the start. @param publishTime undefined if it is unknown */
  isBeforeStart(ledger: Int64, entry: Int64, publishTime: Int64 | undefined): boolean {
    if (publishTime === undefined && Number.isFinite(this.#publishTime)) return false;
    return this.firstIndexOf(ledger, entry, publishTime ?? 0) === Number.POSITIVE_INFINITY;
  }

  #isAfterEnd(ledger: Int64, entry: Int64): boolean {
    const end = this.#end;
    return end !== undefined && (compareInt64(ledger, end.ledger) || compareInt64(entry, end.entry)) > 0;
  }
}

function firstIndex(batchIndex: number, isInclusive: boolean): number {
  if (batchIndex < 0) return isInclusive ? 0 : Number.POSITIVE_INFINITY;
  return isInclusive ? batchIndex : batchIndex + 1;
}
