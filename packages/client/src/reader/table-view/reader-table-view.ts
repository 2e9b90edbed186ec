import { isPromise, type Listener, onAbort, printAs, type TypedEmitter } from "@pulsewire/protocol/internal";
import type { UnreadableMessage } from "../../consumer/consumer.ts";
import type { ClientContext, Closable } from "../../core/client-context.ts";
import { CryptoError, InvalidMessageError, PulsarError, SchemaSerializationError } from "../../errors.ts";
import { createEmitter, operatorLogOf, reportCallbackFailure } from "../../faults/background-faults.ts";
import type { Message } from "../../message.ts";
import { callOptions, refuseListenerOptions, requireEvent } from "../../options/call-options.ts";
import type { ConsumerStatistics } from "../../statistics/consumer-statistics.ts";
import { util } from "../../util/on-demand.cjs";
import type { Reader, ReaderState } from "../reader.ts";
import { ChangeStream } from "./change-stream.ts";
import { LoadCheck, type OpenSecondReader } from "./load-check.ts";
import { ReadProgress } from "./read-progress.ts";
import { changeOf, readEntries, readEntry, readValues, type TableEntry, UnreadableValue } from "./table-entry.ts";
import { TableReload } from "./table-reload.ts";
import type { TableChange, TableView, TableViewEvents, UnreadableTableMessage } from "./table-view.ts";

const EVENTS: Record<keyof TableViewEvents, true> = { stateChange: true, historyChange: true, unreadableMessage: true };

type TableReader<T> = Reader<T> & Pick<Closable, "ended" | "restartStatistics">;

/** Applies a reader's messages to a map in order, notifying listeners after each change. */
export class ReaderTableView<T> implements TableView<T> {
  static {
    printAs(ReaderTableView, "TableView", ["topic", "name", "state", "size"]);
  }

  readonly topic: string;
  readonly name: string;
  readonly #reader: TableReader<T>;
  readonly #context: ClientContext;
  readonly #entries: Map<string, TableEntry<T>> = new Map();
  readonly #emitter: TypedEmitter<TableViewEvents>;
  readonly #listeners: Set<Listener<TableChange<T>>> = new Set();
  readonly #streams: Set<ChangeStream<T>> = new Set();
  readonly #progress: ReadProgress<T>;
  readonly #reload: TableReload<TableEntry<T>>;
  readonly #skipsDamagedEntries: boolean;

  /**
   * @param reader starts at the earliest message. The view owns and closes it.
   * @param open given for a compacted topic
   */
  constructor(
    reader: TableReader<T>,
    context: ClientContext,
    unreadableMessageListener: Listener<UnreadableTableMessage> | undefined,
    open: OpenSecondReader | undefined,
  ) {
    const { clock, logger, operationTimeoutMs: timeoutMs } = context;
    this.topic = reader.topic;
    this.name = reader.name;
    this.#reader = reader;
    this.#context = context;
    this.#skipsDamagedEntries = unreadableMessageListener !== undefined;
    this.#emitter = createEmitter(logger);
    const progress = new ReadProgress(reader, clock, timeoutMs);
    this.#progress = progress;
    const what = `the table view of ${this.topic} is out of date, and keeps trying to reload`;
    this.#reload = new TableReload({
      reader,
      clock,
      progress,
      check:
        open &&
        new LoadCheck({ topic: this.topic, open, context, progress, failureOf: (entry) => this.#failureOf(entry) }),
      onLoaded: (entries) => this.#replace(entries),
      onFailed: (error) => operatorLogOf(logger).failure("failed reload", "PULSEWIRE_CONSUMER_FAILED", what, error),
    });
    reader.on("gap", ({ topic }) => this.#reload.start(topic));
    reader.on("historyChange", (change) => {
      this.#reload.start(change.topic);
      this.#emitter.emit("historyChange", change);
    });
    if (unreadableMessageListener !== undefined) this.#emitter.on("unreadableMessage", unreadableMessageListener);
    reader.on("stateChange", (event) => this.#emitter.emit("stateChange", event));
    void progress.follow(
      (message) => this.#apply(message),
      (error) => this.#onEnd(error),
    );
  }

  get state(): ReaderState {
    return this.#reader.state;
  }

  get ended(): Promise<void> {
    return this.#reader.ended;
  }

  /** @throws PulsarError while the table lacks an entry */
  get #complete(): ReadonlyMap<string, TableEntry<T>> {
    const { missing } = this.#reload;
    if (missing !== undefined) throw missing;
    return this.#entries;
  }

  get size(): number {
    return this.#complete.size;
  }

  get(key: string): T | undefined {
    return readEntry(this.#complete.get(key));
  }

  has(key: string): boolean {
    return this.#complete.has(key);
  }

  keys(): MapIterator<string> {
    return this.#complete.keys();
  }

  values(): MapIterator<T> {
    return readValues(this.#complete);
  }

  entries(): MapIterator<[string, T]> {
    return readEntries(this.#complete);
  }

  [Symbol.iterator](): MapIterator<[string, T]> {
    return this.entries();
  }

  forEach(action: (value: T, key: string, map: ReadonlyMap<string, T>) => void, thisArg?: unknown): void {
    for (const [key, entry] of this.#complete) action.call(thisArg, readEntry(entry), key, this);
  }

  listen(action: (change: TableChange<T>) => unknown, options?: unknown): () => void {
    refuseListenerOptions(options);
    const listener = (change: TableChange<T>): void => {
      try {
        this.#call(action, change);
      } catch (error) {
        this.#onActionFailed(error);
      }
    };
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  forEachAndListen(action: (change: TableChange<T>) => unknown, options?: unknown): () => void {
    refuseListenerOptions(options);
    for (const [key, entry] of this.#complete) this.#call(action, changeOf(key, entry));
    return this.listen(action);
  }

  changes(given?: { readonly signal?: AbortSignal | undefined }): AsyncIterableIterator<TableChange<T>> {
    const { signal } = callOptions("changes()", given);
    const stopListening = onAbort(signal, () => stream.end());
    const stream = new ChangeStream<T>(
      this.#context.clock,
      (key) => this.#entries.get(key),
      () => {
        this.#streams.delete(stream);
        stopListening();
      },
    );
    this.#streams.add(stream);
    const { end } = this.#progress;
    if (signal?.aborted === true) stream.end();
    else if (end !== undefined) this.#endStream(stream, end.error);
    return stream;
  }

  async refresh(given?: { readonly signal?: AbortSignal | undefined }): Promise<void> {
    const { signal } = callOptions("refresh()", given);
    signal?.throwIfAborted();
    await this.#reload.untilCaughtUp(signal);
  }

  statistics(): ConsumerStatistics {
    return this.#reader.statistics();
  }

  restartStatistics(): void {
    this.#reader.restartStatistics?.();
  }

  close(): Promise<void> {
    return this.#reader.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  on<K extends keyof TableViewEvents>(name: K, listener: Listener<TableViewEvents[K]>, options?: unknown): () => void {
    requireEvent(name, EVENTS, options);
    return this.#emitter.on(name, listener);
  }

  /** Waits for the first load. Call it before the application has the view, because it tells no listener of a deletion. */
  load(signal: AbortSignal): Promise<void> {
    return this.#reload.loadFirst(this.#entries, signal);
  }

  /** Call when the reader cannot read an entry. Its keys are unknown, because a batch hides them. */
  onUnreadableEntry(entry: UnreadableMessage): void {
    const failure = this.#failureOf(entry);
    if (failure !== undefined) this.#reload.onMissed(failure);
    this.#progress.onProgress();
    this.#emitter.emit("unreadableMessage", { key: undefined, messageId: entry.messageId, error: entry.error });
  }

  #failureOf({ error, isAcknowledged }: UnreadableMessage): PulsarError | undefined {
    // Only `cryptoFailureAction: "DISCARD"` acknowledges an entry that it cannot decrypt.
    const isSkipped = error.code === "CRYPTO" ? isAcknowledged : this.#skipsDamagedEntries;
    return isSkipped ? undefined : incomplete(error);
  }

  #apply(message: Message<T>): void {
    const { key } = message;
    if (key === undefined) return;
    let value: TableEntry<T> | null;
    try {
      value = message.data.length === 0 ? null : owned(message.value);
    } catch (error) {
      value = this.#onUnreadable(key, message, error);
    }
    if (!this.#reload.apply(key, value, message)) this.#change(key, value);
  }

  #replace(entries: ReadonlyMap<string, TableEntry<T>>): void {
    for (const key of this.#entries.keys()) if (!entries.has(key)) this.#change(key, null);
    for (const [key, value] of entries) {
      if (!util().isDeepStrictEqual(this.#entries.get(key), value)) this.#change(key, value);
    }
  }

  #change(key: string, value: TableEntry<T> | null): void {
    const existed = this.#entries.has(key);
    if (value === null) this.#entries.delete(key);
    else this.#entries.set(key, value);
    for (const stream of this.#streams) stream.onChange(key, existed, value !== null);
    // Synchronous, unlike events, so that a listener's copy never lags behind the table.
    for (const listener of Array.from(this.#listeners)) {
      if (this.#listeners.has(listener)) listener(changeOf(key, value));
    }
  }

  #call(action: Listener<TableChange<T>>, change: TableChange<T>): void {
    const result = action(change);
    if (isPromise(result)) result.catch((error: unknown) => this.#onActionFailed(error));
  }

  #onUnreadable(key: string, { messageId }: Message<T>, cause: unknown): UnreadableValue {
    const error = PulsarError.isPulsarError(cause)
      ? cause
      : new SchemaSerializationError("failed to decode the message value", { topic: this.topic, cause });
    // Omits the error message, which may quote the value.
    const { topic } = this;
    this.#context.logger.warn("the table view cannot read the value of a key", {
      topic,
      messageId: messageId.toString(),
      code: error.code,
    });
    this.#emitter.emit("unreadableMessage", { key, messageId, error });
    return new UnreadableValue(error);
  }

  #onEnd(error: unknown): void {
    for (const stream of this.#streams) this.#endStream(stream, error);
  }

  #endStream(stream: ChangeStream<T>, error: unknown): void {
    const isClosed = PulsarError.isPulsarError(error) && error.code === "ALREADY_CLOSED";
    stream.end(isClosed ? undefined : { error });
  }

  #onActionFailed(error: unknown): void {
    reportCallbackFailure(this.#context.logger, "listener", 'a "change" listener failed', error);
  }
}

function incomplete(cause: PulsarError): PulsarError {
  const [ErrorClass, remedy] =
    cause.code === "CRYPTO"
      ? [CryptoError, 'give it a cryptoKeyReader with the private key, or set cryptoFailureAction: "DISCARD"']
      : [InvalidMessageError, "to skip such entries, set unreadableMessageListener"];
  return new ErrorClass(`the table view is incomplete: ${cause.message}; ${remedy}`, { topic: cause.topic, cause });
}

/** Copies byte values, because a view would keep the whole entry in memory. */
function owned<T>(value: T | null): T | null {
  return value instanceof Uint8Array ? (Uint8Array.prototype.slice.call(value) as typeof value) : value;
}
