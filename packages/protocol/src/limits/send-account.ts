// Bounds the heap that unsettled sends take, in the binary and the WebSocket client.
import { nodeProcess } from "../host/node.ts";
import { queueMicrotask } from "../internal/timers.ts";
import { machineBytes, oldHeapBytes } from "./heap-size.ts";

const MIB = 1024 * 1024;
/** Assumed in a page, and in a runtime that does not report its heap. */
const UNKNOWN_HEAP_BYTES = 512 * MIB;
/** Set aside for the application's code, which takes much of a small heap. */
const APPLICATION_BYTES = 80 * MIB;
/** An account may hold this many times what is still free, so a stuck producer leaves room for the others. */
const SHARE_OF_FREE = 15;

/** All clients share it, as they share the heap. The first account sets the limit. */
export const sendHeap: { limitBytes: number; usedBytes: number } = { limitBytes: 0, usedBytes: 0 };

/** The message of the error for a send that has no room. */
export const SEND_HEAP_IS_FULL: string = `too many pending sends for the heap; await earlier sends${nodeProcess ? ", or raise --max-old-space-size" : ""}`;

/** The estimated heap that one producer's unsettled sends take. */
export class SendAccount {
  /** Set from a refusal until its caller can see it. A smaller message could otherwise be stored behind the gap. */
  isRefusing = false;
  #bytes = 0;

  constructor() {
    sendHeap.limitBytes ||= sendLimitOf(nodeProcess ? sendHeapBytes() : UNKNOWN_HEAP_BYTES);
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** An empty account admits any send, so a caller that awaits each one is never refused. */
  admits(bytes: number, shareOfFree: number = SHARE_OF_FREE): boolean {
    if (this.#bytes === 0) return true;
    if (!this.isRefusing && this.#bytes + bytes > shareOfFree * (sendHeap.limitBytes - sendHeap.usedBytes - bytes)) {
      this.isRefusing = true;
      queueMicrotask(() => {
        this.isRefusing = false;
      });
    }
    return !this.isRefusing;
  }

  /** Counts bytes, or releases them if negative. */
  add(bytes: number): void {
    this.#bytes += bytes;
    sendHeap.usedBytes += bytes;
  }
}

/** Returns the size of the heap. Bun's has no limit, and Bun reports a multiple of the memory used so far. */
export function sendHeapBytes(): number {
  return nodeProcess?.versions?.bun ? machineBytes() / 2 : (oldHeapBytes() ?? UNKNOWN_HEAP_BYTES);
}

/** Returns the limit for all accounts together. */
export function sendLimitOf(heapBytes: number): number {
  return Math.max(heapBytes / 2, heapBytes - APPLICATION_BYTES) / 2;
}
