import type { Clock, Logger, Random } from "@pulsewire/protocol/internal";
import { Backoff, type BackoffOptions } from "@pulsewire/protocol/internal";
import type { HostPort } from "../connection/broker-address.ts";
import { PulsarError, type PulsarErrorCode, TimeoutError, TooManyRequestsError } from "../errors.ts";
import { anySignal } from "../util/any-signal.ts";
import type { Limiter } from "../util/limiter.ts";
import { sleep } from "../util/sleep.ts";
import type { ServiceHosts } from "./service-hosts.ts";

export interface LookupCallsOptions {
  readonly hosts: ServiceHosts;
  /** Limits concurrent lookups. The rest are queued. */
  readonly inFlight: Limiter;
  /** Maximum number of queued lookups. */
  readonly maxWaitingLookups: number;
  readonly lookupTimeoutMs: number;
  readonly backoff: BackoffOptions;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

export interface LookupCall {
  /** The topic or namespace to look up. */
  readonly topic: string;
  readonly signal: AbortSignal | undefined;
  readonly deadline: number;
  /** The service host for the current attempt. */
  host: HostPort;
}

// The host is unreachable or broken (LOOKUP includes HTTP 500): try each of the others once, without a delay.
const HOST_FAILED: ReadonlySet<PulsarErrorCode> = new Set([
  "CONNECT",
  "NOT_CONNECTED",
  "TIMEOUT",
  "TLS",
  "BROKER_METADATA",
  "LOOKUP",
  "UNKNOWN_SERVER_ERROR",
] as const);
// The host is overloaded or still starting: retry later, on another host if there is one.
const HOST_BUSY: ReadonlySet<PulsarErrorCode> = new Set(["TOO_MANY_REQUESTS", "SERVICE_NOT_READY"] as const);

/** Applies the concurrency limit, timeout and host failover to both binary and HTTP lookups. */
export class LookupCalls {
  readonly #options: LookupCallsOptions;

  constructor(options: LookupCallsOptions) {
    this.#options = options;
  }

  /**
   * Runs a lookup once a slot is free. Rejects with TooManyRequestsError if the queue is full, TimeoutError, the
   * signal's reason or the lookup's own error.
   */
  async run<T>(topic: string, signal: AbortSignal | undefined, request: (call: LookupCall) => Promise<T>): Promise<T> {
    const { inFlight, lookupTimeoutMs, clock, hosts } = this.#options;
    const call: LookupCall = { topic, signal, deadline: clock.monotonicNow() + lookupTimeoutMs, host: hosts.current };
    await this.#acquireSlot(call);
    try {
      return await this.#retry(call, request);
    } finally {
      inFlight.release(1);
    }
  }

  async #acquireSlot(call: LookupCall): Promise<void> {
    const { inFlight, maxWaitingLookups, lookupTimeoutMs, clock } = this.#options;
    if (inFlight.tryAcquire(1)) return;
    if (inFlight.waiting >= maxWaitingLookups) {
      const message = `too many lookups: ${inFlight.used} in flight and ${inFlight.waiting} queued`;
      throw new TooManyRequestsError(message, { topic: call.topic });
    }
    const abort = new AbortController();
    const timer = clock.setTimeout(() => abort.abort(this.timeout(call.topic)), lookupTimeoutMs);
    const signals = call.signal === undefined ? [abort.signal] : [abort.signal, call.signal];
    await inFlight.acquire(1, anySignal(...signals)).finally(() => clock.clearTimeout(timer));
  }

  async #retry<T>(call: LookupCall, request: (call: LookupCall) => Promise<T>): Promise<T> {
    const { hosts, clock, random, backoff, logger } = this.#options;
    const delays = new Backoff(backoff, random);
    let untried = hosts.count - 1;
    for (;;) {
      call.host = hosts.current;
      try {
        return await request(call);
      } catch (error) {
        if (!PulsarError.isPulsarError(error)) throw error;
        const isBusy = HOST_BUSY.has(error.code);
        if (!isBusy && !HOST_FAILED.has(error.code)) throw error;
        hosts.onFailed(call.host);
        if (isBusy) {
          const delayMs = delays.next();
          // Only overload is retried here. ServiceNotReady may be specific to the topic, so the caller retries it.
          if (error.code !== "TOO_MANY_REQUESTS" || clock.monotonicNow() + delayMs >= call.deadline) throw error;
          logger.debug("too many lookups, backing off", { topic: call.topic, delayMs });
          await sleep(delayMs, clock, call.signal);
        } else {
          if (untried === 0 || clock.monotonicNow() >= call.deadline) throw error;
          untried -= 1;
        }
      }
    }
  }

  /** Returns the time until the deadline, at least 1 ms. */
  remainingMs(call: LookupCall): number {
    return Math.max(1, call.deadline - this.#options.clock.monotonicNow());
  }

  timeout(topic: string): PulsarError {
    return new TimeoutError(`timed out after ${this.#options.lookupTimeoutMs} ms waiting for the lookup`, { topic });
  }
}
