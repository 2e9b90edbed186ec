import { TurnQueue } from "./turn-queue.ts";

/** What all callers with a backlog may send in one turn of the event loop. */
const TURN_BYTES = 128 * 1024;
/** Added for the time since the last turn. */
const BYTES_PER_WAITED_MS = 16 * 1024;

const turns = new TurnQueue((waitedMs) => TURN_BYTES + waitedMs * BYTES_PER_WAITED_MS);

/**
 * Resolves once a server's caller may send more. With `setImmediate`, each turn of the event loop would include every
 * caller that is catching up, and the others' messages would wait for all of them.
 *
 * @param bytes what the caller sent in its last turn
 */
export function waitForSendTurn(bytes: number): Promise<void> {
  if (turns.spend(bytes)) return Promise.resolve();
  return new Promise((resume) =>
    turns.add({
      takeTurn: () => {
        resume();
        return bytes;
      },
    }),
  );
}
