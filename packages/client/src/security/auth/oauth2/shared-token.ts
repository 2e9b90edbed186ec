import { Backoff, type Clock, DEFAULT_BACKOFF, onAbort, untilAborted } from "@pulsewire/protocol/internal";
import { sleep } from "../../../util/sleep.ts";
import type { AuthenticationRequest } from "../authentication.ts";
import type { AccessToken } from "./access-token.ts";
import { IssuerError } from "./issuer.ts";
import { TokenRequest } from "./token-request.ts";

/** Like the Java client, renew after 90% of the lifetime. */
const RENEWAL_RATIO = 0.9;
/** A token that is first refused at this age was revoked or has expired, so a new one will probably work. */
const REVOKED_AGE_MS = 30_000;
/** A broker only challenges a token that it has accepted, so this age only has to stop a loop. */
const CHALLENGED_AGE_MS = 1000;
const MAX_REFUSAL_DELAY_MS = 300_000;
const MAX_FAILURE_DELAY_MS = 30_000;
/** An issuer that is down charges no quota, so it is tried as often as an unreachable broker. */
const MAX_OUTAGE_DELAY_MS = DEFAULT_BACKOFF.unreachableMaxMs;
/** A wrong `Retry-After` must not stop the client for hours. */
const MAX_RETRY_AFTER_MS = 300_000;
/** How long a renewal may delay callers that have an unexpired token to fall back on. */
const SHORT_WAIT_MS = 250;
/** The same, if that token was refused or is about to expire. */
const LONG_WAIT_MS = 3000;

/** Times are on the monotonic clock. */
interface CachedToken {
  readonly text: string;
  readonly issuedAtMs: number;
  readonly expiresAtMs: number;
  renewAtMs: number;
  wasRefused: boolean;
}

/**
 * Decides which token a connection gets and when the issuer is asked for another.
 *
 * A token stays in use until it expires or is replaced. A refusal only brings its renewal forward, because the fault may
 * be the broker's. Issuers have quotas, so both refused tokens and failed requests make the next request wait longer.
 *
 * The backoff lasts up to 30 seconds, or up to 5 minutes if the issuer's `Retry-After` asks for that, or if the broker
 * refuses new tokens.
 */
export class SharedToken {
  readonly #fetch: (request: AuthenticationRequest) => Promise<AccessToken>;
  readonly #clock: Clock;
  readonly #byConnection: WeakMap<object, CachedToken> = new WeakMap();
  readonly #refusals: Backoff = createBackoff(MAX_REFUSAL_DELAY_MS);
  readonly #failures: Backoff = createBackoff(MAX_FAILURE_DELAY_MS);
  #newest: CachedToken | undefined;
  /** Used if brokers refuse the newest, as they do when the issuer signs with a key that they don't know yet. */
  #previous: CachedToken | undefined;
  #request: TokenRequest | undefined;
  /** Describes the last request if it brought no token. There is no error if its callers cancelled it. */
  #failure: { readonly retryAtMs: number; readonly error?: unknown } | undefined;

  /** @param fetch requests a token; must settle, even if it is never aborted */
  constructor(fetch: (request: AuthenticationRequest) => Promise<AccessToken>, clock: Clock) {
    this.#fetch = fetch;
    this.#clock = clock;
  }

  /** Rejects with the last error from `fetch` or the signal's reason. */
  async get(caller: AuthenticationRequest): Promise<string> {
    // A connection asks again when the broker considers its token expired. Sending that one would close the connection.
    const challenged = this.#byConnection.get(caller.connection);
    if (challenged !== undefined) this.#renewEarly(challenged, CHALLENGED_AGE_MS);
    const fallback = (): CachedToken | undefined => {
      const best = this.#best();
      return best === challenged ? undefined : best;
    };
    let token = this.#best();
    if (token === undefined || this.#msUntil(this.#newest?.renewAtMs) <= 0) {
      caller.signal.throwIfAborted();
      await this.#renew(caller, fallback);
      token = fallback();
    }
    if (token === undefined) throw this.#failure?.error ?? new Error("the token expired before it could be used");
    this.#byConnection.set(caller.connection, token);
    return token.text;
  }

  onRefused({ connection }: AuthenticationRequest): void {
    const token = this.#byConnection.get(connection);
    this.#byConnection.delete(connection);
    if (token?.wasRefused === false) this.#renewEarly(token, REVOKED_AGE_MS);
  }

  #best(): CachedToken | undefined {
    const unexpired = [this.#newest, this.#previous].filter((token) => this.#msUntil(token?.expiresAtMs) > 0);
    return unexpired.find((token) => token?.wasRefused === false) ?? unexpired[0];
  }

  /** @param workedAfterMs the age from which the token counts as one that has worked */
  #renewEarly(token: CachedToken, workedAfterMs: number): void {
    const hasWorked = this.#msUntil(token.issuedAtMs + workedAfterMs) <= 0;
    if (token === this.#newest && (hasWorked || !token.wasRefused)) {
      if (hasWorked) this.#refusals.reset();
      token.renewAtMs = Math.min(token.renewAtMs, token.issuedAtMs + this.#refusals.next());
    }
    token.wasRefused = true;
  }

  /** Resolves once there is a new token, or the caller should stop waiting for one. */
  async #renew(caller: AuthenticationRequest, fallback: () => CachedToken | undefined): Promise<void> {
    const old = fallback();
    const failure = this.#failure;
    if (this.#msUntil(failure?.retryAtMs) > 0 && (old !== undefined || failure?.error !== undefined)) return;
    if (this.#request?.isRunning !== true) {
      this.#request = new TokenRequest((signal) => this.#replace({ ...caller, signal }), this.#clock);
    }
    const request = this.#request;
    if (old !== undefined) {
      const mayFail = old.wasRefused || this.#msUntil(old.expiresAtMs) < LONG_WAIT_MS;
      await request.wait(caller.signal, mayFail && failure === undefined ? LONG_WAIT_MS : SHORT_WAIT_MS);
    }
    if (fallback() === undefined) await request.wait(caller.signal);
  }

  /** Records either a new token or a failure. */
  async #replace(request: AuthenticationRequest): Promise<void> {
    const { signal } = request;
    const delayMs = this.#msUntil(this.#failure?.retryAtMs);
    if (delayMs > 0) await sleep(delayMs, this.#clock, signal);
    const startedAtMs = this.#clock.monotonicNow();
    const replaced = this.#newest;
    try {
      // An issuer that is slower than the callers' timeout would otherwise never deliver, so a late token is stored too.
      await untilAborted(signal, async () =>
        this.#store(await this.#fetch({ ...request, signal: exceptTimeout(signal) })),
      );
    } catch (error) {
      if (this.#newest !== replaced) return;
      const askedMs = error instanceof IssuerError ? Math.min(error.retryAfterMs, MAX_RETRY_AFTER_MS) : 0;
      const isDown = signal.aborted || (error instanceof IssuerError && error.isIssuerOutage && error.status !== 429);
      const backoffMs = this.#failures.next(isDown ? MAX_OUTAGE_DELAY_MS : MAX_FAILURE_DELAY_MS);
      const retryAtMs = Math.max(startedAtMs + backoffMs, this.#clock.monotonicNow() + askedMs);
      this.#failure = signal.aborted ? { retryAtMs } : { retryAtMs, error };
    }
  }

  #store({ text, lifetimeMs }: AccessToken): void {
    if (this.#newest?.wasRefused === false) {
      this.#previous = this.#newest;
      this.#refusals.reset();
    }
    const issuedAtMs = this.#clock.monotonicNow();
    const renewAtMs = issuedAtMs + lifetimeMs * RENEWAL_RATIO;
    this.#newest = { text, issuedAtMs, renewAtMs, expiresAtMs: issuedAtMs + lifetimeMs, wasRefused: false };
    this.#failure = undefined;
    this.#failures.reset();
    // After a late token, a newer request may be running.
    this.#request?.end();
  }

  #msUntil(timeMs: number | undefined): number {
    return timeMs === undefined ? 0 : timeMs - this.#clock.monotonicNow();
  }
}

/** Returns a signal that follows the given one, unless its reason is the client's or `AbortSignal.timeout()`'s timeout. */
function exceptTimeout(signal: AbortSignal): AbortSignal {
  const abort = new AbortController();
  onAbort(signal, () => {
    if (Reflect.get(Object(signal.reason), "name") !== "TimeoutError") abort.abort(signal.reason);
  });
  return abort.signal;
}

/** The first retry is immediate, so that a single fault costs no time. Then the delay doubles from one second. */
function createBackoff(maxMs: number): Backoff {
  const policy = (attempt: number): number => (attempt === 1 ? 0 : 1000 * 2 ** (attempt - 2));
  return new Backoff({ ...DEFAULT_BACKOFF, maxMs, policy }, Math.random);
}
