import { BatchWriter } from "@pulsewire/protocol";
import { batchMemory } from "./batch-memory.ts";
import type { OutgoingMessage } from "./outgoing-message.ts";

/** Estimated per-message overhead. Used only to size the initial buffer. */
const ESTIMATED_OVERHEAD_BYTES = 16;
/** Node copies a smaller payload into its shared pool, without an allocation. */
const POOLED_BELOW_BYTES = 4096;

/**
 * Holds copies of a batch's messages. With many keys, most batches stay at one message, which is sent as a plain one. So a
 * small first message is only written to a buffer when the {@link writer} is needed.
 */
export class BatchContainer {
  /** Valid until a second message is added. */
  readonly firstPayload: Uint8Array;
  readonly #first: OutgoingMessage;
  readonly #capacityBytes: number;
  #writer: BatchWriter | undefined;

  /** @param capacityBytes the batch's expected size */
  constructor(first: OutgoingMessage, capacityBytes: number) {
    const { payload } = first;
    this.#first = first;
    this.#capacityBytes = Math.max(capacityBytes, payload.length + ESTIMATED_OVERHEAD_BYTES);
    this.firstPayload =
      payload.length < POOLED_BELOW_BYTES
        ? Buffer.from(payload)
        : this.#open(payload).bytes().subarray(-payload.length);
  }

  get writer(): BatchWriter {
    return this.#writer ?? this.#open(this.firstPayload);
  }

  /** The writer's buffer, if there is one yet. */
  get memory(): Buffer | undefined {
    return this.#writer?.memory;
  }

  /** Leaves out the metadata of a message that is not written yet. */
  get approximateBytes(): number {
    return this.#writer?.sizeBytes ?? this.firstPayload.length;
  }

  #open(payload: Uint8Array): BatchWriter {
    this.#writer = new BatchWriter(batchMemory.take(this.#capacityBytes));
    this.#writer.add(this.#first, payload);
    return this.#writer;
  }
}
