import type { LookupService } from "./lookup/lookup-service.ts";
import type { CallOptions } from "./options/call-options.ts";
import type { BackoffOptions } from "./session/backoff.ts";
import type { SessionStateName, TopicConnector } from "./session/session-types.ts";
import type { ConsumerStatistics } from "./statistics/consumer-statistics.ts";
import type { ProducerStatistics } from "./statistics/producer-statistics.ts";
import type { Clock, Random } from "./util/clock.ts";
import type { Limiter } from "./util/limiter.ts";
import type { Logger } from "./util/logger.ts";
import type { Pace } from "./util/pace.ts";

/** What a client hands to the producers, consumers and readers it makes. */
export interface ClientContext {
  readonly connector: TopicConnector;
  readonly lookup: LookupService;
  /** Connects to any broker of the cluster. Undefined while the service URL is not one of brokers. */
  readonly serviceConnector: TopicConnector | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly backoff: BackoffOptions;
  /** Turns of the client's attempts to reconnect. */
  readonly attemptPace: Pace;
  readonly operationTimeoutMs: number;
  /** Bytes of payload held by all producers of the client together. */
  readonly memoryLimiter: Limiter;
  /** Changes when the client switches to another cluster, where the same message ids mean other messages. */
  readonly clusterEpoch?: () => number;
  /** An id for a producer, unique within the client and so on every connection of it. */
  nextProducerId(): number;
  /** An id for a consumer, unique within the client and so on every connection of it. */
  nextConsumerId(): number;
  /** To be called when a producer, consumer or reader is closed or has failed: the client forgets it. */
  onClosed(closable: Closable): void;
}

/** What a client closes when it is closed itself. */
export interface Closable {
  readonly topic: string;
  readonly name: string;
  /** Of a consumer. */
  readonly subscription?: string | undefined;
  readonly state: SessionStateName;
  /** @param options.drain whether what is still to be sent is sent first; default true */
  close(options?: CallOptions & { readonly drain?: boolean }): Promise<void>;
  /** Of the running interval, and in total. */
  statistics(): ProducerStatistics | ConsumerStatistics;
  /** Begins the next interval of the statistics. Not for users, so that public interfaces do not have it. */
  restartStatistics?(): void;
}
