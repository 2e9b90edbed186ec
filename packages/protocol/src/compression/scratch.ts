/** Maximum size of the reusable buffer. */
const MAX_POOLED_BYTES = 1024 * 1024;

let pooled: Uint8Array = new Uint8Array(0);

/**
 * Returns an uninitialised buffer of at least `size` bytes. It is valid until the next call, so copy the result out.
 */
export function getScratch(size: number): Uint8Array {
  if (size > MAX_POOLED_BYTES) return Buffer.allocUnsafeSlow(size);
  if (pooled.length < size) pooled = Buffer.allocUnsafeSlow(Math.min(MAX_POOLED_BYTES, Math.max(65536, size * 2)));
  return pooled;
}

export function copyOut(scratch: Uint8Array, start: number, end: number): Uint8Array {
  const output = Buffer.allocUnsafe(end - start);
  output.set(scratch.subarray(start, end));
  return output;
}
