/*
 * Captures the real timers at load time. Fake timers in an application's tests are meant for the code under test. They
 * must not affect the clients, because they cannot advance a broker's clock, or the embedded broker, which should behave
 * like a separate process.
 */

/** Looks up a type that exists only in Node, so that these declarations also compile without @types/node. */
type NodeOnly<K extends string, Host = typeof globalThis> = Host extends Record<K, infer T> ? T : undefined;

/** The maximum timer delay, about 25 days. A longer delay overflows and fires immediately. */
export const MAX_TIMER_MS = 2_147_483_647;

export const setTimeout: typeof globalThis.setTimeout = globalThis.setTimeout;
export const clearTimeout: typeof globalThis.clearTimeout = globalThis.clearTimeout;
// The pure calls let a bundler drop what the browser client does not use.
export const setInterval: typeof globalThis.setInterval = /* @__PURE__ */ (() => globalThis.setInterval)();
export const clearInterval: typeof globalThis.clearInterval = /* @__PURE__ */ (() => globalThis.clearInterval)();
export const queueMicrotask: typeof globalThis.queueMicrotask = globalThis.queueMicrotask;
/** Milliseconds since the epoch. */
export const now: () => number = Date.now;
/** Monotonic milliseconds. */
export const monotonicNow: () => number = performance.now.bind(performance);

// These three are undefined in browsers, unless the page loads a polyfill. So they do not identify the platform.
export const setImmediate: NodeOnly<"setImmediate"> = globalThis.setImmediate;
export const clearImmediate: NodeOnly<"clearImmediate"> = globalThis.clearImmediate;
export const nextTick: NodeOnly<"nextTick", NodeOnly<"process">> = /* @__PURE__ */ (() =>
  globalThis.process?.nextTick?.bind(globalThis.process))();

/** Calls back after this turn of the event loop. Jest's jsdom environment has no `setImmediate`. */
export function afterTurn(callback: () => void): void {
  if (setImmediate === undefined) setTimeout(callback, 0);
  else setImmediate(callback);
}
