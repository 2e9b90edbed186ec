import { type Clock, type Random, systemClock } from "@pulsewire/protocol/internal";
import type { Connection } from "../connection/connection.ts";
import type { Dialer } from "../connection/dialer.ts";
import { ClusterSwitch } from "../lookup/failover/cluster-switch.ts";
import { connectionClosed, connectionOpened } from "../monitoring/channels.ts";
import { createReconnectLimiter } from "../session/reconnect-limiter.ts";
import { Limiter } from "../util/limiter.ts";
import type { ClientContext, Closable } from "./client-context.ts";
import type { ResolvedClientOptions } from "./client-options.ts";

/** System dependencies that tests can override. */
export interface ClientEnvironment {
  readonly clock: Clock;
  readonly random: Random;
  readonly dialer: Dialer;
}

export interface RuntimeEvents {
  readonly onOpened: (connection: Connection) => void;
  readonly onClosed: (connection: Connection, error: Error) => void;
  readonly onResourceClosed: (closable: Closable) => void;
}

export interface ClientRuntime {
  readonly context: ClientContext;
  readonly clusters: ClusterSwitch;
}

/** Wires up a client's lookup, connections and limits. Connections open lazily. */
export function createClientRuntime(
  options: ResolvedClientOptions,
  environment: Partial<ClientEnvironment>,
  events: RuntimeEvents,
): ClientRuntime {
  const { logger, backoff, operationTimeoutMs } = options;
  const clock = environment.clock ?? systemClock;
  const random = environment.random ?? Math.random;
  const { dialer } = environment;
  const onOpened = (connection: Connection): void => {
    const { id: connectionId, remote } = connection;
    if (connectionOpened.hasSubscribers) connectionOpened.publish({ connectionId, remote });
    events.onOpened(connection);
  };
  const onClosed = (connection: Connection, error: Error): void => {
    const { id: connectionId, remote } = connection;
    if (connectionClosed.hasSubscribers) connectionClosed.publish({ connectionId, remote, error });
    events.onClosed(connection, error);
  };
  const inFlight = new Limiter(options.concurrentLookupRequests);
  let connectionId = 1;
  const nextConnectionId = (): number => connectionId++;
  const clusters = new ClusterSwitch(options.target, {
    options,
    clock,
    random,
    dialer,
    inFlight,
    nextConnectionId,
    onOpened,
    onClosed,
  });
  let producerId = 0;
  let consumerId = 0;
  const context: ClientContext = {
    connector: clusters.connector,
    lookup: clusters.lookup,
    get serviceConnector() {
      return clusters.serviceConnector;
    },
    clock,
    random,
    logger,
    backoff,
    reconnectLimiter: createReconnectLimiter(clock),
    operationTimeoutMs,
    memoryLimiter: new Limiter(options.memoryLimitBytes),
    clusterEpoch: () => clusters.epoch,
    nextProducerId: () => producerId++,
    nextConsumerId: () => consumerId++,
    onClosed: events.onResourceClosed,
  };
  return { context, clusters };
}
