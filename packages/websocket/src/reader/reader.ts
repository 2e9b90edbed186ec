import type { Listener } from "@pulsewire/protocol/internal";
import type { Message } from "../consumer/message.ts";
import type { ReceiveOptions } from "../consumer/message-queue.ts";
import type { SessionState, StateChange } from "../session/session.ts";

/** Payload of the `gap` event. Event streams use the same codes. */
export interface ReaderGap {
  /**
   * - `EXPIRED`: the broker has deleted the reader's position, and perhaps messages after it.
   * - `UNKNOWN_POSITION`: the reader could not resume, or cannot tell whether it did.
   * - `UNREADABLE`: the gateway skipped entries that it cannot read.
   * - `FELL_BEHIND`: the reader was too slow for a non-persistent topic.
   * - `INVALID_VALUE`: the topic's definition in the gateway's `allowTopics` rejects a value.
   */
  readonly code: "EXPIRED" | "UNKNOWN_POSITION" | "UNREADABLE" | "FELL_BEHIND" | "INVALID_VALUE";
  /** A sentence for logs. */
  readonly detail: string;
}

/** Events emitted by a reader. */
export interface ReaderEvents {
  readonly stateChange: StateChange;
  /** Messages may be missing. Emitted before the next message is returned, or else logged. The reader continues. */
  readonly gap: ReaderGap;
  /** The base64 ids of entries that the Pulsewire gateway could not read. Emitted when the next message arrives. */
  readonly skipped: readonly string[];
}

/**
 * Reads a topic from a chosen position, without a durable subscription. On reconnect it resumes after the last message
 * it returned, or emits `gap`.
 *
 * `for await (const message of reader)` waits for new messages until the reader closes. Leaving the loop does not close
 * it.
 */
export interface Reader<T> extends AsyncIterable<Message<T>>, AsyncDisposable {
  /** Full topic name. */
  readonly topic: string;
  /** The configured name. The service does not report generated names. */
  readonly name: string | undefined;
  readonly state: SessionState;

  /**
   * Reads the next message. Rejects with TimeoutError, the abort reason, AlreadyClosedError or the reader's fatal
   * error.
   */
  readNext(options?: ReceiveOptions): Promise<Message<T>>;

  /** Iterates over messages. Ends without an error when the reader closes or the signal aborts. */
  messages(options?: { readonly signal?: AbortSignal | undefined }): AsyncIterableIterator<Message<T>>;

  /** Whether the topic is terminated and every message has been delivered. Waits for a connection. */
  isEndOfTopic(options?: ReceiveOptions): Promise<boolean>;

  /** Closes the reader, failing pending reads with AlreadyClosedError. Idempotent. Never rejects. */
  close(): Promise<void>;

  /** Adds a listener and returns a function that removes it. Listeners run asynchronously. */
  on<K extends keyof ReaderEvents>(name: K, listener: Listener<ReaderEvents[K]>): () => void;
}
