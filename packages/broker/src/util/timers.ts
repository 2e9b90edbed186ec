/*
 * Captures the real timers at load time. Fake timers installed later are meant for the code under test, and the broker
 * should behave like a separate process.
 */
export const setTimeout: typeof globalThis.setTimeout = globalThis.setTimeout;
export const clearTimeout: typeof globalThis.clearTimeout = globalThis.clearTimeout;
export const setInterval: typeof globalThis.setInterval = globalThis.setInterval;
export const clearInterval: typeof globalThis.clearInterval = globalThis.clearInterval;
export const setImmediate: typeof globalThis.setImmediate = globalThis.setImmediate;
export const queueMicrotask: typeof globalThis.queueMicrotask = globalThis.queueMicrotask;
export const nextTick: typeof process.nextTick = process.nextTick.bind(process);
/** Epoch milliseconds. */
export const now: () => number = Date.now;
/** Monotonic milliseconds from an arbitrary origin. */
export const monotonicNow: () => number = performance.now.bind(performance);
