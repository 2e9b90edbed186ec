import type { CompressionCodec, MessageId } from "@pulsewire/protocol";
import type { SendAccount } from "@pulsewire/protocol/internal";
import type { ClientContext } from "../core/client-context.ts";
import type { PulsarError } from "../errors.ts";
import type { HiddenSendOptions } from "../hidden-options/sending.ts";
import type { ProducerMessage, SendOptions } from "../producer-message.ts";
import type {
  ProducerQueue,
  ProducerStatistics,
  ProducerStatisticsRecorder,
} from "../statistics/producer-statistics.ts";
import type { OutgoingMessage, SendReject, SendResolve } from "./outgoing-message.ts";
import type { SendHistory } from "./pending-queue.ts";
import type { ResolvedProducerOptions } from "./producer-options.ts";

/** Where a producer's messages go: one partition, several partitions, a scalable topic's segments, or tenants' topics. */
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

/** A message that was encoded before its target existed. Its `resolve` and `reject` are set. */
export interface EncodedSend {
  readonly outgoing: OutgoingMessage;
  /** What a router gets. */
  readonly routed: ProducerMessage<unknown>;
  readonly options: SendOptions & HiddenSendOptions;
  /** The result that its transaction waits for. */
  readonly sent: Promise<MessageId> | undefined;
}

/** The target of a topic that is not scalable. */
export interface ClassicTarget extends SendTarget {
  readonly queue: ProducerQueue;
  /** Whether every send has settled. */
  readonly isEmpty: boolean;
  /** Like {@link send}. */
  sendEncoded(send: EncodedSend): void;
}

export interface TargetSettings<T> {
  readonly options: ResolvedProducerOptions<T>;
  readonly context: ClientContext;
  readonly codec: CompressionCodec | undefined;
  readonly history: SendHistory;
  /** Counts the sends against the heap. Undefined if the caller limits them. */
  readonly account: SendAccount | undefined;
  /** Set if the statistics outlive the target. Its own `statistics()` are then not used. */
  readonly recorder?: ProducerStatisticsRecorder;
  /** Reports the state, which may be unchanged. */
  readonly onState: (state: "ready" | "reconnecting", error?: PulsarError) => void;
  /** Reports that a blocked message has been accepted, so there may be room for more. */
  readonly onRoom: () => void;
  /** Reports that a timeout or a backlog quota fails a whole queue. No waiting message may be stored behind that gap. */
  readonly onQueueFailed: (error: PulsarError) => void;
  /** Reports that the backlog quota policy fails pending messages, even if there are none. */
  readonly onQuotaExceeded?: (error: PulsarError) => void;
  /** Reports that the target can never send again. */
  readonly onFailed: (error: PulsarError) => void;
}
