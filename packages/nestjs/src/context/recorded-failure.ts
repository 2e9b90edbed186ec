/** A global symbol, because the interceptor and context may come from different copies of the package. */
const FAILURE: unique symbol = Symbol.for("pulsewire.nestjs.failure");

/** Stores the original error on the context, since Nest's exception filters hide it. */
export function recordFailure(context: unknown, error: unknown): void {
  if (typeof context === "object" && context !== null)
    Object.defineProperty(context, FAILURE, { value: error, configurable: true });
}

/** Returns the error that the interceptor recorded, if any. */
export function recordedFailure(context: object): unknown {
  return (context as { readonly [FAILURE]?: unknown })[FAILURE];
}
