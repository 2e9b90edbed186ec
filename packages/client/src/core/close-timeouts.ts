// The default operation timeout would use up the 30 seconds that Kubernetes gives a process to end.
import type { ClientContext } from "./client-context.ts";

/** Returns how long a closing worker waits for its handlers by default. */
export function drainTimeoutMsOf({ isOperationTimeoutDefault, operationTimeoutMs }: ClientContext): number {
  return isOperationTimeoutDefault ? 25_000 : operationTimeoutMs;
}

/**
 * Returns how long to wait for the broker to confirm the close of a producer or consumer.
 *
 * @param confirmsAcks whether the response also shows that the broker has read the last acknowledgements
 */
export function detachTimeoutMsOf(context: ClientContext, confirmsAcks: boolean = false): number {
  if (!context.isOperationTimeoutDefault) return context.operationTimeoutMs;
  return confirmsAcks ? 10_000 : 3000;
}
