import type { MessageId } from "@pulsewire/client";
import {
  AckType,
  type CommandAck,
  decodeMessageMetadata,
  type MessageIdData,
  type MessageMetadata,
  readPayloadPart,
} from "@pulsewire/protocol";
import type { ProxiedFrame } from "../fault-proxy/frame-hook.ts";

/** Names an entry. A ledger belongs to one topic, so the name is unique on a broker. */
export const entryOf = ({ ledgerId, entryId }: MessageId | MessageIdData): string => `${ledgerId}:${entryId}`;

export const isSameEntry = (a: MessageId, b: MessageId): boolean =>
  a.ledgerId === b.ledgerId && a.entryId === b.entryId;

/** Returns the metadata of the entry in a SEND or MESSAGE frame. */
export function metadataOf({ bytes, payloadStart }: ProxiedFrame): MessageMetadata {
  const { metadataStart, metadataEnd } = readPayloadPart(bytes, payloadStart, bytes.length);
  return decodeMessageMetadata(bytes, metadataStart, metadataEnd);
}

export function propertiesOf(frame: ProxiedFrame): Record<string, string> {
  const { properties = [] } = metadataOf(frame);
  return Object.fromEntries(properties.map(({ key, value }) => [key, value]));
}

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
