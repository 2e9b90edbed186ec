import { formatServiceUrl } from "@pulsewire/protocol";
import { type Clock, type Random, systemClock, type TypedEmitter } from "@pulsewire/protocol/internal";
import type { ClientInternals, ClosingServer } from "../client-internals.ts";
import { ClientShutdown, signalOf } from "../client-shutdown.ts";
import { type ClientOptions, type ResolvedClientOptions, resolveClientOptions } from "../connection/client-options.ts";
import type { Connection } from "../connection/connection.ts";
import type { Dialer } from "../connection/dialer.ts";
import { type ServiceInfo, toServiceTarget } from "../connection/service-target.ts";
import type { ConsumerContext } from "../consumer/consumer-context.ts";
import { ClosedTopicCheck } from "../consumer/subscription/closed-topic-check.ts";
import { KeepAlive } from "../core/keep-alive.ts";
import { RetriedRefusals } from "../core/retried-refusals.ts";
import { createProducer } from "../create/create-producer.ts";
import type { ClusterLinkOptions } from "../failover/cluster-link.ts";
import { ClusterSwitch } from "../failover/cluster-switch.ts";
import { askOnNewConnections, probeCluster } from "../failover/probe-cluster.ts";
import { createEmitter } from "../faults/background-faults.ts";
import type { GeoReplication } from "../geo-replication.ts";
import { connectionClosed, connectionOpened } from "../monitoring/channels.ts";
import { ReadinessRegister } from "../readiness/register.ts";
import { StartCheck } from "../readiness/start-check.ts";
import { silentIssuerOf } from "../security/auth/issuer-waits.ts";
import { PeriodicCheck } from "../session/periodic-check.ts";
import { createReconnectLimiter } from "../session/reconnect-limiter.ts";
import { Transactions } from "../transaction/transactions.ts";
import { PACKAGE_VERSION } from "../util/client-version.ts";
import { Limiter } from "../util/limiter.ts";
import { WorkersShutdown } from "../worker/workers-shutdown.ts";
import type { ClientEvents } from "./events.ts";
import { ClientResources } from "./resources.ts";

/** System dependencies that tests can override. */
export interface ClientEnvironment {
  readonly clock: Clock;
  readonly random: Random;
  readonly dialer: Dialer;
}

/** Creates and connects the parts behind a `PulsarClient`. */
export class ClientParts implements ClientInternals {
  readonly version: string = PACKAGE_VERSION;
  readonly clusters: ClusterSwitch;
  readonly context: ConsumerContext;
  readonly emitter: TypedEmitter<ClientEvents>;
  /** Held by calls that create a resource, by open consumers, readers and table views, and by `close()`. */
  readonly keepAlive: KeepAlive;
  readonly readiness: ReadinessRegister;
  readonly refusals: RetriedRefusals = new RetriedRefusals();
  readonly resources: ClientResources = new ClientResources(this);
  readonly shutdown: ClientShutdown;
  readonly startCheck: StartCheck;
  readonly transactions: Transactions;
  connections = 0;
  readonly #options: ResolvedClientOptions;
  readonly #linkOptions: ClusterLinkOptions;
  readonly #workersShutdown: WorkersShutdown;

  constructor(options: ClientOptions, environment: Partial<ClientEnvironment>) {
    this.#options = resolveClientOptions(options);
    const { defaults, logger, backoff, operationTimeoutMs, serviceUrlProvider, statsIntervalMs } = this.#options;
    const clock = environment.clock ?? systemClock;
    const random = environment.random ?? Math.random;
    this.emitter = createEmitter(logger);
    this.keepAlive = new KeepAlive(clock);
    let connectionId = 1;
    this.#linkOptions = {
      ...this.#options,
      clock,
      random,
      dialer: environment.dialer,
      inFlight: new Limiter(this.#options.concurrentLookupRequests),
      nextConnectionId: () => connectionId++,
      onOpened: (connection) => this.#onConnected(connection),
      onClosed: (connection, error) => this.#onDisconnected(connection, error),
    };
    const clusters = new ClusterSwitch(this.#linkOptions);
    this.clusters = clusters;
    const forceClose = new AbortController();
    let producerId = 0;
    let consumerId = 0;
    this.context = {
      connector: clusters.connector,
      lookup: clusters.lookup,
      get serviceConnector() {
        return clusters.serviceConnector;
      },
      clock,
      random,
      logger,
      backoff,
      refusals: this.refusals,
      reconnectLimiter: createReconnectLimiter(clock),
      operationTimeoutMs,
      isOperationTimeoutDefault: options.operationTimeoutMs === undefined,
      memoryLimiter: new Limiter(this.#options.memoryLimitBytes),
      deadLetterLimiter: new Limiter(this.#options.memoryLimitBytes),
      forceClose: forceClose.signal,
      clusterEpoch: () => clusters.epoch,
      serviceUrl: () => clusters.serviceUrl,
      geoReplication: this.geoReplication,
      createProducer,
      closedTopics: this.#options.closedTopicCheckEnabled ? new ClosedTopicCheck(clock, random) : undefined,
      onHistoryChange: (change) => this.emitter.emit("historyChange", change),
      rolePrefix: { role: undefined },
      nextProducerId: () => producerId++,
      nextConsumerId: () => consumerId++,
    };
    this.#workersShutdown = new WorkersShutdown(this.context, (worker, signal) =>
      this.resources.create({ signal }, this.shutdown.closing, (_, until) => worker.createStandIn(until)),
    );
    this.transactions = new Transactions(this.context);
    const statisticsReports = new PeriodicCheck({
      clock,
      intervalMs: statsIntervalMs,
      check: () => this.resources.reportStatistics(),
      onError: (error) => logger.error("failed to report statistics", { error }),
    });
    this.shutdown = new ClientShutdown({
      context: this.context,
      forceClose,
      closables: this.resources.open,
      creating: this.resources.creating,
      transactions: this.transactions,
      clusters,
      keepAlive: this.keepAlive,
      statisticsReports,
      serviceUrlProvider,
    });
    this.readiness = new ReadinessRegister(clock, this.shutdown.closing);
    this.startCheck = new StartCheck(this, () => clusters.target.authentication.methodName !== "none");
    if (statsIntervalMs > 0) statisticsReports.start();
    serviceUrlProvider?.start({
      logger,
      tls: defaults.tls,
      proxy: this.#options.proxy,
      update: (service) => this.switchTo(service),
      isCurrent: (service) => clusters.isCurrentCluster(toServiceTarget(service, defaults)),
      probe: (service, signal) => probeCluster(service, this.#linkOptions, signal),
    });
  }

  get geoReplication(): GeoReplication | undefined {
    return this.#options.geoReplication;
  }

  get canFailOver(): boolean {
    return this.#options.serviceUrlProvider !== undefined;
  }

  get silentIssuer(): Error | undefined {
    return silentIssuerOf(this.clusters.target.authentication);
  }

  closeWorkers(timeoutMs: number, server: ClosingServer): Promise<unknown> | undefined {
    const { workers } = this.resources;
    return workers.size === 0 ? undefined : this.#workersShutdown.close([...workers], timeoutMs, server);
  }

  tryCredentials(signal: AbortSignal): Promise<void> {
    return askOnNewConnections(this.clusters.target, this.#linkOptions, signalOf({ signal }, this.shutdown.closing));
  }

  switchTo(service: ServiceInfo): void {
    const { defaults, logger } = this.#options;
    const target = toServiceTarget(service, defaults);
    logger.info("switching service URL", { serviceUrl: formatServiceUrl(target) });
    const isSameCluster = this.clusters.isCurrentCluster(target);
    this.clusters.switchTo(target);
    // After the switch, because only a disconnected producer can drop messages that it has already written.
    this.transactions.onMoved(isSameCluster);
  }

  #onConnected({ id: connectionId, remote }: Connection): void {
    this.connections += 1;
    if (connectionOpened.hasSubscribers) connectionOpened.publish({ connectionId, remote });
    this.emitter.emit("connected", { connectionId, remote });
  }

  #onDisconnected({ id: connectionId, remote }: Connection, error: Error): void {
    this.connections -= 1;
    if (connectionClosed.hasSubscribers) connectionClosed.publish({ connectionId, remote, error });
    this.emitter.emit("disconnected", { connectionId, remote, error });
  }
}
