import { ProtocolError } from "../errors.ts";
import { type Int64, int64FromParts, int64High, int64Low } from "../int64/int64.ts";

/** Larger batches are rejected before allocating. */
const MAX_BATCH_SIZE = 1 << 24;

/**
 * A mutable bit set of the unacknowledged messages in a batch. Bit i is 1 until message i is acknowledged, as in the
 * `ack_set` field of ACK, SEEK and MESSAGE. Consumers and subscriptions keep one per entry. Uses 32-bit words
 * internally and 64-bit words only on the wire.
 */
export class AckSet {
  /** Number of messages in the batch. */
  readonly size: number;
  readonly #bits: Int32Array;
  #remaining: number;

  private constructor(size: number, bits: Int32Array, remaining: number) {
    this.size = size;
    this.#bits = bits;
    this.#remaining = remaining;
  }

  /**
   * Creates a set with every message unacknowledged.
   *
   * @param size the batch size, from 0 to 16,777,216
   * @throws ProtocolError `INVALID_ARGUMENT`
   */
  static ofSize(size: number): AckSet {
    const bits = new Int32Array(wordsFor(size)).fill(-1);
    clearAbove(bits, size);
    return new AckSet(size, bits, size);
  }

  /**
   * Creates a set from `ack_set` words. Missing words count as acknowledged; bits beyond the batch are ignored.
   *
   * @param size the batch size; defaults to the number of bits in `words`
   * @throws ProtocolError `INVALID_ARGUMENT`
   */
  static fromWords(words: readonly Int64[], size: number = words.length * 64): AckSet {
    const bits = bitsOf(words, wordsFor(size));
    clearAbove(bits, size);
    return new AckSet(size, bits, countOnes(bits));
  }

  /** Number of unacknowledged messages. */
  get remaining(): number {
    return this.#remaining;
  }

  /** True when every message of the batch is acknowledged. */
  get isEmpty(): boolean {
    return this.#remaining === 0;
  }

  /** Returns whether the message at `index` is unacknowledged. False if `index` is out of range. */
  isUnacknowledged(index: number): boolean {
    return index >= 0 && index < this.size && (((this.#bits[index >>> 5] as number) >>> (index & 31)) & 1) === 1;
  }

  /** Returns whether any message is unacknowledged in both this set and `words`. */
  overlaps(words: readonly Int64[]): boolean {
    return this.#bits.some((bits, i) => {
      const word = words[i >>> 1] ?? 0;
      return (bits & ((i & 1) === 0 ? int64Low(word) : int64High(word))) !== 0;
    });
  }

  /** Acknowledges one message. Returns true if it was newly acknowledged. */
  ack(index: number): boolean {
    if (!this.isUnacknowledged(index)) return false;
    this.#bits[index >>> 5] = (this.#bits[index >>> 5] as number) & ~(1 << (index & 31));
    this.#remaining--;
    return true;
  }

  /** Acknowledges all messages up to and including `index`. Returns the number newly acknowledged. */
  ackCumulative(index: number): number {
    const before = this.#remaining;
    const stop = Math.min(index + 1, this.size);
    if (stop <= 0) return 0;
    this.#bits.fill(0, 0, stop >>> 5);
    if ((stop & 31) !== 0) this.#bits[stop >>> 5] = (this.#bits[stop >>> 5] as number) & (-1 << (stop & 31));
    this.#remaining = countOnes(this.#bits);
    return before - this.#remaining;
  }

  /** Applies the `ack_set` of an ACK command. Returns the number of newly acknowledged messages. */
  ackWords(words: readonly Int64[]): number {
    const before = this.#remaining;
    const bits = this.#bits;
    // Avoid copying the words: clients acknowledge batched messages one at a time.
    for (let i = 0; i < bits.length; i++) {
      const word = words[i >>> 1] ?? 0;
      bits[i] = (bits[i] as number) & ((i & 1) === 0 ? int64Low(word) : int64High(word));
    }
    this.#remaining = countOnes(bits);
    return before - this.#remaining;
  }

  /** Returns the `ack_set` words without trailing zeros. Empty if every message is acknowledged. */
  toWords(): Int64[] {
    const words: Int64[] = [];
    let last = this.#bits.length - 1;
    while (last >= 0 && this.#bits[last] === 0) last--;
    for (let i = 0; i <= last; i += 2) words.push(int64FromParts(this.#bits[i] as number, this.#bits[i + 1] ?? 0));
    return words;
  }

  /** Returns an independent copy. */
  clone(): AckSet {
    return new AckSet(this.size, this.#bits.slice(), this.#remaining);
  }
}

function wordsFor(size: number): number {
  if (!Number.isInteger(size) || size < 0 || size > MAX_BATCH_SIZE) {
    throw new ProtocolError(
      "INVALID_ARGUMENT",
      `batch size must be an integer from 0 to ${MAX_BATCH_SIZE}, got ${size}`,
    );
  }
  return (size + 31) >>> 5;
}

function bitsOf(words: readonly Int64[], length: number): Int32Array {
  const bits = new Int32Array(length);
  for (let i = 0; i < length; i += 2) {
    const word = words[i >>> 1] ?? 0;
    bits[i] = int64Low(word);
    if (i + 1 < length) bits[i + 1] = int64High(word);
  }
  return bits;
}

function clearAbove(bits: Int32Array, size: number): void {
  const last = bits.length - 1;
  if ((size & 31) !== 0) bits[last] = (bits[last] as number) & ~(-1 << (size & 31));
}

function countOnes(bits: Int32Array): number {
  let count = 0;
  for (let i = 0; i < bits.length; i++) {
    let word = bits[i] as number;
    word -= (word >>> 1) & 0x55555555;
    word = (word & 0x33333333) + ((word >>> 2) & 0x33333333);
    count += Math.imul((word + (word >>> 4)) & 0x0f0f0f0f, 0x01010101) >>> 24;
  }
  return count;
}
