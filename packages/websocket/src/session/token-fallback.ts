import type { PulsarError } from "../errors.ts";
import { isRefusal, type TokenSource } from "./token.ts";

const WAIT_MS = 1000;

/**
 * Reconnects with the previous token while the token function is slow. After a silent drop, the function's own request
 * hangs on one of the browser's dead idle connections.
 */
export class TokenFallback {
  /** Use in place of the user's token source. */
  readonly source: TokenSource | undefined;
  #previous: string | undefined;
  /** Settles with the running call, or with the previous token once that call is slow. */
  #pending: Promise<string> | undefined;

  constructor(source: TokenSource | undefined) {
    this.source = typeof source === "function" ? () => this.#get(source) : source;
  }

  /** Call after each failure. Once the server has refused a token, the next attempt waits for a fresh one. */
  onFailure(error: PulsarError): void {
    if (!isRefusal(error)) return;
    this.#previous = undefined;
    this.#pending = undefined;
  }

  #get(source: () => string | Promise<string>): Promise<string> {
    const previous = this.#previous;
    const call = async (): Promise<string> => {
      this.#previous = await source();
      return this.#previous;
    };
    if (previous === undefined) return call();
    this.#pending ??= new Promise((resolve, reject) => {
      const timer = setTimeout(resolve, WAIT_MS, previous);
      call()
        .finally(() => {
          clearTimeout(timer);
          this.#pending = undefined;
        })
        .then(resolve, reject);
    });
    return this.#pending;
  }
}
