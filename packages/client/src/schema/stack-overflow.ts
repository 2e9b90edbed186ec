/**
 * Replaces a stack overflow with an error that names its cause; returns any other error unchanged. Recursive values have
 * no fixed depth limit, because one that is safe on every stack would reject long linked lists that decode fine.
 */
export function explainStackOverflow(error: unknown): unknown {
  const isOverflow = error instanceof RangeError && error.message.includes("call stack");
  return isOverflow ? new RangeError("the value is nested too deeply") : error;
}
