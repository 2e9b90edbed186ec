import type { MessageId } from "@pulsewire/client";
import { isBeyond } from "@pulsewire/client/internal";
import { isFloor } from "./floor-id.ts";

/** The id to resume after, or a floor, by partition index. A partition without one starts at its first message. */
export type ReadPositions = Map<number, MessageId>;

/** Whether a reader at a position has already had a message. */
export function hasPassed(position: MessageId | undefined, id: MessageId): boolean {
  if (position === undefined || isFloor(position)) return false;
  // Avoids the bigints of `isBeyond`, since this runs for each page and message.
  if (position.ledger !== id.ledger) return position.ledger > id.ledger;
  if (position.entry !== id.entry) return position.entry > id.entry;
  return coversEntry(position) || (id.batchIndex >= 0 && position.batchIndex >= id.batchIndex);
}

/**
 * Whether a feed that continues after `start` has every message that follows a session's position in that partition.
 *
 * @param needsDeleted whether deleted messages matter, because its own reader would report them or may still hold them
 */
export function continuesAt(start: MessageId, position: MessageId | undefined, needsDeleted: boolean): boolean {
  if (!isFloor(start)) return hasPassed(position, start);
  return !needsDeleted || (position !== undefined && !isBeyond(start, position));
}

/** An id without a batch index stands for the whole entry, as does the last id of a batch. */
function coversEntry({ batchIndex, batchSize }: MessageId): boolean {
  return batchIndex < 0 || batchIndex + 1 === batchSize;
}
