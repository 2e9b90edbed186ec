import type { KeyObject } from "node:crypto";
import { decryptPayload, type EncryptionKeys, type Entry } from "@pulsewire/protocol";
import { reasonOf } from "@pulsewire/protocol/internal";
import type { DataKeys } from "./data-keys.ts";
import { toSealed } from "./encryption-context.ts";
import type { KeyRequestOptions } from "./key-request.ts";

/**
 * How a consumer handles a message it cannot decrypt: `FAIL` skips it and leaves it unacknowledged, `DISCARD`
 * acknowledges and drops it, and `CONSUME` delivers it still encrypted. With `FAIL`, an ordered worker or NestJS handler
 * that lacks the key waits for it instead.
 */
export type ConsumerCryptoFailureAction = "FAIL" | "DISCARD" | "CONSUME";

export interface EntryDecryptionOptions {
  /** Undefined without a key reader. */
  readonly dataKeys: DataKeys | undefined;
  readonly cryptoFailureAction: ConsumerCryptoFailureAction;
  readonly requestOptions: KeyRequestOptions;
}

/** The result of a decryption attempt. */
export type OpenedEntry =
  /** Ready to decode: either decrypted, or passed through as a single encrypted message. */
  | { readonly kind: "open"; readonly entry: Entry }
  /** Retry once `until` resolves. It never rejects. */
  | { readonly kind: "waiting"; readonly until: Promise<void> }
  /** Must not be delivered. With `lacksKey`, it may become readable later. */
  | { readonly kind: "refused"; readonly reason: string; readonly isDiscarded: boolean; readonly lacksKey: boolean };

/**
 * Decrypts the entries of one topic or partition and applies the failure action. It buffers nothing: the receiver queue
 * holds an entry that is waiting for its key, and all entries after it.
 */
export class EntryDecryption {
  readonly #options: EntryDecryptionOptions;
  /** Load failures by key name and value, so that queued entries do not repeat a failed load. */
  #failures: Map<string, string> = new Map();

  constructor(options: EntryDecryptionOptions) {
    this.#options = options;
  }

  /** @param wrapped the entry's encryption keys, at least one */
  open(entry: Entry, wrapped: readonly EncryptionKeys[]): OpenedEntry {
    const { dataKeys, requestOptions } = this.#options;
    if (dataKeys === undefined) return this.#fail(entry, "no cryptoKeyReader is configured", true);
    const dataKey = dataKeys.get(wrapped);
    if (dataKey !== undefined) return this.#decrypt(entry, dataKey);
    const id = idOf(wrapped);
    const failure = this.#failures.get(id);
    if (failure !== undefined) return this.#fail(entry, failure, true);
    const failures = this.#failures;
    const until = dataKeys.load(wrapped, requestOptions).then(
      () => {},
      (error: unknown) => {
        failures.set(id, reasonOf(error));
      },
    );
    return { kind: "waiting", until };
  }

  /** Makes the next entries retry the keys that failed. */
  forgetFailures(): void {
    this.#failures = new Map();
  }

  #decrypt(entry: Entry, dataKey: KeyObject): OpenedEntry {
    const { metadata, payload } = entry;
    try {
      const plain = decryptPayload(dataKey, metadata.encryptionParam ?? new Uint8Array(0), payload);
      const { buffer, byteOffset, byteLength } = plain;
      return { kind: "open", entry: { ...entry, payload: Buffer.from(buffer, byteOffset, byteLength) } };
    } catch (error) {
      return this.#fail(entry, reasonOf(error));
    }
  }

  #fail(entry: Entry, reason: string, lacksKey: boolean = false): OpenedEntry {
    const { cryptoFailureAction } = this.#options;
    if (cryptoFailureAction !== "CONSUME") {
      return { kind: "refused", reason, isDiscarded: cryptoFailureAction === "DISCARD", lacksKey };
    }
    return { kind: "open", entry: { ...entry, metadata: toSealed(entry.metadata, entry.payload.length) } };
  }
}

function idOf(wrapped: readonly EncryptionKeys[]): string {
  return wrapped.map(({ key, value }) => `${key}:${Buffer.from(value).toString("latin1")}`).join();
}
