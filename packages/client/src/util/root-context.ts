import { AsyncResource } from "node:async_hooks";

class Scope extends AsyncResource {
  /** Jest's `--detectOpenHandles` reports a live resource unless its `hasRef()` returns false. */
  hasRef(): boolean {
    return false;
  }
}

/** The async context from before the application ran. */
const root: AsyncResource = new Scope("PulsewireRoot");

/**
 * Returns a scope that inherits the caller's AsyncLocalStorage values and keeps `enterWith` to itself. Before Node 24,
 * `enterWith` changes the resource that it runs in, so each call needs its own.
 */
export const newScope = (): AsyncResource => new Scope("PulsewireScope");

/** Returns a scope without any AsyncLocalStorage values. */
export const newRootScope = (): AsyncResource => root.runInAsyncScope(newScope);

/** Runs `action` without the caller's AsyncLocalStorage values, so that nothing it creates inherits them. */
export function inRootContext<T>(action: () => T): T {
  return newRootScope().runInAsyncScope(action);
}
