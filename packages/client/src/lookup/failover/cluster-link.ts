import type { Clock, Random } from "@pulsewire/protocol/internal";
import type { Connection } from "../../connection/connection.ts";
import { ConnectionPool } from "../../connection/connection-pool.ts";
import type { Dialer } from "../../connection/dialer.ts";
import { createSocketDialer } from "../../connection/socket-dialer.ts";
import type { ResolvedClientOptions } from "../../core/client-options.ts";
import type { PulsarError } from "../../errors.ts";
import { TlsContext, warnIfInsecure } from "../../security/tls/tls-context.ts";
import type { TopicConnector } from "../../session/session-types.ts";
import type { Limiter } from "../../util/limiter.ts";
import { BinaryLookup } from "../binary-lookup.ts";
import { HttpLookup } from "../http-lookup.ts";
import { NodeHttpRequester } from "../http-requester.ts";
import { LookupConnector } from "../lookup-connector.ts";
import type { LookupService } from "../lookup-service.ts";
import { ServiceConnector } from "../service-connector.ts";
import { ServiceHosts } from "../service-hosts.ts";
import type { ServiceTarget } from "./service-target.ts";

/** Shared by all links of a client. */
export interface ClusterLinkOptions {
  readonly options: ResolvedClientOptions;
  readonly clock: Clock;
  readonly random: Random;
  /** Overrides the socket dialer in tests. */
  readonly dialer: Dialer | undefined;
  /** Limits concurrent lookups across all links. */
  readonly inFlight: Limiter;
  readonly nextConnectionId: () => number;
  readonly onOpened: (connection: Connection) => void;
  readonly onClosed: (connection: Connection, error: Error) => void;
}

/** The lookup service and connection pool for one service URL and its credentials. */
export interface ClusterLink {
  readonly lookup: LookupService;
  readonly connector: TopicConnector;
  /** Connects to any broker. Undefined for an HTTP service URL. */
  readonly serviceConnector: TopicConnector | undefined;
  /** Closes all connections with the given error. */
  close(error: PulsarError): void;
}

/** Creates a link. Connections open lazily. */
export function createClusterLink(target: ServiceTarget, common: ClusterLinkOptions): ClusterLink {
  const { options, clock, random, inFlight, nextConnectionId, onOpened, onClosed } = common;
  const { usesTls, authentication } = target;
  // As in Java, the Authentication's certificate overrides the one in the TLS options.
  const getIdentity = authentication.getTlsIdentity?.bind(authentication);
  const tls = new TlsContext(target.tls, { getIdentity, logger: options.logger });
  if (usesTls) warnIfInsecure(target.tls, options.logger);
  const dialer = common.dialer ?? createSocketDialer(usesTls ? tls : undefined);
  const requestTimeoutMs = options.operationTimeoutMs;
  const pool = new ConnectionPool({
    ...options,
    authentication,
    dialer,
    clock,
    random,
    requestTimeoutMs,
    nextConnectionId,
    onOpened,
    onClosed,
  });
  const hosts = new ServiceHosts(target.hosts, random);
  const maxWaitingLookups = Math.max(1, options.maxLookupRequests - options.concurrentLookupRequests);
  const lookupOptions = { ...options, usesTls, hosts, inFlight, maxWaitingLookups, clock, random };
  if (target.scheme === "http" || target.scheme === "https") {
    const requester = new NodeHttpRequester({ authentication, tls });
    const lookup = new HttpLookup({ ...lookupOptions, requester });
    return {
      lookup,
      connector: new LookupConnector({ lookup, pool, hosts, usesTls }),
      serviceConnector: undefined,
      close: (error) => {
        pool.close(error);
        requester.close();
      },
    };
  }
  const lookup = new BinaryLookup({ ...lookupOptions, pool });
  return {
    lookup,
    connector: new LookupConnector({ lookup, pool, hosts, usesTls }),
    serviceConnector: new ServiceConnector(pool, hosts),
    close: (error) => pool.close(error),
  };
}
