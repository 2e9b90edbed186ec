import type { WebSocketSession } from "./web-socket-session.ts";

type Action = (session: WebSocketSession) => void;

/** Ends a session from outside, even while it is still opening. One signal for each cause would add 2 KiB to it. */
export class Interruptions {
  readonly #forceClose: AbortController = new AbortController();
  #session: WebSocketSession | undefined;
  #pending: Action[] | undefined;

  /** Aborted at the first interruption, so that the session closes without waiting for the broker. */
  get forceClose(): AbortSignal {
    return this.#forceClose.signal;
  }

  interrupt(action: Action): void {
    this.#forceClose.abort();
    if (this.#session === undefined) this.#pending = [...(this.#pending ?? []), action];
    else action(this.#session);
  }

  onOpened(session: WebSocketSession): void {
    this.#session = session;
    for (const action of this.#pending ?? []) action(session);
  }
}
