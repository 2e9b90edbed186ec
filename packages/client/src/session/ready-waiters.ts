import { Deferred, type WaitOptions, waitFor } from "@pulsewire/protocol/internal";
import type { Connection } from "../connection/connection.ts";
import type { PulsarError } from "../errors.ts";

/** Callers waiting for a session to become ready. */
export class ReadyWaiters {
  readonly #waiting: Set<Deferred<Connection>> = new Set();

  /** Resolves with the session's next connection. Rejects on timeout or abort, or when the session ends. */
  wait(options: WaitOptions): Promise<Connection> {
    const waiting = new Deferred<Connection>().ignoreRejection();
    this.#waiting.add(waiting);
    return waitFor(waiting.promise, options).finally(() => this.#waiting.delete(waiting));
  }

  onReady(connection: Connection): void {
    for (const waiting of this.#waiting) waiting.resolve(connection);
  }

  onEnd(error: PulsarError): void {
    for (const waiting of this.#waiting) waiting.reject(error);
    this.#waiting.clear();
  }
}
