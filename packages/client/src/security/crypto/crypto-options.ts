import { isTexts } from "@pulsewire/protocol/internal";
import type { OptionReader } from "../../options/option-reader.ts";
import type { CryptoKeyReader } from "./crypto-key-reader.ts";
import { DataKeys } from "./data-keys.ts";
import type { ConsumerCryptoFailureAction } from "./entry-decryption.ts";
import type { ProducerEncryptionOptions } from "./message-encryption.ts";

/** Requires the keys and the key reader together. With only one, messages would silently be sent in plaintext. */
export function readProducerEncryption(read: OptionReader): ProducerEncryptionOptions {
  const encryptionKeys = [...new Set(read.value("encryptionKeys", [], isTexts, "an array of key names"))];
  const cryptoKeyReader = readCryptoKeyReader(read);
  if (encryptionKeys.length > 0 && !read.has("cryptoKeyReader")) {
    read.problem("cryptoKeyReader", undefined, "set together with encryptionKeys");
  }
  if (cryptoKeyReader !== undefined && !read.has("encryptionKeys")) {
    read.problem("encryptionKeys", undefined, "set together with cryptoKeyReader");
  }
  return {
    encryptionKeys,
    cryptoKeyReader,
    cryptoFailureAction: read.oneOf("cryptoFailureAction", ["FAIL", "SEND"], "FAIL"),
  };
}

export function readCryptoKeyReader(read: OptionReader): CryptoKeyReader | undefined {
  return read.value("cryptoKeyReader", undefined, isKeyReader, "an object with getPublicKey and getPrivateKey");
}

export function readCryptoFailureAction(read: OptionReader): ConsumerCryptoFailureAction {
  return read.oneOf("cryptoFailureAction", ["FAIL", "DISCARD", "CONSUME"], "FAIL");
}

export function readDecryption(read: OptionReader): {
  readonly dataKeys: DataKeys | undefined;
  readonly cryptoFailureAction: ConsumerCryptoFailureAction;
} {
  const keyReader = readCryptoKeyReader(read);
  const dataKeys = keyReader === undefined ? undefined : new DataKeys(keyReader);
  return { dataKeys, cryptoFailureAction: readCryptoFailureAction(read) };
}

function isKeyReader(value: unknown): value is CryptoKeyReader {
  if (typeof value !== "object" || value === null) return false;
  const { getPublicKey, getPrivateKey } = value as Partial<CryptoKeyReader>;
  return typeof getPublicKey === "function" && typeof getPrivateKey === "function";
}
