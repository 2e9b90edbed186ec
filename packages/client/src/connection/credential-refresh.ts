import type { Clock, Logger, Timer } from "@pulsewire/protocol/internal";
import { TimeoutError } from "../errors.ts";
import { anySignal } from "../util/any-signal.ts";
import type { ConnectionCredentials } from "./connection-credentials.ts";

// By default the broker waits a minute before it closes the connection.
const RETRY_MS = 1000;

export interface CredentialRefreshOptions {
  readonly credentials: ConnectionCredentials;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly signal: AbortSignal;
  /** Timeout for each attempt to get credentials. */
  readonly timeoutMs: number;
  readonly write: (frame: Uint8Array) => void;
}

/**
 * Responds to the AUTH_CHALLENGE sent when credentials expire. Retries every second until it succeeds or the broker
 * closes the connection. Other traffic is not blocked.
 */
export class CredentialRefresh {
  readonly #options: CredentialRefreshOptions;
  #timer: Timer | undefined;
  #challenges = 0;

  constructor(options: CredentialRefreshOptions) {
    this.#options = options;
  }

  /** A new challenge supersedes any earlier one. */
  onChallenge(challenge: Uint8Array | undefined): void {
    this.#options.clock.clearTimeout(this.#timer);
    this.#challenges += 1;
    void this.#respond(challenge, this.#challenges);
  }

  stop(): void {
    this.#challenges = Number.NaN;
    this.#options.clock.clearTimeout(this.#timer);
  }

  async #respond(challenge: Uint8Array | undefined, number: number): Promise<void> {
    const { credentials, signal, timeoutMs, write, clock, logger } = this.#options;
    const abort = new AbortController();
    const deadline = clock.setTimeout(
      () => abort.abort(new TimeoutError(`timed out after ${timeoutMs} ms`)),
      timeoutMs,
    );
    try {
      const frame = await credentials.encodeResponse(challenge, anySignal(signal, abort.signal));
      if (number === this.#challenges) write(frame);
    } catch (error) {
      if (number !== this.#challenges) return;
      logger.warn("failed to refresh credentials, retrying", { error });
      this.#timer = clock.setTimeout(() => void this.#respond(challenge, number), RETRY_MS);
    } finally {
      clock.clearTimeout(deadline);
    }
  }
}
