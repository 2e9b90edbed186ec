import type { Socket } from "node:net";
import {
  type Command,
  type CommandBodies,
  type CommandMessage,
  type CommandType,
  decodeCommand,
  encodeCommand,
  FrameDecoder,
  type FrameView,
  ProtocolError,
} from "@pulsewire/protocol";
import { clearTimeout, FRAME_OVERHEAD_BYTES, nextTick, reasonOf, setTimeout } from "@pulsewire/protocol/internal";
import type { BrokerCore } from "../core/broker-core.ts";
import type { ServerFailure } from "../server-failure.ts";
import type { Entry } from "../storage/entry.ts";
import type { ClientConnection } from "./client-connection.ts";
import { errorResponseFor } from "./error-responses.ts";
import { FaultFilter } from "./fault-filter.ts";
import { KeepAlive } from "./keep-alive.ts";
import {
  corruptedBytes,
  type EntryVisibility,
  entryVisibility,
  pushMessage,
  visibleEntryBytes,
} from "./message-bytes.ts";
import { peerAddress } from "./peer.ts";
import { WriteQueue } from "./write-queue.ts";

/** Frame size limit until the client has authenticated. */
const HANDSHAKE_FRAME_BYTES = 128 * 1024;
/** How long a closing connection waits for its output to drain and the client to close. */
const CLOSE_GRACE_MS = 1000;

const PING = encodeCommand("PING", {});
const PONG = encodeCommand("PONG", {});

/** Bit flags for the reasons why reading is paused. */
export const ReadHold = { AUTHENTICATION: 1, PUBLISHES: 2, OUTPUT: 4, STALL: 8 } as const;
export type ReadHold = (typeof ReadHold)[keyof typeof ReadHold];

export interface ConnectionOptions {
  readonly id: number;
  readonly core: Pick<BrokerCore, "config" | "clock" | "logger" | "faults">;
  readonly handshakeTimeoutMs: number;
  readonly livenessCheckTimeoutMs: number;
}

/** Called for each incoming command. Only SEND has a payload. Must not throw. */
type CommandHandler = (command: Command, payload: Buffer | undefined) => void;

/** Handles a connection's events. Implemented by the session. */
export interface ConnectionListener {
  /** Sends the error response that matches the command. */
  refuse(command: Command, failure: ServerFailure): void;
  /** Called before a command is sent. Returns false to suppress one that the client does not support. */
  onSending<T extends CommandType>(type: T, body: CommandBodies[T]): boolean;
  /** Called once, outside any handler. */
  onClosed(): void;
}

/** The result of the handshake. */
export interface AcceptedClient {
  readonly clientVersion: string;
  readonly protocolVersion: number;
  readonly role: string | undefined;
  readonly supportsBrokerEntryMetadata: boolean;
}

interface DeferredCommand {
  readonly command: Command;
  readonly payload: Buffer | undefined;
}

/**
 * Handles framing, keep-alive and backpressure for one client socket. It handles PING and PONG itself and passes other
 * commands to a {@link CommandHandler}. While a {@link ReadHold} is set, the socket is paused and already decoded
 * commands are queued.
 */
export class Connection implements ClientConnection {
  readonly id: number;
  readonly remoteAddress: string;
  readonly #socket: Socket;
  readonly #core: ConnectionOptions["core"];
  readonly #decoder: FrameDecoder;
  readonly #queue: WriteQueue;
  readonly #keepAlive: KeepAlive;
  readonly #incoming: FaultFilter;
  readonly #outgoing: FaultFilter;
  readonly #outputLimitBytes: number;
  #listener: ConnectionListener | undefined;
  #onCommand: CommandHandler | undefined;
  #client: AcceptedClient | undefined;
  #visibility: EntryVisibility = { checksum: false, brokerEntryMetadata: false };
  #isOpen = true;
  #holds = 0;
  #deferred: DeferredCommand[] = [];
  #isResuming = false;
  #graceTimer: NodeJS.Timeout | undefined;
  readonly #handshakeTimer: NodeJS.Timeout;

  constructor(socket: Socket, options: ConnectionOptions) {
    const { config, clock } = options.core;
    this.id = options.id;
    this.#socket = socket;
    this.#core = options.core;
    this.remoteAddress = peerAddress(socket);
    this.#decoder = new FrameDecoder({
      maxMessageSizeBytes: Math.min(config.maxMessageSizeBytes, HANDSHAKE_FRAME_BYTES),
    });
    this.#queue = new WriteQueue(socket, config.writeHighWaterMarkBytes, this.#onWritten);
    // Dispatch can exceed the high-water mark by one message. Anything beyond that is responses.
    this.#outputLimitBytes = 2 * config.writeHighWaterMarkBytes + config.maxMessageSizeBytes + FRAME_OVERHEAD_BYTES;
    this.#incoming = new FaultFilter(clock);
    this.#outgoing = new FaultFilter(clock);
    this.#handshakeTimer = setTimeout(() => this.close("the handshake timed out"), options.handshakeTimeoutMs).unref();
    this.#keepAlive = new KeepAlive({
      intervalMs: config.keepAliveIntervalMs,
      checkTimeoutMs: options.livenessCheckTimeoutMs,
      sendPing: () => this.send("PING", {}),
      isReadPaused: () => (this.#holds & (ReadHold.PUBLISHES | ReadHold.STALL)) !== 0,
      onDead: (reason) => this.close(reason),
    });
  }

  get clientVersion(): string {
    return this.#client?.clientVersion ?? "";
  }

  get protocolVersion(): number {
    return this.#client?.protocolVersion ?? 0;
  }

  get role(): string | undefined {
    return this.#client?.role;
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  get isWritable(): boolean {
    return this.#queue.isWritable;
  }

  get isCongested(): boolean {
    return this.#queue.queuedBytes > this.#outputLimitBytes;
  }

  /** Starts reading. Call once. */
  start(listener: ConnectionListener, onCommand: CommandHandler): void {
    this.#listener = listener;
    this.#onCommand = onCommand;
    this.#socket.setNoDelay(true);
    this.#socket.on("data", this.#onData);
    this.#socket.on("error", (error: Error) => this.close(`socket error: ${error.message}`));
    this.#socket.on("close", () => {
      clearTimeout(this.#graceTimer);
      this.close("closed by the client");
    });
    // A socket destroyed before the listeners were attached may never emit "close" again.
    if (this.#socket.destroyed) this.close("closed by the client");
  }

  /** Completes the handshake. */
  accept(client: AcceptedClient): void {
    const { config } = this.#core;
    this.#client = client;
    this.#decoder.maxMessageSizeBytes = config.maxMessageSizeBytes;
    this.#visibility = entryVisibility(
      client.protocolVersion,
      client.supportsBrokerEntryMetadata,
      config.exposeBrokerEntryMetadataToClient,
    );
    clearTimeout(this.#handshakeTimer);
    this.#keepAlive.onHandshakeDone();
  }

  onceWritable(listener: () => void): void {
    this.#queue.onceWritable(listener);
  }

  send<T extends CommandType>(type: T, body: CommandBodies[T]): void {
    if (!this.#isOpen || this.#listener?.onSending(type, body) === false) return;
    if (this.#core.faults.isArmed || this.#outgoing.isHolding) this.#sendWithFaults(type, body);
    else this.#push(type, body);
  }

  sendMessage(message: CommandMessage, entry: Entry): number {
    if (!this.#isOpen) return 0;
    const bytes = visibleEntryBytes(entry, this.#visibility);
    const extra = this.#visibility.brokerEntryMetadata ? entry.brokerEntryMetadata : undefined;
    if (!this.#core.faults.isArmed && !this.#outgoing.isHolding) return pushMessage(this.#queue, message, bytes, extra);
    this.#checkStall();
    this.#outgoing.apply(this.#core.faults.outgoing(this, "MESSAGE", message), {
      deliver: (corrupt) => {
        pushMessage(this.#queue, message, corrupt === undefined ? bytes : corruptedBytes(bytes, corrupt), extra);
      },
      // MESSAGE has no error form.
      refuse: () => {},
      closeConnection: () => this.abort("closed by an injected fault"),
    });
    return bytes.length;
  }

  checkAlive(): Promise<boolean> {
    return this.#isOpen ? this.#keepAlive.check() : Promise.resolve(false);
  }

  /** Pauses reading and defers commands that were already read. */
  hold(reason: ReadHold): void {
    this.#holds |= reason;
    if (this.#isOpen) this.#socket.pause();
  }

  /** Resumes reading on the next tick, unless it is paused for another reason. */
  release(reason: ReadHold): void {
    if ((this.#holds & reason) === 0) return;
    this.#holds &= ~reason;
    if (this.#holds !== 0 || this.#isResuming) return;
    this.#isResuming = true;
    nextTick(this.#resume);
  }

  close(reason: string): void {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    this.#core.logger.info("connection closed", { remoteAddress: this.remoteAddress, reason });
    clearTimeout(this.#handshakeTimer);
    this.#keepAlive.stop();
    this.#queue.close();
    this.#deferred = [];
    if (!this.#socket.destroyed) {
      this.#socket.end();
      // Drain the input. Unread data would reset the connection before the last response is delivered.
      this.#socket.resume();
      this.#graceTimer = setTimeout(() => this.#socket.destroy(), CLOSE_GRACE_MS).unref();
    }
    const listener = this.#listener;
    if (listener !== undefined) nextTick(() => listener.onClosed());
  }

  /** Like {@link close}, but destroys the socket immediately. */
  abort(reason: string): void {
    this.close(reason);
    this.#socket.destroy();
  }

  readonly #onData = (chunk: Buffer): void => {
    if (!this.#isOpen) return;
    if (this.#core.faults.isArmed) this.#checkStall();
    try {
      this.#decoder.decode(chunk, this.#onFrame);
    } catch (error) {
      const text = reasonOf(error);
      if (!ProtocolError.isProtocolError(error)) this.#core.logger.error("failed to read a frame", { error });
      this.close(`malformed input: ${text}`);
    }
  };

  readonly #onFrame = (frame: FrameView): void => {
    if (!this.#isOpen) return;
    const { buffer, commandEnd, end } = frame;
    const command = decodeCommand(buffer, frame.commandStart, commandEnd);
    const payload = commandEnd < end ? buffer.subarray(commandEnd, end) : undefined;
    this.#keepAlive.onFrame();
    if (this.#holds !== 0 || this.#isResuming) this.#deferred.push({ command, payload });
    else this.#receive(command, payload);
  };

  #receive(command: Command, payload: Buffer | undefined): void {
    if (this.#core.faults.isArmed || this.#incoming.isHolding) this.#receiveWithFaults(command, payload);
    else this.#handle(command, payload);
  }

  #handle(command: Command, payload: Buffer | undefined): void {
    if (command.type === "PING") this.send("PONG", {});
    else if (command.type !== "PONG") this.#onCommand?.(command, payload);
  }

  #receiveWithFaults(command: Command, payload: Buffer | undefined): void {
    this.#incoming.apply(this.#core.faults.incoming(this, command.type, command.body), {
      deliver: (corrupt) => {
        if (!this.#isOpen) return;
        const isCorrupt = corrupt !== undefined && payload !== undefined;
        this.#handle(command, isCorrupt ? corruptedBytes(payload, corrupt) : payload);
      },
      refuse: (failure) => this.#listener?.refuse(command, failure),
      closeConnection: () => this.abort("closed by an injected fault"),
    });
  }

  #sendWithFaults<T extends CommandType>(type: T, body: CommandBodies[T]): void {
    this.#checkStall();
    this.#outgoing.apply(this.#core.faults.outgoing(this, type, body), {
      deliver: () => this.#push(type, body),
      refuse: (failure) => {
        const answer = errorResponseFor(type, body, failure);
        if (answer !== undefined) this.#push(answer.type, answer.body);
      },
      closeConnection: () => this.abort("closed by an injected fault"),
    });
  }

  #push<T extends CommandType>(type: T, body: CommandBodies[T]): void {
    if (!this.#isOpen) return;
    this.#queue.push(type === "PONG" ? PONG : type === "PING" ? PING : encodeCommand(type, body));
    if (this.isCongested) this.hold(ReadHold.OUTPUT);
  }

  readonly #onWritten = (): void => {
    if ((this.#holds & ReadHold.OUTPUT) !== 0 && this.#queue.isWritable) this.release(ReadHold.OUTPUT);
  };

  readonly #resume = (): void => {
    let next = 0;
    for (; next < this.#deferred.length && this.#holds === 0 && this.#isOpen; next++) {
      const deferred = this.#deferred[next];
      if (deferred !== undefined) this.#receive(deferred.command, deferred.payload);
    }
    this.#isResuming = false;
    this.#deferred = this.#deferred.slice(next);
    if (this.#holds === 0 && this.#isOpen) this.#socket.resume();
  };

  #checkStall(): void {
    if ((this.#holds & ReadHold.STALL) !== 0 || !this.#core.faults.isStalled(this)) return;
    this.hold(ReadHold.STALL);
    this.#queue.hold();
    this.#core.faults.onceChanged(this.#onFaultsChanged);
  }

  readonly #onFaultsChanged = (): void => {
    if (this.#isOpen && this.#core.faults.isStalled(this)) {
      this.#core.faults.onceChanged(this.#onFaultsChanged);
      return;
    }
    this.#queue.release();
    this.release(ReadHold.STALL);
  };
}
