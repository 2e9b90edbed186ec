import { type Clock, waitFor } from "@pulsewire/protocol/internal";

/** Returns false if the promise rejects or the time runs out. */
export function resolvesWithin(promise: Promise<unknown>, timeoutMs: number, clock: Clock): Promise<boolean> {
  return waitFor(promise, { clock, timeoutMs: Math.max(1, Math.ceil(timeoutMs)), onTimeout: Error }).then(
    () => true,
    () => false,
  );
}
