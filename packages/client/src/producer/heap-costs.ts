// The heap that an unsettled send takes, as measured on 64-bit Node. A `SendAccount` counts these.
import { machineBytes, sendHeapBytes } from "@pulsewire/protocol/internal";

export const SEND_COST_BYTES = {
  /** Its promise and callbacks, and a handler of the caller. */
  message: 384,
  /** The frame of an entry, or a message that is not in one yet. With many keys, each message has its own. */
  entry: 640,
  /** Each further party that waits for the result: a signal, a transaction, the interceptors or a scalable producer. */
  watcher: 1024,
  /** The record of a send that waits for its tenant's producer. */
  unconnected: 384,
  /** The diagnostics channels, with a subscriber's span. */
  diagnostics: 3072,
  /** A `sendMany()` call. */
  list: 1024,
  /** The caller's message in a list that waits for its turn. */
  listItem: 192,
} as const;

let heapPerBufferByte: number | undefined;

/** Buffers are outside the heap, so one counts as the same part of the heap as it takes of the machine's memory. */
export function bufferCostBytes(bytes: number): number {
  heapPerBufferByte ??= Math.min(1, sendHeapBytes() / machineBytes());
  return Math.ceil(bytes * heapPerBufferByte);
}
