import type { CompressionType, EncryptionKeys, MessageMetadata } from "@pulsewire/protocol";
import { asBuffer, COMPRESSION_TYPES } from "@pulsewire/protocol/internal";

/** A data key encrypted for one recipient. */
export interface EncryptedDataKey {
  readonly value: Buffer;
  /** The public key's metadata, from the producer's key reader. */
  readonly metadata: Readonly<Record<string, string>>;
}

/** The parameters needed to decrypt a message outside the client. */
export interface EncryptionContext {
  /** The encrypted data key for each recipient, by key name. */
  readonly keys: ReadonlyMap<string, EncryptedDataKey>;
  /** The initialisation vector. */
  readonly param: Buffer;
  /** The algorithm name. Most producers omit it. */
  readonly algorithm: string | undefined;
  /** The compression applied before encryption, or undefined if this release does not recognise it. */
  readonly compressionType: CompressionType | undefined;
  /** Payload size in bytes before compression. */
  readonly uncompressedMessageSize: number;
  /** Number of messages in the batch, or undefined if not batched. */
  readonly batchSize: number | undefined;
  /**
   * True if decryption failed and `cryptoFailureAction: "CONSUME"` delivered the message anyway. Its `data` is then the
   * raw payload: decrypt it, decompress it and, if `batchSize` is set, split the batch.
   */
  readonly isDecryptionFailed: boolean;
}

/** Substitute metadata for an entry delivered still encrypted. Prevents decompression and batch splitting. */
export interface SealedMetadata extends MessageMetadata {
  /** The original metadata. */
  readonly sealed: MessageMetadata;
}

/** Presents an encrypted entry as a single message with the raw payload. */
export function toSealed(metadata: MessageMetadata, payloadBytes: number): SealedMetadata {
  return {
    ...metadata,
    sealed: metadata,
    compression: undefined,
    uncompressedSize: payloadBytes,
    numMessagesInBatch: undefined,
    uuid: undefined,
    numChunksFromMsg: undefined,
  };
}

/** Returns the metadata as received from the broker. */
export function originalOf(metadata: MessageMetadata): MessageMetadata {
  return isSealed(metadata) ? metadata.sealed : metadata;
}

/** Whether the entry is delivered still encrypted. */
export function isSealed(metadata: MessageMetadata): metadata is SealedMetadata {
  return "sealed" in metadata;
}

/** Returns undefined for an unencrypted entry. */
export function encryptionContextOf(metadata: MessageMetadata): EncryptionContext | undefined {
  const { encryptionKeys, encryptionAlgo, encryptionParam, compression, uncompressedSize, numMessagesInBatch } =
    originalOf(metadata);
  if (encryptionKeys === undefined || encryptionKeys.length === 0) return undefined;
  return {
    keys: new Map(encryptionKeys.map((key) => [key.key, toDataKey(key)])),
    param: asBuffer(encryptionParam ?? new Uint8Array(0)),
    algorithm: encryptionAlgo,
    compressionType: COMPRESSION_TYPES[compression ?? 0],
    uncompressedMessageSize: uncompressedSize ?? 0,
    batchSize: numMessagesInBatch,
    isDecryptionFailed: isSealed(metadata),
  };
}

function toDataKey({ value, metadata = [] }: EncryptionKeys): EncryptedDataKey {
  return { value: asBuffer(value), metadata: Object.fromEntries(metadata.map((text) => [text.key, text.value])) };
}
