import { nodeProcess } from "../host/node.ts";
import { totalHeapBytes } from "./heap-size.ts";

const MIB = 1024 * 1024;

/** Approximate heap bytes of the parts of a decoded value. */
export const HEAP_BYTES = { slot: 16, string: 24, object: 64, mapEntry: 128, buffer: 128, message: 256 } as const;

let heapShare: number | undefined;

/**
 * Returns the heap memory that one decoded value may take: a quarter of the heap, from 128 MiB to 1 GiB. The upper bound
 * keeps arrays and objects below the sizes at which V8 aborts, and applies where the heap size is unknown.
 */
export function maxDecodedBytes(): number {
  if (!nodeProcess) return 1024 * MIB;
  heapShare ??= Math.min(1024 * MIB, Math.max(128 * MIB, Math.floor(totalHeapBytes() / 4)));
  return heapShare;
}

/**
 * Rejects a value by its estimated size before it is built, since running out of heap cannot be caught.
 *
 * @throws RangeError, not ProtocolError: the input may be valid, and a process with more memory could decode it
 */
export function checkDecodedSize(what: string, bytes: number, limit: number = maxDecodedBytes()): void {
  if (bytes > limit) throw new RangeError(`${what} needs more than the ${Math.floor(limit / MIB)} MiB memory limit`);
}
