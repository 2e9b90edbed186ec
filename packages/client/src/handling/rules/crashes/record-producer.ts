import type { Clock } from "@pulsewire/protocol/internal";
import { onRetriedRefusal } from "../../../client-internals.ts";
import { BrokerMetadataError, PulsarError } from "../../../errors.ts";
import { isEncryptionRefusal } from "../../../faults/encryption-refusal.ts";
import type { Producer } from "../../../producer/producer.ts";
import type { HandlingClient } from "../../services.ts";
import type { CrashRecord } from "./crash-records.ts";
import type { RecordKeys } from "./record-keys.ts";

/** Handlers wait at most this long for a record to be stored. An uncounted crash is better than a stopped worker. */
export const WRITE_TIMEOUT_MS = 5000;

const SETTINGS = {
  compressionType: "LZ4",
  batchingEnabled: false,
  blockIfQueueFull: true,
  sendTimeoutMs: WRITE_TIMEOUT_MS,
} as const;

interface RecordProducerOptions {
  readonly client: HandlingClient;
  readonly clock: Clock;
  readonly keys: RecordKeys;
  readonly signal: AbortSignal;
}

/**
 * Publishes crash records. It encrypts them only if the broker requires that, so that a handler without keys can
 * read them.
 */
export class RecordProducer {
  readonly #options: RecordProducerOptions;
  #producer: Producer<Uint8Array> | undefined;
  /** The error with which the broker refused the latest unencrypted producer, if it did. */
  #refusal: PulsarError | undefined;
  #unwatch: (() => void) | undefined;

  constructor(options: RecordProducerOptions) {
    this.#options = options;
  }

  get state(): string {
    return this.#producer?.state ?? "closed";
  }

  /** Whether {@link open} must run again to encrypt with the latest keys. */
  get hasOutdatedKeys(): boolean {
    return this.mustEncrypt && this.#options.keys.haveChanged;
  }

  get mustEncrypt(): boolean {
    return this.#refusal !== undefined;
  }

  /** Creates the producer, or updates its keys. Creates none if records must be encrypted and no key is known yet. */
  async open(topic: string): Promise<void> {
    const { client, clock, keys, signal } = this.#options;
    if (!isUsable(this.#producer)) await this.#openPlain(topic);
    if (isUsable(this.#producer) && !this.hasOutdatedKeys) return;
    const encryptionKeys = await keys.load({ clock, signal, operationTimeoutMs: WRITE_TIMEOUT_MS });
    if (encryptionKeys.length === 0) return;
    if (isUsable(this.#producer)) return await this.#producer?.setEncryptionKeys(encryptionKeys);
    const options = { ...SETTINGS, topic, encryptionKeys, cryptoKeyReader: keys };
    this.#producer = await client.createProducer(options, { signal });
  }

  /** Sends the records. Resolves with false if they must be resent because the broker began to require encryption. */
  async send(records: readonly CrashRecord[]): Promise<boolean> {
    const producer = this.#producer;
    if (producer === undefined) {
      throw this.explainRefusal("the handlers have received no message whose private key their cryptoKeyReader has");
    }
    const send = (record: CrashRecord): unknown =>
      producer.send({ key: record.process, value: Buffer.from(JSON.stringify(record)), disableReplication: true });
    try {
      await Promise.all(records.map(send));
      return true;
    } catch (error) {
      if (this.mustEncrypt && this.#producer !== producer) return false;
      throw error;
    }
  }

  /** Returns the broker's refusal, with the reason why the records cannot be encrypted. */
  explainRefusal(reason: string): PulsarError {
    const { topic, serverError, serverMessage } = this.#refusal ?? {};
    const message = `the namespace of ${topic} requires encryption, but ${reason}`;
    return new BrokerMetadataError(message, { topic, serverError, serverMessage });
  }

  async close(options?: { readonly drain: boolean }): Promise<void> {
    this.#unwatch?.();
    await this.#producer?.close(options);
  }

  async #openPlain(topic: string): Promise<void> {
    const { client, signal } = this.#options;
    this.#unwatch?.();
    try {
      this.#producer = await client.createProducer({ ...SETTINGS, topic }, { signal });
    } catch (error) {
      if (!PulsarError.isPulsarError(error) || !isEncryptionRefusal(error)) throw error;
      this.#producer = undefined;
      this.#refusal = error;
      return;
    }
    this.#refusal = undefined;
    this.#unwatch = onRetriedRefusal(client, (refused, error) => refused === topic && this.#onRefused(error));
  }

  /**
   * Closes the unencrypted producer if the broker has refused it for lack of encryption, because it would try to
   * reconnect forever. Returns whether it did.
   */
  #onRefused(error: PulsarError): boolean {
    if (!isEncryptionRefusal(error)) return false;
    const producer = this.#producer;
    this.#unwatch?.();
    this.#producer = undefined;
    this.#refusal = error;
    // The close is deferred, because the producer's session is still handling this error.
    queueMicrotask(() => void producer?.close({ drain: false }).catch(() => {}));
    return true;
  }
}

export function isUsable(part: { readonly state: string } | undefined): boolean {
  return part !== undefined && part.state !== "failed" && part.state !== "closed";
}
