import type { Request } from "express";
import type { PublishResult } from "../broker/publisher.ts";
import { type Callbacks, wrongResult } from "../http/callbacks.ts";
import { HttpProblem } from "../http/http-problem.ts";
import { isObject, OptionReader } from "../option-reader.ts";
import { checkHeaderName } from "../unmatchable-options.ts";
import { hashOf, type IdempotentResult, type Key, KeyRecords } from "./key-records.ts";
import { MemoryIdempotencyStore } from "./memory-idempotency-store.ts";
import { payloadFingerprintOf } from "./payload-records.ts";
import { isRequestFingerprint, requestFingerprintOf, wholeBodyOf } from "./request-hash.ts";

/** The stored state of an idempotent request. */
export interface IdempotencyRecord {
  /** Identifies the request that first used the key. */
  readonly fingerprint: string;
  /** Undefined while the first request is in progress. */
  readonly result?: PublishResult | undefined;
}

/** Storage for idempotency records. Share it between processes so that any of them can detect a retry. */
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
   * A request is a retry if it has the same scope, key, method, URL and body. Nothing else is compared. A retry builds no
   * message, so `respond` and `location` must not rely on what `body` has done.
   *
   * For an upload, or a body that no parser has read, the message's payload stands in for the body. It must then have no
   * generated values.
   */
  readonly match: "request";
  /**
   * Names one user or one guest's session, never an account. Callers with the same scope share their keys, so the second
   * one's request would pass for a retry. A constant is safe only if keys are random.
   *
   * Unless it returns a non-empty string, a request with a key fails with a 500, and nothing is published.
   */
  readonly scope: (request: Request) => string | undefined | Promise<string | undefined>;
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

/** The message that a route has built for a request. */
export interface Draft {
  /** Returns the payload, before a definition adds its defaults. */
  readonly bytes: () => Promise<Uint8Array>;
  readonly publish: (messageIdentity?: string) => Promise<PublishResult>;
}

/** A request to publish. */
export interface Publication {
  readonly request: Request;
  readonly topic: string;
  /** Runs the route's callbacks. */
  readonly build: () => Promise<Draft>;
}

const KEY = /^[\x21-\x7e]{1,255}$/;
const SCOPE_RULE =
  "names one user or one guest's session, never an account (a constant is safe only if keys are random)";

/** Publishes once per key. */
export class Idempotency {
  readonly header: string;
  readonly #scope: IdempotencyOptions["scope"];
  readonly #keys: KeyRecords;
  readonly #callbacks: Callbacks;

  /** @throws InvalidConfigurationError */
  constructor(options: IdempotencyOptions, callbacks: Callbacks) {
    const read = new OptionReader("idempotency options", options);
    this.header = read.text("header") ?? "Idempotency-Key";
    // A route that only adds `match` must check its scope too. Without a scope, the next problem says so.
    const match = isScope(options.scope) ? `"request", with a scope that ${SCOPE_RULE}` : '"request"';
    read.required("match", "request", (value): value is string => value === "request", match);
    this.#scope = read.required("scope", () => undefined, isScope, `a function that ${SCOPE_RULE}`);
    const given = read.anyObject("store");
    const ttlMs = read.int32("ttlMs", 86_400_000);
    const leaseMs = read.int32("leaseMs", 30_000);
    read.finish();
    checkHeaderName("idempotency.header", this.header);
    const store = given === undefined ? new MemoryIdempotencyStore() : checkedStore(given, callbacks);
    this.#keys = new KeyRecords({ header: this.header, store, ttlMs, leaseMs }, callbacks);
    this.#callbacks = callbacks;
  }

  /**
   * Publishes unless the key has been used. Rejects with an HttpProblem: 400 for an invalid key, 409 while the first
   * request is in progress, 422 if that was another request. If the publish fails, releases the key and rethrows.
   */
  async once(givenKey: string, publication: Publication): Promise<IdempotentResult> {
    const { request } = publication;
    const body = wholeBodyOf(request);
    const key = await this.#keyOf(givenKey, publication);
    let draft: Promise<Draft> | undefined;
    const build = (): Promise<Draft> => (draft ??= publication.build());
    // Only the route's callbacks can read an upload, so its payload stands in for the body.
    const fingerprint = requestFingerprintOf(request, body ?? (await (await build()).bytes()));
    const known = await this.#keys.claim(key, fingerprint);
    if (known === undefined) return this.#keys.publish(key, fingerprint, async (id) => (await build()).publish(id));
    if (isRequestFingerprint(known.fingerprint)) return this.#keys.replay(known, fingerprint);
    const payload = await (await build()).bytes();
    return this.#keys.replay(known, await payloadFingerprintOf(this.#keys, known, { key, request, body, payload }));
  }

  async #keyOf(value: string, { request, topic }: Publication): Promise<Key> {
    const scope = await this.#scopeOf(request);
    if (!KEY.test(value)) throw new HttpProblem(400, "INVALID_IDEMPOTENCY_KEY", `Invalid ${this.header} header.`);
    return { value, topic, scope };
  }

  /** Returns the caller's scope. It is hashed because it may be a credential. */
  async #scopeOf(request: Request): Promise<string> {
    const scope: unknown = await this.#callbacks.wait("idempotency.scope", this.#scope(request));
    if (typeof scope === "string" && scope !== "") return hashOf(scope);
    // Callers who shared a scope would get each other's responses.
    const expected = "a non-empty string, such as the id of the user or of a guest's session";
    if (scope === "") throw new TypeError(`idempotency.scope must return ${expected}, got an empty string`);
    throw new TypeError(wrongResult("idempotency.scope", expected, scope));
  }
}

function isScope(value: unknown): value is IdempotencyOptions["scope"] {
  return typeof value === "function";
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
