import type { ErrorClass } from "./handling-options.ts";

/** Whether the error is an instance of one of the classes. */
export function isInstanceOfAny(error: unknown, classes: readonly ErrorClass[]): boolean {
  return classes.some((type) => {
    try {
      return error instanceof type;
    } catch {
      // `instanceof` throws for a value that is not a class, and a class's `Symbol.hasInstance` may throw too.
      return false;
    }
  });
}

/** Describes each entry that is not a class. Each text continues a sentence that starts with the handler's name. */
export function unmatchableClassesOf(nonRetriable: readonly ErrorClass[]): string[] {
  return nonRetriable.flatMap((type, index) => {
    if (isConstructor(type) || Object.hasOwn(type, Symbol.hasInstance)) return [];
    return [`ignores nonRetriable[${index}], because it is not a class: list a class, or throw a DeadLetterError`];
  });
}

/** Calls none of the application's code. A bound class counts, although it has no `prototype`. */
function isConstructor(type: ErrorClass): boolean {
  try {
    Reflect.construct(Object, [], type);
    return true;
  } catch {
    return false;
  }
}
