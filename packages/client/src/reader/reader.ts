import type { MessageId } from "@pulsewire/protocol";
import type { Listener } from "@pulsewire/protocol/internal";
import type { ConsumerEvents, ConsumerState, ReceiveOptions, SeekArgument } from "../consumer/consumer.ts";
import type { ReaderGap } from "../errors.ts";
import type { Message } from "../message.ts";
import type { CallOptions } from "../options/call-options.ts";
import type { ConsumerStatistics } from "../statistics/consumer-statistics.ts";
import type { Checkpoint } from "./checkpoint.ts";

/** The connection state of a reader. */
export type ReaderState = ConsumerState;

/** Events emitted by a reader. */
export interface ReaderEvents extends Omit<ConsumerEvents, "activeConsumerChange"> {
  /**
   * The broker has deleted unread entries. Emitted before the partition's next message, and the reader continues. Without
   * a listener, a proven gap rejects one read with GapError.
   */
  readonly gap: ReaderGap;
}

/**
 * Reads one or more topics from a chosen position, without a durable subscription. After a reconnect it resumes after
 * the last delivered message. Partitions are read round-robin, each in order, and new partitions are read from the
 * start.
 *
 * `for await (const message of reader)` waits for new messages until the reader closes. Exiting the loop does not close
 * the reader.
 */
export interface Reader<T> extends AsyncIterable<Message<T>>, AsyncDisposable {
  /** Fully qualified topic name, or `MultiTopicsReader-` plus five letters for a multi-topic reader. */
  readonly topic: string;
  /** The state of each topic, by full name. A partitioned topic reports the worst state among its partitions. */
  readonly topics: ReadonlyMap<string, ReaderState>;
  readonly name: string;
  readonly state: ReaderState;
  /** Whether every topic and partition is terminated and fully read. */
  readonly hasReachedEndOfTopic: boolean;
  /** Number of messages in the receiver queue. */
  readonly queuedMessages: number;

  /**
   * Resolves with the next message. Rejects with TimeoutError, the signal's reason, AlreadyClosedError or the error
   * that failed the reader. Unless a listener gets them, it also rejects once for deleted or unreadable messages.
   */
  readNext(options?: ReceiveOptions): Promise<Message<T>>;

  /**
   * Resolves with whether any topic or partition has an unread message, so that `readNext` need not wait for a
   * producer. Queries the broker if needed, then waits for the next entry, which may be unreadable. If the broker has
   * one but sends nothing for a second, resolves with true. Rejects with TimeoutError, NotConnectedError or the broker's error.
   *
   * An entry that the reader skips counts only if a read will reject for it. Give `readNext()` a `timeoutMs` if it must
   * never wait.
   */
  hasMessageAvailable(call?: CallOptions): Promise<boolean>;

  /** Returns a snapshot of the reader's counters and rates. */
  statistics(): ConsumerStatistics;

  /** Iterates over messages. Ends without an error when the reader closes or the signal aborts. */
  messages(options?: { readonly signal?: AbortSignal | undefined }): AsyncIterableIterator<Message<T>>;

  /**
   * Moves the read position to the target. A timestamp, `MessageId.earliest` or `MessageId.latest` moves all partitions
   * and topics, any other id moves only its own, and a function picks a target for each. Rejects like {@link
   * hasMessageAvailable}, or with InvalidConfigurationError or InvalidMessageError for an invalid target.
   */
  seek(target: SeekArgument, call?: CallOptions): Promise<void>;

  /**
   * Returns the id of the topic's last message, with entry id -1 if the topic is empty. Rejects with NotSupportedError
   * for multiple partitions or topics, and for a non-persistent topic.
   */
  getLastMessageId(call?: CallOptions): Promise<MessageId>;

  /** Returns the last message id of each partition or non-partitioned topic. Each id includes its topic. */
  getLastMessageIds(call?: CallOptions): Promise<readonly MessageId[]>;

  /**
   * Returns the position in a scalable topic after the last message that was read, for `startCheckpoint`.
   *
   * @throws NotSupportedError unless the reader was created for a `topic://` name
   */
  checkpoint(): Checkpoint;

  /** Closes the reader. Pending reads reject with AlreadyClosedError. Idempotent. */
  close(call?: CallOptions): Promise<void>;

  /** Adds a listener; the returned function removes it. Listeners run after the change is complete. */
  on<K extends keyof ReaderEvents>(name: K, listener: Listener<ReaderEvents[K]>): () => void;
}
