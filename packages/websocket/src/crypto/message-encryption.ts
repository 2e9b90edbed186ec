import { toBase64 } from "@pulsewire/protocol/internal";
import { CryptoError } from "../errors.ts";
import type { EncryptedPayload, MessageEncryptor } from "../producer/message-encryptor.ts";
import type { PublicKeyReader } from "./crypto-key-reader.ts";
import { type HostKey, importDataKey, importPublicKey, randomBytes, seal, wrapKey } from "./web-crypto.ts";

/** Options for {@link MessageEncryption}. */
export interface MessageEncryptionOptions {
  /** Key name, which consumers use to look up the private key. */
  readonly keyName: string;
  /** Supplies the public key. Called once. */
  readonly cryptoKeyReader: PublicKeyReader;
}

/** AES-256. */
const DATA_KEY_BYTES = 32;

interface DataKey {
  readonly key: HostKey;
  /** Value of the `encryptionKeys` query parameter. */
  readonly parameter: string;
}

/**
 * Encrypts messages end to end, hiding payloads and encryption keys from the service and broker. Any Pulsar client with
 * the private key can read them. Supports one key pair, because Apache Pulsar 4.0.7 keeps only the last key name.
 */
export class MessageEncryption implements MessageEncryptor {
  readonly #options: MessageEncryptionOptions;
  #dataKey: Promise<DataKey> | undefined;

  constructor(options: MessageEncryptionOptions) {
    this.#options = options;
  }

  /** @throws CryptoError if the public key is missing or invalid, or WebCrypto is unavailable */
  async encryptionKeys(): Promise<string> {
    return (await this.#key()).parameter;
  }

  async encrypt(payload: Uint8Array): Promise<EncryptedPayload> {
    return await seal((await this.#key()).key, payload);
  }

  /** The data key is never rotated, because resent messages must match the new session's key. */
  #key(): Promise<DataKey> {
    if (this.#dataKey !== undefined) return this.#dataKey;
    const created = this.#create();
    this.#dataKey = created;
    // Nothing has been encrypted yet, so the next session can retry.
    created.catch(() => {
      this.#dataKey = undefined;
    });
    return created;
  }

  async #create(): Promise<DataKey> {
    const { keyName, cryptoKeyReader } = this.#options;
    try {
      const { key: publicKey, metadata = {} } = (await cryptoKeyReader.getPublicKey(keyName, {})) ?? { key: "" };
      const bytes = randomBytes(DATA_KEY_BYTES);
      const wrapped = await wrapKey(await importPublicKey(publicKey), bytes);
      const keys = { [keyName]: { keyValue: toBase64(wrapped), metadata } };
      const parameter = toBase64(new TextEncoder().encode(JSON.stringify(keys)));
      return { key: await importDataKey(bytes), parameter };
    } catch (cause) {
      throw new CryptoError(`failed to set up encryption with key ${JSON.stringify(keyName)}`, { cause });
    }
  }
}
