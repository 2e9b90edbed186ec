// Together, these defaults fit the 30 seconds that Kubernetes gives a process to end.
import type { ClientContext } from "./client-context.ts";

/** Returns how long a closing worker waits for its handlers by default. */
export function drainTimeoutMsOf({ isOperationTimeoutDefault, operationTimeoutMs }: ClientContext): number {
  return isOperationTimeoutDefault ? 25_000 : operationTimeoutMs;
}

/** Returns how long to wait for the broker to confirm a close on which no message or acknowledgement depends. */
export function detachTimeoutMsOf({ isOperationTimeoutDefault, operationTimeoutMs }: ClientContext): number {
  return isOperationTimeoutDefault ? 3000 : operationTimeoutMs;
}
