import { encodeCommand } from "../command/encode-command.ts";
import { MAGIC_BROKER_ENTRY_METADATA } from "../frame/payload-part.ts";
import type { CommandMessage } from "../gen/pulsar-api.js";

/**
 * Wraps a stored entry in a MESSAGE frame. Its checksum, metadata and payload are copied unchanged.
 *
 * @param entry the payload part of the original SEND frame
 * @param brokerEntryMetadata encoded BrokerEntryMetadata; omit for clients that should not receive it
 */
export function encodeMessageFrame(
  message: CommandMessage,
  entry: Uint8Array,
  brokerEntryMetadata?: Uint8Array,
): Buffer {
  const head = encodeCommand("MESSAGE", message);
  const extra = brokerEntryMetadata === undefined ? 0 : 6 + brokerEntryMetadata.length;
  const frame = Buffer.allocUnsafe(head.length + extra + entry.length);
  frame.set(head);
  frame.writeUInt32BE(frame.length - 4, 0);
  if (brokerEntryMetadata !== undefined) {
    frame.writeUInt16BE(MAGIC_BROKER_ENTRY_METADATA, head.length);
    frame.writeUInt32BE(brokerEntryMetadata.length, head.length + 2);
    frame.set(brokerEntryMetadata, head.length + 6);
  }
  frame.set(entry, head.length + extra);
  return frame;
}
