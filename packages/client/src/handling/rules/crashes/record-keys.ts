import { type EncryptionKeys, readEncryptionPrivateKey } from "@pulsewire/protocol";
import type { CryptoKeyReader, EncryptionKeyInfo } from "../../../security/crypto/crypto-key-reader.ts";
import { type KeyRequestOptions, requestKey } from "../../../security/crypto/key-request.ts";
import { crypto } from "../../../util/on-demand.cjs";

/** Limits the keys that a record is encrypted for, because each adds a few hundred bytes to every record. */
const MAX_KEYS = 16;

type KeyMetadata = Readonly<Record<string, string>>;

interface SeenKey {
  readonly metadata: NonNullable<EncryptionKeys["metadata"]>;
  /**
   * The derived public key, or undefined until `load` requests it. Resolves with undefined if no handler has the
   * private key.
   */
  publicKey: Promise<EncryptionKeyInfo | undefined> | undefined;
}

/**
 * Provides the keys that encrypt and decrypt crash records. A handler may have only private keys, so key names are
 * learned from the messages and records that it decrypts. A process that has read another's marks can therefore encrypt
 * its roll call with a key that the other has.
 */
export class RecordKeys implements CryptoKeyReader {
  /** Whether {@link load} may have a new result. */
  haveChanged = false;
  readonly #readers: () => readonly CryptoKeyReader[];
  /** The keys seen on messages and records, by name, least recently seen first. */
  readonly #seen: Map<string, SeenKey> = new Map();
  #publicKeys: ReadonlyMap<string, EncryptionKeyInfo> = new Map();

  /** @param readers returns the key readers of the current handlers */
  constructor(readers: () => readonly CryptoKeyReader[]) {
    this.#readers = readers;
  }

  get hasNames(): boolean {
    return this.#seen.size > 0;
  }

  /** Learns key names. Call with the keys of each decrypted message or record. */
  add(keys: readonly EncryptionKeys[] | undefined): void {
    if (keys === undefined) return;
    for (const { key: name, metadata = [] } of keys) {
      const known = this.#seen.get(name);
      const isKnown = known !== undefined && isSame(known.metadata, metadata);
      this.#seen.delete(name);
      this.#seen.set(name, isKnown ? known : { metadata, publicKey: undefined });
      if (!isKnown) this.haveChanged = true;
    }
    // All keys of the latest message stay, even above the limit, because the handlers may have only one of them.
    for (const oldest of this.#seen.keys()) {
      if (this.#seen.size <= Math.max(MAX_KEYS, keys.length)) break;
      this.#seen.delete(oldest);
    }
  }

  /** Makes the next {@link load} request every key again. */
  reset(): void {
    for (const seen of this.#seen.values()) seen.publicKey = undefined;
    this.haveChanged = this.hasNames;
  }

  /**
   * Derives the public keys from the private keys that the handlers have, and returns their names. If several handlers
   * have a key of the same name, the first handler's is used.
   */
  async load(options: KeyRequestOptions): Promise<string[]> {
    this.haveChanged = false;
    const loading = [...this.#seen].map(async ([name, seen]) => {
      seen.publicKey ??= this.#derive(name, seen, options).catch(() => undefined);
      const publicKey = await seen.publicKey;
      return publicKey === undefined ? [] : [[name, publicKey] as const];
    });
    this.#publicKeys = new Map((await Promise.all(loading)).flat());
    // If no key was found, the next load tries again, because the key store may have failed only for a moment.
    if (this.#publicKeys.size === 0) this.reset();
    return [...this.#publicKeys.keys()];
  }

  getPublicKey(name: string): EncryptionKeyInfo | undefined {
    return this.#publicKeys.get(name);
  }

  async getPrivateKey(name: string, metadata: KeyMetadata): Promise<EncryptionKeyInfo | undefined> {
    for (const reader of this.#readers()) {
      try {
        const info = await reader.getPrivateKey(name, metadata);
        if (info) return info;
      } catch {
        // A reader may throw for another handler's key.
      }
    }
    return undefined;
  }

  async #derive(name: string, seen: SeenKey, options: KeyRequestOptions): Promise<EncryptionKeyInfo> {
    const metadata = Object.fromEntries(seen.metadata.map(({ key, value }) => [key, value]));
    const { key } = await requestKey(() => this.getPrivateKey(name, metadata), options);
    const publicKey = crypto().createPublicKey(readEncryptionPrivateKey(key));
    return { key: publicKey.export({ type: "spki", format: "pem" }), metadata };
  }
}

function isSame(one: SeenKey["metadata"], other: SeenKey["metadata"]): boolean {
  return (
    one.length === other.length &&
    one.every(({ key, value }, at) => key === other[at]?.key && value === other[at].value)
  );
}
