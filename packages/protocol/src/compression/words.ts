// V8 compiles a DataView access to one unaligned load or store, so the codecs handle four bytes at a time.

/** Above this, a native copy repays the cost of its call. */
const MAX_LOOP_BYTES = 64;

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** Returns the first offset from `at` whose byte differs from the one `distance` earlier, or `limit`. */
export function matchEnd(input: DataView, at: number, distance: number, limit: number): number {
  let end = at;
  for (; end + 4 <= limit; end += 4) {
    const difference = input.getInt32(end, true) ^ input.getInt32(end - distance, true);
    if (difference !== 0) return end + ((31 - Math.clz32(difference & -difference)) >> 3);
  }
  while (end < limit && input.getUint8(end) === input.getUint8(end - distance)) end++;
  return end;
}

/**
 * Like {@link matchEnd}, but may stop early. Doubles are the only fast 64-bit loads, and equal ones have equal bytes,
 * except for 0 and -0.
 */
export function skipEqualDoubles(input: DataView, at: number, distance: number, limit: number): number {
  let end = at;
  for (; end + 8 <= limit; end += 8) {
    const value = input.getFloat64(end, true);
    if (value !== input.getFloat64(end - distance, true) || value === 0) break;
  }
  return end;
}

/** Copies from one buffer to another, and may overwrite up to three more bytes of the target. */
export function copyLiterals(
  source: Uint8Array,
  sourceView: DataView,
  from: number,
  target: Uint8Array,
  targetView: DataView,
  to: number,
  count: number,
): void {
  if (count > MAX_LOOP_BYTES || from + count + 3 > source.length || to + count + 3 > target.length) {
    target.set(source.subarray(from, from + count), to);
  } else {
    for (let i = 0; i < count; i += 4) targetView.setInt32(to + i, sourceView.getInt32(from + i, true), true);
  }
}

/** Repeats earlier output, which may overlap the copy. May overwrite up to three more bytes. */
export function copyMatch(output: Uint8Array, view: DataView, to: number, distance: number, count: number): void {
  const from = to - distance;
  if (count > MAX_LOOP_BYTES) {
    // Each copy doubles the part that the next one can take without overlapping.
    for (let at = to, end = to + count; at < end; at += at - from) {
      output.copyWithin(at, from, Math.min(at, from + end - at));
    }
  } else if (distance >= 4 && to + count + 3 <= output.length) {
    for (let i = 0; i < count; i += 4) view.setInt32(to + i, view.getInt32(from + i, true), true);
  } else for (let i = 0; i < count; i++) output[to + i] = output[from + i] as number;
}
