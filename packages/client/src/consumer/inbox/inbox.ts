import { type CommandMessage, MessageId, type MessageIdData } from "@pulsewire/protocol";
import { messageReceived } from "../../diagnostics/channels.ts";
import type { ConsumerTotals } from "../../statistics/consumer-statistics.ts";
import type { Clock } from "../../util/clock.ts";
import { RingQueue } from "../../util/ring-queue.ts";
import type { AckTracker } from "../acknowledgement/ack-tracker.ts";
import { type DeadLetters, positionsOf } from "../dead-letter/dead-letters.ts";
import type { EntryMap } from "../entry-map.ts";
import { StartFilter, type StartPosition } from "../position/start-position.ts";
import { RewindCheck } from "../redelivery/rewind-check.ts";
import type { UnackedMessages } from "../redelivery/unacked-messages.ts";
import { EntryDecoder, type EntryDecoderOptions, type MessageFrame } from "./entry-decoder.ts";
import { Permits } from "./permits.ts";
import type { QueueSize } from "./queue-size.ts";
import { ReceiveQueue } from "./receive-queue.ts";
import { ReceivedMessage } from "./received-message.ts";
import { permitsOfBytes, type UnreadableEntry } from "./unreadable-entry.ts";

/** What an inbox works with. */
export interface InboxOptions<T> extends Omit<EntryDecoderOptions<T>, "sink"> {
  readonly acks: AckTracker;
  readonly clock: Clock;
  readonly queueSize: QueueSize;
  /** Whether the topic keeps its messages: otherwise all have the same id, and none is left out for it. */
  readonly isPersistent: boolean;
  /** Whether a message is acknowledged, with those before it, at the moment it is handed out: as for a reader. */
  readonly acknowledgesTaken: boolean;
  /** Grants permits to the broker; only called with more than 0. */
  readonly flow: (permits: number) => void;
  readonly redeliverAll: () => void;
  readonly onUnreadable: (entry: UnreadableEntry) => void;
  /** Where messages are noted that are handed out, for the ack timeout. */
  readonly unacked: UnackedMessages | undefined;
  /** Present with a dead letter policy. */
  readonly deadLetters: Pick<DeadLetters<T>, "withholds" | "onTaken"> | undefined;
  /** Called when a message waits that nobody receives here. */
  readonly onQueued: (() => void) | undefined;
  /** Told of each message that is taken while somebody subscribes to diagnostics. */
  readonly onObserved: (message: ReceivedMessage<T>) => void;
  /** Counts what is taken. */
  readonly totals: Pick<ConsumerTotals, "msgsReceived" | "bytesReceived">;
}

/** Permits count messages, so a few small frames could expand to gigabytes. Past this, frames wait until the queue is empty. */
const MAX_DECOMPRESSED_AHEAD_BYTES = 64 * 1024 * 1024;

/**
 * Everything between the connection and the application: frames of the present attachment are decoded in their order, the
 * messages queued, and each permit given back when its message is taken or dropped. It also knows how far the
 * application has come.
 */
export class Inbox<T> {
  readonly queue: ReceiveQueue<ReceivedMessage<T>>;
  readonly #options: InboxOptions<T>;
  readonly #decoder: EntryDecoder<T>;
  readonly #permits: Permits;
  readonly #rewind: RewindCheck;
  /** Frames that wait for a codec, a key or room in the queue, and those behind them. */
  readonly #parked: RingQueue<MessageFrame> = new RingQueue();
  /** Raised by each attachment and each drop of the parked frames: what was started before is stale. */
  #generation = 0;
  #isAttached = false;
  #filter: StartFilter;
  #epoch = 0;
  /** Bytes decompressed since the queue was last empty. */
  #decompressedBytes = 0;
  #waitsForRoom = false;
  #lastTaken: ReceivedMessage<T> | undefined;
  /** The last entry that was decoded: each of its messages was queued or dropped. */
  #lastDecoded: MessageIdData | undefined;

  constructor(options: InboxOptions<T>, start: StartPosition) {
    this.#options = options;
    this.#filter = createFilter(start, options);
    const { acks, unacked, deadLetters, totals, queueSize } = options;
    this.#permits = new Permits(queueSize.messages);
    const hasPermits = (): boolean => this.#permits.inUse > this.queue.length && this.#parked.length === 0;
    this.#rewind = new RewindCheck(options.clock, hasPermits, options.redeliverAll);
    this.queue = new ReceiveQueue(
      options.clock,
      (message) => {
        this.#lastTaken = message;
        totals.msgsReceived += 1;
        totals.bytesReceived += message.size;
        if (messageReceived.hasSubscribers) options.onObserved(message);
        const entry = ReceivedMessage.entryOf(message);
        if (entry !== undefined) {
          const batchIndex = ReceivedMessage.batchIndexOf(message);
          acks.unseen?.onReceived(entry, batchIndex);
          if (options.acknowledgesTaken) void acks.acknowledgeCumulative(entry, batchIndex);
          unacked?.add(entry, batchIndex);
        }
        if (deadLetters !== undefined) deadLetters.onTaken(message);
        this.#giveBack(1);
        if (this.#waitsForRoom) this.#resumeIfEmpty();
      },
      () => this.onWaiting(),
      options.onQueued,
    );
    this.#decoder = new EntryDecoder({
      ...options,
      sink: {
        onDecoded: (messages, permits) => {
          if (messages[0] !== undefined) this.#measure(messages[0], messages.length + permits);
          let withheld = 0;
          for (const message of messages) {
            if (deadLetters?.withholds(message) === true) {
              withheld += 1;
              // Its dead letter may still fail, so a cumulative acknowledgement must not remove it.
              for (const position of positionsOf(message)) acks.unseen?.add(position);
            } else this.queue.push(message);
          }
          this.#giveBack(permits + withheld);
          this.#flow(this.#permits.resize(queueSize.messages));
        },
        onUnreadable: (entry, chunks) => {
          options.onUnreadable(entry);
          if (entry.validationError === undefined) unacked?.add({ ...entry, chunks }, -1);
          this.#giveBack(entry.permits);
        },
      },
    });
  }

  /** Number of the last redelivery of everything; messages of earlier ones are dropped. */
  get epoch(): number {
    return this.#epoch;
  }

  get lastDecoded(): MessageIdData | undefined {
    return this.#lastDecoded;
  }

  /** Whether the start was reached: from then on the filter has nothing left to do on a durable subscription. */
  get isStartReached(): boolean {
    return this.#filter.isReached;
  }

  /**
   * The last message that is behind the application: taken, or dropped with everything taken before it. Undefined when
   * there is none since the start.
   */
  get passed(): MessageId | undefined {
    const taken = this.#lastTaken?.messageId;
    const last = this.#lastDecoded;
    if (last === undefined || this.queue.length > 0) return taken;
    const decoded = new MessageId(last.ledgerId, last.entryId);
    // After a reconnect the broker may begin before what was taken, with the first chunk of a message.
    return taken !== undefined && decoded.isBefore(new MessageId(taken.ledger, taken.entry)) ? taken : decoded;
  }

  /** Where a subscription that the broker does not keep is to go on; undefined when nothing has arrived since the start. */
  get resumePosition(): StartPosition | undefined {
    const next = this.queue.peek();
    if (next !== undefined) return { kind: "id", id: next.messageId, isInclusive: true };
    const { passed } = this;
    return passed === undefined ? undefined : { kind: "id", id: passed, isInclusive: false };
  }

  /** The oldest first chunk of the chunked messages that wait to be taken. */
  get oldestFirstChunk(): MessageId | undefined {
    let oldest: MessageId | undefined;
    this.queue.forEach((message) => {
      const first = ReceivedMessage.entryOf(message)?.chunks?.firstChunkMessageId;
      if (first !== undefined && (oldest === undefined || first.isBefore(oldest))) oldest = first;
    });
    return oldest;
  }

  /** The subscription is attached. Returns the size of the first FLOW, 0 for none. */
  attach(maxMessageSizeBytes: number): number {
    this.#generation += 1;
    this.#isAttached = true;
    const { queueSize, isPersistent } = this.#options;
    // What is not stored is dropped where no permit waits for it: a cautious start would lose the first burst.
    if (isPersistent) queueSize.onAttached(maxMessageSizeBytes);
    this.#permits.resize(queueSize.messages);
    return this.#permits.restart(this.queue.waiting);
  }

  /** The attachment is lost: what was fetched ahead will come again. */
  detach(): void {
    this.#isAttached = false;
    this.#drop();
  }

  /** Asks for no more messages; those that were asked for still arrive. */
  pause(): void {
    this.#permits.pause();
  }

  /** Asks for messages again. */
  resume(): void {
    // The next attachment begins with the whole queue anyway.
    const permits = this.#permits.resume(this.#isAttached ? this.queue.waiting : 0);
    this.#flow(permits);
  }

  /** The application waits for a message. */
  onWaiting(): void {
    const { queueSize } = this.#options;
    queueSize.onWaiting();
    this.#flow(this.#permits.resize(queueSize.messages));
    this.#flow(this.#permits.demand(this.queue.waiting));
  }

  /** Filters by another start from now on, keeping what the application has taken. */
  filterFrom(start: StartPosition): void {
    this.#filter = createFilter(start, this.#options);
  }

  /** The subscription moves: forgets what has arrived and how far the application has come. */
  moveTo(start: StartPosition): void {
    this.filterFrom(start);
    this.#lastTaken = undefined;
    const count = this.#drop();
    this.#giveBack(count);
  }

  /** Drops what was fetched ahead and gives its permits back: the broker delivers it again, in a new epoch. */
  startEpoch(epoch: number): void {
    this.#epoch = epoch;
    this.#giveBack(this.#drop());
  }

  /** Drops queued messages of entries that the broker delivers again. */
  dropEntries(entries: EntryMap<unknown>): void {
    if (this.queue.length === 0) return;
    const count = this.queue.removeWhere((message) => {
      const entry = ReceivedMessage.entryOf(message);
      return entry !== undefined && entries.has(entry.ledger, entry.entry);
    });
    this.#giveBack(count);
    if (this.#waitsForRoom) this.#resumeIfEmpty();
  }

  /** A MESSAGE of the present attachment. Once the queue is closed it stays on the subscription. */
  onMessage(message: CommandMessage, buffer: Uint8Array, start: number, end: number): void {
    if (this.queue.closedWith !== undefined) return;
    const { consumerEpoch: epoch, messageId } = message;
    if (epoch !== undefined) {
      if (epoch < this.#epoch) this.#rewind.expect(messageId);
      else this.#rewind.check(messageId);
      // The check may have started a new epoch.
      if (epoch < this.#epoch) {
        this.#giveBack(permitsOfBytes(message, buffer, start, end));
        return;
      }
    }
    const frame = { message, buffer, start, end };
    if (this.#parked.length > 0) this.#parked.push(frame);
    else if (!this.#decode(frame)) this.#parked.push(frame);
  }

  /** Decodes a frame; false when it has to wait. */
  #decode(frame: MessageFrame): boolean {
    if (this.queue.length === 0) this.#decompressedBytes = 0;
    this.#waitsForRoom = this.#decompressedBytes >= MAX_DECOMPRESSED_AHEAD_BYTES;
    if (this.#waitsForRoom) return false;
    const loading = this.#decoder.decode(frame, this.#filter);
    if (loading === undefined) {
      this.#lastDecoded = frame.message.messageId;
      return true;
    }
    const generation = this.#generation;
    loading.then(
      () => this.#resume(generation),
      (error: unknown) => {
        if (this.#isOver(generation)) return;
        this.#parked.shift();
        // Wrapped, so that no error of a loader counts as corruption.
        const failure = new Error(error instanceof Error ? error.message : String(error), { cause: error });
        void this.#decoder.decode(frame, this.#filter, failure);
        this.#lastDecoded = frame.message.messageId;
        this.#resume(generation);
      },
    );
    return false;
  }

  #resumeIfEmpty(): void {
    if (this.queue.length > 0) return;
    this.#waitsForRoom = false;
    const generation = this.#generation;
    // Deferred, so that the next messages cannot overtake the one being received.
    queueMicrotask(() => this.#resume(generation));
  }

  /** Goes on with the parked frames until one waits again. */
  #resume(generation: number): void {
    while (!this.#isOver(generation)) {
      const frame = this.#parked.peek();
      if (frame === undefined) this.#options.decryption.forgetFailures();
      if (frame === undefined || !this.#decode(frame)) return;
      this.#parked.shift();
    }
  }

  /** Whether what waited is not to be decoded any more. A close gives up what it waited for: that says nothing of the message. */
  #isOver(generation: number): boolean {
    return generation !== this.#generation || this.queue.closedWith !== undefined;
  }

  /** Drops everything that the application has not taken; returns the permits it held. */
  #drop(): number {
    this.#generation += 1;
    this.#lastDecoded = undefined;
    this.#rewind.clear();
    this.#waitsForRoom = false;
    this.#options.decryption.forgetFailures();
    let permits = this.queue.clear();
    for (const { message, buffer, start, end } of this.#parked.drain()) {
      permits += permitsOfBytes(message, buffer, start, end);
    }
    return permits;
  }

  /** Tells the size of an entry, before its messages are queued. */
  #measure(first: ReceivedMessage<T>, permits: number): void {
    const entry = ReceivedMessage.entryOf(first);
    if (entry === undefined) return;
    if (entry.metadata.compression) this.#decompressedBytes += entry.payload.length;
    const isLast = this.#permits.inUse - this.queue.length <= permits;
    this.#options.queueSize.onEntry(entry.payload.length, Math.max(1, entry.batchSize), isLast);
  }

  #giveBack(count: number): void {
    // Without attachment there is nobody to grant them to, and the next one begins with the whole queue anyway.
    if (count === 0 || !this.#isAttached) return;
    const permits = this.#permits.giveBack(count, this.queue.waiting);
    if (permits > 0) this.#options.flow(permits);
  }

  #flow(permits: number): void {
    if (permits > 0 && this.#isAttached) this.#options.flow(permits);
  }
}

function createFilter(
  start: StartPosition,
  { acknowledgesSkipped, isPersistent }: Pick<InboxOptions<unknown>, "acknowledgesSkipped" | "isPersistent">,
): StartFilter {
  return new StartFilter(isPersistent ? start : { kind: "earliest" }, acknowledgesSkipped);
}
