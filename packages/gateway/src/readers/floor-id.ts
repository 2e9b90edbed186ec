// A floor is the entry up to which a partition had nothing to read. It shows whether later entries have been deleted.
// A reader does not resume there, because a partition also looks empty while its first transaction is open.

import { MessageId } from "@pulsewire/client";

/** Clients pass ids back unchanged, and other services ignore a batch size without an index. */
const FLOOR_BATCH_SIZE = 2 ** 31 - 1;

export function toFloor({ ledger, entry, partitionIndex }: MessageId): MessageId {
  return new MessageId(ledger, entry, partitionIndex, -1, FLOOR_BATCH_SIZE);
}

export function isFloor({ batchSize }: MessageId): boolean {
  return batchSize === FLOOR_BATCH_SIZE;
}

/** Returns where a reader starts for a client's position. */
export function withoutFloor<Start>(start: Start): Start | MessageId {
  return MessageId.isMessageId(start) && isFloor(start) ? MessageId.earliest : start;
}
