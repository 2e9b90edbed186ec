import type { Connection } from "../../connection/connection.ts";
import { PulsarError } from "../../errors.ts";
import { RingQueue } from "../../util/ring-queue.ts";
import type { PartitionContext } from "../partition-context.ts";
import { readFirstEntry, withSideSubscription } from "../subscription/side-subscription.ts";
import type { MessageFrame } from "./entry-decoder.ts";
import { MIN_EVICTED_BYTES, permitsOfRawEntry } from "./permits.ts";

const NO_BYTES = { buffer: new Uint8Array(0), start: 0, end: 0 };

export interface ParkedFrame extends MessageFrame {
  /** Set while the frame has no bytes: the permits that it used. */
  readonly evictedPermits?: number | undefined;
}

/**
 * Frames that wait for a codec, a key, decompression or room in the receiver queue, and those behind them.
 *
 * Permits cannot be taken back when sizes jump. So a worker keeps only the id of a frame beyond its byte limit, and
 * reads the entry again later. That applies to entries of 4 KiB or more, and takes two round trips for each. A
 * redelivery would count as an attempt, and let later messages overtake it.
 */
export class ParkedFrames extends RingQueue<ParkedFrame> {
  bytes = 0;
  readonly #partition: PartitionContext<unknown>;
  #canReload: boolean;
  #hasLastReloadFailed = false;

  constructor(partition: PartitionContext<unknown>) {
    super();
    this.#partition = partition;
    this.#canReload = partition.taker !== undefined && partition.isPersistent && !partition.options.readCompacted;
  }

  override push(frame: ParkedFrame): void {
    this.bytes += frame.end - frame.start;
    super.push(frame);
  }

  override shift(): ParkedFrame | undefined {
    const frame = super.shift();
    if (frame !== undefined) this.bytes -= frame.end - frame.start;
    return frame;
  }

  get canReload(): boolean {
    return this.#canReload;
  }

  canEvict({ start, end }: MessageFrame): boolean {
    return this.#canReload && end - start >= MIN_EVICTED_BYTES;
  }

  /** Restores an evicted frame, which must be the first. If that fails, it has the broker redeliver everything. */
  async reload(frame: ParkedFrame): Promise<void> {
    const { connection, signal } = this.#partition;
    let read: MessageFrame | undefined;
    let isRefused = false;
    try {
      read = await (connection && this.#read(connection, frame));
    } catch (error) {
      isRefused = PulsarError.isPulsarError(error) && !error.retryable;
    }
    if (this.peek() !== frame || signal.aborted) return;
    if (read === undefined) {
      // Each failure interrupts the running handlers. An unload or an expired entry causes only one.
      if (isRefused || this.#hasLastReloadFailed) this.#canReload = false;
      this.#hasLastReloadFailed = true;
      this.#partition.resubscribe("resubscribing to receive an entry again");
      return;
    }
    this.#hasLastReloadFailed = false;
    this.bytes += read.end - read.start;
    Object.assign(frame, read, { evictedPermits: undefined });
  }

  async #read(connection: Connection, { message }: ParkedFrame): Promise<MessageFrame | undefined> {
    const partition = this.#partition;
    const limits = { signal: partition.signal, timeoutMs: partition.context.operationTimeoutMs };
    const read = await withSideSubscription(partition, connection, message.messageId, (consumerId) =>
      // If the broker closes it, the consumer is disconnected too, which drops the frame.
      readFirstEntry(partition, connection, consumerId, { ...limits, onClosedByBroker: () => {} }),
    );
    const { ledgerId, entryId } = read?.message.messageId ?? {};
    const isSame = ledgerId === message.messageId.ledgerId && entryId === message.messageId.entryId;
    return read !== undefined && isSame ? { ...read, message } : undefined;
  }
}

/** Returns the frame without its bytes. */
export function evicted(frame: MessageFrame): ParkedFrame {
  return { ...frame, ...NO_BYTES, evictedPermits: permitsOfFrame(frame) };
}

export function permitsOfFrame({ message, buffer, start, end, evictedPermits }: ParkedFrame): number {
  return evictedPermits ?? permitsOfRawEntry(message, buffer, start, end);
}
