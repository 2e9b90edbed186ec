import { type EncryptionContextJson, fromBase64 } from "@pulsewire/protocol/websocket";
import type { DecryptedMessage } from "../consumer/message.ts";
import { DecompressionError, type MessageDecryptor } from "../consumer/message-decryptor.ts";
import { CryptoError } from "../errors.ts";
import type { PrivateKeyReader } from "./crypto-key-reader.ts";
import { inflate } from "./inflate.ts";
import { splitBatch } from "./split-batch.ts";
import { type HostKey, importDataKey, importPrivateKey, unseal, unwrapKey } from "./web-crypto.ts";

/** With what messages are decrypted. */
export interface MessageDecryptionOptions {
  /** Where the private keys are. Asked once for each data key. */
  readonly cryptoKeyReader: PrivateKeyReader;
  /**
   * Decompresses what a producer compressed before it encrypted, for the formats that no host has: LZ4, ZSTD and SNAPPY.
   * ZLIB is built in. Default none: such messages cannot be read.
   */
  readonly decompress?:
    | ((compressionType: string, data: Uint8Array, uncompressedSize: number) => Uint8Array | Promise<Uint8Array>)
    | undefined;
}

/** Data keys that are kept; producers renew theirs every few hours. */
const MAX_DATA_KEYS = 100;
const MAX_DECOMPRESSED_BYTES = 256 * 1024 * 1024;

/** Decrypts the messages of a consumer, whichever Pulsar client encrypted them with an RSA key. */
export class MessageDecryption implements MessageDecryptor {
  readonly #options: MessageDecryptionOptions;
  /** By their wrapped form. */
  readonly #dataKeys: Map<string, Promise<HostKey>> = new Map();

  constructor(options: MessageDecryptionOptions) {
    this.#options = options;
  }

  /** @throws CryptoError without a private key that fits, for changed bytes, and for a compression that is not known */
  async decrypt(payload: Uint8Array, context: EncryptionContextJson): Promise<readonly DecryptedMessage[]> {
    const iv = fromBase64(context.param);
    if (iv === undefined) throw new CryptoError("the initialisation vector is no base64");
    const plain = await unseal(await this.#dataKey(context), iv, payload);
    const data = await this.#decompress(plain, context).catch((cause: unknown) => {
      throw new DecompressionError(cause instanceof Error ? cause.message : String(cause), { cause });
    });
    return typeof context.batchSize === "number" ? splitBatch(data, context.batchSize) : [{ payload: data }];
  }

  async #dataKey({ keys }: EncryptionContextJson): Promise<HostKey> {
    for (const [name, { keyValue, metadata = {} }] of Object.entries(keys)) {
      const known = this.#dataKeys.get(keyValue);
      if (known !== undefined) return await known;
      const info = await this.#options.cryptoKeyReader.getPrivateKey(name, metadata);
      if (info === undefined) continue;
      const key = unwrap(info.key, keyValue);
      this.#dataKeys.set(keyValue, key);
      // One that failed is asked for again: its private key may have been replaced by then.
      key.catch(() => this.#dataKeys.delete(keyValue));
      for (const oldest of this.#dataKeys.keys()) {
        if (this.#dataKeys.size <= MAX_DATA_KEYS) break;
        this.#dataKeys.delete(oldest);
      }
      return await key;
    }
    throw new CryptoError(`there is no private key for ${Object.keys(keys).join(", ")}`);
  }

  async #decompress(data: Uint8Array, context: EncryptionContextJson): Promise<Uint8Array> {
    const { compressionType = "NONE", uncompressedMessageSize = 0 } = context;
    if (compressionType === "NONE") return data;
    if (!(uncompressedMessageSize >= 0 && uncompressedMessageSize <= MAX_DECOMPRESSED_BYTES))
      throw new CryptoError(
        `the decompressed size must be from 0 to ${MAX_DECOMPRESSED_BYTES} bytes, got ${uncompressedMessageSize}`,
      );
    const { decompress } = this.#options;
    if (decompress !== undefined) return await decompress(compressionType, data, uncompressedMessageSize);
    if (compressionType === "ZLIB") return await inflate(data, uncompressedMessageSize);
    throw new CryptoError(`the message is compressed with ${compressionType}: give a decompress function`);
  }
}

async function unwrap(pem: string | Uint8Array, keyValue: string): Promise<HostKey> {
  const wrapped = fromBase64(keyValue);
  if (wrapped === undefined) throw new CryptoError("the wrapped data key is no base64");
  return await importDataKey(await unwrapKey(await importPrivateKey(pem), wrapped));
}
