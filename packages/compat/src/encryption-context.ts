import type { EncryptionContext as NativeEncryptionContext } from "@pulsewire/client";
import { type CompressionType, compressionNameOf } from "./compression-type.ts";

/** The data key, encrypted for one recipient. */
export interface EncryptionKey {
  /** Name of the recipient's key. */
  key: string;
  value: Buffer;
  /** Metadata that the producer's key reader returned with the public key. */
  metadata: { [key: string]: string };
}

/** The parameters needed to decrypt a message outside the client. */
export interface EncryptionContext {
  keys: EncryptionKey[];
  /** The initialisation vector. */
  param: Buffer;
  /** Empty if the producer did not set it. */
  algorithm: string;
  compressionType: CompressionType;
  /** 0 if the message is not compressed. */
  uncompressedMessageSize: number;
  /** Number of messages in the batch, or -1 if not batched. */
  batchSize: number;
  /** True if the message was delivered still encrypted because of `cryptoFailureAction: "CONSUME"`. */
  isDecryptionFailed: boolean;
}

export function toEncryptionContext(context: NativeEncryptionContext): EncryptionContext {
  const { keys, param, algorithm = "", compressionType, batchSize = -1 } = context;
  return {
    keys: [...keys].map(([key, { value, metadata }]) => ({
      key,
      value: Buffer.from(value),
      metadata: { ...metadata },
    })),
    param: Buffer.from(param),
    algorithm,
    compressionType: compressionNameOf(compressionType),
    uncompressedMessageSize: compressionType === "NONE" ? 0 : context.uncompressedMessageSize,
    batchSize,
    isDecryptionFailed: context.isDecryptionFailed,
  };
}
