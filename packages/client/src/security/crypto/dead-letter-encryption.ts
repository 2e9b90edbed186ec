import { type BatchPayload, type CommandSend, encodeSendFrame, type MessageMetadata } from "@pulsewire/protocol";
import { CryptoError } from "../../errors.ts";
import type { DataKeys } from "./data-keys.ts";
import { isSealed } from "./encryption-context.ts";
import { bytesOf, type FrameEncryption, type OriginalEntry } from "./frame-encryption.ts";
import { seal } from "./wrapped-data-key.ts";

/**
 * Encrypts dead letter and retry copies with the original's data key and a new IV, so exactly the same recipients can
 * read them. A message that could not be decrypted is copied unchanged.
 *
 * The producer must have batching disabled.
 */
export class DeadLetterEncryption implements FrameEncryption {
  /** The overhead is only used to size batches. */
  readonly overheadBytes = 0;
  readonly #dataKeys: DataKeys | undefined;
  #original: OriginalEntry | undefined;

  constructor(dataKeys: DataKeys | undefined) {
    this.#dataKeys = dataKeys;
  }

  get original(): OriginalEntry | undefined {
    return this.#original;
  }

  /** Uses the data key of `original` for every message that `send` sends synchronously. */
  encryptLike<R>(original: OriginalEntry, send: () => R): R {
    this.#original = original;
    try {
      return send();
    } finally {
      this.#original = undefined;
    }
  }

  encodeFrame(
    send: CommandSend,
    metadata: MessageMetadata,
    payload: Uint8Array | BatchPayload,
    original?: OriginalEntry,
  ): Uint8Array {
    if (original === undefined) throw new CryptoError("cannot encrypt a copy without the original message");
    if (isSealed(original.metadata)) return copySealed(send, metadata, original.metadata.sealed, original.payload);
    const { encryptionKeys = [] } = original.metadata;
    const secret = this.#dataKeys?.get(encryptionKeys);
    if (secret === undefined) throw new CryptoError("the data key of the original message is no longer cached");
    const sealed = seal({ secret, encryptionKeys }, metadata, bytesOf(payload));
    return encodeSendFrame(send, sealed.metadata, sealed.payload);
  }
}

/** Copies the raw payload and the metadata needed to decrypt it. */
function copySealed(
  send: CommandSend,
  metadata: MessageMetadata,
  original: MessageMetadata,
  payload: Uint8Array,
): Uint8Array {
  if (metadata.uuid !== undefined) throw new CryptoError("cannot chunk a message that could not be decrypted");
  const { encryptionKeys, encryptionAlgo, encryptionParam, compression, uncompressedSize } = original;
  const { numMessagesInBatch, uuid, chunkId, numChunksFromMsg, totalChunkMsgSize } = original;
  return encodeSendFrame(
    { ...send, numMessages: numMessagesInBatch },
    {
      ...metadata,
      encryptionKeys,
      encryptionAlgo,
      encryptionParam,
      compression,
      uncompressedSize,
      numMessagesInBatch,
      uuid,
      chunkId,
      numChunksFromMsg,
      totalChunkMsgSize,
    },
    payload,
  );
}
