import { setMaxListeners } from "node:events";
import { formatServiceUrl } from "@pulsewire/protocol";
import type { ClientContext, Closable } from "./client-context.ts";
import { type ClientEnvironment, type ClientRuntime, createClientRuntime } from "./client-runtime.ts";
import type { Consumer } from "./consumer/consumer.ts";
import { createConsumer } from "./consumer/create-consumer.ts";
import type { MultiTopicsConsumer } from "./consumer/multi-topics/multi-topics-consumer.ts";
import type { ConsumerOptions, MultiTopicsConsumerOptions } from "./consumer/options/consumer-options.ts";
import { resolveConsumerOptions } from "./consumer/options/resolve-consumer-options.ts";
import { AlreadyClosedError, TimeoutError } from "./errors.ts";
import { checkHealth } from "./health/check-health.ts";
import type { CheckHealthOptions, HealthReport } from "./health/health-report.ts";
import type { CallOptions } from "./options/call-options.ts";
import { type ClientOptions, type ResolvedClientOptions, resolveClientOptions } from "./options/client-options.ts";
import { type CloseClientOptions, type ResolvedCloseOptions, resolveCloseOptions } from "./options/close-options.ts";
import { countPartitions, parseTopic } from "./partitions/topic-partitions.ts";
import { createProducer } from "./producer/create-producer.ts";
import type { Producer } from "./producer/producer.ts";
import { type ProducerOptions, resolveProducerOptions } from "./producer/producer-options.ts";
import { createReader } from "./reader/create-reader.ts";
import type { Reader } from "./reader/reader.ts";
import { type ReaderOptions, resolveReaderOptions } from "./reader/reader-options.ts";
import { withConflictingVersion } from "./schema/conflicting-version.ts";
import { type ServiceInfo, toServiceTarget } from "./service-url/service-target.ts";
import type { ConsumerStatistics } from "./statistics/consumer-statistics.ts";
import type { ProducerStatistics } from "./statistics/producer-statistics.ts";
import { StatisticsReports } from "./statistics/statistics-reports.ts";
import { createTableView } from "./table-view/create-table-view.ts";
import type { TableView } from "./table-view/table-view.ts";
import { resolveTableViewOptions, type TableViewOptions } from "./table-view/table-view-options.ts";
import { runInTransaction } from "./transaction/run-in-transaction.ts";
import type { Transaction, TransactionOptions } from "./transaction/transaction.ts";
import { Transactions } from "./transaction/transactions.ts";
import { anySignal } from "./util/any-signal.ts";
import { type Listener, TypedEmitter } from "./util/typed-emitter.ts";
import { waitFor } from "./util/wait-for.ts";

/** A connection, as events tell of it. */
export interface ConnectionEvent {
  /** Number of the connection, unique within the client. */
  readonly connectionId: number;
  /** `host:port` of the broker. */
  readonly remote: string;
}

/** What one producer, consumer, reader or table view of a client has done. */
export interface StatisticsEvent {
  /** The producer, consumer, reader or table view itself. */
  readonly of: object;
  readonly topic: string;
  readonly name: string;
  /** Of a consumer. */
  readonly subscription: string | undefined;
  readonly statistics: ProducerStatistics | ConsumerStatistics;
}

/** What a client tells of. */
export interface ClientEvents {
  /** A connection has passed its handshake. */
  readonly connected: ConnectionEvent;
  /** A connection that was open has ended. */
  readonly disconnected: ConnectionEvent & { readonly error: Error };
  /** The end of an interval, once for each producer, consumer, reader and table view: see `statsIntervalMs`. */
  readonly statistics: StatisticsEvent;
  /** A producer, consumer, reader or table view is closed or has failed: what it did in all. */
  readonly finalStatistics: StatisticsEvent;
}

type State = { readonly kind: "open" } | { readonly kind: "closing" | "closed"; readonly done: Promise<void> };

/**
 * A client of one Pulsar cluster: makes producers, consumers and readers, which share its connections.
 *
 * Nothing is connected before the first of them is made, and none of them fails because a connection is lost: they
 * reconnect by themselves. Close the client at the end; it closes all that it made.
 */
export class PulsarClient {
  readonly #options: ResolvedClientOptions;
  readonly #runtime: ClientRuntime;
  readonly #emitter: TypedEmitter<ClientEvents>;
  readonly #closables: Set<Closable> = new Set();
  readonly #making: Set<Promise<Closable>> = new Set();
  /** Aborted when the client is closed: whatever is being made then is given up. */
  readonly #closing: AbortController = new AbortController();
  /** Aborted when the close must not wait for anything any more. */
  readonly #hurry: AbortController = new AbortController();
  readonly #reports: StatisticsReports;
  readonly #transactions: Transactions;
  #state: State = { kind: "open" };

  /**
   * @param options at least the service URL
   * @param environment clock, randomness and sockets of another kind, for tests
   * @throws InvalidConfigurationError that lists every option that cannot be used
   */
  constructor(options: ClientOptions, environment: Partial<ClientEnvironment> = {}) {
    this.#options = resolveClientOptions(options);
    // As many listeners as there are calls under way: no sign of a leak.
    setMaxListeners(0, this.#closing.signal);
    this.#emitter = new TypedEmitter(this.#options.logger);
    this.#runtime = createClientRuntime(this.#options, environment, {
      onOpened: ({ id: connectionId, remote }) => this.#emitter.emit("connected", { connectionId, remote }),
      onClosed: ({ id: connectionId, remote }, error) =>
        this.#emitter.emit("disconnected", { connectionId, remote, error }),
      onForgotten: (closable) => this.#forget(closable),
    });
    this.#transactions = new Transactions(this.#runtime.context);
    const { defaults, logger, serviceUrlProvider, statsIntervalMs } = this.#options;
    this.#reports = new StatisticsReports(this.#runtime.context.clock, statsIntervalMs, () => this.#reportStatistics());
    this.#reports.start();
    serviceUrlProvider?.start({ logger, tls: defaults.tls, update: (service) => this.#switchTo(service) });
  }

  /** `open` until {@link PulsarClient.close} is called. */
  get state(): "open" | "closing" | "closed" {
    return this.#state.kind;
  }

  /**
   * Makes a producer; resolves when a broker has taken it in. Errors that may pass are retried until the operation
   * timeout. Rejects with a typed error, InvalidConfigurationError among them. On a partitioned topic it publishes to
   * all partitions; when one of them refuses, the call rejects and the others are closed.
   */
  createProducer<T = Uint8Array>(options: ProducerOptions<T>, call: CallOptions = {}): Promise<Producer<T>> {
    return this.#make(call, async (context, signal) => {
      const resolved = resolveProducerOptions(options);
      const name = parseTopic(resolved.topic);
      const withFullName = { ...resolved, topic: name.toString() };
      // Without asking, a broker would take the name of a partitioned topic for a plain topic, which nobody reads.
      const partitions = await this.#partitions(withFullName.topic, signal);
      return createProducer(withFullName, context, { partitions, partitionIndex: name.partitionIndex }, signal);
    });
  }

  /**
   * Makes a consumer and its subscription of one topic, of several, or of all that match a pattern; resolves when the
   * brokers have taken it in. When one of several topics or partitions refuses, the call rejects and the others are closed;
   * topics that a pattern finds are tried again later, unless all of them refuse. Otherwise like createProducer.
   */
  subscribe<T = Uint8Array>(
    options: MultiTopicsConsumerOptions<T>,
    call?: CallOptions,
  ): Promise<MultiTopicsConsumer<T>>;
  subscribe<T = Uint8Array>(options: ConsumerOptions<T>, call?: CallOptions): Promise<Consumer<T>>;
  subscribe<T = Uint8Array>(options: ConsumerOptions<T>, call: CallOptions = {}): Promise<Consumer<T>> {
    return this.#make(call, async (context, signal) =>
      createConsumer(resolveConsumerOptions(options, context.random), context, signal),
    );
  }

  /**
   * Makes a reader of one topic or of several; resolves when the brokers have taken it in. Otherwise like createProducer.
   */
  createReader<T = Uint8Array>(options: ReaderOptions<T>, call: CallOptions = {}): Promise<Reader<T>> {
    return this.#make(call, async (context, signal) =>
      createReader(resolveReaderOptions(options, context.random), context, signal),
    );
  }

  /**
   * Opens a transaction: give it to `send()` and `acknowledge()`, then commit it. Rejects with NotAllowedError where the broker
   * has transactions turned off, TimeoutError when the coordinator does not answer, as Apache Pulsar's does not at its
   * limit of open transactions, InvalidConfigurationError, or the error of the lookup.
   */
  async newTransaction(options: TransactionOptions = {}, call: CallOptions = {}): Promise<Transaction> {
    this.#requireOpen();
    return this.#transactions.open(options, this.#signal(call));
  }

  /**
   * Calls a function with a new transaction, which is committed when the function has returned, and aborted when it throws or
   * rejects. Resolves with what the function gave.
   *
   * Rejects with what the function threw, as it is; if the abort fails too, with that error as its `abortError`. Otherwise
   * like {@link newTransaction} and {@link Transaction.commit}.
   */
  async transaction<R>(
    work: (transaction: Transaction) => Promise<R> | R,
    options?: TransactionOptions,
    call?: CallOptions,
  ): Promise<R> {
    return runInTransaction(await this.newTransaction(options, call), work, this.#options.logger);
  }

  /**
   * Makes a table view: the last value of each key of a topic, kept up to date. Resolves when everything was read that the
   * topic has at that moment. Otherwise like createProducer; after the reader is there, only reading no message for the
   * operation timeout though there is one ends it with TimeoutError.
   */
  createTableView<T = Uint8Array>(options: TableViewOptions<T>, call: CallOptions = {}): Promise<TableView<T>> {
    return this.#make(call, async (context, signal) =>
      createTableView(resolveTableViewOptions(options, context.random), context, signal),
    );
  }

  /**
   * Full names of the topics that hold a topic's messages: its partitions, or the topic itself when it has none. The
   * topic is created if it does not exist and the broker allows that.
   */
  async getPartitionsForTopic(topic: string, call: CallOptions = {}): Promise<string[]> {
    this.#requireOpen();
    const signal = this.#signal(call);
    const name = parseTopic(topic);
    const count = await this.#partitions(name.toString(), signal);
    if (count === 0) return [name.toString()];
    return Array.from({ length: count }, (_, index) => name.partition(index).toString());
  }

  /** What every producer, consumer, reader and table view of the client has done, those that are closed left out. */
  statistics(): StatisticsEvent[] {
    return [...this.#closables].map(statisticsOf);
  }

  /**
   * Finds out whether the client can work: whether the service answers, the brokers of its topics, or of others, can be
   * reached, and all that it made is attached. What does not work is told in the report; the call itself rejects only with
   * InvalidConfigurationError, InvalidTopicNameError, AlreadyClosedError, or the signal's reason.
   */
  async checkHealth(options: CheckHealthOptions = {}): Promise<HealthReport> {
    this.#requireOpen();
    return checkHealth(options, [...this.#closables], this.#runtime.context, this.#signal(options));
  }

  /**
   * Leads the client to another cluster. All connections are closed; producers, consumers and readers look their topics
   * up there and go on, with what is pending: messages without a receipt are sent again, to the new cluster. Open
   * transactions fail with TransactionNotFoundError, unless the two URLs share a host and port.
   *
   * @param credentials in place of those in the client's options
   * @throws InvalidServiceUrlError; AlreadyClosedError
   */
  updateServiceUrl(serviceUrl: string, credentials: Omit<ServiceInfo, "serviceUrl"> = {}): void {
    this.#requireOpen();
    this.#switchTo({ ...credentials, serviceUrl });
  }

  /** Adds a listener of {@link ClientEvents}; the returned function removes it. */
  on<K extends keyof ClientEvents>(event: K, listener: Listener<ClientEvents[K]>): () => void {
    return this.#emitter.on(event, listener);
  }

  /**
   * Closes all readers, consumers and producers, which send what they still hold, aborts the transactions that are open, then
   * closes all connections. Whatever is being made meanwhile rejects with AlreadyClosedError. A second call resolves together with the first, and may ask for
   * more hurry. Rejects with InvalidConfigurationError for options that cannot be used, and with nothing else.
   */
  close(options: CloseClientOptions = {}): Promise<void> {
    let resolved: ResolvedCloseOptions;
    try {
      resolved = resolveCloseOptions(options);
    } catch (error) {
      return Promise.reject(error as Error);
    }
    if (!resolved.drain) this.#hurry.abort();
    if (this.#state.kind === "open") this.#state = { kind: "closing", done: this.#close() };
    const { done } = this.#state;
    this.#hurryLater(resolved, done);
    return done;
  }

  /** Closes the client: for `await using`. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Makes something that the client is to close, and gives it up when the client is closed first. */
  async #make<C extends Closable>(
    call: CallOptions,
    make: (context: ClientContext, signal: AbortSignal) => Promise<C>,
  ): Promise<C> {
    this.#requireOpen();
    const making = make(this.#runtime.context, this.#signal(call));
    this.#making.add(making);
    try {
      const closable = await making;
      this.#closables.add(closable);
      // Closed in the moment between: close() waits for what is being made and takes it along.
      this.#requireOpen();
      return closable;
    } catch (error) {
      throw await withConflictingVersion(error, this.#runtime.context.lookup);
    } finally {
      this.#making.delete(making);
    }
  }

  #forget(closable: Closable): void {
    const isKnown = this.#closables.delete(closable);
    if (isKnown && this.#emitter.hasListeners("finalStatistics")) {
      this.#emitter.emit("finalStatistics", statisticsOf(closable));
    }
  }

  #reportStatistics(): void {
    for (const closable of this.#closables) {
      const event = statisticsOf(closable);
      closable.restartStatistics?.();
      const { topic, name, statistics } = event;
      const { partitions: _, ...fields } = statistics;
      this.#options.logger.info("statistics", { topic, name, ...fields });
      this.#emitter.emit("statistics", event);
    }
  }

  #switchTo(service: ServiceInfo): void {
    const { defaults, logger } = this.#options;
    const target = toServiceTarget(service, defaults);
    logger.info("going to another service URL", { serviceUrl: formatServiceUrl(target) });
    const { clusters } = this.#runtime;
    const isSameCluster = clusters.isCurrentCluster(target);
    clusters.switchTo(target);
    // After the switch, because only a disconnected producer can drop messages that it has already written.
    this.#transactions.onMoved(isSameCluster);
  }

  async #closeProvider(): Promise<void> {
    const { logger, serviceUrlProvider } = this.#options;
    try {
      await serviceUrlProvider?.close();
    } catch (error) {
      logger.error("the service URL provider failed to close", { error });
    }
  }

  async #close(): Promise<void> {
    this.#closing.abort(closedError());
    this.#reports.stop();
    const { signal } = this.#hurry;
    const hurry = (): void => this.#dropAll();
    if (signal.aborted) hurry();
    else signal.addEventListener("abort", hurry);
    const { clock, operationTimeoutMs: timeoutMs } = this.#runtime.context;
    const onTimeout = (): TimeoutError => new TimeoutError(`the service URL provider did not close in ${timeoutMs} ms`);
    // Of the user's making, it may hang. It is told in any case: nothing else ends its timers.
    await waitFor(this.#closeProvider(), { signal, clock, timeoutMs, onTimeout }).catch(() => {});
    await Promise.allSettled(this.#making);
    // Whoever was waiting for these has added them to the closables by now: its reaction came first.
    const drain = !signal.aborted;
    await Promise.allSettled([...this.#closables].map((closable) => closable.close({ drain })));
    this.#closables.clear();
    await this.#transactions.close();
    this.#runtime.clusters.close();
    if (this.#state.kind === "closing") this.#state = { kind: "closed", done: this.#state.done };
  }

  /** Nothing is waited for any more: what is pending rejects, and without connections every question to a broker ends. */
  #dropAll(): void {
    for (const closable of this.#closables) closable.close({ drain: false }).catch(() => {});
    this.#transactions.drop();
    this.#runtime.clusters.close();
  }

  #hurryLater({ timeoutMs, signal }: ResolvedCloseOptions, done: Promise<void>): void {
    if (this.#hurry.signal.aborted) return;
    const { clock } = this.#runtime.context;
    const hurry = (): void => this.#hurry.abort();
    const timer = timeoutMs === undefined ? undefined : clock.setTimeout(hurry, timeoutMs, true);
    if (signal?.aborted) hurry();
    signal?.addEventListener("abort", hurry);
    void done.then(() => {
      clock.clearTimeout(timer);
      signal?.removeEventListener("abort", hurry);
    });
  }

  #requireOpen(): void {
    if (this.#state.kind !== "open") throw closedError();
  }

  #signal({ signal }: CallOptions): AbortSignal {
    return signal === undefined ? this.#closing.signal : anySignal(this.#closing.signal, signal);
  }

  #partitions(topic: string, signal: AbortSignal): Promise<number> {
    return countPartitions(topic, this.#runtime.context, { signal });
  }
}

function statisticsOf(of: Closable): StatisticsEvent {
  const { topic, name, subscription } = of;
  return { of, topic, name, subscription, statistics: of.statistics() };
}

function closedError(): AlreadyClosedError {
  return new AlreadyClosedError("the client is closed");
}
