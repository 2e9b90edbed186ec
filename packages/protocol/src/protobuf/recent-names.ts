const SLOTS = 64;
const MAX_NAME_BYTES = 64;

const names: string[] = Array.from({ length: SLOTS }, () => "");

/**
 * Decodes the name of a property or producer, and returns the same string as before if the name is a recent one. That
 * saves a native call, and the lookup that V8 needs before a new string can be an object's key.
 */
export function readName(buffer: Buffer, start: number, end: number): string {
  const length = end - start;
  if (length === 0 || length > MAX_NAME_BYTES) return buffer.toString("utf8", start, end);
  const slot = (length * 7 + (buffer[start] as number) * 3 + (buffer[end - 1] as number)) % SLOTS;
  const recent = names[slot] as string;
  let same = 0;
  if (recent.length === length) while (same < length && recent.charCodeAt(same) === buffer[start + same]) same++;
  if (same === length) return recent;
  const name = buffer.toString("utf8", start, end);
  // The characters of a name beyond ASCII could equal the bytes of a different name.
  if (name.length === length) names[slot] = name;
  return name;
}
