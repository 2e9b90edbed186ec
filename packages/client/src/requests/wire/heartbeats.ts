/** Allows for network delays and pauses of the caller's event loop. */
export const GRACE_MS = 2000;

const MAX_SILENCE_MS = 30_000;

/** Returns how long a service continues a reply stream after the caller's last heartbeat. */
export function heartbeatTimeoutMs(requestTimeoutMs: number): number {
  return Math.min(requestTimeoutMs, MAX_SILENCE_MS) + GRACE_MS;
}
