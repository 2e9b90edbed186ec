/*
 * Captured at load time so that fake timers in a user's tests do not affect the client. They could not advance the
 * broker's clock to match.
 */
export const setTimeout: typeof globalThis.setTimeout = globalThis.setTimeout;
export const clearTimeout: typeof globalThis.clearTimeout = globalThis.clearTimeout;
/**
 * Runs `fn` after pending socket reads. Node runs timers before I/O and immediates after it. Browsers have no
 * `setImmediate`, so a second timer yields to queued events.
 */
export const runAfterIo: (fn: () => void) => unknown =
  (globalThis as { readonly setImmediate?: (fn: () => void) => unknown }).setImmediate ?? ((fn) => setTimeout(fn, 0));
export const monotonicNow: () => number = performance.now.bind(performance);
