import type { MessageId } from "@pulsewire/protocol";
import type { Listener } from "@pulsewire/protocol/internal";
import type { ConsumerState, ConsumerStateChange } from "../consumer/consumer.ts";
import type { Message } from "../message.ts";
import type { CloseClientOptions } from "../options/close-options.ts";
import type { ConsumerStatistics } from "../statistics/consumer-statistics.ts";

/** The second argument of a worker's handler. */
export interface WorkerContext<T> {
  /**
   * The message as it was published. A copy from the retry topic has the original's topic or partition, key, times,
   * producer and properties, and its `process` span names that topic. These things differ:
   *
   * - `messageId`, `index`, `brokerPublishTime`, `schemaVersion` and `redeliveryCount` are the copy's. Logs show the
   *   copy's `messageId`.
   * - After a failure, the properties include `REAL_TOPIC`, `RECONSUMETIMES` and the Java client's other additions.
   * - A copy that another client made has its own publish time and producer. If it lacks `ORIGIN_MESSAGE_ID`, the
   *   worker's events have the copy's topic and `messageId`.
   */
  readonly message: Message<T>;
  /**
   * Identifies the message across topics, and stays the same through redelivery, retry, dead-lettering and replay. Store
   * it with the handler's result to recognise a repeat.
   */
  readonly id: string;
  /** Starts at 1. */
  readonly attempt: number;
  /**
   * Aborts when the handler exceeds `handlerTimeoutMs`, or when `close()` stops waiting for it. With `ordering`, it also
   * aborts when this instance loses the key or partition.
   */
  readonly signal: AbortSignal;
}

/** The second argument of a worker's batch handler. */
export interface WorkerBatchContext<T> extends Omit<WorkerContext<T>, "message" | "id"> {
  /** In the same order as the values. */
  readonly messages: readonly Message<T>[];
  /** The {@link WorkerContext.id} of each message. A batch has none of its own, because a retry splits it. */
  readonly ids: readonly string[];
}

/** Identifies a message that a worker could not handle. */
export interface WorkerFailure {
  /** The topic or partition that the message was published to. */
  readonly topic: string;
  /** The message's id in that topic. It stays the same when a retry comes through the retry topic. */
  readonly messageId: MessageId;
  /** The messages of the error and its causes. */
  readonly reason: string;
}

/** Events emitted by a worker. `V` is the type of the handler's value. */
export interface WorkerEvents<V = unknown> {
  /** An attempt failed. The message will be retried or dead-lettered. */
  readonly failed: WorkerFailure & { readonly error: unknown; readonly attempt: number };
  /** A message was stored on the dead letter topic. */
  readonly deadLetter: WorkerFailure & {
    readonly deadLetterTopic: string;
    /** The value as it was sent, without a handler's changes. Undefined if it is invalid or cannot be decoded. */
    readonly value: V | undefined;
  };
  /** `failed` means that no new message can arrive, e.g. because the topic was deleted or terminated. */
  readonly stateChange: ConsumerStateChange;
}

/** Calls a handler for each message of a subscription, and acknowledges, retries or dead-letters the message. */
export interface Worker<V = unknown> extends AsyncDisposable {
  readonly subscription: string;
  /** The state of the connection. Pausing does not change it. */
  readonly state: ConsumerState;
  readonly isPaused: boolean;

  /** Starts no more handler calls, including retries. Prefetched messages wait in this worker until {@link resume}. */
  pause(): void;

  /** Continues after {@link pause}. */
  resume(): void;

  /** Returns a snapshot of the receive and acknowledgement counts and rates. */
  statistics(): ConsumerStatistics;

  /**
   * Waits for running handlers, and disconnects. It also finishes a started batch if the broker would redeliver it whole.
   * After `timeoutMs` (by default 25 seconds), or at once with `drain: false`, it aborts the handlers' signals and leaves their
   * messages on the subscription. A second call can cut the draining short. Only rejects with InvalidConfigurationError.
   *
   * Called from one of the worker's handlers, it resolves at once, and the worker closes after that handler returns. A
   * handler that awaits `client.close()` cannot have its message acknowledged.
   *
   * It usually leaves a message's last attempt to the next instance, because the shutdown itself may be why the handler
   * fails. With `batch`, the handler is called with the messages collected so far.
   *
   * With `ordering: "key"`, a message is only acknowledged once the earlier batches with its key are finished. The
   * close finishes those batches even with batch index acknowledgement. They may run one after another, which takes
   * longer.
   */
  close(options?: CloseClientOptions): Promise<void>;

  /** Adds a listener and returns a function that removes it. */
  on<K extends keyof WorkerEvents>(name: K, listener: Listener<WorkerEvents<V>[K]>): () => void;
}
