import type { KeyObject } from "node:crypto";
import { type EncryptionKeys, readEncryptionPrivateKey, unwrapDataKey } from "@pulsewire/protocol";
import { reasonOf } from "@pulsewire/protocol/internal";
import { crypto } from "../../util/on-demand.cjs";
import type { CryptoKeyReader } from "./crypto-key-reader.ts";
import { type KeyRequestOptions, requestKey } from "./key-request.ts";

/** Maximum number of cached data keys. Each producer uses one at a time. */
const MAX_KNOWN = 1000;

/** A pending data key and the signal that cancels loading it. */
interface Loading {
  readonly dataKey: Promise<KeyObject>;
  readonly signal: AbortSignal | undefined;
}

/** Caches data keys across a consumer's partitions, so the key reader is called only for new ones. */
export class DataKeys {
  readonly #keyReader: CryptoKeyReader;
  /** Keyed by the encrypted data key, oldest first. */
  readonly #known: Map<string, KeyObject> = new Map();
  readonly #loading: Map<string, Loading> = new Map();

  constructor(keyReader: CryptoKeyReader) {
    this.#keyReader = keyReader;
  }

  /** Returns the cached data key, or undefined if it needs a {@link load}. */
  get(wrapped: readonly EncryptionKeys[]): KeyObject | undefined {
    for (const { value } of wrapped) {
      const dataKey = this.#known.get(toText(value));
      if (dataKey !== undefined) return dataKey;
    }
    return undefined;
  }

  /** Decrypts a data key with the first usable private key. The rejection lists the failure for each key name. */
  load(wrapped: readonly EncryptionKeys[], requestOptions: KeyRequestOptions): Promise<KeyObject> {
    const id = wrapped.map(({ value }) => toText(value)).join();
    const pending = this.#loading.get(id);
    if (pending !== undefined) {
      // One partition may be closed while another one waits for the same key.
      return pending.dataKey.catch((error: unknown) => {
        if (pending.signal?.aborted !== true) throw error;
        return this.load(wrapped, requestOptions);
      });
    }
    const dataKey = this.#load(wrapped, requestOptions).finally(() => this.#loading.delete(id));
    this.#loading.set(id, { dataKey, signal: requestOptions.signal });
    return dataKey;
  }

  async #load(wrapped: readonly EncryptionKeys[], requestOptions: KeyRequestOptions): Promise<KeyObject> {
    const failures: string[] = [];
    for (const { key, value, metadata = [] } of wrapped) {
      requestOptions.signal?.throwIfAborted();
      try {
        const texts = Object.fromEntries(metadata.map((text) => [text.key, text.value]));
        const info = await requestKey(() => this.#keyReader.getPrivateKey(key, texts), requestOptions);
        const dataKey = crypto().createSecretKey(unwrapDataKey(readEncryptionPrivateKey(info.key), value));
        this.#remember(value, dataKey);
        return dataKey;
      } catch (error) {
        failures.push(`"${key}": ${reasonOf(error)}`);
      }
    }
    throw new Error(`no private key for ${failures.join("; ")}`);
  }

  #remember(value: Uint8Array, dataKey: KeyObject): void {
    for (const oldest of this.#known.keys()) {
      if (this.#known.size < MAX_KNOWN) break;
      this.#known.delete(oldest);
    }
    this.#known.set(toText(value), dataKey);
  }
}

/** Encodes bytes as a map key. */
function toText(value: Uint8Array): string {
  return Buffer.from(value.buffer, value.byteOffset, value.length).toString("latin1");
}
