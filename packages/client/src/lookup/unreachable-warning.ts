import { type Clock, isIssuerOutage, type Logger, type Timer, warnOnce } from "@pulsewire/protocol/internal";
import { PulsarError } from "../errors.ts";
import type { Authentication } from "../security/auth/authentication.ts";
import { silentIssuerOf } from "../security/auth/issuer-waits.ts";

// Time is counted in ticks, so that an event loop blocked during start-up is not taken for a silent broker.
const TICK_MS = 500;
const TICKS_AFTER_FAILURE = 4;
const TICKS_WITHOUT_RESPONSE = 8;

/** Warns once if the first connect keeps failing, which is otherwise silent until the operation timeout. */
export class UnreachableWarning {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #advice: string;
  readonly #authentication: Authentication | undefined;
  #timer: Timer | undefined;
  #failure: PulsarError | undefined;
  #isStopped = false;

  constructor(clock: Clock, logger: Logger, advice: string, authentication?: Authentication) {
    this.#clock = clock;
    this.#logger = logger;
    this.#advice = advice;
    this.#authentication = authentication;
  }

  /** Observes an attempt to reach the address, and returns it. */
  watch<T>(address: string, attempt: Promise<T>): Promise<T> {
    if (this.#isStopped) return attempt;
    if (this.#timer === undefined) this.#tick(address, 0);
    attempt.then(
      () => this.stop(),
      (error: unknown) => {
        if (!PulsarError.isPulsarError(error)) return;
        // The caller gets a non-retryable error immediately.
        if (error.retryable) this.#failure = error;
        else this.stop();
      },
    );
    return attempt;
  }

  stop(): void {
    this.#isStopped = true;
    this.#clock.clearTimeout(this.#timer);
  }

  #tick(address: string, ticks: number): void {
    if (ticks < (this.#failure === undefined ? TICKS_WITHOUT_RESPONSE : TICKS_AFTER_FAILURE)) {
      this.#timer = this.#clock.setTimeout(() => this.#tick(address, ticks + 1), TICK_MS);
      return;
    }
    this.stop();
    const silent = this.#authentication && silentIssuerOf(this.#authentication);
    const failure = isIssuerOutage(this.#failure) ? this.#failure : silent;
    if (failure !== undefined) {
      warnOnce(this.#logger, "PULSEWIRE_ISSUER_UNAVAILABLE", failure.message);
      return;
    }
    const message = `cannot reach a broker at ${address} (${this.#failure?.message ?? "no response yet"}). ${this.#advice}`;
    warnOnce(this.#logger, "PULSEWIRE_BROKER_UNREACHABLE", message, { address });
  }
}
