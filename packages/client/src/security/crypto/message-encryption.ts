import { type BatchPayload, type CommandSend, encodeSendFrame, type MessageMetadata } from "@pulsewire/protocol";
import { isTexts, type Logger, reasonOf, type Timer } from "@pulsewire/protocol/internal";
import { AlreadyClosedError, CryptoError, InvalidConfigurationError } from "../../errors.ts";
import { reportFailedRenewal } from "../../faults/background-faults.ts";
import type { CryptoKeyReader } from "./crypto-key-reader.ts";
import { bytesOf, type FrameEncryption } from "./frame-encryption.ts";
import type { KeyRequestOptions } from "./key-request.ts";
import { createWrappedDataKey, seal, sealBytes, type WrappedDataKey } from "./wrapped-data-key.ts";

type Services = KeyRequestOptions & { readonly logger: Logger };

/** How a producer handles a message it cannot encrypt: `FAIL` rejects it and `SEND` publishes it in plaintext. */
export type ProducerCryptoFailureAction = "FAIL" | "SEND";

/** A producer's encryption options, with defaults applied. */
export interface ProducerEncryptionOptions {
  /** Empty if encryption is disabled. */
  readonly encryptionKeys: readonly string[];
  /** Always set if there are encryption keys. */
  readonly cryptoKeyReader: CryptoKeyReader | undefined;
  readonly cryptoFailureAction: ProducerCryptoFailureAction;
}

type EncryptionSettings = ProducerEncryptionOptions & {
  readonly topic: string;
  readonly cryptoKeyReader: CryptoKeyReader;
};

/** Lifetime of a data key, the same as in the Java client. */
export const DATA_KEY_RENEWAL_MS: number = 4 * 60 * 60 * 1000;
export const RENEWAL_RETRY_MS = 60_000;
/** About one 4096-bit key, in case a recipient is added after the open batch was sized. */
const SPARE_BYTES = 1024;

/**
 * Encrypts entries for all partitions of a producer. The data key is generated and wrapped in advance, then swapped in
 * atomically, so a slow key reader never delays a send.
 *
 * If renewal fails, the old key stays in use for at most one more period. After that the failure action applies until a
 * renewal succeeds.
 */
export class MessageEncryption implements FrameEncryption {
  readonly #settings: EncryptionSettings;
  readonly #context: Services;
  readonly #closing: AbortController = new AbortController();
  #keyNames: readonly string[];
  #dataKey: WrappedDataKey;
  #createdAtMs: number;
  /** Set once the data key has expired. */
  #failure: CryptoError | undefined;
  #timer: Timer | undefined;
  /** Serialises renewals so that the last request wins. */
  #renewal: Promise<unknown> = Promise.resolve();

  private constructor(settings: EncryptionSettings, context: Services, dataKey: WrappedDataKey) {
    this.#settings = settings;
    this.#context = context;
    this.#keyNames = settings.encryptionKeys;
    this.#dataKey = dataKey;
    this.#createdAtMs = context.clock.monotonicNow();
    this.#renewIn(DATA_KEY_RENEWAL_MS);
  }

  /**
   * Reads the public keys and generates the first data key. Close the result with its producer.
   *
   * @throws CryptoError naming the unreadable keys, or the signal's reason
   */
  static async open(settings: EncryptionSettings, context: Services, signal?: AbortSignal): Promise<MessageEncryption> {
    const { encryptionKeys, cryptoKeyReader, topic } = settings;
    const dataKey = await createWrappedDataKey(encryptionKeys, cryptoKeyReader, { ...context, signal }, topic);
    return new MessageEncryption(settings, context, dataKey);
  }

  get overheadBytes(): number {
    return sealBytes(this.#dataKey) + SPARE_BYTES;
  }

  encodeFrame(send: CommandSend, metadata: MessageMetadata, payload: Uint8Array | BatchPayload): Uint8Array {
    if (this.#failure === undefined) {
      const sealed = seal(this.#dataKey, metadata, bytesOf(payload));
      return encodeSendFrame(send, sealed.metadata, sealed.payload);
    }
    if (this.#settings.cryptoFailureAction === "FAIL") throw this.#failure;
    return encodeSendFrame(send, metadata, payload);
  }

  /**
   * Generates a data key for new recipients. Once this resolves, only they can read new messages. A failure leaves the
   * current key in place.
   *
   * @throws CryptoError, InvalidConfigurationError, AlreadyClosedError
   */
  async setKeyNames(keyNames: readonly string[]): Promise<void> {
    if (!isTexts(keyNames) || keyNames.length === 0) {
      const given = Array.isArray(keyNames) ? `an array of length ${keyNames.length}` : typeof keyNames;
      const problem = { option: "encryptionKeys", given, expected: "a non-empty array of key names" };
      throw new InvalidConfigurationError("encryption keys", [problem]);
    }
    await this.#renew([...new Set(keyNames)]);
  }

  /** Cancels the timer and any renewal in progress. Idempotent. */
  close(): void {
    this.#context.clock.clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#closing.abort(new AlreadyClosedError("the producer is closed", { topic: this.#settings.topic }));
  }

  #renew(keyNames: readonly string[] | undefined): Promise<void> {
    const renewal = this.#renewal.then(() => this.#makeDataKey(keyNames ?? this.#keyNames));
    this.#renewal = renewal.catch(() => {});
    return renewal;
  }

  async #makeDataKey(keyNames: readonly string[]): Promise<void> {
    const { topic, cryptoKeyReader } = this.#settings;
    const requestOptions = { ...this.#context, signal: this.#closing.signal };
    requestOptions.signal.throwIfAborted();
    this.#dataKey = await createWrappedDataKey(keyNames, cryptoKeyReader, requestOptions, topic);
    this.#keyNames = keyNames;
    this.#createdAtMs = this.#context.clock.monotonicNow();
    this.#failure = undefined;
    this.#renewIn(DATA_KEY_RENEWAL_MS);
  }

  #renewIn(ms: number): void {
    const { clock } = this.#context;
    if (this.#closing.signal.aborted) return;
    clock.clearTimeout(this.#timer);
    this.#timer = clock.setTimeout(() => {
      this.#renew(undefined).catch((error: unknown) => this.#onRenewalFailed(error));
    }, ms);
  }

  #onRenewalFailed(error: unknown): void {
    if (this.#closing.signal.aborted) return;
    const { clock, logger } = this.#context;
    const { topic, cryptoFailureAction } = this.#settings;
    const isSpent = clock.monotonicNow() - this.#createdAtMs >= 2 * DATA_KEY_RENEWAL_MS;
    if (isSpent) {
      const message = `the data key expired and could not be renewed: ${reasonOf(error)}`;
      this.#failure = new CryptoError(message, { topic, cause: error });
    }
    reportFailedRenewal(logger, "failed to renew the data key", {
      topic,
      error: reasonOf(error),
      isSpent,
      cryptoFailureAction,
    });
    this.#renewIn(RENEWAL_RETRY_MS);
  }
}
