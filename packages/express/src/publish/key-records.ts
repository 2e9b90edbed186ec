import { createHash } from "node:crypto";
import { identityOfKey } from "@pulsewire/client/internal";
import type { PublishResult } from "../broker/publisher.ts";
import type { Callbacks } from "../http/callbacks.ts";
import { HttpProblem } from "../http/http-problem.ts";
import type { IdempotencyRecord, IdempotencyStore } from "./idempotency.ts";
import { isRequestFingerprint } from "./request-hash.ts";
import { withRenewal } from "./with-renewal.ts";

/** An idempotency key, with the topic and the caller that it belongs to. */
export interface Key {
  readonly value: string;
  readonly topic: string;
  /** The hash of the caller's scope. */
  readonly scope: string;
}

export interface IdempotentResult {
  readonly result: PublishResult;
  readonly isReplay: boolean;
}

interface Settings {
  readonly header: string;
  readonly store: IdempotencyStore;
  readonly ttlMs: number;
  readonly leaseMs: number;
}

/**
 * Keeps one record for each key: a lease while its request runs, and then the result. Requests with the same fingerprint
 * are retries. Keys cannot serve as sequence ids instead, because brokers drop ids that do not increase.
 */
export class KeyRecords {
  readonly #settings: Settings;
  readonly #callbacks: Callbacks;

  constructor(settings: Settings, callbacks: Callbacks) {
    this.#settings = settings;
    this.#callbacks = callbacks;
  }

  /** Reads a record by its name. A store can only be read through `add`, so a missing record is added and deleted again. */
  async find(name: string, topic: string, fingerprint: string): Promise<IdempotencyRecord | undefined> {
    const known = await this.#settings.store.add(name, { fingerprint }, this.#settings.leaseMs);
    if (known === undefined) await this.#release(name, topic);
    return known;
  }

  /** Takes the lease on an unused key. Otherwise resolves with the key's record. */
  claim(key: Key, fingerprint: string): Promise<IdempotencyRecord | undefined> {
    return this.#settings.store.add(nameOf(key), { fingerprint }, this.#settings.leaseMs);
  }

  /** Publishes under a claimed key, and stores the result. If `publish` fails, releases the key and rethrows. */
  async publish(
    key: Key,
    fingerprint: string,
    publish: (messageIdentity: string) => Promise<PublishResult>,
  ): Promise<IdempotentResult> {
    const { store, leaseMs, ttlMs } = this.#settings;
    const { topic } = key;
    // With the fingerprint, a key that is reused after its record has gone cannot get a different message skipped.
    const id = identityOfKey("request", topic, JSON.stringify([key.scope, key.value, fingerprint]));
    let result: PublishResult;
    try {
      const renew = (): Promise<void> =>
        store
          .set(nameOf(key), { fingerprint }, leaseMs)
          .catch((error: unknown) => this.#onStoreFailed(`renew an idempotency key for ${topic}`, error));
      result = await withRenewal(() => publish(id), renew, leaseMs / 3);
    } catch (error) {
      await this.#release(nameOf(key), topic);
      throw error;
    }
    try {
      await store.set(nameOf(key), { fingerprint, result }, ttlMs);
    } catch (error) {
      // The message is stored, so report success. Retries get a 409 until the lease expires.
      this.#onStoreFailed(`store an idempotency record for ${topic}`, error);
    }
    return { result, isReplay: false };
  }

  /** @throws HttpProblem 422 if the record belongs to another request, 409 while its request is in progress */
  replay({ fingerprint, result }: IdempotencyRecord, given: string): IdempotentResult {
    if (fingerprint !== given) {
      const part = isRequestFingerprint(fingerprint) ? "method, URL or body" : "body";
      const detail = `${this.#settings.header} was already used with a different ${part}.`;
      throw new HttpProblem(422, "IDEMPOTENCY_KEY_REUSED", detail);
    }
    // A database may return null for a missing result.
    if (result) return { result, isReplay: true };
    const headers = { "Retry-After": "1" };
    throw new HttpProblem(409, "IDEMPOTENCY_KEY_IN_USE", "A request with this key is still in progress.", { headers });
  }

  /** Never rejects, so that the publish error is not masked. On failure the key expires with its lease. */
  async #release(name: string, topic: string): Promise<void> {
    try {
      await this.#settings.store.delete(name);
    } catch (error) {
      this.#onStoreFailed(`release an idempotency key for ${topic}`, error);
    }
  }

  #onStoreFailed(action: string, error: unknown): void {
    this.#callbacks.log.failure("store failure", "PULSEWIRE_CALLBACK_FAILED", `failed to ${action}`, error);
  }
}

/** Returns the name of a key's record in the store. */
export function nameOf({ topic, value, scope }: Key): string {
  return `${topic} ${value} ${scope}`;
}

export function hashOf(data: string | Uint8Array): string {
  return createHash("sha256").update(data).digest("base64url");
}
