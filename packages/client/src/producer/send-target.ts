import type { CompressionCodec } from "@pulsewire/protocol";
import type { ClientContext } from "../core/client-context.ts";
import type { PulsarError } from "../errors.ts";
import type { ProducerMessage, SendOptions } from "../producer-message.ts";
import type { ProducerStatistics } from "../statistics/producer-statistics.ts";
import type { SendReject, SendResolve } from "./outgoing-message.ts";
import type { SendHistory } from "./pending-queue.ts";
import type { ResolvedProducerOptions } from "./producer-options.ts";

/** Where a producer's messages go: one partition, several partitions, or the segments of a scalable topic. */
export interface SendTarget {
  readonly name: string;
  readonly lastSequenceId: bigint;
  readonly needsScalableTransactions?: boolean;
  /** Whether the queue that got the latest message has blocked messages. */
  readonly isBlocked: boolean;
  /** Connects. Call once. Releases everything if it rejects. */
  open(signal?: AbortSignal): Promise<void>;
  /** Never throws. The callbacks may be called before it returns, and again after an abort. They must not send. */
  send<V>(
    message: ProducerMessage<V>,
    options: SendOptions | undefined,
    resolve: SendResolve,
    reject: SendReject,
  ): void;
  /** Sends the open batches and resolves once all earlier sends have settled. */
  settled(): Promise<void>;
  /** Rejects all unsettled sends and detaches from the brokers. Idempotent, and never rejects. */
  stop(error: unknown): Promise<void>;
  /** New keys may change the encryption overhead per entry. */
  onEncryptionChanged(): void;
  statistics(): ProducerStatistics;
  /** Starts the next statistics interval. */
  restartStatistics(): void;
}

export interface TargetSettings<T> {
  readonly options: ResolvedProducerOptions<T>;
  readonly context: ClientContext;
  readonly codec: CompressionCodec | undefined;
  readonly history: SendHistory;
  /** Reports the state, which may be unchanged. */
  readonly onState: (state: "ready" | "reconnecting", error?: PulsarError) => void;
  /** Reports that a blocked message has been accepted, so there may be room for more. */
  readonly onRoom: () => void;
  /** Reports that a timeout or a backlog quota fails a whole queue. No waiting message may be stored behind that gap. */
  readonly onQueueFailed: (error: PulsarError) => void;
  /** Reports that the target can never send again. */
  readonly onFailed: (error: PulsarError) => void;
}
