/**
 * Returns the Java client's JavaStringHash: `String.hashCode()` over UTF-16 code units with the sign bit cleared. The
 * Go and C++ clients hash UTF-8 bytes instead, so they differ for some keys.
 */
export function javaStringHash(key: string): number {
  let hash = 0;
  for (let i = 0; i < key.length; i++) hash = (Math.imul(31, hash) + key.charCodeAt(i)) | 0;
  return hash & 0x7fffffff;
}
