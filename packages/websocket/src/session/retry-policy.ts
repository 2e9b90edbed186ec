import { Backoff } from "@pulsewire/protocol/internal";
import { MAX_AGE_CLOSE_CODE } from "@pulsewire/protocol/websocket";
import type { PulsarError } from "../errors.ts";
import type { SessionEnvironment } from "./session-environment.ts";
import { isRefusal, isServerDenied } from "./token.ts";

/** How long a proxy may repeat a fatal status, such as 404 during a restart. It may also be hiding the service's own. */
const PROXY_RESTART_MS = 300_000;
/** How long another gateway may hold a dead session's subscription or producer name. */
const DEAD_SESSION_MS = 60_000;
/** Shortens each delay by up to 20% to avoid a thundering herd when the service recovers. */
const JITTER = 0.2;

// After a successful connect these are usually temporary: the broker still holds the previous session, a token is being
// rotated, or the broker cannot load permissions, policies or schemas.
const RETRIED_ONCE_CONNECTED: ReadonlySet<string> = new Set([
  "PRODUCER_BUSY",
  "CONSUMER_BUSY",
  "AUTHENTICATION",
  "AUTHORIZATION",
  "NOT_ALLOWED",
  "INCOMPATIBLE_SCHEMA",
]);

export interface Retry {
  readonly delayMs: number;
  /** True once in each outage, when a fresh token was refused too, or the gateway's own role is. */
  readonly isDenied: boolean;
}

/** Decides whether and when a session connects again. */
export class RetryPolicy {
  readonly #environment: SessionEnvironment;
  readonly #backoff: Backoff;
  /** Why the session is connecting. `renewal` follows a close at the gateway's maximum age. */
  #reason: "first" | "reconnect" | "renewal" = "first";
  #status: number | undefined;
  /** When the HTTP status of the failures last changed. */
  #statusSince = 0;
  #lastDelayMs = 0;
  /** When the connection has lasted long enough to reset the backoff. A service may accept and close repeatedly. */
  #healthyAt = Number.POSITIVE_INFINITY;
  /** Refused tokens since the last connection. */
  #refusals = 0;
  #serverDenials = 0;

  constructor(environment: SessionEnvironment) {
    this.#environment = environment;
    this.#backoff = new Backoff(environment.options.backoff, environment.random, JITTER);
  }

  get hasBeenReady(): boolean {
    return this.#reason !== "first";
  }

  onReady(): void {
    this.#reason = "reconnect";
    this.#refusals = 0;
    this.#serverDenials = 0;
    this.#healthyAt = this.#environment.clock.monotonicNow() + this.#lastDelayMs;
  }

  /** Makes the next retry use the initial delay. */
  reset(): void {
    this.#backoff.reset();
  }

  /**
   * Returns undefined if the error fails the session.
   *
   * @param isForeign whether a proxy responded instead of the service
   */
  onFailure(error: PulsarError, isForeign: boolean): Retry | undefined {
    const { clock, options } = this.#environment;
    const now = clock.monotonicNow();
    if (now >= this.#healthyAt) this.reset();
    this.#healthyAt = Number.POSITIVE_INFINITY;
    if (error.httpStatus !== this.#status) this.#statusSince = now;
    this.#status = error.httpStatus;
    if (error.closeCode === MAX_AGE_CLOSE_CODE) this.#reason = "renewal";

    const { maxReconnects, maxMs, unreachableMaxMs } = options.backoff;
    if (maxReconnects > 0 && this.hasBeenReady && this.#backoff.count >= maxReconnects) return undefined;
    const isRefused = isRefusal(error);
    if (isRefused) this.#refusals += 1;
    const tokenTries = typeof options.token === "function" ? 2 : 1;
    const needsFreshToken = isRefused && this.#refusals < tokenTries;
    const statusMs = now - this.#statusSince;
    const mayBeRestart = isForeign && this.hasBeenReady && statusMs < PROXY_RESTART_MS;
    if (!needsFreshToken && !mayBeRestart && this.#isFatal(error)) return undefined;

    const mayBeOwnSession = error.code.endsWith("_BUSY") && statusMs < DEAD_SESSION_MS;
    const isUrgent = mayBeOwnSession || this.#isUnreachable(error) || (mayBeRestart && error.httpStatus !== 429);
    this.#lastDelayMs = this.#backoff.next(isUrgent ? unreachableMaxMs : maxMs);
    const isDenied = isRefused ? this.#refusals === tokenTries : isServerDenied(error) && ++this.#serverDenials === 1;
    return { delayMs: this.#lastDelayMs, isDenied };
  }

  #isFatal(error: PulsarError): boolean {
    if (error.retryable) return false;
    if (isServerDenied(error)) return !this.hasBeenReady;
    // A page's user has to sign in, and a renewal exists in order to check access.
    const isPage = !this.#environment.platform.hasHeaders;
    if (isRefusal(error) && (isPage || (this.#reason === "renewal" && error.httpStatus !== undefined))) return true;
    return error.closeCode !== undefined || !this.hasBeenReady || !RETRIED_ONCE_CONNECTED.has(error.code);
  }

  #isUnreachable({ code, httpStatus }: PulsarError): boolean {
    if (httpStatus !== undefined) return false;
    // A page's token function usually needs the network too.
    if (code === "AUTHENTICATION") return !this.#environment.platform.hasHeaders;
    return code === "CONNECT" || code === "NOT_CONNECTED" || code === "TIMEOUT";
  }
}
