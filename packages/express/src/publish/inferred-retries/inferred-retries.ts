// Infers whether a request is a retry, for routes without `match: "request"`. Stored records depend on each rule, so add
// none: a route that needs another result sets `match`.
import { setTimeout as sleep } from "node:timers/promises";
import type { Request } from "express";
import { HttpProblem } from "../../http/http-problem.ts";
import type { Draft, IdempotencyRecord, IdempotencyStore, Publication } from "../idempotency.ts";
import { hashOf, type IdempotentResult, type Key, type KeyRecords, nameOf } from "../key-records.ts";
import { copyOfBody } from "../request-body.ts";
import { hashOfRequest, isRequestFingerprint, requestFingerprintOf } from "../request-hash.ts";
import { differsOnlyInGenerated, fieldsOf, type Payload } from "./payload-fields.ts";
import { callerHeadersOf, type SenderHashes, senderHashesOf } from "./sender-hash.ts";

/** A request whose retries may give another payload, as it was before any callback could change it. */
interface Attempt {
  readonly requestHash: string;
  readonly sender: SenderHashes;
  readonly body: unknown;
  rebuild(): Promise<Payload>;
}

/** A request's fingerprint, and the steps that keep its record in line with the key's. */
interface Match {
  readonly fingerprint: string;
  onKeyTaken?(): Promise<void>;
  onKeyRefused?(): Promise<void>;
}

/** Treats a request as a retry if it gives the same payload, or seems to be the same request of the same caller. */
export class InferredRetries {
  readonly #keys: KeyRecords;
  /** Holds the first fingerprint of each request. */
  readonly #requests: IdempotencyStore;
  readonly #hasScopes: boolean;

  constructor(keys: KeyRecords, requests: IdempotencyStore, hasScopes: boolean) {
    this.#keys = keys;
    this.#requests = requests;
    this.#hasScopes = hasScopes;
  }

  /**
   * @param body from `wholeBodyOf()`
   * @param keyOf called after the build, because `scope` may read what `body` has set on the request
   */
  async once(
    publication: Publication,
    body: Uint8Array | string | undefined,
    keyOf: () => Promise<Key>,
  ): Promise<IdempotentResult> {
    const attempt = publication.mayVary && body !== undefined ? this.#attemptOf(publication, body) : undefined;
    const draft = await publication.build();
    const key = await keyOf();
    const payload = await payloadOf(draft);
    const match = attempt && (await this.#matchRequest(key, attempt, payload));
    const fingerprint = match?.fingerprint ?? hashOf(payload.bytes);
    const earlier = key.scope === undefined ? undefined : await this.#findUnscoped(key, fingerprint);
    const known = earlier ?? (await this.#keys.claim(key, fingerprint));
    if (known === undefined) {
      await match?.onKeyTaken?.();
      return this.#keys.publish(key, fingerprint, draft.publish);
    }
    if (known.fingerprint !== fingerprint) await match?.onKeyRefused?.();
    if (!isRequestFingerprint(known.fingerprint)) return this.#keys.replay(known, fingerprint);
    // Another instance already has `match`.
    return this.#keys.replay(known, requestFingerprintOf(publication.request, body ?? payload.bytes));
  }

  #attemptOf({ request, build }: Publication, body: Uint8Array | string): Attempt {
    // A callback may change the body, and the value to publish may be that same object.
    const unchanged = copyOfBody(request.body);
    return {
      // A scope replaces the caller's credentials.
      requestHash: hashOfRequest(request, body, this.#hasScopes ? [] : callerHeadersOf(request)),
      sender: senderHashesOf(request),
      body: unchanged,
      rebuild: () => withBody(request, copyOfBody(unchanged), async () => payloadOf(await build())),
    };
  }

  /**
   * Returns the fingerprint that this request had the first time. It has its own record, so that the record of the key
   * has one format in every mode, and so that a retry after a failure keeps its `context.id`.
   */
  async #matchRequest(key: Key, attempt: Attempt, payload: Payload): Promise<Match> {
    const { requestHash, sender } = attempt;
    const { topic } = key;
    const name = `request ${hashOf(`${nameOf(key)} ${requestHash}`)}`;
    const ttlMs = this.#keys.lifetimeMs;
    const fingerprint = hashOf(payload.bytes);
    const fields = fieldsOf(payload, requestHash, attempt.body);
    // The hashes are in `result`, because a store may keep only the properties that it knows.
    const recordOf = (...hashes: string[]): IdempotencyRecord => ({
      fingerprint,
      result: { topic, messageId: hashes.join(" ") },
    });
    const record = recordOf(sender.withPath, sender.withoutPath, ...fields);
    const onFailure = (error: unknown): void =>
      this.#keys.onStoreFailed(`store a request's hashes for ${topic}`, error);
    const first = await this.#requests.add(name, record, ttlMs).catch(async (error: unknown) => {
      if (error instanceof HttpProblem) throw error;
      // The store's column may be too short. Without the fields, only the same sender or payload matches.
      const known = await this.#requests.add(name, recordOf(sender.withoutPath), ttlMs);
      onFailure(error);
      return known;
    });
    if (first === undefined) return { fingerprint, onKeyRefused: () => this.#forget(name, topic) };
    // A stored record may have no hashes. It then matches every sender.
    if (first.fingerprint === fingerprint || !first.result?.messageId) return first;
    const hashes = first.result.messageId.split(" ");
    if (hashes.includes(sender.withPath) || hashes.includes(sender.withoutPath)) return first;
    // Lets a field that is derived from the clock change.
    await sleep(2);
    const rebuilt = fieldsOf(await attempt.rebuild(), requestHash, attempt.body);
    if (differsOnlyInGenerated(hashes, fields, rebuilt)) return first;
    return { fingerprint, onKeyTaken: () => this.#requests.set(name, record, ttlMs).catch(onFailure) };
  }

  /** Finds the record of the same request from before the route had scopes. Stores can only be read through `add`. */
  async #findUnscoped(key: Key, fingerprint: string): Promise<IdempotencyRecord | undefined> {
    const unscoped = { ...key, scope: undefined };
    const known = await this.#keys.claim(unscoped, "probe");
    if (known === undefined) await this.#keys.release(unscoped);
    return known?.fingerprint === fingerprint ? known : undefined;
  }

  async #forget(name: string, topic: string): Promise<void> {
    try {
      await this.#requests.delete(name);
    } catch (error) {
      this.#keys.onStoreFailed(`release an idempotency key for ${topic}`, error);
    }
  }
}

async function payloadOf({ value, message, bytes }: Draft): Promise<Payload> {
  return { value, message, bytes: await bytes() };
}

async function withBody<T>(request: Request, body: unknown, work: () => Promise<T>): Promise<T> {
  const original: unknown = request.body;
  request.body = body;
  try {
    return await work();
  } finally {
    request.body = original;
  }
}
