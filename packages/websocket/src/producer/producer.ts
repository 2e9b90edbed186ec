import type { Listener } from "@pulsewire/protocol/internal";
import type { SessionState, StateChange } from "../session/session.ts";
import type { ProducerMessage, SendOptions } from "./producer-message.ts";

/** Events emitted by a producer. */
export interface ProducerEvents {
  readonly stateChange: StateChange;
}

/** Producer statistics since creation. Field names match `@pulsewire/client`. */
export interface ProducerStatistics {
  /** Messages confirmed by the service. */
  readonly totalMsgsSent: number;
  /** Messages that failed after being queued. */
  readonly totalSendFailed: number;
  /** Messages resent after a reconnect. */
  readonly totalMsgsResent: number;
  /** Messages awaiting a receipt, including those held back on a narrow link. */
  readonly pendingQueueSize: number;
  /** Encoded size of the pending messages. */
  readonly pendingQueueBytes: number;
  /** `send()` calls blocked on a full queue. */
  readonly waitingMessages: number;
}

/** Options for closing a producer. */
export interface CloseProducerOptions {
  /**
   * Waits for pending messages, up to their send timeout. Default true. If false, they reject immediately with
   * AlreadyClosedError, although some may have been published.
   */
  readonly drain?: boolean | undefined;
}

/**
 * Publishes to one topic. After a reconnect, pending messages are resent in order before new ones. Each `send()`
 * settles exactly once.
 */
export interface Producer<T> extends AsyncDisposable {
  /** Full topic name. */
  readonly topic: string;
  /** The configured name. The service does not report generated names. */
  readonly name: string | undefined;
  readonly state: SessionState;

  /** Returns a snapshot of the producer's statistics. */
  statistics(): ProducerStatistics;

  /**
   * Publishes a message and resolves with its base64 id once the broker has stored it. Messages are encoded
   * synchronously and published in call order.
   *
   * A deduplicated message resolves with ledger -1 and entry -1. With batching, the id omits the batch size, so the
   * string differs from the one a consumer sees.
   *
   * Rejects with InvalidMessageError, SchemaSerializationError, MessageTooBigError, ProducerQueueIsFullError (see
   * `blockIfQueueFull`), TimeoutError after `sendTimeoutMs`, AlreadyClosedError, a service error with `apiErrorCode`,
   * the producer's fatal error or the abort reason.
   */
  send(message: ProducerMessage<T>, options?: SendOptions): Promise<string>;

  /** Resolves when every earlier `send()` has settled, even if some failed. Rejects if the signal aborts. */
  flush(options?: SendOptions): Promise<void>;

  /** Closes the producer. Idempotent. Never rejects. */
  close(options?: CloseProducerOptions): Promise<void>;

  /** Adds a listener and returns a function that removes it. Listeners run asynchronously. */
  on<K extends keyof ProducerEvents>(name: K, listener: Listener<ProducerEvents[K]>): () => void;
}
