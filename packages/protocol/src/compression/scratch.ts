/** Maximum size of the reusable buffer. */
const KEPT_LIMIT = 1024 * 1024;

let kept: Uint8Array = new Uint8Array(0);

/**
 * Returns an uninitialised buffer of at least `size` bytes. It is valid until the next call, so copy the result out.
 */
export function scratchOf(size: number): Uint8Array {
  if (size > KEPT_LIMIT) return Buffer.allocUnsafeSlow(size);
  if (kept.length < size) kept = Buffer.allocUnsafeSlow(Math.min(KEPT_LIMIT, Math.max(65536, size * 2)));
  return kept;
}

export function copyOut(scratch: Uint8Array, size: number): Uint8Array {
  const output = Buffer.allocUnsafe(size);
  output.set(scratch.subarray(0, size));
  return output;
}
