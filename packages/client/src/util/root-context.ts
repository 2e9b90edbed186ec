import { AsyncResource } from "node:async_hooks";

/** The async context from before the application ran. */
const root: AsyncResource = new AsyncResource("PulsewireRoot");

/**
 * Returns a scope that inherits the caller's AsyncLocalStorage values and keeps `enterWith` to itself. Before Node 24,
 * `enterWith` changes the resource that it runs in, so each call needs its own.
 */
export const newScope = (): AsyncResource => new AsyncResource("PulsewireScope");

/** Returns a scope without any AsyncLocalStorage values. */
export const newRootScope = (): AsyncResource => root.runInAsyncScope(newScope);

/** Runs `action` without the caller's AsyncLocalStorage values, so that nothing it creates inherits them. */
export function inRootContext<T>(action: () => T): T {
  return newRootScope().runInAsyncScope(action);
}
