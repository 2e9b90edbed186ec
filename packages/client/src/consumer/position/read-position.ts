import type { MessageId } from "@pulsewire/protocol";
import type { Connection, RequestOptions } from "../../connection/connection.ts";
import { NotSupportedError, type PulsarErrorContext } from "../../errors.ts";
import type { ChunkCollector } from "../receiver-queue/chunk-collector.ts";
import type { ReceiverQueue } from "../receiver-queue/receiver-queue.ts";
import { findStart, type LastMessage } from "./last-message.ts";
import type { ResumePoint } from "./resume-point.ts";
import type { StartPosition } from "./start-position.ts";

export type ReceiverQueueView = Pick<
  ReceiverQueue<unknown>,
  "lastRead" | "isStartReached" | "resumePosition" | "oldestFirstChunk" | "filterFrom"
> & { readonly queue: Pick<ReceiverQueue<unknown>["queue"], "closedWith" | "length"> };

export interface ReadPositionOptions {
  readonly consumerId: number;
  readonly receiverQueue: ReceiverQueueView;
  readonly chunks: Pick<ChunkCollector, "oldestFirstChunk">;
  readonly lastMessage: LastMessage;
  readonly resumePoint: ResumePoint;
  readonly isDurable: boolean;
  readonly isPersistent: boolean;
  readonly errorContext: PulsarErrorContext;
}

const EARLIEST: StartPosition = { kind: "earliest" };

/** Tracks the application's position in a topic, for `hasMessageAvailable` and for resuming after a reconnect. */
export class ReadPosition {
  readonly #options: ReadPositionOptions;

  constructor(options: ReadPositionOptions) {
    this.#options = options;
  }

  /** Rejects with NotSupportedError for a non-persistent topic. */
  async getLastMessageId(): Promise<MessageId> {
    const { isPersistent, lastMessage, errorContext } = this.#options;
    if (isPersistent) return lastMessage.getId();
    throw new NotSupportedError("a non-persistent topic has no last message id", errorContext);
  }

  /** Whether there is an unread message. Queries the broker only if necessary. */
  async hasMessageAvailable(): Promise<boolean> {
    const { receiverQueue, isPersistent, lastMessage, resumePoint } = this.#options;
    const { queue } = receiverQueue;
    if (queue.closedWith !== undefined) throw queue.closedWith;
    if (!isPersistent) return queue.length > 0;
    if (queue.length > 0 || lastMessage.isKnownAfter(receiverQueue.lastRead, resumePoint.start)) return true;
    await lastMessage.refresh();
    return queue.length > 0 || lastMessage.isAfter(receiverQueue.lastRead, resumePoint.start);
  }

  /** Pins "latest" to a position, so that a non-durable subscription misses nothing during a reconnect. */
  async onSubscribed(connection: Connection, request: RequestOptions): Promise<void> {
    const { consumerId, isDurable, isPersistent, resumePoint } = this.#options;
    if (isDurable || !isPersistent || !resumePoint.isRelative) return;
    const start = await findStart(connection, consumerId, request);
    if (start !== undefined) resumePoint.moveTo(start);
  }

  /** Call before dropping prefetched messages. @param isSeeking whether a seek caused the disconnect */
  onDisconnected(isSeeking: boolean): void {
    const { receiverQueue, isDurable, lastMessage } = this.#options;
    lastMessage.forget();
    if (!isDurable) this.#remember(isSeeking);
    // An administrator may reset the subscription to before the target of a completed seek.
    else if (receiverQueue.isStartReached) receiverQueue.filterFrom(EARLIEST);
  }

  /** Called after a seek. */
  moveTo(position: StartPosition): void {
    this.#options.resumePoint.moveTo(position);
    this.#options.lastMessage.forget();
  }

  /** The broker drops a non-durable subscription on disconnect, so record where to resume. */
  #remember(isSeeking: boolean): void {
    const { receiverQueue, chunks, resumePoint } = this.#options;
    const position = receiverQueue.resumePosition;
    if (position === undefined) {
      // A timestamp position resubscribes from the earliest message and needs the filter. A seek keeps the cursor.
      if (!isSeeking) receiverQueue.filterFrom(resumePoint.start);
      return;
    }
    resumePoint.resumeAt(position, [chunks.oldestFirstChunk, receiverQueue.oldestFirstChunk]);
    receiverQueue.filterFrom(position);
  }
}
