/** Maximum UTF-8 bytes per UTF-16 code unit. */
const MAX_BYTES_PER_UNIT = 3;

/** Returns the UTF-8 size, or just the length if that is enough to compare against `limit`, as it usually is. */
export function textSizeBytes(text: string, limit: number): number {
  if (text.length * MAX_BYTES_PER_UNIT <= limit || text.length > limit) return text.length;
  return new TextEncoder().encode(text).length;
}
