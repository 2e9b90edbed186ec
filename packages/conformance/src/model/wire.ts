import type { MessageId } from "@pulsewire/client";
import { AckType, type CommandAck, type MessageIdData } from "@pulsewire/protocol";

/** Names an entry. A ledger belongs to one topic, so the name is unique on a broker. */
export const entryOf = ({ ledgerId, entryId }: MessageId | MessageIdData): string => `${ledgerId}:${entryId}`;

/** Whether the command acknowledges the message. A cumulative one is only followed back to the start of its ledger. */
export function covers({ ackType, messageId = [] }: CommandAck, id: MessageId): boolean {
  return messageId.some(({ ledgerId, entryId, ackSet = [] }) => {
    if (Number(ledgerId) !== Number(id.ledgerId)) return false;
    if (Number(entryId) !== Number(id.entryId)) return ackType === AckType.Cumulative && entryId > id.entryId;
    const index = Math.max(id.batchIndex, 0);
    // A set bit stands for a message that is not acknowledged.
    return ((BigInt(ackSet[index >> 6] ?? 0) >> BigInt(index & 63)) & 1n) === 0n;
  });
}
