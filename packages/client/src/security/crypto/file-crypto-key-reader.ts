import { pemText } from "@pulsewire/protocol/internal";
import { nameOf, readSecretFile } from "../../util/secret-file.ts";
import type { CryptoKeyReader, EncryptionKeyInfo } from "./crypto-key-reader.ts";
import { type KeyCollection, KeyFinder } from "./key-collection.ts";

/**
 * Reads keys from PEM files without caching. A replaced file takes effect with the next data key.
 *
 * Accepts paths, `file:` URLs and `data:` URLs.
 */
export class FileCryptoKeyReader implements CryptoKeyReader {
  readonly #paths: KeyFinder<string | URL>;

  /**
   * @param paths file paths, or `file:` or `data:` URLs
   * @throws InvalidConfigurationError for any other value
   */
  constructor(paths: KeyCollection<string | URL>) {
    this.#paths = new KeyFinder("key files", paths, isPath, "the path of a PEM file");
  }

  getPublicKey(keyName: string): Promise<EncryptionKeyInfo | undefined> {
    return readKey(this.#paths.publicKey(keyName));
  }

  getPrivateKey(keyName: string): Promise<EncryptionKeyInfo | undefined> {
    return readKey(this.#paths.privateKey(keyName));
  }
}

async function readKey(path: string | URL | undefined): Promise<EncryptionKeyInfo | undefined> {
  if (path === undefined) return undefined;
  const key = await readSecretFile(path);
  // Only this error can name the file.
  pemText(key, nameOf(path));
  return { key };
}

function isPath(value: unknown): value is string | URL {
  return (typeof value === "string" && value !== "") || value instanceof URL;
}
