import { afterTurn, type Clock, onAbort } from "@pulsewire/protocol/internal";

/** Lets the event loop run. */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => afterTurn(resolve));
}

/** Keeps the process alive while sleeping. Rejects with the signal's reason when aborted. */
export function sleep(ms: number, clock: Clock, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) {
      reject(signal.reason as Error);
      return;
    }
    const stopListening = onAbort(signal, () => {
      clock.clearTimeout(timer);
      reject(signal?.reason as Error);
    });
    const timer = clock.setTimeout(
      () => {
        stopListening();
        resolve();
      },
      ms,
      true,
    );
  });
}
