// Tracks the exceptions that the application's own code threw, to tell them from errors in a value. An error's class
// does not show that, because the application may throw a SyntaxError or a RangeError too.
const exceptions: WeakSet<object> = /* @__PURE__ */ new WeakSet();

/** Records and returns what a validator or a `whenMissing` function threw. */
export function ownException(error: unknown): unknown {
  exceptions.add(Object(error));
  return error;
}

/** Whether the application's code threw an error. A stack overflow comes from a deeply nested value instead. */
export function isOwnException(error: unknown): boolean {
  return exceptions.has(Object(error)) && !isStackOverflow(error);
}

export function isStackOverflow(error: unknown): boolean {
  return error instanceof RangeError && error.message.includes("call stack");
}
