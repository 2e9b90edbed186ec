import { type CommandGetLastMessageIdResponse, compareInt64, MessageId, type MessageIdData } from "@pulsewire/protocol";
import type { Connection, RequestOptions } from "../../connection/connection.ts";
import { NotSupportedError, PulsarError } from "../../errors.ts";
import type { PartitionConsumerOptions, PartitionContext } from "../partition-context.ts";
import type { ReceiverQueue } from "../receiving/receiver-queue.ts";
import type { SeenHistory } from "./seen-history.ts";
import { EARLIEST, isPast, type StartPosition, toStartPosition } from "./start-position.ts";
import type { SubscribeState } from "./subscribe-command.ts";
import { fetchTopicEnd } from "./topic-end.ts";
import { toCursor } from "./topic-view.ts";

const FIRST_ENTRY_CHECK_MS = 2;
const LAST_ENTRY_CHECK_MS = 512;

/** The state of a subscription to one partition. */
export interface PartitionCursor {
  readonly topic: string;
  /** The last stored message. Its entry id is -1 if there is none. */
  readonly last: MessageId;
  /** The entry before the first unacknowledged one. Its entry id is -1 at the start of a ledger. */
  readonly markDelete: MessageId;
  readonly queuedMessages: number;
}

/**
 * Tracks the application's position in a topic, for `hasMessageAvailable` and for resuming a non-durable subscription
 * after a reconnect. The broker stores the position of a durable one.
 */
export class ReadPosition<T> {
  readonly #partition: PartitionContext<T>;
  readonly #receiverQueue: ReceiverQueue<T>;
  /** The position used for filtering and for `hasMessageAvailable`. */
  #start: StartPosition;
  /** The position sent in SUBSCRIBE: `#start`, or the earlier first chunk of an unread message. */
  #subscribeFrom: StartPosition | undefined;
  /** Applies until there is a position to resume from. */
  #rollbackSec: number | undefined;
  /** The id that replaced "latest" or a time. */
  #pinned: StartPosition | undefined;
  /** Replaces the read position at the next disconnect. */
  #skipTo: StartPosition | undefined;
  /** The cached end of the topic, which can save a request. */
  #topicEnd: CommandGetLastMessageIdResponse | undefined;

  constructor(partition: PartitionContext<T>, receiverQueue: ReceiverQueue<T>, settings: PartitionConsumerOptions<T>) {
    this.#partition = partition;
    this.#receiverQueue = receiverQueue;
    this.#start = settings.start ?? EARLIEST;
    this.#subscribeFrom = settings.start;
    this.#rollbackSec = settings.startMessageRollbackDurationSec;
  }

  /** Where the current subscription began. */
  get start(): StartPosition {
    return this.#start;
  }

  get subscribeState(): SubscribeState {
    return {
      start: this.#subscribeFrom,
      startMessageRollbackDurationSec: this.#rollbackSec,
      consumerEpoch: this.#receiverQueue.epoch,
    };
  }

  /** Where the unread messages begin. Valid after {@link hasMessageAvailable} has returned true. */
  get unreadFrom(): StartPosition {
    const { lastRead, isStartReached } = this.#receiverQueue;
    if (!isStartReached) return this.#start;
    if (lastRead !== undefined) return toStartPosition(lastRead, false);
    const before = this.#topicEnd?.consumerMarkDeletePosition;
    if (before === undefined || this.#start.kind === "id" || this.#start.kind === "earliest") return this.#start;
    return toStartPosition(new MessageId(before.ledgerId, before.entryId), false);
  }

  /** Where another reader can continue without missing a message. Only valid until the consumer starts closing. */
  get checkpoint(): StartPosition | undefined {
    const position = this.#partition.connection === undefined ? undefined : this.#receiverQueue.resumePosition;
    return position === undefined ? this.#subscribeFrom : this.#withUnreadChunks(position);
  }

  /** The entry id is -1 if the topic is empty. Rejects with NotSupportedError for a non-persistent topic. */
  async getLastMessageId(): Promise<MessageId> {
    const { isPersistent, source, errorContext } = this.#partition;
    if (!isPersistent) throw new NotSupportedError("a non-persistent topic has no last message id", errorContext);
    const { load, gaps } = this.#receiverQueue;
    // A table view may switch to the originals during the request.
    const { readCompacted } = this.#partition.options;
    const last = toLastMessageId(await fetchTopicEnd(this.#partition), source.partitionIndex, source.topic);
    if (load === undefined) return last;
    // A table view must learn of a gap before its refresh() resolves.
    if (last.entry < 0) gaps?.onEmpty();
    await gaps?.checkEnd();
    return readCompacted ? await load.withTombstones(last) : last;
  }

  /** A page's server takes the result as a position. So from then on, even an empty partition has a history to check. */
  async getCursor(): Promise<PartitionCursor> {
    const { source, history } = this.#partition;
    const { topic, partitionIndex } = source;
    const response = await fetchTopicEnd(this.#partition);
    if (history !== undefined && this.#subscribeFrom?.kind === "earliest") this.#recordStart(history.seen, response);
    // Not reported before protocol version 17.
    const fallback = this.#start.kind === "latest" ? response.lastMessageId : { ledgerId: -1, entryId: -1 };
    const { ledgerId, entryId } = response.consumerMarkDeletePosition ?? fallback;
    return {
      topic,
      last: toLastMessageId(response, partitionIndex, topic),
      markDelete: new MessageId(ledgerId, entryId, partitionIndex),
      queuedMessages: this.#receiverQueue.queue.length,
    };
  }

  /**
   * Whether there is an unread message. Queries the broker only if necessary. An unread entry may be unreadable, before
   * the start or half a chunked message, so this waits for it to arrive.
   */
  async hasMessageAvailable(): Promise<boolean> {
    const { queue } = this.#receiverQueue;
    const { isPersistent, totals, options } = this.#partition;
    if (queue.closedWith !== undefined) throw queue.closedWith;
    if (!isPersistent) return queue.length > 0;
    const { msgsReceived } = totals;
    if (this.#receiverQueue.lastRead === undefined) this.#topicEnd = undefined;
    let isFresh = false;
    while (queue.length === 0) {
      const end = this.#topicEnd;
      if (end !== undefined && hasMessageAfter(end, this.#receiverQueue.lastRead, this.#start)) {
        // With key hash ranges, the broker may never send the entry.
        const isFiltered = options.keySharedPolicy !== undefined && !this.#isSkippingByTime;
        if (isFiltered || totals.msgsReceived > msgsReceived) break;
        if (!(await this.#waitForEntry()) && !(await this.#hasLostEnd(end))) break;
      } else if (end !== undefined && isFresh) {
        // Entries that wait to be decoded are not missing.
        if (!this.#receiverQueue.isDecoding) await this.#receiverQueue.gaps?.checkEnd();
        return queue.length > 0;
      } else {
        this.#topicEnd = await fetchTopicEnd(this.#partition);
        isFresh = true;
      }
    }
    return true;
  }

  /** A compaction can remove the last message, if that is a tombstone. Updates the cached end. */
  async #hasLostEnd(end: CommandGetLastMessageIdResponse): Promise<boolean> {
    if (!this.#partition.options.readCompacted) return false;
    this.#topicEnd = await fetchTopicEnd(this.#partition);
    return toLastMessageId(this.#topicEnd, -1, "").isBefore(toLastMessageId(end, -1, ""));
  }

  /** While this is true, only the entries themselves show whether any is late enough. */
  get #isSkippingByTime(): boolean {
    return this.#start.kind === "time" && !this.#receiverQueue.isStartReached;
  }

  /** False if nothing happens for a second, as when the broker filters the rest. */
  async #waitForEntry(): Promise<boolean> {
    const { queue } = this.#receiverQueue;
    const end = this.#topicEnd;
    const before = this.#receiverQueue.lastRead?.toString();
    for (let timeoutMs = FIRST_ENTRY_CHECK_MS; timeoutMs <= LAST_ENTRY_CHECK_MS; timeoutMs *= 2) {
      // A skipped entry does not end this wait.
      await queue.untilQueued({ timeoutMs }).catch(() => {});
      if (queue.closedWith !== undefined) throw queue.closedWith;
      if (queue.length > 0 || this.#topicEnd !== end || this.#receiverQueue.lastRead?.toString() !== before)
        return true;
    }
    return false;
  }

  /** Pins "latest" or a time to a position, so that a non-durable subscription resumes there after a reconnect. */
  async onSubscribed(connection: Connection, request: RequestOptions): Promise<void> {
    const { consumerId, history } = this.#partition;
    if (history === undefined) return;
    history.onSubscribed();
    const { seen } = history;
    // The attempt that pinned the start may have ended without a disconnect, and the broker resends the entry at an id.
    if (this.#pinned === this.#start) this.#receiverQueue.filterFrom(this.#start);
    const start = this.#subscribeFrom;
    const isRelative = start === undefined || start.kind === "latest" || (start.kind === "time" && !start.end);
    if (!isRelative) {
      // If the entry at the start has been deleted, nothing may arrive to recognise the history by.
      if (start.kind === "id" && seen.landmark === undefined) {
        const record = (response: CommandGetLastMessageIdResponse): void => this.#recordStart(seen, response);
        connection
          .request("GET_LAST_MESSAGE_ID", { consumerId }, request)
          .then(record)
          .catch(() => {});
      }
      return;
    }
    const response = await fetchCursor(connection, consumerId, request);
    const before = response?.consumerMarkDeletePosition;
    // A seek may have completed in the meantime.
    if (response === undefined || before === undefined || start !== this.#subscribeFrom) return;
    this.#recordStart(seen, response);
    const end = toLastMessageId(response, -1, "");
    // A broker that has lost the cursor since the seek starts again at the earliest message, which begins a ledger.
    if (start?.kind === "time" && before.entryId < 0 && end.entry >= 0 && isAfterMarkDelete(end, before)) {
      this.#setStart({ ...start, end });
      this.#receiverQueue.filterFrom(this.#start);
    } else {
      this.#setStart(toStartPosition(new MessageId(before.ledgerId, before.entryId), false));
      this.#pinned = this.#start;
      this.#receiverQueue.filterFrom(EARLIEST);
    }
  }

  #recordStart(seen: SeenHistory, response: CommandGetLastMessageIdResponse): void {
    const { clock, options } = this.#partition;
    const cursor = toCursor(response);
    const start = this.#subscribeFrom;
    const isLatest = start === undefined ? options.subscriptionInitialPosition === "Latest" : start.kind === "latest";
    const hasUnread = cursor.last.entry >= 0 && isAfterMarkDelete(cursor.last, response.consumerMarkDeletePosition);
    if (start?.kind === "time") seen.onStart(cursor, start.publishTime);
    else if (isLatest || !hasUnread) seen.onStart(cursor, clock.now() - 1000 * (this.#rollbackSec ?? 0));
    else if (start === undefined) seen.onStart(cursor, 0);
  }

  /** Makes the next subscription begin after an entry. Call just before the disconnect. */
  skipOnDisconnect(after: MessageId | undefined): void {
    this.#skipTo = after && toStartPosition(after, false);
  }

  /** Call before dropping prefetched messages. @param isSeeking whether a seek caused the disconnect */
  onDisconnected(isSeeking: boolean): void {
    this.#topicEnd = undefined;
    if (!this.#partition.isDurable) this.#remember(isSeeking);
    // An administrator may reset the subscription to before the target of a completed seek.
    else if (this.#receiverQueue.isStartReached) this.#receiverQueue.filterFrom(EARLIEST);
  }

  /** Called after a seek, or a change of history. */
  moveTo(position: StartPosition): void {
    this.#setStart(position);
    this.#topicEnd = undefined;
  }

  /** The broker drops a non-durable subscription on disconnect, so record where to resume. */
  #remember(isSeeking: boolean): void {
    const { history, clock } = this.#partition;
    history?.seen.onUnread(
      Math.min(clock.now(), this.#receiverQueue.queue.peek()?.publishTime ?? Number.POSITIVE_INFINITY),
    );
    const position = this.#skipTo ?? this.#receiverQueue.reconnectPosition;
    this.#skipTo = undefined;
    if (position === undefined) {
      // A timestamp position resubscribes from the earliest message and needs the filter. A seek keeps the cursor.
      if (!isSeeking) this.#receiverQueue.filterFrom(this.#start);
      return;
    }
    this.#setStart(position);
    this.#receiverQueue.filterFrom(position);
    this.#subscribeFrom = this.#withUnreadChunks(position);
  }

  /** The first chunks of unread messages may precede a position. */
  #withUnreadChunks(position: StartPosition): StartPosition {
    if (position.kind !== "id") return position;
    const first = this.#receiverQueue.oldestFirstChunk;
    if (first?.isBefore(position.id.firstChunkMessageId ?? position.id) !== true) return position;
    return { kind: "id", id: first, isInclusive: true };
  }

  #setStart(position: StartPosition): void {
    this.#start = position;
    this.#subscribeFrom = position;
    this.#rollbackSec = undefined;
  }
}

/** Returns undefined if the broker cannot tell. Rejects with errors that another attempt to subscribe may avoid. */
async function fetchCursor(
  connection: Connection,
  consumerId: number,
  options: RequestOptions,
): Promise<CommandGetLastMessageIdResponse | undefined> {
  try {
    return await connection.request("GET_LAST_MESSAGE_ID", { consumerId }, options);
  } catch (error) {
    if (PulsarError.isPulsarError(error) && error.retryable) throw error;
    return undefined;
  }
}

function toLastMessageId(response: CommandGetLastMessageIdResponse, partitionIndex: number, topic: string): MessageId {
  const { ledgerId, entryId, batchIndex = -1, batchSize = 0, firstChunkMessageId: first } = response.lastMessageId;
  // Implementations encode absent batch fields differently. Treat negative values as absent.
  const size = batchIndex >= 0 && batchSize <= 0 ? batchIndex + 1 : Math.max(0, batchSize);
  const firstChunk = first === undefined ? undefined : new MessageId(first.ledgerId, first.entryId, partitionIndex);
  return new MessageId(ledgerId, entryId, partitionIndex, Math.max(-1, batchIndex), size, firstChunk, topic);
}

/**
 * Whether the topic has a message that the reader has not read.
 *
 * @param lastRead the last message read, if any
 * @param start the start position or last seek target
 */
function hasMessageAfter(
  response: CommandGetLastMessageIdResponse,
  lastRead: MessageId | undefined,
  start: StartPosition,
): boolean {
  const last = toLastMessageId(response, -1, "");
  if (last.entry < 0) return false;
  // Entries before the start are read too, and dropped.
  if (lastRead !== undefined && !isPast(last, lastRead, false)) return false;
  switch (start.kind) {
    case "earliest":
      return true;
    case "id":
      return isPast(last, start.id, start.isInclusive);
    case "latest":
    case "time":
      // Only the broker knows the start message. Its cursor is just before it.
      return lastRead !== undefined || isAfterMarkDelete(last, response.consumerMarkDeletePosition);
  }
}

function isAfterMarkDelete(last: MessageId, markDelete: MessageIdData | undefined): boolean {
  // Not reported before protocol version 17. A later call will find the next published message.
  if (markDelete === undefined) return false;
  const { ledgerId, entryId } = markDelete;
  return (compareInt64(last.ledger, ledgerId) || compareInt64(last.entry, entryId)) > 0;
}
