import { Backoff, type BackoffOptions, MAX_AGE_CLOSE_CODE } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../errors.ts";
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

interface RetryOptions {
  /** A WebSocket session in a page or in Node, or an event stream. */
  readonly kind: "page" | "node" | "stream";
  /** How many tokens in a row the server must refuse before access counts as denied. */
  readonly tokenTries: number;
  readonly backoff: BackoffOptions;
  readonly random: () => number;
}

export interface Retry {
  readonly delayMs: number;
  /** True when a fresh token was refused too, or the server's own role is. Once in each outage for each. */
  readonly isDenied: boolean;
}

/** Decides whether and when a session or an event stream connects again. */
export class RetryPolicy {
  #options: RetryOptions;
  #backoff: Backoff;
  /** Why the client is connecting. `renewal` follows a close at the gateway's maximum age. */
  #reason: "first" | "reconnect" | "renewal" = "first";
  #status: number | "fatal" | undefined;
  /** The sum of the delays since the HTTP status last changed. A clock would also count the time in a frozen tab. */
  #statusMs = 0;
  /** Refused tokens in a row. A token can expire during another failure, so that starts the count over. */
  #refusals = 0;
  #denials = 0;
  #serverDenials = 0;

  constructor(options: RetryOptions) {
    this.#options = options;
    this.#backoff = new Backoff(options.backoff, options.random, JITTER);
  }

  get hasBeenReady(): boolean {
    return this.#reason !== "first";
  }

  onReady(): void {
    this.#reason = "reconnect";
    this.#refusals = 0;
    this.#denials = 0;
    this.#serverDenials = 0;
  }

  /** Makes the next retry use the initial delay, optionally of another backoff. */
  reset(backoff: BackoffOptions = this.#options.backoff): void {
    this.#options = { ...this.#options, backoff };
    this.#backoff = new Backoff(backoff, this.#options.random, JITTER);
  }

  /**
   * Returns undefined if the error is permanent.
   *
   * @param isForeign whether a proxy may have responded instead of the service
   */
  onFailure(error: PulsarError, isForeign = false): Retry | undefined {
    const { kind, tokenTries, backoff } = this.#options;
    const { code, httpStatus } = error;
    // A stream has one limit for all its fatal statuses, even if a proxy alternates between them.
    const status = kind === "stream" && !error.retryable && !isServerDenied(error) ? "fatal" : httpStatus;
    if (status !== this.#status) this.#statusMs = 0;
    this.#status = status;
    if (error.closeCode === MAX_AGE_CLOSE_CODE) this.#reason = "renewal";

    const { maxReconnects = 0, maxMs, unreachableMaxMs } = backoff;
    if (maxReconnects > 0 && this.hasBeenReady && this.#backoff.count >= maxReconnects) return undefined;
    // A route asks for a fresh token with 401. Its 403 is final.
    const isRefused = isRefusal(error) && (kind !== "stream" || code === "AUTHENTICATION");
    this.#refusals = isRefused ? this.#refusals + 1 : 0;
    const isSignedOut = this.#refusals >= tokenTries;
    const needsFreshToken = isRefused && !isSignedOut;
    const mayBeRestart = isForeign && this.hasBeenReady && this.#statusMs < PROXY_RESTART_MS;
    if (!needsFreshToken && !mayBeRestart && this.#isFatal(error)) return undefined;
    // A stream's first delay is seconds, and waiting cures neither a stale token nor a dead connection.
    const isTimedOut = code === "TIMEOUT" && httpStatus === undefined;
    if (kind === "stream" && (needsFreshToken || isTimedOut)) return { delayMs: 0, isDenied: false };

    const mayBeOwnSession = code.endsWith("_BUSY") && this.#statusMs < DEAD_SESSION_MS;
    const isUrgent = mayBeOwnSession || this.#isUnreachable(error) || (mayBeRestart && httpStatus !== 429);
    const delayMs = this.#backoff.next(isUrgent ? unreachableMaxMs : maxMs);
    // A custom backoff may return 0.
    this.#statusMs += delayMs || 10;
    const isDenied = isServerDenied(error) ? ++this.#serverDenials === 1 : isSignedOut && ++this.#denials === 1;
    return { delayMs, isDenied };
  }

  #isFatal(error: PulsarError): boolean {
    const { kind } = this.#options;
    if (error.retryable) return false;
    if (!this.hasBeenReady) return true;
    if (isServerDenied(error)) return false;
    // A page's user has to sign in, and a renewal exists in order to check access.
    const isRenewal = this.#reason === "renewal" && error.httpStatus !== undefined;
    if (isRefusal(error) && (kind === "page" || isRenewal)) return true;
    return kind === "stream" || error.closeCode !== undefined || !RETRIED_ONCE_CONNECTED.has(error.code);
  }

  #isUnreachable({ code, httpStatus }: PulsarError): boolean {
    if (httpStatus !== undefined) return false;
    // A page's token function usually needs the network too.
    if (code === "AUTHENTICATION") return this.#options.kind === "page";
    return code === "CONNECT" || code === "NOT_CONNECTED" || code === "TIMEOUT";
  }
}
