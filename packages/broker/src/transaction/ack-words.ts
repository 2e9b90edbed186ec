import { toBigInt } from "@pulsewire/protocol";

/** An `ack_set` as unsigned 64-bit words, without trailing zero words or bits beyond the batch size. */
export type AckWords = readonly bigint[];

const ALL_ONES = (1n << 64n) - 1n;

/** @param batchSize 0 if unknown */
export function toAckWords(words: readonly (number | bigint)[], batchSize: number): AckWords {
  const masked = words.map((word, i) => BigInt.asUintN(64, toBigInt(word)) & maskOf(i, batchSize));
  return trimmed(masked);
}

/** Returns the indexes that are unacknowledged in both sets. */
export function andAckWords(a: AckWords, b: AckWords): AckWords {
  return trimmed(a.slice(0, b.length).map((word, i) => word & (b[i] ?? 0n)));
}

/** Whether any index is acknowledged in both sets. Always false if the batch size is unknown. */
export function ackWordsOverlap(a: AckWords, b: AckWords, batchSize: number): boolean {
  const stated = Math.max(a.length, b.length);
  // Indexes beyond the last word are acknowledged in both sets.
  if (batchSize > stated * 64) return true;
  if (batchSize <= 0) return false;
  for (let i = 0; i < stated; i++) {
    if ((~((a[i] ?? 0n) | (b[i] ?? 0n)) & maskOf(i, batchSize)) !== 0n) return true;
  }
  return false;
}

/** Returns -1 if all indexes are acknowledged. */
export function firstUnacknowledged(words: AckWords): number {
  const at = words.findIndex((word) => word !== 0n);
  if (at < 0) return -1;
  const word = words[at] ?? 0n;
  return at * 64 + (word & -word).toString(2).length - 1;
}

function maskOf(index: number, batchSize: number): bigint {
  if (batchSize <= 0 || batchSize >= (index + 1) * 64) return ALL_ONES;
  return batchSize <= index * 64 ? 0n : (1n << BigInt(batchSize - index * 64)) - 1n;
}

function trimmed(words: bigint[]): AckWords {
  while (words.length > 0 && words[words.length - 1] === 0n) words.pop();
  return words;
}
