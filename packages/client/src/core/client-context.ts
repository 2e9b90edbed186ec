import type { BackoffOptions, Clock, Logger, Random } from "@pulsewire/protocol/internal";
import type { GeoReplication } from "../geo-replication.ts";
import type { LookupService, TopicConnector } from "../lookup/lookup-service.ts";
import type { CallOptions } from "../options/call-options.ts";
import type { ConsumerStatistics } from "../statistics/consumer-statistics.ts";
import type { ProducerStatistics } from "../statistics/producer-statistics.ts";
import type { Limiter } from "../util/limiter.ts";
import type { RateLimiter } from "../util/rate-limiter.ts";
import type { RetriedRefusals } from "./retried-refusals.ts";

/** Services that a client shares with its producers, consumers and readers. */
export interface ClientContext {
  readonly connector: TopicConnector;
  readonly lookup: LookupService;
  /** Connects to any broker in the cluster. Undefined while the service URL is HTTP. */
  readonly serviceConnector: TopicConnector | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly backoff: BackoffOptions;
  readonly refusals?: RetriedRefusals;
  /** Rate-limits reconnect attempts across the client. */
  readonly reconnectLimiter: RateLimiter;
  readonly operationTimeoutMs: number;
  /** If the application has not set the operation timeout, closing uses shorter ones. */
  readonly isOperationTimeoutDefault?: boolean;
  /** Limits pending payload bytes across all producers. */
  readonly memoryLimiter: Limiter;
  /** Changes on a cluster switch, because message ids are only meaningful within one cluster. */
  readonly clusterEpoch?: () => number;
  readonly geoReplication?: GeoReplication | undefined;
  /** The current service URL, without credentials. */
  readonly serviceUrl?: () => string;
  /** Aborted when the client's `close()` stops waiting for anything. */
  readonly forceClose?: AbortSignal;
  /** Unique within the client, and therefore on each connection. */
  nextProducerId(): number;
  /** Unique within the client, and therefore on each connection. */
  nextConsumerId(): number;
}

/** Public states of a producer, consumer or reader. */
export type SessionStateName = "connecting" | "ready" | "reconnecting" | "closing" | "closed" | "failed";

/** A resource that is closed with its client. */
export interface Closable {
  readonly topic: string;
  readonly name: string;
  /** Set for consumers. */
  readonly subscription?: string | undefined;
  readonly state: SessionStateName;
  /**
   * Why a consumer or worker cannot do its job until an operator acts. Continues a sentence that starts with its name. Not
   * part of the public interfaces.
   */
  readonly problem?: string | undefined;
  /**
   * Like `problem`, but may concern only one tenant, or one topic of a pattern. Readiness ignores it, because it would
   * take every instance out of service.
   */
  readonly partialProblem?: string | undefined;
  /** Whether its `messageListener` has stopped, and it was not closed. Not part of the public interfaces. */
  readonly hasFailedListener?: boolean | undefined;
  /** Whether its listener must run until the others have stopped. Not part of the public interfaces. */
  readonly servesHandlers?: boolean | undefined;
  /** Resolves once it has closed or failed. Not part of the public interfaces. */
  readonly ended: Promise<void>;
  /** Set for a worker. Resolves when the application calls `close()`. Not part of the public interfaces. */
  readonly dismissed?: Promise<void> | undefined;
  /** Whether it publishes to or consumes segments. Not part of the public interfaces. */
  readonly needsScalableTransactions?: boolean | undefined;
  /** @param options.drain whether to flush pending data first; default true */
  close(options?: CallOptions & { readonly drain?: boolean }): Promise<void>;
  /** Stops the message listener, if any, and waits for its running calls. Not part of the public interfaces. */
  stopListener?(timeoutMs?: number): Promise<void> | undefined;
  /** Returns the current interval's statistics and the totals. */
  statistics(): ProducerStatistics | ConsumerStatistics;
  /** Starts a new statistics interval. Not part of the public interfaces. */
  restartStatistics?(): void;
}
