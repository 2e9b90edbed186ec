import type { Clock, Timer } from "../util/clock.ts";

export interface CredentialRefreshOptions {
  readonly clock: Clock;
  readonly checkIntervalMs: number;
  /** Whether the client supports credential refresh. */
  readonly isSupported: boolean;
  /** Sends AUTH_CHALLENGE. */
  readonly challenge: () => void;
  /** Called when the connection must be closed. */
  readonly onExpired: (reason: string) => void;
}

/**
 * Challenges the client at the first check after its credential expires, and gives up at the next check. When a proxy's
 * token expires, the broker closes the connection instead of asking for a new token.
 */
export class CredentialRefresh {
  readonly #options: CredentialRefreshOptions;
  #expiresAtMs = 0;
  #isChallenged = false;
  #timer: Timer | undefined;

  constructor(options: CredentialRefreshOptions) {
    this.#options = options;
  }

  /** Starts tracking a credential, replacing the previous one. */
  watch(expiresAtMs: number | undefined): void {
    this.stop();
    this.#isChallenged = false;
    if (expiresAtMs === undefined) return;
    this.#expiresAtMs = expiresAtMs;
    this.#wait();
  }

  stop(): void {
    this.#options.clock.clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  #wait(): void {
    this.#timer = this.#options.clock.setTimeout(this.#check, this.#options.checkIntervalMs);
  }

  readonly #check = (): void => {
    const { clock, isSupported, challenge, onExpired } = this.#options;
    if (clock.now() >= this.#expiresAtMs) {
      if (!isSupported || this.#isChallenged) {
        onExpired(isSupported ? "the client did not refresh its credential" : "the credential has expired");
        return;
      }
      this.#isChallenged = true;
      challenge();
    }
    this.#wait();
  };
}
