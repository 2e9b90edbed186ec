// Hands out callbacks of the event loop in call order. Node runs the microtasks between two immediates, but an immediate
// that is set during another waits for the next turn. So spare ones are set ahead, for callers that ask one at a time.
import { scheduler } from "node:timers/promises";
import { RingQueue } from "@pulsewire/client/internal";

/** Limits how many callbacks such a caller gets before I/O and timers run. */
const MAX_SPARES = 31;
/** How far into a turn spares are used, so that slow listeners do not delay I/O and timers further. */
const SPARE_TIME_MS = 10;

const waiting = new RingQueue<() => void>();
/** The immediates that have yet to run. There is at least one for each waiting caller. */
let scheduled = 0;
let currentTurn = 0;
let sparesEndMs = 0;

/** Resolves in a callback of its own, after the microtasks of the previous one. */
export function ownCallback(): Promise<void> {
  return new Promise((resolve) => {
    waiting.push(resolve);
    // Spares double with each turn of a backlog, so a single message wastes only one.
    for (let added = 0; added < 2 && scheduled < waiting.length + MAX_SPARES; added++) void schedule();
  });
}

async function schedule(): Promise<void> {
  const turn = currentTurn + 1;
  scheduled += 1;
  // Fake timers replace `setImmediate`, and may be enabled before this file loads. They leave the scheduler alone.
  await scheduler.yield();
  scheduled -= 1;
  const nowMs = performance.now();
  if (turn > currentTurn) {
    currentTurn = turn;
    sparesEndMs = nowMs + SPARE_TIME_MS;
  }
  if (scheduled < waiting.length || nowMs < sparesEndMs) waiting.shift()?.();
}
