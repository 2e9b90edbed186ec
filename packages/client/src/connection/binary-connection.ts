import {
  type Command,
  type CommandBodies,
  DEFAULT_MAX_MESSAGE_SIZE_BYTES,
  decodeCommand,
  encodeCommand,
  type FeatureFlags,
  FrameDecoder,
  type FrameView,
  type Int64,
} from "@pulsewire/protocol";
import type { Clock, Logger, Timer } from "@pulsewire/protocol/internal";
import { Deferred } from "@pulsewire/protocol/internal";
import {
  AlreadyClosedError,
  ConnectError,
  NotConnectedError,
  NotSupportedError,
  type PulsarError,
  type PulsarErrorContext,
  TimeoutError,
} from "../errors.ts";
import type { Authentication } from "../security/auth/authentication.ts";
import { AttachedHandlers } from "./attached-handlers.ts";
import { type BrokerAddress, formatHostPort } from "./broker-address.ts";
import { type CommandReceiver, dispatchCommand } from "./command-dispatch.ts";
import { toConnectFailure } from "./connect-failure.ts";
import type { Connection, ConsumerHandler, ProducerHandler, RequestOptions, TopicListHandler } from "./connection.ts";
import { ConnectionCredentials } from "./connection-credentials.ts";
import { CredentialRefresh } from "./credential-refresh.ts";
import type { Dialer, Transport, TransportEvents } from "./dialer.ts";
import { Handshake, type HandshakeResult } from "./handshake.ts";
import { KeepAlive } from "./keep-alive.ts";
import { PendingRequests } from "./pending-requests.ts";
import { GROUPED_ACK_VERSION, isPlainAck, supports, ungroupAcks, whyUnsupported } from "./protocol-support.ts";
import { RejectedRequests } from "./rejected-requests.ts";
import type { RequestType, ResponseBody } from "./request-types.ts";
import { fromServerError } from "./server-errors.ts";
import { WriteQueue } from "./write-queue.ts";

export interface ConnectionOptions {
  readonly id: number;
  readonly address: BrokerAddress;
  readonly dialer: Dialer;
  readonly authentication: Authentication;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Covers both dialling and the handshake. */
  readonly connectionTimeoutMs: number;
  readonly keepAliveIntervalMs: number;
  /** The default for requests without their own timeout. */
  readonly requestTimeoutMs: number;
  /** Appended to the client version in CONNECT. */
  readonly description?: string | undefined;
  /** Number of TooManyRequests responses in one minute that closes the connection. */
  readonly maxNumberOfRejectedRequestPerConnection: number;
  /** Called once on close, even if the connection never opened. */
  readonly onClosed: (connection: Connection, error: PulsarError) => void;
}

type State =
  | { readonly kind: "dialling" }
  | {
      readonly kind: "handshaking";
      readonly writes: WriteQueue;
      readonly transport: Transport;
      readonly handshake: Handshake;
    }
  | {
      readonly kind: "open";
      readonly writes: WriteQueue;
      readonly transport: Transport;
      readonly result: HandshakeResult;
    }
  | { readonly kind: "closed"; readonly error: PulsarError };

// Brokers write the type field first, so byte 1 is the type. SEND_RECEIPT has no bytes fields and needs no copy.
const SEND_RECEIPT_NUMBER = 7;

/**
 * A broker connection, owned by the pool. Decodes and dispatches frames, and coordinates the handshake, keep-alive and
 * pending requests. Its event handlers never throw.
 */
export class BinaryConnection implements Connection {
  readonly #options: ConnectionOptions;
  readonly #decoder: FrameDecoder = new FrameDecoder({ reusesChunks: true });
  readonly #pending: PendingRequests;
  readonly #rejected: RejectedRequests;
  readonly #handlers: AttachedHandlers = new AttachedHandlers();
  readonly #keepAlive: KeepAlive;
  readonly #credentials: ConnectionCredentials;
  readonly #refresh: CredentialRefresh;
  readonly #abort: AbortController = new AbortController();
  readonly #opened: Deferred<void> = new Deferred<void>().ignoreRejection();
  readonly #receiver: CommandReceiver = {
    handlers: this.#handlers,
    onResponse: (id, type, body) => {
      const error = this.#pending.settle(id, type, body);
      if (error !== undefined) this.close(error);
    },
    onError: (body) => this.#onError(body),
    onAuthChallenge: (challenge) => this.#refresh.onChallenge(challenge),
    onViolation: (reason) => this.close(new ConnectError(`protocol error from ${this.#target()}: ${reason}`)),
  };
  #state: State = { kind: "dialling" };
  #openTimer: Timer | undefined;
  /** The current connect phase, for the timeout message. */
  #waitingFor = "a connection to";
  #requestId = 0;

  constructor(options: ConnectionOptions) {
    const { clock, keepAliveIntervalMs: intervalMs } = options;
    this.#options = options;
    this.#rejected = new RejectedRequests(clock, options.maxNumberOfRejectedRequestPerConnection);
    this.#pending = new PendingRequests(clock, (error, type) => this.#onRejected(error, type));
    this.#keepAlive = new KeepAlive({
      intervalMs,
      clock,
      ping: () => void this.write(encodeCommand("PING", {})),
      onDead: () =>
        this.close(new NotConnectedError(`timed out after ${intervalMs} ms waiting for a PONG from ${this.remote}`)),
    });
    const write = (frame: Uint8Array): void => void this.write(frame);
    this.#credentials = new ConnectionCredentials(options.authentication, options.address.physical.host);
    this.#refresh = new CredentialRefresh({
      clock,
      logger: options.logger,
      credentials: this.#credentials,
      signal: this.#abort.signal,
      timeoutMs: options.connectionTimeoutMs,
      write,
    });
  }

  get id(): number {
    return this.#options.id;
  }

  get remote(): string {
    return formatHostPort(this.#options.address.logical);
  }

  get isOpen(): boolean {
    return this.#state.kind === "open";
  }

  /** Whether any handler is attached or any request is pending. */
  get isInUse(): boolean {
    return this.#handlers.size > 0 || this.#pending.size > 0;
  }

  get maxMessageSizeBytes(): number {
    return this.#state.kind === "open" ? this.#state.result.maxMessageSizeBytes : DEFAULT_MAX_MESSAGE_SIZE_BYTES;
  }

  get protocolVersion(): number {
    return this.#state.kind === "open" ? this.#state.result.protocolVersion : 0;
  }

  get serverVersion(): string | undefined {
    return this.#state.kind === "open" ? this.#state.result.serverVersion : undefined;
  }

  get features(): FeatureFlags {
    return this.#state.kind === "open" ? this.#state.result.features : {};
  }

  get queuedBytes(): number {
    return this.#state.kind === "open" ? this.#state.writes.queuedBytes : 0;
  }

  /** Dials and runs the handshake. Call once. On failure, closes the connection and rejects with a PulsarError. */
  open(): Promise<void> {
    const { clock, connectionTimeoutMs } = this.#options;
    this.#openTimer = clock.setTimeout(() => {
      this.close(
        new TimeoutError(`timed out after ${connectionTimeoutMs} ms waiting for ${this.#waitingFor} ${this.#target()}`),
      );
    }, connectionTimeoutMs);
    void this.#dial();
    return this.#opened.promise;
  }

  async #dial(): Promise<void> {
    const { address, dialer, description } = this.#options;
    const onWaitingFor = (what: string): void => {
      this.#waitingFor = what;
    };
    const events: TransportEvents = {
      onData: (chunk) => this.#onData(chunk),
      onDrain: () => {
        if ("writes" in this.#state) this.#state.writes.onDrain();
      },
      onClose: (cause) => this.close(this.#closedByPeer(cause)),
      onWaitingFor,
    };
    let transport: Transport;
    try {
      transport = await dialer(address.physical, events, this.#abort.signal);
    } catch (cause) {
      this.close(toConnectFailure(`could not connect to ${this.#target()}`, cause));
      return;
    }
    if (this.#state.kind !== "dialling") {
      transport.destroy();
      return;
    }
    const writes = new WriteQueue(transport);
    const handshake = new Handshake({
      address,
      credentials: this.#credentials,
      description,
      signal: this.#abort.signal,
      write: (frame) => void writes.write(frame),
      onConnected: (result) => this.#onConnected(result),
      onFailed: (error) => this.close(error),
      onWaitingFor,
    });
    this.#state = { kind: "handshaking", transport, writes, handshake };
    await handshake.start();
  }

  #onConnected(result: HandshakeResult): void {
    const state = this.#state;
    if (state.kind !== "handshaking") return;
    const { clock, logger } = this.#options;
    this.#state = { kind: "open", transport: state.transport, writes: state.writes, result };
    this.#decoder.maxMessageSizeBytes = result.maxMessageSizeBytes;
    clock.clearTimeout(this.#openTimer);
    if (supports(this, "PING")) this.#keepAlive.start();
    logger.debug("connected", { connection: this.id, remote: this.remote, server: result.serverVersion });
    this.#opened.resolve();
  }

  request<T extends RequestType>(
    type: T,
    body: Omit<CommandBodies[T], "requestId">,
    options: RequestOptions = {},
  ): Promise<ResponseBody<T>> {
    if (this.#state.kind !== "open") return Promise.reject(this.#closedError(options));
    if (options.signal?.aborted) return Promise.reject(options.signal.reason as Error);
    const requestId = this.nextRequestId();
    const unsupported = whyUnsupported(this, type, body);
    let frame: Uint8Array;
    try {
      if (unsupported !== undefined) {
        if (!isPlainAck(type, body)) throw new NotSupportedError(unsupported, options);
        // Like the Java client, acknowledge without waiting for a receipt.
        this.write(encodeCommand("ACK", body));
        return Promise.resolve({ consumerId: body.consumerId } as ResponseBody<T>);
      }
      frame = encodeCommand(type, { ...body, requestId } as unknown as CommandBodies[T]);
    } catch (error) {
      return Promise.reject(error as Error);
    }
    const response = this.#pending.add(requestId, type, options.timeoutMs ?? this.#options.requestTimeoutMs, options);
    this.#state.writes.write(frame);
    return response as Promise<ResponseBody<T>>;
  }

  nextRequestId(): Int64 {
    return this.#requestId++;
  }

  write(frame: Uint8Array): boolean {
    const state = this.#state;
    if (state.kind !== "open") return true;
    return state.writes.write(state.result.protocolVersion < GROUPED_ACK_VERSION ? ungroupAcks(frame) : frame);
  }

  onceDrained(callback: () => void): void {
    if (this.#state.kind === "open") this.#state.writes.onceDrained(callback);
  }

  attachProducer(producerId: number, handler: ProducerHandler): void {
    this.#handlers.attachProducer(producerId, handler);
  }

  detachProducer(producerId: number): void {
    this.#handlers.detachProducer(producerId);
  }

  attachConsumer(consumerId: number, handler: ConsumerHandler): void {
    this.#handlers.attachConsumer(consumerId, handler);
  }

  detachConsumer(consumerId: number): void {
    this.#handlers.detachConsumer(consumerId);
  }

  attachTopicListWatcher(watcherId: number, handler: TopicListHandler): void {
    this.#handlers.attachTopicListWatcher(watcherId, handler);
  }

  detachTopicListWatcher(watcherId: number): void {
    this.#handlers.detachTopicListWatcher(watcherId);
  }

  close(error: PulsarError = new AlreadyClosedError("the connection was closed")): void {
    const state = this.#state;
    if (state.kind === "closed") return;
    this.#state = { kind: "closed", error };
    const { clock, logger, onClosed } = this.#options;
    clock.clearTimeout(this.#openTimer);
    this.#keepAlive.stop();
    this.#refresh.stop();
    this.#abort.abort(error);
    if (state.kind === "handshaking") state.handshake.stop();
    if (state.kind !== "dialling") {
      state.writes.close();
      state.transport.destroy();
    }
    logger.debug("connection closed", { connection: this.id, remote: this.remote, error: error.message });
    this.#opened.reject(error);
    this.#pending.failAll((options) => this.#closedError(options));
    this.#handlers.closeAll(this.#closedError({}), (callback) => this.#guard(callback));
    this.#guard(() => onClosed(this, error));
  }

  #onData(chunk: Uint8Array): void {
    if (this.#state.kind === "closed") return;
    try {
      this.#decoder.decode(chunk, this.#onFrame);
    } catch (cause) {
      const reason = cause instanceof Error ? cause.message : String(cause);
      this.close(new ConnectError(`protocol error from ${this.#target()}: ${reason}`, { cause }));
    }
  }

  // Throws on a malformed command, which makes #onData close the connection.
  readonly #onFrame = (frame: FrameView): void => {
    if (this.#state.kind === "closed") return;
    const command = decodeFrame(frame);
    // A broker that receives nothing from us still sends PINGs, so they would hide a half-open connection.
    if (command.type !== "PING") this.#keepAlive.onFrame();
    this.#guard(() => this.#dispatch(command, frame));
  };

  #dispatch(command: Command, frame: FrameView): void {
    const state = this.#state;
    if (command.type === "PING") {
      // Queued data already proves liveness, and PONGs must not pile up for a peer that does not read.
      if ("writes" in state && !state.writes.isFull) state.writes.write(encodeCommand("PONG", {}));
      return;
    }
    if (command.type === "PONG") return;
    if (state.kind === "handshaking") state.handshake.onCommand(command);
    else if (state.kind === "open") dispatchCommand(command, frame, this.#receiver);
    else this.close(new ConnectError(`${this.#target()} sent ${command.type} before CONNECT`));
  }

  #onRejected(error: PulsarError, type: RequestType): void {
    if (error.code === "SERVICE_NOT_READY" && (type === "LOOKUP" || type === "PARTITIONED_METADATA")) {
      // The address may be a load balancer, where only a new connection reaches another broker.
      this.close(new NotConnectedError(`${this.remote} is not ready: ${error.message}`, { cause: error }));
    } else if (error.code === "TOO_MANY_REQUESTS" && this.#rejected.onRejected()) {
      this.close(new NotConnectedError(`${this.remote} rejected too many requests`, { cause: error }));
    }
  }

  #onError({ requestId, error, message }: CommandBodies["ERROR"]): void {
    // Id -1 is a connection-level error, e.g. a rejected credential refresh.
    if (requestId === -1) this.close(fromServerError(error, message));
    else if (!this.#pending.fail(requestId, error, message)) {
      this.#options.logger.debug("ignored an ERROR for an unknown request", {
        connection: this.id,
        requestId: String(requestId),
        message,
      });
    }
  }

  #closedByPeer(cause: Error | undefined): PulsarError {
    if (this.#state.kind !== "open") {
      return toConnectFailure(`${this.#target()} closed the connection during the handshake`, cause);
    }
    const reason = cause === undefined ? "closed by the peer" : cause.message;
    return new NotConnectedError(`the connection to ${this.remote} was lost: ${reason}`, { cause });
  }

  /** Builds the error for requests and handlers when the connection is not open. */
  #closedError(context: PulsarErrorContext): PulsarError {
    const cause = this.#state.kind === "closed" ? this.#state.error : undefined;
    if (cause?.code === "ALREADY_CLOSED") return new AlreadyClosedError(cause.message, { ...context, cause });
    const message = cause?.message ?? `the connection to ${this.remote} is not open`;
    return new NotConnectedError(message, { ...context, cause });
  }

  #target(): string {
    const { logical, physical } = this.#options.address;
    const [broker, socket] = [formatHostPort(logical), formatHostPort(physical)];
    return broker === socket ? broker : `${broker} via ${socket}`;
  }

  #guard(callback: () => void): void {
    try {
      callback();
    } catch (error) {
      this.#options.logger.error("a connection handler threw", { connection: this.id, error });
    }
  }
}

/** Decodes a frame's command into an object that is safe to retain. */
function decodeFrame({ buffer, commandStart, commandEnd, end }: FrameView): Command {
  const isOwnMemory = commandEnd < end;
  if (isOwnMemory || buffer[commandStart + 1] === SEND_RECEIPT_NUMBER) {
    return decodeCommand(buffer, commandStart, commandEnd);
  }
  // Bytes fields are views, and this memory is reused for the next chunk.
  return decodeCommand(Buffer.copyBytesFrom(buffer, commandStart, commandEnd - commandStart));
}
