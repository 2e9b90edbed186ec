import type { CryptoKeyReader, EncryptionKeyInfo } from "./crypto-key-reader.ts";
import { type KeyCollection, KeyFinder } from "./key-collection.ts";

/** Supplies keys from in-memory PEM strings or bytes. */
export class MemoryCryptoKeyReader implements CryptoKeyReader {
  readonly #keys: KeyFinder<string | Uint8Array>;

  /** @throws InvalidConfigurationError if a key is not a non-empty string or Uint8Array */
  constructor(keys: KeyCollection<string | Uint8Array>) {
    this.#keys = new KeyFinder("keys", keys, isPem, "a PEM key as a string or bytes");
  }

  getPublicKey(keyName: string): EncryptionKeyInfo | undefined {
    return toInfo(this.#keys.publicKey(keyName));
  }

  getPrivateKey(keyName: string): EncryptionKeyInfo | undefined {
    return toInfo(this.#keys.privateKey(keyName));
  }
}

function toInfo(key: string | Uint8Array | undefined): EncryptionKeyInfo | undefined {
  return key === undefined ? undefined : { key };
}

function isPem(value: unknown): value is string | Uint8Array {
  return (typeof value === "string" || value instanceof Uint8Array) && value.length > 0;
}
