import type {
  CommandBodies,
  CommandMessage,
  CommandScalableTopicUpdate,
  CommandSendError,
  CommandSendReceipt,
  CommandWatchTcAssignmentsUpdate,
  CommandWatchTopicUpdate,
  FeatureFlags,
  Int64,
  ScalableConsumerAssignment,
} from "@pulsewire/protocol";
import type { Clock } from "@pulsewire/protocol/internal";
import type { PulsarError } from "../errors.ts";
import type { Authentication } from "../security/auth/authentication.ts";
import type { ResolvedClientOptions } from "./client-options.ts";
import type { Dialer } from "./dialer.ts";
import type { RequestType, ResponseBody } from "./request-types.ts";
import type { UploadWindow } from "./upload-window.ts";

/** The client's options, plus what it takes to connect to one cluster. */
export interface ConnectionOptions extends ResolvedClientOptions {
  readonly dialer: Dialer;
  /** Names the dialer's proxies in error messages. */
  readonly via?: string | undefined;
  readonly authentication: Authentication;
  readonly clock: Clock;
  /** Called once when a connection closes, even if it never opened. */
  readonly onClosed: (connection: Connection, error: PulsarError) => void;
  /** Called when a write finds that the process was paused. */
  readonly onPaused?: () => void;
}

/** The target of a broker redirect (PIP-307) or topic migration. */
export interface BrokerUrls {
  readonly brokerServiceUrl?: string | undefined;
  readonly brokerServiceUrlTls?: string | undefined;
}

export interface RequestOptions {
  /** Defaults to the client's operation timeout. */
  readonly timeoutMs?: number | undefined;
  /** Rejects the request with the signal's reason. The broker may still process it. */
  readonly signal?: AbortSignal | undefined;
  /** This and the names below are attached to errors. */
  readonly topic?: string | undefined;
  readonly subscription?: string | undefined;
  readonly producerName?: string | undefined;
  readonly consumerName?: string | undefined;
  /**
   * Called when a PRODUCER is queued behind an exclusive one (`producer_ready=false`). The request then stays pending
   * with no timeout.
   */
  readonly onQueued?: (() => void) | undefined;
  /** Called on success before the next frame is handled. Promise callbacks only run after all frames of a read. */
  readonly onSuccess?: (() => void) | undefined;
}

/**
 * Connection callbacks that producers and consumers share. All callbacks run synchronously during dispatch, and their
 * exceptions are logged and ignored.
 */
export interface LinkHandler {
  /** The broker sent CLOSE_PRODUCER or CLOSE_CONSUMER. The handler is already detached. */
  onClosedByBroker(hint: BrokerUrls | undefined): void;
  /** The broker closes the producer or consumer next, unless its PRODUCER or SUBSCRIBE is still pending. */
  onTopicMigrated(urls: BrokerUrls): void;
  /** Called once. The handler is already detached. */
  onConnectionClosed(error: PulsarError): void;
}

export interface ProducerHandler extends LinkHandler {
  onSendReceipt(receipt: CommandSendReceipt): void;
  onSendError(error: CommandSendError): void;
}

export interface ConsumerHandler extends LinkHandler {
  /** The payload is `buffer[payloadStart..payloadEnd)` and is safe to retain. */
  onMessage(message: CommandMessage, buffer: Uint8Array, payloadStart: number, payloadEnd: number): void;
  onActiveConsumerChange(isActive: boolean): void;
  onReachedEndOfTopic(): void;
}

/** A watcher sets the one callback for its updates. */
export interface WatchHandler extends Pick<LinkHandler, "onConnectionClosed"> {
  /** WATCH_TOPIC_UPDATE (PIP-145). The first may arrive in the same chunk as the WATCH_TOPIC_LIST response. */
  onTopicListUpdate?(update: CommandWatchTopicUpdate): void;
  onLayout?(update: CommandScalableTopicUpdate): void;
  onAssignment?(assignment: ScalableConsumerAssignment): void;
  onCoordinators?(update: CommandWatchTcAssignmentsUpdate): void;
}

/**
 * An established broker connection that routes frames to handlers by id. It never reconnects: when it closes, its users
 * get a new one from the pool.
 */
export interface Connection {
  /** Unique within the client. Used in logs. */
  readonly id: number;
  /** `host:port` of the broker. */
  readonly remote: string;
  readonly isOpen: boolean;
  /** The broker's maximum message size. */
  readonly maxMessageSizeBytes: number;
  /** The lower of both sides' protocol versions. */
  readonly protocolVersion: number;
  /** The version string from CONNECTED, e.g. `Pulsar Server4.0.7`. */
  readonly serverVersion?: string | undefined;
  /** The features that the broker advertises. */
  readonly features: FeatureFlags;

  /** Returns how long the broker has recently taken to respond. Sends a PING if only the handshake has been timed. */
  roundTripMs?(): number;

  /**
   * Sends a request and resolves with its response. Rejects with the broker's error, TimeoutError, NotConnectedError if
   * the connection closes, NotSupportedError if the broker is too old, or the signal's reason.
   */
  request<T extends RequestType>(
    type: T,
    body: Omit<CommandBodies[T], "requestId">,
    options?: RequestOptions,
  ): Promise<ResponseBody<T>>;
  /** Unique within this connection. */
  nextRequestId(): Int64;

  /**
   * Queues a frame, which the caller must not modify afterwards. Small frames from one tick are written together. A closed
   * connection drops the frame.
   *
   * @param isUrgent writes it without waiting for the end of the tick
   * @returns false once 1 MiB is queued: pause until {@link onceDrained} calls back
   */
  write(frame: Uint8Array, isUrgent?: boolean): boolean;
  /** Bytes not yet written to the socket. */
  readonly queuedBytes: number;
  /** Calls back once, in a microtask, when less than 1 MiB is queued. Does nothing after close. */
  onceDrained(callback: () => void): void;
  /** Shared by the producers that have had a send time out. Absent if the broker is too old to answer a PING. */
  readonly uploadWindow?: UploadWindow | undefined;

  /** Routes the producer's frames to the handler. Call before sending PRODUCER. */
  attachProducer(producerId: number, handler: ProducerHandler): void;
  detachProducer(producerId: number): void;
  /** Routes the consumer's frames to the handler. Call before sending SUBSCRIBE. */
  attachConsumer(consumerId: number, handler: ConsumerHandler): void;
  detachConsumer(consumerId: number): void;
  /** Routes the watcher's updates to the handler. Call before starting the watch. */
  attachWatcher(watcherId: number, handler: WatchHandler): void;
  detachWatcher(watcherId: number): void;

  /** Closes the socket, rejects pending requests and notifies all handlers. Idempotent. */
  close(error?: PulsarError): void;
}
