import { codeOf } from "./errors.ts";

/** Returns undefined if the request fails with one of the error codes. */
export function unless<T>(request: Promise<T>, ...codes: readonly string[]): Promise<T | undefined> {
  return request.catch((error: unknown) => {
    if (!codes.includes(codeOf(error) ?? "")) throw error;
    return undefined;
  });
}
