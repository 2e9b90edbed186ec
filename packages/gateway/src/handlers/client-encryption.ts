import type { ValueEncryption } from "@pulsewire/client";
import type { CompressionType } from "@pulsewire/protocol";
import { fromBase64 } from "@pulsewire/protocol/internal";
import type { Publish, WrappedKeyJson } from "@pulsewire/protocol/websocket";

/**
 * The data key for client-side encryption, wrapped for each recipient.
 *
 * Unlike in Apache Pulsar's service, a client-encrypted message can have several recipients.
 */
export type WrappedKeys = ValueEncryption["keys"];

const COMPRESSION_TYPES: readonly CompressionType[] = ["NONE", "LZ4", "ZLIB", "ZSTD", "SNAPPY"];

/** Decodes the already validated `encryptionKeys` parameter. */
export function toDataKeys(keys: Readonly<Record<string, WrappedKeyJson>>): WrappedKeys {
  return new Map(
    Object.entries(keys).map(([name, { keyValue, metadata = {} }]) => {
      return [name, { value: Buffer.from(fromBase64(keyValue) ?? []), metadata }];
    }),
  );
}

/** Returns the encryption parameters of a publish, or an error message if they are incomplete. */
export function readEncryption(publish: Publish, keys: WrappedKeys): ValueEncryption | string {
  const { encryptionParam, compressionType, uncompressedMessageSize } = publish;
  // Apache Pulsar stores such a message, and it then breaks the consumer's connection.
  if (encryptionParam === undefined) return "encryptionParam is missing";
  const param = Buffer.from(encryptionParam);
  if (compressionType === undefined && uncompressedMessageSize === undefined) return { keys, param };
  const known = COMPRESSION_TYPES.find((type) => type === compressionType);
  if (known === undefined || uncompressedMessageSize === undefined) {
    return "compressionType and uncompressedMessageSize must be set together";
  }
  return { keys, param, compressionType: known, uncompressedMessageSize };
}
