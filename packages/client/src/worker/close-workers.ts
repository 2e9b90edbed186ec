/** A global symbol, because the client may come from another copy of the package. */
export const CLOSE_WORKERS: unique symbol = Symbol.for("pulsewire.client.closeWorkers");

/** An HTTP server that is shutting down. Its requests may be waiting for a worker of the same process. */
export interface ClosingServer {
  /** Returns one object for each request that awaits its answer. It is the same object in each call. */
  unanswered(): Iterable<object>;
  /** Resolves once no more requests need to be answered. */
  readonly ended: Promise<unknown>;
  /** Called when a worker handles messages for the sake of the requests. `work` resolves once its calls have ended. */
  onWork?(work: Promise<unknown>): void;
}

export type CloseWorkers = (timeoutMs: number, server?: ClosingServer) => Promise<unknown> | undefined;

/**
 * Closes a client's workers, and leaves the client open. Resolves once their handlers have ended, and returns undefined
 * if there are no workers.
 */
export function closeWorkers(client: object, timeoutMs: number, server: ClosingServer): Promise<unknown> | undefined {
  return (client as { [CLOSE_WORKERS]?: CloseWorkers })[CLOSE_WORKERS]?.(timeoutMs, server);
}
