import { ProtocolError } from "../src/errors.ts";

/** Returns the ProtocolError thrown by `run`. Any other outcome fails the test. */
export function catchProtocolError(run: () => unknown): ProtocolError {
  try {
    run();
  } catch (error) {
    if (ProtocolError.isProtocolError(error)) return error;
    throw error;
  }
  throw new Error("expected a ProtocolError, but nothing was thrown");
}

/** Returns false if `run` throws a ProtocolError. Rethrows other errors. */
export function accepts(run: () => unknown): boolean {
  try {
    run();
    return true;
  } catch (error) {
    if (ProtocolError.isProtocolError(error)) return false;
    throw error;
  }
}
