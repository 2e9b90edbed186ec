// More real timers, apart from the others because a bundler cannot drop them from the browser client.
import type { NodeOnly } from "./timers.ts";

export const setInterval: typeof globalThis.setInterval = globalThis.setInterval;
export const clearInterval: typeof globalThis.clearInterval = globalThis.clearInterval;
/** Undefined in browsers. */
export const nextTick: NodeOnly<"nextTick", NodeOnly<"process">> = globalThis.process?.nextTick?.bind(
  globalThis.process,
);
