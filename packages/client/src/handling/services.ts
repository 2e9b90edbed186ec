import type { Clock } from "@pulsewire/protocol/internal";
import type { Consumer } from "../consumer/consumer.ts";
import type { ConsumerOptions } from "../consumer/options/consumer-options.ts";
import type { CallOptions } from "../options/call-options.ts";
import type { Producer } from "../producer/producer.ts";
import type { ProducerOptions } from "../producer/producer-options.ts";
import type { Reader } from "../reader/reader.ts";
import type { ReaderOptions } from "../reader/reader-options.ts";
import type { RateLimit } from "./calls/rate-limit.ts";
import type { Dispatch } from "./dispatch.ts";
import type { HandlingReports } from "./reports/handling-reports.ts";
import type { MessageStatistics } from "./reports/message-statistics.ts";

/** The part of `PulsarClient` with which a rule opens topics of its own. */
export interface HandlingClient {
  createProducer(options: ProducerOptions, call: CallOptions): Promise<Producer<Uint8Array>>;
  getPartitionsForTopic(topic: string, call: CallOptions): Promise<string[]>;
  createReader(options: ReaderOptions, call: CallOptions): Promise<Reader<Uint8Array>>;
  subscribe(options: ConsumerOptions, call: CallOptions): Promise<Consumer<Uint8Array>>;
}

/** The dependencies that a scheduler gets from outside, and passes to its parts and rules. */
export interface Services {
  readonly clock: Clock;
  /**
   * Opens the rules' own topics. It also groups schedulers: while one runs a message alone because it may cause
   * crashes, the others with the same client wait.
   */
  readonly client: HandlingClient;
  /** The limit of `maxMessagesPerSecond`, which several schedulers can share. */
  readonly rate: RateLimit | undefined;
  readonly dispatch: Dispatch;
  readonly reports: HandlingReports;
  readonly statistics: MessageStatistics;
}
