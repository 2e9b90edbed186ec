import {
  type CommandSend,
  decodeMessageMetadata,
  type MessageMetadata,
  ProtocolError,
  readPayloadPart,
  ServerError,
  verifyChecksum,
} from "@pulsewire/protocol";
import type { Policies } from "../catalog/policies.ts";
import { ServerFailure } from "../server-failure.ts";

/**
 * Validates a SEND's payload part and returns its metadata.
 *
 * @throws ServerFailure ChecksumError, NotAllowedError or MetadataError, to be sent as SEND_ERROR
 * @throws ProtocolError if the payload is malformed, in which case the connection must be closed
 */
export function checkPublish(send: CommandSend, bytes: Buffer, policies: Policies): MessageMetadata {
  if (send.messageId !== undefined) {
    throw new ServerFailure(ServerError.NotAllowedError, "Only shadow topic supports sending messages with messageId");
  }
  const part = readPayloadPart(bytes, 0, bytes.length);
  if (part.brokerEntryMetadataStart !== -1) {
    throw new ProtocolError("INVALID_MAGIC", "clients must not send broker entry metadata", { offset: 0 });
  }
  checkChecksum(bytes, part);
  const metadata = decodeMessageMetadata(bytes, part.metadataStart, part.metadataEnd);
  if (policies.encryptionRequired === true && (metadata.encryptionKeys?.length ?? 0) === 0) {
    throw new ServerFailure(ServerError.MetadataError, "Messages must be encrypted");
  }
  const limit = policies.maxMessageSize ?? 0;
  if (limit > 0 && bytes.length > limit) {
    throw new ServerFailure(ServerError.NotAllowedError, "Exceed maximum message size");
  }
  return metadata;
}

function checkChecksum(bytes: Buffer, part: Parameters<typeof verifyChecksum>[1]): void {
  try {
    verifyChecksum(bytes, part);
  } catch (error) {
    if (!ProtocolError.isProtocolError(error)) throw error;
    throw new ServerFailure(ServerError.ChecksumError, "Checksum failed on the broker");
  }
}

/** Returns a batch's last sequence id, or undefined if it is absent or lower than the first. */
export function highestSequenceIdOf({ sequenceId, highestSequenceId }: CommandSend): number | bigint | undefined {
  return highestSequenceId !== undefined && highestSequenceId >= sequenceId ? highestSequenceId : undefined;
}
