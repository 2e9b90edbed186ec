import type { HistoryChange } from "../consumer/consumer.ts";
import type { ConsumerStatistics } from "../statistics/consumer-statistics.ts";
import type { ProducerStatistics } from "../statistics/producer-statistics.ts";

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
