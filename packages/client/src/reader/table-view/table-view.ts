import type { MessageId } from "@pulsewire/protocol";
import type { Listener } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../../errors.ts";
import type { ConsumerStatistics } from "../../statistics/consumer-statistics.ts";
import type { ReaderEvents, ReaderState } from "../reader.ts";

/** A change to one key. */
export interface TableChange<T> {
  readonly key: string;
  /** Null when the key was removed. Reading it throws if the new value is unreadable. */
  readonly value: T | null;
}

/** A message that the table view could not read. */
export interface UnreadableTableMessage {
  /** Undefined if the key itself is unreadable. */
  readonly key: string | undefined;
  readonly messageId: MessageId;
  /** SchemaSerializationError if the value does not match the schema, otherwise the error from the reader's event. */
  readonly error: PulsarError;
}

/** Events emitted by a table view. */
export interface TableViewEvents extends Pick<ReaderEvents, "stateChange" | "historyChange"> {
  /**
   * A message could not be read. During the initial read, only `unreadableMessageListener` sees it.
   */
  readonly unreadableMessage: UnreadableTableMessage;
}

/**
 * A live `ReadonlyMap` of the latest value for each key in a topic.
 *
 * Binary keys are base64-encoded. As in compaction, a null value or empty payload removes the key. Messages without a
 * key are ignored. Each value is decoded once and shared, so do not mutate it.
 *
 * If a key's newest value is unreadable, reading that value throws: from `get()`, an iteration or a change. The key
 * still counts for `has()`, `keys()` and `size`. An entry that cannot be decrypted or is damaged hides its keys, so
 * every read and `refresh()` then throws, until the view has reloaded the topic without an error. It tries at
 * least once a minute.
 *
 * The view resumes after a reconnect. If the topic then has another history, the view reads all of it and applies the
 * differences at once. It keeps its contents after `close()` or a permanent reader failure.
 */
export interface TableView<T> extends ReadonlyMap<string, T>, AsyncDisposable {
  /** Full name of the topic. */
  readonly topic: string;
  /** The name of the underlying reader. */
  readonly name: string;
  readonly state: ReaderState;

  /**
   * Calls `action` after each future change, once per message and in order per key. Its errors are logged. Returns a
   * function that stops listening.
   *
   * The view reloads if it may have missed a message, as at the first update after the broker has deleted the ledger
   * that it last read. `action` then gets only the latest value of each key that changed during the reload.
   */
  listen(action: (change: TableChange<T>) => unknown): () => void;

  /**
   * Calls `action` synchronously for each existing entry, then listens like {@link listen}, with no gaps or duplicates.
   * If it throws for an existing entry, the error propagates and no listener is added.
   */
  forEachAndListen(action: (change: TableChange<T>) => unknown): () => void;

  /**
   * Iterates over future changes. Ends normally when the view closes or the signal aborts, and throws if the reader
   * fails.
   *
   * A slow consumer gets only the latest value of each key, and nothing for a key that was added and removed in the
   * meantime. The buffer is therefore bounded by the keys that the table has now or had at the last read.
   */
  changes(options?: { readonly signal?: AbortSignal | undefined }): AsyncIterableIterator<TableChange<T>>;

  /**
   * Resolves once the table reflects every message published before the call. Rejects with TimeoutError if reading
   * stalls for the operation timeout, the signal's reason, AlreadyClosedError, or the error that failed the reader or a
   * reload.
   */
  refresh(options?: { readonly signal?: AbortSignal | undefined }): Promise<void>;

  /** Returns a snapshot of the reader's counters and rates. */
  statistics(): ConsumerStatistics;

  /** Stops updating the table and keeps its contents. Idempotent. */
  close(): Promise<void>;

  /** Adds a listener; the returned function removes it. Listeners run after the change is complete. */
  on<K extends keyof TableViewEvents>(name: K, listener: Listener<TableViewEvents[K]>): () => void;
}
