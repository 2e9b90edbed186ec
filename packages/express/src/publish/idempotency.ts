import { createHash } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { identityOfKey } from "@pulsewire/client/internal";
import { MAX_TIMER_MS } from "@pulsewire/protocol/internal";
import type { Request } from "express";
import type { PublishResult } from "../broker/publisher.ts";
import { type Callbacks, wrongResult } from "../http/callbacks.ts";
import { HttpProblem } from "../http/http-problem.ts";
import { isObject, OptionReader } from "../option-reader.ts";
import { checkHeaderName } from "../unmatchable-options.ts";
import { MemoryIdempotencyStore } from "./memory-idempotency-store.ts";
import { differsOnlyInGenerated, fieldsOf, type Payload } from "./payload-fields.ts";
import { hashOfRequest, hashOfSender } from "./request-hash.ts";
import { withRenewal } from "./with-renewal.ts";

/** The stored state of an idempotent request. */
export interface IdempotencyRecord {
  /** Hash of the payload. */
  readonly fingerprint: string;
  /** Undefined while the first request is in progress. */
  readonly result?: PublishResult | undefined;
}

/**
 * Storage for idempotency records. Share it between processes so that any of them can detect a retry.
 *
 * A route with a `body` function, `validate` or a validating `schema` stores a second record for each request. That
 * record's key starts with "request ", its `result.messageId` holds up to 10 KiB of hashes, and it expires just after
 * `ttlMs`.
 */
export interface IdempotencyStore {
  /** Atomically stores a record if absent (like Redis `SET NX`). Resolves with the existing record, if any. */
  add(key: string, record: IdempotencyRecord, ttlMs: number): Promise<IdempotencyRecord | undefined>;
  /** Replaces a record. */
  set(key: string, record: IdempotencyRecord, ttlMs: number): Promise<void>;
  delete(key: string): Promise<void>;
}

/**
 * Options for detecting retried requests.
 *
 * A retry gets the original response, with `Idempotent-Replayed: true`. Any failure, including a 504, releases the key,
 * so a retry can store the message twice. Both copies have the same `context.id`, which is derived from the topic,
 * scope, key and body. That id outlives the record, so callers must use a new key for each new request.
 *
 * The key is also a message property, but without its scope, so do not deduplicate by it.
 */
export interface IdempotencyOptions {
  /** Header carrying the key. Requests without it are not tracked. Default `Idempotency-Key`. */
  readonly header?: string | undefined;
  /**
   * Identifies the caller, e.g. by account id, so that callers can use the same key independently. Callers for which it
   * returns undefined share one scope. By default all callers of a topic share its keys.
   *
   * A record without a scope matches any caller's request with the same key and body, so retries stay safe while you
   * deploy this option.
   */
  readonly scope?: ((request: Request) => string | undefined | Promise<string | undefined>) | undefined;
  /** Defaults to an in-memory store of up to 10 000 records. */
  readonly store?: IdempotencyStore | undefined;
  /** Record lifetime in milliseconds. Default 86 400 000 (one day), minimum 1. */
  readonly ttlMs?: number | undefined;
  /**
   * Milliseconds until a key is released if its process dies mid-request. Retries get a 409 until then. The lease is
   * renewed while the request is in progress. Default 30 000, minimum 1.
   */
  readonly leaseMs?: number | undefined;
}

export interface IdempotentResult {
  readonly result: PublishResult;
  readonly isReplay: boolean;
}

interface RequestHashes {
  readonly requestHash: string;
  readonly senderHash: string;
}

/** A request whose retries may give another payload. */
interface Attempt extends RequestHashes, Payload {
  /** The parsed body, before any callback. */
  readonly body: unknown;
  rebuild(): Promise<Payload>;
}

/** A request's fingerprint, and the steps that keep its record in line with the key's. */
interface Match {
  readonly fingerprint: string;
  onKeyTaken?(): Promise<void>;
  onKeyRefused?(): Promise<void>;
}

const KEY = /^[\x21-\x7e]{1,255}$/;

/** Publishes once per key. Keys cannot serve as sequence ids, because brokers drop ids that do not increase. */
export class Idempotency {
  readonly header: string;
  readonly #scope: IdempotencyOptions["scope"];
  readonly #store: IdempotencyStore;
  /** Holds the first fingerprint of each request. In memory, those must not evict the records of the keys. */
  readonly #requests: IdempotencyStore;
  readonly #ttlMs: number;
  readonly #leaseMs: number;
  readonly #callbacks: Callbacks;

  /** @throws InvalidConfigurationError */
  constructor(options: IdempotencyOptions, callbacks: Callbacks) {
    const read = new OptionReader("idempotency options", options);
    this.header = read.text("header") ?? "Idempotency-Key";
    this.#scope = read.callback("scope");
    const store = read.anyObject("store");
    this.#store = store === undefined ? new MemoryIdempotencyStore() : checkedStore(store, callbacks);
    this.#requests = store === undefined ? new MemoryIdempotencyStore() : this.#store;
    this.#ttlMs = read.int32("ttlMs", 86_400_000);
    this.#leaseMs = read.int32("leaseMs", 30_000);
    read.finish();
    checkHeaderName("idempotency.header", this.header, callbacks.logger);
    this.#callbacks = callbacks;
  }

  /** Returns the caller's scope, if the route has scopes. It is hashed because it may be a credential. */
  async scopeOf(request: Request): Promise<string | undefined> {
    if (this.#scope === undefined) return undefined;
    const scope: unknown = (await this.#callbacks.wait("idempotency.scope", this.#scope(request))) ?? "";
    if (typeof scope === "string") return hashOf(scope);
    throw new TypeError(wrongResult("idempotency.scope", "a string or undefined", scope));
  }

  /** Returns what identifies a retry of the request, if it has a key. A scope replaces the caller's credentials. */
  hashesOf(request: Request): RequestHashes | undefined {
    const requestHash =
      request.get(this.header) === undefined ? undefined : hashOfRequest(request, this.#scope === undefined);
    return requestHash === undefined ? undefined : { requestHash, senderHash: hashOfSender(request) };
  }

  /**
   * Publishes unless the key has been used. Rejects with an HttpProblem: 400 for an invalid key, 409 while the first
   * request is in progress, 422 if that was another request. If `publish` fails, releases the key and rethrows.
   *
   * @param topic keys are scoped to the topic
   * @param scope from {@link scopeOf}
   */
  async once(
    key: string,
    topic: string,
    payload: Uint8Array,
    publish: (messageIdentity: string) => Promise<PublishResult>,
    scope?: string,
    attempt?: Attempt,
  ): Promise<IdempotentResult> {
    if (!KEY.test(key)) throw new HttpProblem(400, "INVALID_IDEMPOTENCY_KEY", `Invalid ${this.header} header.`);
    const unscoped = `${topic} ${key}`;
    const name = scope === undefined ? unscoped : `${unscoped} ${scope}`;
    const match = attempt && (await this.#matchRequest(name, topic, attempt));
    const fingerprint = match?.fingerprint ?? hashOf(payload);
    const earlier = scope === undefined ? undefined : await this.#findUnscoped(unscoped, topic, fingerprint);
    const known = earlier ?? (await this.#store.add(name, { fingerprint }, this.#leaseMs));
    if (known === undefined) await match?.onKeyTaken?.();
    else if (known.fingerprint !== fingerprint) await match?.onKeyRefused?.();
    if (known !== undefined) return this.#replay(known, fingerprint);
    // With the fingerprint, a key that is reused after its record has gone cannot get a different message skipped.
    const id = identityOfKey("request", topic, JSON.stringify([scope, key, fingerprint]));
    let result: PublishResult;
    try {
      const renew = (): Promise<void> =>
        this.#store
          .set(name, { fingerprint }, this.#leaseMs)
          .catch((error: unknown) => this.#storeFailed(`renew an idempotency key for ${topic}`, error));
      result = await withRenewal(() => publish(id), renew, this.#leaseMs / 3);
    } catch (error) {
      await this.#release(name, topic);
      throw error;
    }
    try {
      await this.#store.set(name, { fingerprint, result }, this.#ttlMs);
    } catch (error) {
      // The message is stored, so report success. Retries get a 409 until the lease expires.
      this.#storeFailed(`store an idempotency record for ${topic}`, error);
    }
    return { result, isReplay: false };
  }

  /**
   * Returns the fingerprint that this request had the first time. It has its own record, so that the record of the key
   * keeps the format that stores and older instances know, and so that a retry after a failure keeps its `context.id`.
   */
  async #matchRequest(keyName: string, topic: string, attempt: Attempt): Promise<Match> {
    const { requestHash, senderHash, bytes } = attempt;
    const name = `request ${hashOf(`${keyName} ${requestHash}`)}`;
    const ttlMs = Math.min(this.#ttlMs + this.#leaseMs, MAX_TIMER_MS);
    const fingerprint = hashOf(bytes);
    const fields = fieldsOf(attempt, requestHash, attempt.body);
    // In `result`, because a store may keep only the properties that it knows.
    const record = { fingerprint, result: { topic, messageId: [senderHash, ...fields].join(" ") } };
    const onFailure = (error: unknown): void => this.#storeFailed(`store a request's hashes for ${topic}`, error);
    const first = await this.#requests.add(name, record, ttlMs).catch(async (error: unknown) => {
      if (error instanceof HttpProblem) throw error;
      // The store's column may be too short. Without the fields, only the same sender or payload matches.
      const known = await this.#requests.add(name, { fingerprint, result: { topic, messageId: senderHash } }, ttlMs);
      onFailure(error);
      return known;
    });
    if (first === undefined) return { fingerprint, onKeyRefused: () => this.#release(name, topic, this.#requests) };
    const [firstSender, ...firstFields] = first.result?.messageId?.split(" ") ?? [];
    if (first.fingerprint === fingerprint || firstSender === senderHash) return first;
    // Lets a field that is derived from the clock change.
    await sleep(2);
    const rebuilt = fieldsOf(await attempt.rebuild(), requestHash, attempt.body);
    // A record of an earlier release has no fields. Without a scope, its name shows that the credentials are the same.
    const isSameCaller = !firstSender && this.#scope === undefined;
    if (differsOnlyInGenerated(isSameCaller ? fields : firstFields, fields, rebuilt)) return first;
    return { fingerprint, onKeyTaken: () => this.#requests.set(name, record, ttlMs).catch(onFailure) };
  }

  /** Finds the record of the same request from before the route had scopes. Stores can only be read through `add`. */
  async #findUnscoped(name: string, topic: string, fingerprint: string): Promise<IdempotencyRecord | undefined> {
    const known = await this.#store.add(name, { fingerprint: "probe" }, this.#leaseMs);
    if (known === undefined) await this.#release(name, topic);
    return known?.fingerprint === fingerprint ? known : undefined;
  }

  /** Never rejects, so that the publish error is not masked. On failure the key expires with its lease. */
  async #release(name: string, topic: string, store = this.#store): Promise<void> {
    try {
      await store.delete(name);
    } catch (error) {
      this.#storeFailed(`release an idempotency key for ${topic}`, error);
    }
  }

  #storeFailed(action: string, error: unknown): void {
    this.#callbacks.log.failure("store failure", "PULSEWIRE_CALLBACK_FAILED", `failed to ${action}`, error);
  }

  #replay({ fingerprint, result }: IdempotencyRecord, given: string): IdempotentResult {
    if (fingerprint !== given) {
      throw new HttpProblem(422, "IDEMPOTENCY_KEY_REUSED", `${this.header} was already used with a different body.`);
    }
    // A database may return null for a missing result.
    if (result) return { result, isReplay: true };
    const headers = { "Retry-After": "1" };
    throw new HttpProblem(409, "IDEMPOTENCY_KEY_IN_USE", "A request with this key is still in progress.", { headers });
  }
}

/** Adds timeouts to the application's store, and checks its records. */
function checkedStore(store: IdempotencyStore, callbacks: Callbacks): IdempotencyStore {
  return {
    add: async (...args) => {
      const known = await callbacks.wait("idempotency.store.add", store.add(...args));
      if (known === undefined || (isObject(known) && typeof known.fingerprint === "string")) return known;
      throw new TypeError(wrongResult("idempotency.store.add", "the existing record or undefined", known));
    },
    set: async (...args) => callbacks.wait("idempotency.store.set", store.set(...args)),
    delete: async (key) => callbacks.wait("idempotency.store.delete", store.delete(key)),
  };
}

function hashOf(data: string | Uint8Array): string {
  return createHash("sha256").update(data).digest("base64url");
}
