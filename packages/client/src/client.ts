import { formatServiceUrl } from "@pulsewire/protocol";
import {
  type AnyName,
  type Clock,
  isScalable,
  type Listener,
  printAs,
  type Random,
  systemClock,
  type TopicOption,
  type TypedEmitter,
  untilAborted,
} from "@pulsewire/protocol/internal";
import type { TopicDefinition } from "@pulsewire/protocol/topics";
import { ClientShutdown, requireOpen, signalOf } from "./client-shutdown.ts";
import { type ClientOptions, type ResolvedClientOptions, resolveClientOptions } from "./connection/client-options.ts";
import type { Connection } from "./connection/connection.ts";
import type { Dialer } from "./connection/dialer.ts";
import { type ServiceInfo, toServiceTarget } from "./connection/service-target.ts";
import type { Consumer, HistoryChange, Seekable } from "./consumer/consumer.ts";
import type { ConsumerContext } from "./consumer/consumer-context.ts";
import type { MultiTopicsConsumer } from "./consumer/multi-topics/multi-topics-consumer.ts";
import type { ConsumerOptions, MultiTopicsConsumerOptions } from "./consumer/options/consumer-options.ts";
import { warnOfIgnoredOptions } from "./consumer/options/ignored-options.ts";
import { resolveConsumerOptions } from "./consumer/options/resolve-consumer-options.ts";
import { isServingHandlers } from "./consumer/receiving/message-listener.ts";
import { ClosedTopicCheck } from "./consumer/subscription/closed-topic-check.ts";
import { withCallerStack } from "./core/caller-stack.ts";
import { CALLERS, Callers } from "./core/callers.ts";
import type { Closable } from "./core/client-context.ts";
import { KeepAlive } from "./core/keep-alive.ts";
import { RETRIED_REFUSALS, RetriedRefusals } from "./core/retried-refusals.ts";
import { createConsumer } from "./create/create-consumer.ts";
import { createProducer } from "./create/create-producer.ts";
import { createReader } from "./create/create-reader.ts";
import { createTableView } from "./create/create-table-view.ts";
import type { ClusterLinkOptions } from "./failover/cluster-link.ts";
import { ClusterSwitch } from "./failover/cluster-switch.ts";
import { askOnNewConnections, probeCluster } from "./failover/probe-cluster.ts";
import { TRY_CREDENTIALS, type TryCredentials } from "./failover/try-credentials.ts";
import { createEmitter } from "./faults/background-faults.ts";
import { withConsumeGrant, withLookupGrant } from "./faults/missing-grant.ts";
import { connectionClosed, connectionOpened } from "./monitoring/channels.ts";
import { checkHealth } from "./monitoring/check-health.ts";
import { checkReadiness } from "./monitoring/check-readiness.ts";
import type {
  CheckHealthOptions,
  CheckReadinessOptions,
  HealthReport,
  ReadinessReport,
} from "./monitoring/health-report.ts";
import { START_CHECK, StartCheck } from "./needs/start-check.ts";
import { type CallOptions, callOptions } from "./options/call-options.ts";
import { type CloseClientOptions, resolveCloseOptions } from "./options/close-options.ts";
import { applyProducerDefinition } from "./producer/definition-options.ts";
import type { BulkProducer, Producer } from "./producer/producer.ts";
import { type ProducerOptions, resolveProducerOptions } from "./producer/producer-options.ts";
import type { Reader } from "./reader/reader.ts";
import { type ReaderOptions, resolveReaderOptions } from "./reader/reader-options.ts";
import type { TableView } from "./reader/table-view/table-view.ts";
import { resolveTableViewOptions, type TableViewOptions } from "./reader/table-view/table-view-options.ts";
import { withConflictingVersion } from "./schema/conflicting-version.ts";
import { applyDefinition } from "./schema/definition-schema.ts";
import type { Schema, SchemaInput } from "./schema/schema.ts";
import { PeriodicCheck } from "./session/periodic-check.ts";
import { createReconnectLimiter } from "./session/reconnect-limiter.ts";
import type { ConsumerStatistics } from "./statistics/consumer-statistics.ts";
import type { ProducerStatistics } from "./statistics/producer-statistics.ts";
import { isCrashTopic } from "./topics/crash-topic-name.ts";
import { fetchLayout } from "./topics/layout-watch.ts";
import { addMigrationHint } from "./topics/migration-hint.ts";
import { countPartitions, parseTopic } from "./topics/topic-partitions.ts";
import { runInTransaction } from "./transaction/run-in-transaction.ts";
import type { Transaction, TransactionOptions } from "./transaction/transaction.ts";
import { Transactions } from "./transaction/transactions.ts";
import { Limiter } from "./util/limiter.ts";
import { CLOSE_WORKERS, type CloseWorkers } from "./worker/close-workers.ts";
import { createWorker } from "./worker/consumer-worker.ts";
import type { Worker } from "./worker/worker.ts";
import {
  type BatchWorkerOptions,
  planWorker,
  type WorkerOptions,
  type WorkerSettings,
} from "./worker/worker-options.ts";
import { type ClosableWorker, WorkersShutdown } from "./worker/workers-shutdown.ts";

/** Identifies the connection in a client event. */
export interface ConnectionEvent {
  /** Unique within the client. */
  readonly connectionId: number;
  /** `host:port` of the broker. */
  readonly remote: string;
}

/** Statistics for one producer, consumer, reader or table view. */
export interface StatisticsEvent {
  /** The producer, consumer, reader or table view itself. */
  readonly of: object;
  readonly topic: string;
  readonly name: string;
  /** The subscription name, for consumers. */
  readonly subscription: string | undefined;
  readonly statistics: ProducerStatistics | ConsumerStatistics;
}

/** Events emitted by the client. */
export interface ClientEvents {
  /** A connection completed its handshake. */
  readonly connected: ConnectionEvent;
  /** An established connection closed. */
  readonly disconnected: ConnectionEvent & { readonly error: Error };
  /** Emitted every `statsIntervalMs` for each producer, consumer, reader and table view. */
  readonly statistics: StatisticsEvent;
  /** Emitted with the final totals when a producer, consumer, reader or table view closes or fails. */
  readonly finalStatistics: StatisticsEvent;
  /** Repeats the event of every non-durable subscription, including those of callers, broadcast handlers and pages. */
  readonly historyChange: HistoryChange;
}

/** System dependencies that tests can override. */
interface ClientEnvironment {
  readonly clock: Clock;
  readonly random: Random;
  readonly dialer: Dialer;
}

/**
 * Lets TypeScript infer `T` when a required option is misspelled. Otherwise it falls back to bytes and reports the
 * schema instead of the misspelling.
 *
 * @inline
 */
type SchemaOption<T> = { readonly schema?: Schema<T> | undefined };

/**
 * Does the same for a definition, and for a worker's schema.
 *
 * @inline
 */
type InferValue<T> = [T] extends [unknown]
  ? unknown
  : SchemaOption<T> & { readonly topic?: TopicDefinition<T>; readonly topics?: readonly TopicDefinition<T>[] };

/**
 * Repeats `Infer` of `overloads.ts`, which a user's declaration file could not import.
 *
 * @inline
 */
type Infer<Given> = [Given] extends [unknown] ? unknown : Given & Readonly<Given>;

/**
 * The result of `createProducer()`. It also accepts the input type of a validating schema.
 *
 * @inline
 */
type CreatedProducer<T, Input> = ([Input] extends [never]
  ? unknown
  : Pick<BulkProducer<T | Input>, "send" | "sendMany">) &
  BulkProducer<T>;

/** @inline */
type WorkerValue<T, AllowNull> = NoInfer<true extends AllowNull ? T | null : T>;

/**
 * The options that a call means, judging by its `batch`. A mock and `Parameters<>` get `Batch`, as released.
 *
 * @inline
 */
type IntendedWorker<Name, Given, Single, Batch> = Name extends string
  ? unknown extends Name
    ? never
    : Batch
  : Given extends { readonly batch: NonNullable<unknown> }
    ? Batch
    : Given extends object & { readonly batch?: undefined }
      ? Single
      : Single | Batch;

/**
 * A Pulsar client. Creates producers, consumers and readers, which share its connections.
 *
 * The client connects on first use and reconnects automatically. Closing it closes everything it created.
 */
export class PulsarClient {
  static {
    printAs(PulsarClient, "PulsarClient", [["serviceUrl", (client) => client.#clusters.serviceUrl], "state"]);
  }

  readonly #options: ResolvedClientOptions;
  readonly #clusters: ClusterSwitch;
  readonly #context: ConsumerContext;
  readonly #emitter: TypedEmitter<ClientEvents>;
  readonly #closables: Set<Closable> = new Set();
  /** No call rejects when a worker fails, so health checks report it until the application closes or replaces it. */
  readonly #workers: Set<ClosableWorker> = new Set();
  /** The same holds for a `messageListener`, but only for readiness. */
  #failedListeners: readonly Closable[] = [];
  readonly #creating: Set<Promise<Closable>> = new Set();
  readonly #transactions: Transactions;
  readonly #callers: Callers;
  readonly #startCheck: StartCheck;
  /** Held by calls that create a resource, by open consumers, readers and table views, and by `close()`. */
  readonly #keepAlive: KeepAlive;
  readonly #statisticsReports: PeriodicCheck;
  readonly #shutdown: ClientShutdown;
  #connections = 0;

  /**
   * @param options must include a service URL or provider
   * @param environment overrides the clock, randomness and sockets in tests
   * @throws InvalidConfigurationError listing every invalid option
   */
  constructor(options: ClientOptions, environment: Partial<ClientEnvironment> = {}) {
    this.#options = resolveClientOptions(options);
    const { defaults, logger, backoff, operationTimeoutMs, serviceUrlProvider, statsIntervalMs } = this.#options;
    const clock = environment.clock ?? systemClock;
    const random = environment.random ?? Math.random;
    this.#emitter = createEmitter(logger);
    this.#keepAlive = new KeepAlive(clock);
    let connectionId = 1;
    const linkOptions: ClusterLinkOptions = {
      ...this.#options,
      clock,
      random,
      dialer: environment.dialer,
      inFlight: new Limiter(this.#options.concurrentLookupRequests),
      nextConnectionId: () => connectionId++,
      onOpened: (connection) => this.#onConnected(connection),
      onClosed: (connection, error) => this.#onDisconnected(connection, error),
    };
    const clusters = new ClusterSwitch(linkOptions);
    this.#clusters = clusters;
    const forceClose = new AbortController();
    let producerId = 0;
    let consumerId = 0;
    this.#context = {
      connector: clusters.connector,
      lookup: clusters.lookup,
      get serviceConnector() {
        return clusters.serviceConnector;
      },
      clock,
      random,
      logger,
      backoff,
      refusals: new RetriedRefusals(),
      reconnectLimiter: createReconnectLimiter(clock),
      operationTimeoutMs,
      isOperationTimeoutDefault: options.operationTimeoutMs === undefined,
      memoryLimiter: new Limiter(this.#options.memoryLimitBytes),
      deadLetterLimiter: new Limiter(this.#options.memoryLimitBytes),
      forceClose: forceClose.signal,
      clusterEpoch: () => clusters.epoch,
      serviceUrl: () => clusters.serviceUrl,
      createProducer,
      closedTopics: this.#options.closedTopicCheckEnabled ? new ClosedTopicCheck(clock) : undefined,
      onHistoryChange: (change) => this.#emitter.emit("historyChange", change),
      rolePrefix: { role: undefined },
      nextProducerId: () => producerId++,
      nextConsumerId: () => consumerId++,
    };
    const workersShutdown = new WorkersShutdown(this.#context, (worker, signal) =>
      this.#create({ signal }, this.#shutdown.closing, (_, until) => worker.createStandIn(until)),
    );
    const closeWorkers: CloseWorkers = (timeoutMs, server) =>
      this.#workers.size === 0 ? undefined : workersShutdown.close([...this.#workers], timeoutMs, server);
    Object.defineProperty(this, CLOSE_WORKERS, { value: closeWorkers });
    this.#transactions = new Transactions(this.#context);
    Object.defineProperty(this, RETRIED_REFUSALS, { value: this.#context.refusals });
    this.#callers = new Callers(logger, clock);
    Object.defineProperty(this, CALLERS, { value: this.#callers });
    const tryCredentials: TryCredentials = (signal) =>
      askOnNewConnections(clusters.target, linkOptions, signalOf({ signal }, this.#shutdown.closing));
    Object.defineProperty(this, TRY_CREDENTIALS, { value: tryCredentials });
    this.#statisticsReports = new PeriodicCheck({
      clock,
      intervalMs: statsIntervalMs,
      check: () => this.#reportStatistics(),
      onError: (error) => logger.error("failed to report statistics", { error }),
    });
    this.#shutdown = new ClientShutdown({
      context: this.#context,
      forceClose,
      closables: this.#closables,
      creating: this.#creating,
      transactions: this.#transactions,
      clusters,
      keepAlive: this.#keepAlive,
      statisticsReports: this.#statisticsReports,
      serviceUrlProvider,
    });
    this.#startCheck = new StartCheck({
      context: this.#context,
      closing: this.#shutdown.closing,
      hasCredentials: () => clusters.target.authentication.methodName !== "none",
      attachments: () => [...this.#closables],
    });
    Object.defineProperty(this, START_CHECK, { value: this.#startCheck });
    if (statsIntervalMs > 0) this.#statisticsReports.start();
    serviceUrlProvider?.start({
      logger,
      tls: defaults.tls,
      proxy: this.#options.proxy,
      update: (service) => this.#switchTo(service),
      probe: (service, signal) => probeCluster(service, linkOptions, signal),
    });
  }

  /** `open` until {@link PulsarClient.close} is called. */
  get state(): "open" | "closing" | "closed" {
    return this.#shutdown.state;
  }

  /**
   * Creates a producer and resolves once the broker has registered it. Transient errors are retried until the operation
   * timeout. Rejects with a PulsarError such as InvalidConfigurationError.
   *
   * On a partitioned topic the producer publishes to all partitions. If one fails to connect, the others are closed and
   * the call rejects.
   *
   * @typeParam Created never set it. It lets a mock or an override return a plain {@link Producer}.
   * @typeParam Name never set it, on any method. It lets a mock or an override read `topic` as a string.
   */
  createProducer<T = Uint8Array, Input = never, Created = CreatedProducer<T, Input>, Name extends string = AnyName>(
    options: ProducerOptions<T, TopicOption<Name, T, Input>> &
      SchemaOption<T> & { readonly schema?: (Schema<T> & SchemaInput<Input>) | undefined },
    call?: CallOptions,
  ): Promise<NoInfer<Created> & Producer<T>>;
  /** The signature that mocks and overrides implement. A call always matches the first. */
  // Both need the same type parameters, or a mock's parameters would have no types.
  createProducer<T = Uint8Array, Input = never, _Created = CreatedProducer<T, Input>, Name extends string = AnyName>(
    options: ProducerOptions<T, TopicOption<Name, T, Input>> &
      SchemaOption<T> & { readonly schema?: (Schema<T> & SchemaInput<Input>) | undefined },
    call?: CallOptions,
  ): Promise<Producer<T>>;
  createProducer<T>(options: ProducerOptions<T>, call: CallOptions = {}): Promise<Producer<T>> {
    return this.#create(call, this.#shutdown.listenersDone, async (context, signal) =>
      createProducer(resolveProducerOptions(applyProducerDefinition(options)), context, signal),
    );
  }

  /**
   * Subscribes to a topic, a list of topics or a pattern, and resolves once the brokers have registered the consumer.
   * If one topic or partition fails, the others are closed and the call rejects. Topics matched by a pattern are
   * retried later instead, unless all of them fail. Otherwise behaves like {@link createProducer}.
   */
  subscribe<T = Uint8Array, Name extends string = AnyName>(
    options: MultiTopicsConsumerOptions<T, TopicOption<Name, T>> & SchemaOption<T> & InferValue<T>,
    call?: CallOptions,
  ): Promise<MultiTopicsConsumer<T> & Seekable>;
  subscribe<T = Uint8Array, Name extends string = AnyName>(
    options: ConsumerOptions<T, TopicOption<Name, T>> & SchemaOption<T> & InferValue<T>,
    call?: CallOptions,
  ): Promise<Consumer<T> & Seekable>;
  subscribe<T, Name extends string>(
    options: ConsumerOptions<T, TopicOption<Name, T>>,
    call: CallOptions = {},
  ): Promise<Consumer<T> & Seekable> {
    return this.#create(
      call,
      isServingHandlers(options?.messageListener) ? this.#shutdown.listenersDone : this.#shutdown.closing,
      async (context, signal) => {
        const resolved = resolveConsumerOptions(applyDefinition("consumer options", options), context.random);
        warnOfIgnoredOptions(resolved, context.logger);
        return createConsumer(resolved, context, signal);
      },
      options?.subscription,
    );
  }

  /**
   * Subscribes and calls the handler for each message. The message is acknowledged when the handler returns. If the
   * handler throws, the error is reported, and the message is retried with backoff and finally dead-lettered. Resolves
   * and rejects like {@link subscribe}.
   */
  createWorker<T = Uint8Array, AllowNull extends boolean = false, Name extends string = AnyName, _Given = unknown>(
    options: WorkerOptions<T, WorkerValue<T, AllowNull>, TopicOption<Name, T>> & {
      readonly allowNull?: AllowNull | undefined;
    } & InferValue<T>,
    call?: CallOptions,
  ): Promise<Worker>;
  createWorker<T = Uint8Array, AllowNull extends boolean = false, Name extends string = AnyName, _Given = unknown>(
    options: BatchWorkerOptions<T, WorkerValue<T, AllowNull>, TopicOption<Name, T>> & {
      readonly allowNull?: AllowNull | undefined;
    } & InferValue<T>,
    call?: CallOptions,
  ): Promise<Worker>;
  /** Takes options that may or may not have `batch`. */
  createWorker<T = Uint8Array, AllowNull extends boolean = false, Name extends string = AnyName, _Given = unknown>(
    options: (
      | BatchWorkerOptions<T, WorkerValue<T, AllowNull>, TopicOption<Name, T>>
      | (Name extends string ? never : WorkerOptions<T, WorkerValue<T, AllowNull>, TopicOption<Name, T>>)
    ) & { readonly allowNull?: AllowNull | undefined } & InferValue<T>,
    call?: CallOptions,
  ): Promise<Worker>;
  /** A call never needs this signature. Of four, the compiler reports only the last, which expects the right handler. */
  // Skipping the others would take a rest parameter, and then a mock's `...args` would have no fixed length.
  createWorker<T = Uint8Array, AllowNull extends boolean = false, Name extends string = AnyName, Given = unknown>(
    options: IntendedWorker<
      Name,
      Given,
      WorkerOptions<T, WorkerValue<T, AllowNull>, TopicOption<Name, T>>,
      BatchWorkerOptions<T, WorkerValue<T, AllowNull>, TopicOption<Name, T>>
    > & { readonly allowNull?: AllowNull | undefined } & InferValue<T> &
      Infer<Given>,
    call?: CallOptions,
  ): Promise<Worker>;
  createWorker<T, Name extends string>(
    options: WorkerSettings<T, TopicOption<Name, T>>,
    call: CallOptions = {},
  ): Promise<Worker> {
    return this.#create(
      call,
      this.#shutdown.closing,
      async (context, signal) => createWorker(planWorker(options), context, signal, this),
      options?.subscription,
    );
  }

  /**
   * Creates a reader for one or more topics and resolves once the brokers have registered it. Retries and rejects like
   * {@link createProducer}.
   */
  createReader<T = Uint8Array, Name extends string = AnyName>(
    options: ReaderOptions<T, TopicOption<Name, T>> & SchemaOption<T>,
    call: CallOptions = {},
  ): Promise<Reader<T> & Seekable> {
    return this.#create(call, this.#shutdown.closing, async (context, signal) =>
      createReader(resolveReaderOptions(applyDefinition("reader options", options), context.random), context, signal),
    );
  }

  /**
   * Starts a transaction. Pass it to `send()` and `acknowledge()`, then commit it.
   *
   * Rejects with NotAllowedError if the broker has transactions disabled, InvalidConfigurationError, a lookup error, or
   * TimeoutError if the coordinator does not respond. Apache Pulsar stops responding at its open transaction limit.
   */
  async newTransaction(options: TransactionOptions = {}, given?: CallOptions): Promise<Transaction> {
    const call = callOptions("newTransaction()", given, this.#options.logger);
    const settings = callOptions("a transaction", options, this.#options.logger);
    const signal = signalOf(call, this.#shutdown.listenersDone);
    return withCallerStack(call.signal, () => this.#transactions.open(settings, signal, this.#closables));
  }

  /**
   * Runs `work` in a new transaction and resolves with its result. Commits on success and aborts if `work` throws or
   * rejects.
   *
   * The error from `work` is rethrown. If the abort also fails, that failure is attached as `abortError`. See {@link
   * newTransaction} and {@link Transaction.commit} for other errors.
   *
   * The signal aborts the transaction and rejects the call without waiting for `work`. If the commit has already begun,
   * it may still succeed.
   *
   * It also resolves if `work` aborts the transaction itself. If the client closes first, it rejects with
   * InvalidTransactionStatusError.
   */
  async transaction<R>(
    work: (transaction: Transaction) => Promise<R> | R,
    options?: TransactionOptions,
    given?: CallOptions,
  ): Promise<R> {
    const call = callOptions("transaction()", given, this.#options.logger);
    return runInTransaction(await this.newTransaction(options, call), work, this.#options.logger, call?.signal);
  }

  /**
   * Creates a table view, a live map of the latest value for each key in a topic. Resolves once all existing messages
   * are read. Retries and rejects like {@link createProducer}. The initial read times out only if it makes no progress
   * for the operation timeout.
   */
  createTableView<T = Uint8Array, Name extends string = AnyName>(
    options: TableViewOptions<T, TopicOption<Name, T>> & SchemaOption<T>,
    call: CallOptions = {},
  ): Promise<TableView<T>> {
    return this.#create(call, this.#shutdown.closing, async (context, signal) =>
      createTableView(
        resolveTableViewOptions(applyDefinition("table view options", options), context.random),
        context,
        signal,
      ),
    );
  }

  /**
   * Returns the full names of a topic's partitions, or of the topic itself if it is not partitioned. Creates a missing
   * topic if the broker allows auto-creation. For a scalable topic, returns its current segments, parents first.
   */
  async getPartitionsForTopic(topic: string, given?: CallOptions): Promise<string[]> {
    const call = callOptions("getPartitionsForTopic()", given, this.#options.logger);
    const signal = signalOf(call, this.#shutdown.listenersDone);
    if (typeof topic === "string" && isScalable(topic)) {
      const { segments } = await fetchLayout(topic, this.#context, { signal, autoCreate: true });
      return segments.map((segment) => segment.topic);
    }
    const name = parseTopic(topic);
    const count = await withCallerStack(call.signal, () =>
      countPartitions(name.toString(), this.#context, { signal }).catch((error: unknown) => {
        throw withLookupGrant(error);
      }),
    );
    if (count === 0) return [name.toString()];
    return Array.from({ length: count }, (_, index) => name.partition(index).toString());
  }

  /** Returns statistics for every open producer, consumer, reader and table view. */
  statistics(): StatisticsEvent[] {
    return [...this.#closables].map(statisticsOf);
  }

  /**
   * Checks that the service responds, the topics' brokers are reachable, and all producers and consumers are connected.
   * Failed checks appear in the report. The call only rejects with InvalidConfigurationError, InvalidTopicNameError,
   * AlreadyClosedError or the signal's reason.
   *
   * A broker that answers with a metadata error, ServiceNotReady or HTTP 5xx is unhealthy.
   */
  async checkHealth(given?: CheckHealthOptions): Promise<HealthReport> {
    const options = callOptions("checkHealth()", given, this.#options.logger);
    return checkHealth(options, this.#attachments(), this.#context, signalOf(options, this.#shutdown.closing));
  }

  /**
   * Answers a readiness probe. The instance is ready while the client has a connection to any broker, and its workers,
   * consumers and callers can do their job. Unlike {@link checkHealth}, it ignores a topic that is moving or has lost its
   * broker, because every instance would report that at once.
   *
   * A new instance is not ready until the cluster has what its workers, callers and `checkRole()` list, including the
   * topics and grants for later retries and dead letters.
   *
   * Without a connection, it opens one. Readers, table views and producers do not count. A failed worker or
   * `messageListener` counts until you close it or subscribe again. The call only rejects with InvalidConfigurationError
   * or the signal's reason.
   */
  async checkReadiness(given?: CheckReadinessOptions): Promise<ReadinessReport> {
    const options = callOptions("checkReadiness()", given, this.#options.logger);
    return checkReadiness(options, {
      context: this.#context,
      closing: this.#shutdown.closing,
      isConnected: () => this.#connections > 0,
      checkParts: async (waitMs) =>
        (await Promise.all([this.#callers.check(waitMs), this.#startCheck.check(waitMs)])).flat(),
      attachments: () => [...this.#attachments(), ...this.#failedListeners],
    });
  }

  /**
   * Switches the client to another cluster. All connections close, producers, consumers and readers reconnect there,
   * and pending messages are resent. Open transactions fail with TransactionNotFoundError unless the two URLs share a
   * host and port.
   *
   * A URL that shares no host and port with the previous one counts as another cluster. After such a switch:
   *
   * - A message whose receipt was lost may be in both clusters.
   * - Acknowledgements of the old cluster's messages are ignored. A bare id does not name its cluster, so do not
   *   acknowledge old ids.
   * - Unless they find their last message under the same id, readers continue by publish time and table views reload.
   * - A pattern consumer reads topics that exist only on the new cluster from their start.
   * - Open transactions are in state `TIME_OUT`, because each cluster numbers its own. The old cluster aborts them
   *   after their `timeoutMs`. If the commit was already sent, the state is `ERROR`.
   *
   * @param credentials overrides those in the client options
   * @throws InvalidServiceUrlError, AlreadyClosedError
   */
  updateServiceUrl(serviceUrl: string, credentials: Omit<ServiceInfo, "serviceUrl"> = {}): void {
    requireOpen(this.#shutdown.closing);
    this.#switchTo({ ...credentials, serviceUrl });
  }

  /** Adds a listener for one of the {@link ClientEvents}. Returns a function that removes it. */
  on<K extends keyof ClientEvents>(event: K, listener: Listener<ClientEvents[K]>): () => void {
    return this.#emitter.on(event, listener);
  }

  /**
   * Stops the message listeners and waits for their running calls, which can still send, acknowledge and use
   * transactions. Then flushes and closes all readers, consumers and producers, aborts open transactions, and closes all
   * connections. Calls that are still creating a resource reject with AlreadyClosedError.
   *
   * A second call resolves with the first and can cut the draining short. Only rejects with InvalidConfigurationError.
   *
   * Running calls can also create producers. Other consumers stay open for them, so a call that waits in `receive()`
   * needs a timeout or a signal.
   */
  close(options: CloseClientOptions = {}): Promise<void> {
    let resolved: CloseClientOptions;
    try {
      resolved = resolveCloseOptions(callOptions("client.close()", options, this.#options.logger));
    } catch (error) {
      return Promise.reject(error as Error);
    }
    return this.#shutdown.close(resolved);
  }

  /** Closes the client at the end of an `await using` block. */
  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Creates and tracks a resource. @param until cancels the creation */
  async #create<C extends Closable>(
    given: CallOptions,
    until: AbortSignal,
    create: (context: ConsumerContext, signal: AbortSignal) => Promise<C>,
    subscription?: string,
  ): Promise<C> {
    const call = callOptions("a call that creates a resource", given, this.#options.logger);
    const signal = signalOf(call, until);
    const created = this.#track(create(this.#context, signal), until);
    try {
      // An abort does not wait for the cleanup, whose responses may be lost.
      return await withCallerStack(call.signal, () => untilAborted(call.signal, () => created), subscription);
    } catch (error) {
      created.then((closable) => closable.close()).catch(() => {});
      throw error;
    }
  }

  async #track<C extends Closable>(creating: Promise<C>, until: AbortSignal): Promise<C> {
    this.#creating.add(creating);
    this.#keepAlive.hold(creating);
    try {
      const closable = await creating;
      this.#closables.add(closable);
      this.#trackIfWorker(closable);
      this.#updateFailedListeners(closable);
      if (!("send" in closable)) this.#keepAlive.hold(closable);
      void closable.ended.then(() => this.#untrack(closable));
      // If the client closed in the meantime, close() is waiting for this resource and will close it.
      if (until.aborted) void closable.stopListener?.();
      requireOpen(until);
      return closable;
    } catch (error) {
      await addMigrationHint(error, this.#context, this.#shutdown.closing);
      // A producer's error already names its grant.
      throw withConsumeGrant(await withConflictingVersion(error, this.#context.lookup));
    } finally {
      this.#creating.delete(creating);
      this.#keepAlive.release(creating);
    }
  }

  #attachments(): readonly Closable[] {
    // Workers keep handling messages while their crash topic is unavailable.
    const others = [...this.#closables].filter(
      ({ dismissed, topic }) => dismissed === undefined && !isCrashTopic(topic),
    );
    return [...others, ...this.#workers];
  }

  #trackIfWorker(worker: Closable): void {
    const { topic, subscription, dismissed } = worker;
    if (dismissed === undefined) return;
    for (const old of this.#workers) {
      if (old.topic === topic && old.subscription === subscription && old.state === "failed") this.#workers.delete(old);
    }
    this.#workers.add(worker as ClosableWorker);
    void dismissed.then(() => this.#workers.delete(worker as ClosableWorker));
  }

  /** @param latest replaces an earlier consumer of its subscription */
  #updateFailedListeners(latest: Closable): void {
    const others = this.#failedListeners.filter(
      ({ topic, subscription }) => subscription !== latest.subscription || topic !== latest.topic,
    );
    this.#failedListeners = [...others, latest].filter(({ hasFailedListener }) => hasFailedListener);
  }

  #untrack(closable: Closable): void {
    if (closable.hasFailedListener) this.#updateFailedListeners(closable);
    this.#keepAlive.release(closable);
    const isKnown = this.#closables.delete(closable);
    if (isKnown && this.#emitter.hasListeners("finalStatistics")) {
      this.#emitter.emit("finalStatistics", statisticsOf(closable));
    }
  }

  #onConnected({ id: connectionId, remote }: Connection): void {
    this.#connections += 1;
    if (connectionOpened.hasSubscribers) connectionOpened.publish({ connectionId, remote });
    this.#emitter.emit("connected", { connectionId, remote });
  }

  #onDisconnected({ id: connectionId, remote }: Connection, error: Error): void {
    this.#connections -= 1;
    if (connectionClosed.hasSubscribers) connectionClosed.publish({ connectionId, remote, error });
    this.#emitter.emit("disconnected", { connectionId, remote, error });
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
    logger.info("switching service URL", { serviceUrl: formatServiceUrl(target) });
    const isSameCluster = this.#clusters.isCurrentCluster(target);
    this.#clusters.switchTo(target);
    // After the switch, because only a disconnected producer can drop messages that it has already written.
    this.#transactions.onMoved(isSameCluster);
  }
}

function statisticsOf(of: Closable): StatisticsEvent {
  const { topic, name, subscription } = of;
  return { of, topic, name, subscription, statistics: of.statistics() };
}
