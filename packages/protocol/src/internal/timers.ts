/*
 * Captures the real timers at load time. Fake timers in an application's tests must not affect the client, because they
 * cannot advance the broker's clock.
 */
export const setTimeout: typeof globalThis.setTimeout = globalThis.setTimeout;
export const clearTimeout: typeof globalThis.clearTimeout = globalThis.clearTimeout;
export const setImmediate: typeof globalThis.setImmediate = globalThis.setImmediate;
export const clearImmediate: typeof globalThis.clearImmediate = globalThis.clearImmediate;
export const queueMicrotask: typeof globalThis.queueMicrotask = globalThis.queueMicrotask;
export const nextTick: typeof process.nextTick = process.nextTick.bind(process);
/** Milliseconds since the epoch. */
export const now: () => number = Date.now;
/** Monotonic milliseconds. */
export const monotonicNow: () => number = performance.now.bind(performance);
