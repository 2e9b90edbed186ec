/** A global symbol, because the client may come from another copy of the package. */
export const CLOSE_WORKERS: unique symbol = Symbol.for("pulsewire.client.closeWorkers");

/** Closes a client's workers, and leaves the client open. Resolves once their handlers have ended. */
export async function closeWorkers(client: object, timeoutMs?: number): Promise<void> {
  await (client as { [CLOSE_WORKERS]?(timeoutMs?: number): Promise<unknown> })[CLOSE_WORKERS]?.(timeoutMs);
}
