import type {
  Command,
  CommandBodies,
  CommandCloseConsumer,
  CommandCloseProducer,
  CommandSendReceipt,
  CommandType,
  Int64,
} from "@pulsewire/protocol";
import type { PeerCertificate } from "../auth/authentication.ts";
import type { CredentialRefresh } from "../auth/credential-refresh.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import type { AdvertisedListener } from "../options/broker-options.ts";
import { type Connection, type ConnectionListener, ReadHold } from "../server/connection.ts";
import { errorResponseFor } from "../server/error-responses.ts";
import type { ServerFailure } from "../server-failure.ts";
import { MinProtocolVersion } from "../versions.ts";
import { ConsumerSlots } from "./consumer-slots.ts";
import { ProducerSlots } from "./producer-slots.ts";

const MAX_PENDING_PUBLISH_BYTES = 64 * 1024 * 1024;

export interface SessionOptions {
  readonly brokerId: number;
  /** Makes clients keep connecting through their service URL. */
  readonly proxyThroughServiceUrl: boolean;
  /** This broker's addresses, by listener name. */
  readonly advertisedListeners: ReadonlyMap<string, AdvertisedListener>;
  readonly peer: PeerCertificate;
  /** Called when the handshake completes. */
  readonly onConnected?: (() => void) | undefined;
  /** Called on close, but only if `onConnected` was called. */
  readonly onDisconnected?: (() => void) | undefined;
}

export type SessionState =
  | { readonly kind: "new" }
  | { readonly kind: "authenticating" }
  | { readonly kind: "connected"; readonly refresh: CredentialRefresh }
  | { readonly kind: "closed" };

/**
 * Per-connection state used by the handlers. Owns the connection's producers, consumers and watchers, and closes them
 * on disconnect.
 */
export class Session implements ConnectionListener {
  readonly core: BrokerCore;
  readonly connection: Connection;
  readonly options: SessionOptions;
  readonly producers: ProducerSlots;
  readonly consumers: ConsumerSlots = new ConsumerSlots();
  /** Unsubscribe functions for topic list watchers, by watcher id. */
  readonly watchers: Map<Int64, () => void> = new Map();
  /** Role of the client behind a proxy; undefined on a direct connection. Set by CONNECT. */
  originalPrincipal: string | undefined;
  #state: SessionState = { kind: "new" };

  constructor(core: BrokerCore, connection: Connection, options: SessionOptions) {
    const { config } = core;
    this.core = core;
    this.connection = connection;
    this.options = options;
    const limits = {
      maxPending: config.maxPendingPublishRequestsPerConnection,
      maxPendingBytes: MAX_PENDING_PUBLISH_BYTES,
    };
    this.producers = new ProducerSlots(limits, config.keepAliveIntervalMs);
  }

  get state(): SessionState {
    return this.#state;
  }

  /** Role of the client, whether or not it connects through a proxy. */
  get clientRole(): string | undefined {
    return this.originalPrincipal ?? this.connection.role;
  }

  /** Roles that all need the permission for a request: the connection's and, behind a proxy, the client's. */
  get roles(): readonly (string | undefined)[] {
    const { role } = this.connection;
    return this.originalPrincipal === undefined ? [role] : [role, this.originalPrincipal];
  }

  /** All state changes go through here. `closed` is final. */
  transitionTo(state: SessionState): void {
    if (this.#state.kind === "closed") return;
    if (this.#state.kind === "connected") this.#state.refresh.stop();
    const wasConnected = this.#state.kind === "connected";
    this.#state = state;
    if (state.kind === "connected" && !wasConnected) this.options.onConnected?.();
    if (state.kind === "closed" && wasConnected) this.options.onDisconnected?.();
  }

  refuse(command: Command, failure: ServerFailure): void {
    const answer = errorResponseFor(command.type, command.body, failure);
    if (answer !== undefined) this.connection.send(answer.type, answer.body);
    const isHandshake = command.type === "CONNECT" || command.type === "AUTH_RESPONSE";
    if (isHandshake) this.connection.close(`refused: ${failure.message}`);
  }

  onSending<T extends CommandType>(type: T, body: CommandBodies[T]): boolean {
    if (type === "SEND_RECEIPT" || type === "SEND_ERROR") {
      this.producers.onAnswered((body as CommandSendReceipt).producerId);
      this.#resumeReading();
      return true;
    }
    const version = this.connection.protocolVersion;
    if (type === "CLOSE_PRODUCER") {
      this.producers.onClosedByBroker((body as CommandCloseProducer).producerId);
      // Its pending publishes will never be answered, so they no longer count against the limit.
      this.#resumeReading();
      return this.#checkSupportsClose(version);
    }
    if (type === "CLOSE_CONSUMER") {
      this.consumers.onClosedByBroker((body as CommandCloseConsumer).consumerId);
      return this.#checkSupportsClose(version);
    }
    if (type === "ACTIVE_CONSUMER_CHANGE") return version >= MinProtocolVersion.ACTIVE_CONSUMER_CHANGE;
    return type !== "REACHED_END_OF_TOPIC" || version >= MinProtocolVersion.REACHED_END_OF_TOPIC;
  }

  onClosed(): void {
    this.transitionTo({ kind: "closed" });
    const cleanups = [
      ...this.watchers.values(),
      ...this.producers.clear().map((producer) => () => producer.close()),
      ...this.consumers.clear().map((consumer) => () => consumer.close()),
    ];
    this.watchers.clear();
    for (const cleanup of cleanups) {
      try {
        cleanup();
      } catch (error) {
        this.core.logger.error("failed to clean up a closed connection", { error });
      }
    }
  }

  #resumeReading(): void {
    if (this.producers.canResume) this.connection.release(ReadHold.PUBLISHES);
  }

  /** Old clients do not support CLOSE_PRODUCER or CLOSE_CONSUMER, so disconnect them to force a reconnect. */
  #checkSupportsClose(version: number): boolean {
    if (version >= MinProtocolVersion.CLOSE) return true;
    this.connection.close("the client's protocol version does not support CLOSE_PRODUCER or CLOSE_CONSUMER");
    return false;
  }
}
