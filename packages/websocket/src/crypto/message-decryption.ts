import { fromBase64 } from "@pulsewire/protocol/internal";
import type { EncryptionContextJson } from "@pulsewire/protocol/websocket";
import type { DecryptedMessage } from "../consumer/message.ts";
import { DecompressionError, type MessageDecryptor } from "../consumer/message-decryptor.ts";
import { CryptoError } from "../errors.ts";
import type { PrivateKeyReader } from "./crypto-key-reader.ts";
import { inflate } from "./inflate.ts";
import { splitBatch } from "./split-batch.ts";
import { type HostKey, importDataKey, importPrivateKey, unseal, unwrapKey } from "./web-crypto.ts";

/** Options for {@link MessageDecryption}. */
export interface MessageDecryptionOptions {
  /** Supplies private keys. Called once per data key. */
  readonly cryptoKeyReader: PrivateKeyReader;
  /** Decompresses decrypted payloads. Required for LZ4, ZSTD and SNAPPY; ZLIB is built in. Default none. */
  readonly decompress?:
    | ((compressionType: string, data: Uint8Array, uncompressedSize: number) => Uint8Array | Promise<Uint8Array>)
    | undefined;
}

/** Cache size. Producers rotate their data keys every few hours. */
const MAX_DATA_KEYS = 100;
const MAX_DECOMPRESSED_BYTES = 256 * 1024 * 1024;

/**
 * Decrypts messages that any Pulsar client encrypted with an RSA key.
 *
 * An encrypted batch is acknowledged once all of its messages are. Until then, a redelivery repeats the whole batch. A
 * message that is decrypted but cannot be decompressed stays on the subscription, even with `DISCARD`.
 */
export class MessageDecryption implements MessageDecryptor {
  readonly #options: MessageDecryptionOptions;
  /** Keyed by the wrapped key. */
  readonly #dataKeys: Map<string, Promise<HostKey>> = new Map();

  constructor(options: MessageDecryptionOptions) {
    this.#options = options;
  }

  /** @throws CryptoError if no private key matches, the payload was modified or the compression is unsupported */
  async decrypt(payload: Uint8Array, context: EncryptionContextJson): Promise<readonly DecryptedMessage[]> {
    const iv = fromBase64(context.param);
    if (iv === undefined) throw new CryptoError("invalid base64 initialization vector");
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
      // Failures are not cached, because the private key may be replaced.
      key.catch(() => this.#dataKeys.delete(keyValue));
      for (const oldest of this.#dataKeys.keys()) {
        if (this.#dataKeys.size <= MAX_DATA_KEYS) break;
        this.#dataKeys.delete(oldest);
      }
      return await key;
    }
    throw new CryptoError(`no private key found for ${Object.keys(keys).join(", ")}`);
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
    throw new CryptoError(`${compressionType} compression requires the decompress option`);
  }
}

async function unwrap(pem: string | Uint8Array, keyValue: string): Promise<HostKey> {
  const wrapped = fromBase64(keyValue);
  if (wrapped === undefined) throw new CryptoError("invalid base64 data key");
  return await importDataKey(await unwrapKey(await importPrivateKey(pem), wrapped));
}
