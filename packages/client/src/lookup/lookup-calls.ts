import type { HostPort } from "../connection/broker-address.ts";
import { PulsarError, type PulsarErrorCode, TimeoutError, TooManyRequestsError } from "../errors.ts";
import { Backoff, type BackoffOptions } from "../session/backoff.ts";
import type { Clock, Random } from "../util/clock.ts";
import type { Limiter } from "../util/limiter.ts";
import type { Logger } from "../util/logger.ts";
import { sleep } from "../util/sleep.ts";
import type { ServiceHosts } from "./service-hosts.ts";

/** What questions to the hosts of a service URL need. */
export interface LookupCallsOptions {
  readonly hosts: ServiceHosts;
  /** Bounds the lookups in flight; the others wait in line. */
  readonly inFlight: Limiter;
  /** Bounds the lookups that wait in line. */
  readonly maxWaitingLookups: number;
  readonly lookupTimeoutMs: number;
  readonly backoff: BackoffOptions;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** One question, with its deadline. */
export interface LookupCall {
  /** Topic or namespace that is asked about. */
  readonly topic: string;
  readonly signal: AbortSignal | undefined;
  readonly deadline: number;
  /** The host of the service URL that is asked in this try. */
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
// The host is overloaded or not up yet: later, and elsewhere if there is more than one.
const HOST_BUSY: ReadonlySet<PulsarErrorCode> = new Set(["TOO_MANY_REQUESTS", "SERVICE_NOT_READY"] as const);

/**
 * Runs the questions of a lookup, whatever they are asked over: so many at a time, each within the lookup timeout and on
 * as many hosts of the service URL as that allows.
 */
export class LookupCalls {
  readonly #options: LookupCallsOptions;

  constructor(options: LookupCallsOptions) {
    this.#options = options;
  }

  /**
   * Runs one question in its turn. Rejects with TooManyRequestsError when too many wait already, TimeoutError, the signal's
   * reason, or as the question does.
   */
  async run<T>(topic: string, signal: AbortSignal | undefined, ask: (call: LookupCall) => Promise<T>): Promise<T> {
    const { inFlight, lookupTimeoutMs, clock, hosts } = this.#options;
    const call: LookupCall = { topic, signal, deadline: clock.monotonicNow() + lookupTimeoutMs, host: hosts.current };
    await this.#takeTurn(call);
    try {
      return await this.#retry(call, ask);
    } finally {
      inFlight.release(1);
    }
  }

  async #takeTurn(call: LookupCall): Promise<void> {
    const { inFlight, maxWaitingLookups, lookupTimeoutMs, clock } = this.#options;
    if (inFlight.tryAcquire(1)) return;
    if (inFlight.waiting >= maxWaitingLookups) {
      const message = `${inFlight.used} lookups are under way and ${inFlight.waiting} wait for them`;
      throw new TooManyRequestsError(message, { topic: call.topic });
    }
    const abort = new AbortController();
    const timer = clock.setTimeout(() => abort.abort(this.timeout(call.topic)), lookupTimeoutMs);
    const signals = call.signal === undefined ? [abort.signal] : [abort.signal, call.signal];
    await inFlight.acquire(1, AbortSignal.any(signals)).finally(() => clock.clearTimeout(timer));
  }

  async #retry<T>(call: LookupCall, ask: (call: LookupCall) => Promise<T>): Promise<T> {
    const { hosts, clock, random, backoff, logger } = this.#options;
    const delays = new Backoff(backoff, random);
    let untried = hosts.count - 1;
    for (;;) {
      call.host = hosts.current;
      try {
        return await ask(call);
      } catch (error) {
        if (!PulsarError.isPulsarError(error)) throw error;
        const isBusy = HOST_BUSY.has(error.code);
        if (!isBusy && !HOST_FAILED.has(error.code)) throw error;
        hosts.onFailed(call.host);
        if (isBusy) {
          const delayMs = delays.next();
          // Not ready is also a topic's state: only overload is waited for here, the rest by whoever wants the topic.
          if (error.code !== "TOO_MANY_REQUESTS" || clock.monotonicNow() + delayMs >= call.deadline) throw error;
          logger.debug("too many lookups, waiting", { topic: call.topic, delayMs });
          await sleep(delayMs, clock, call.signal);
        } else {
          if (untried === 0 || clock.monotonicNow() >= call.deadline) throw error;
          untried -= 1;
        }
      }
    }
  }

  /** Milliseconds that are left, at least 1. */
  remainingMs(call: LookupCall): number {
    return Math.max(1, call.deadline - this.#options.clock.monotonicNow());
  }

  /** What a question is rejected with that had no answer in time. */
  timeout(topic: string): PulsarError {
    return new TimeoutError(`no answer to the lookup within ${this.#options.lookupTimeoutMs} ms`, { topic });
  }
}
