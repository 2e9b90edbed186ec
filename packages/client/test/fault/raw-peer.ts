import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { type Command, decodeCommand, encodeCommand, FrameDecoder } from "@pulsewire/protocol";
import { Deferred, type Logger, silentLogger, systemClock } from "@pulsewire/protocol/internal";
import { BinaryConnection } from "../../src/connection/binary-connection.ts";
import { createSocketDialer } from "../../src/connection/socket-dialer.ts";
import type { PulsarError } from "../../src/errors.ts";
import { testOptions } from "../test-kit.ts";

/** A raw TCP server for simulating misbehaving peers. */
export class RawPeer {
  readonly port: number;
  readonly sockets: Socket[] = [];
  readonly #server: Server;

  private constructor(server: Server) {
    this.#server = server;
    this.port = (server.address() as AddressInfo).port;
  }

  /** @param onSocket called for each connection before any data is read */
  static async listen(onSocket: (socket: Socket) => void): Promise<RawPeer> {
    const sockets: Socket[] = [];
    const server = createServer((socket) => {
      socket.on("error", () => {});
      sockets.push(socket);
      onSocket(socket);
    });
    await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
    const peer = new RawPeer(server);
    Object.assign(peer, { sockets });
    return peer;
  }

  async close(): Promise<void> {
    for (const socket of this.sockets) socket.destroy();
    await new Promise<void>((resolve) => this.#server.close(() => resolve()));
  }
}

/** Calls back with each command received on the socket. */
export function onCommands(socket: Socket, onCommand: (command: Command) => void): void {
  const decoder = new FrameDecoder();
  socket.on("data", (chunk) => {
    decoder.decode(chunk, ({ buffer, commandStart, commandEnd }) => {
      onCommand(decodeCommand(buffer, commandStart, commandEnd));
    });
  });
}

/** Accepts CONNECT and passes on all other commands. */
export function afterHandshake(socket: Socket, onCommand: (command: Command) => void): void {
  onCommands(socket, (command) => {
    if (command.type === "CONNECT") socket.write(CONNECTED);
    else onCommand(command);
  });
}

export const CONNECTED: Uint8Array = encodeCommand("CONNECTED", {
  serverVersion: "raw",
  protocolVersion: 21,
  featureFlags: { supportsTopicWatchers: true, supportsScalableTopics: true },
});

/** A connection over a real socket, with configurable timeouts. */
export class RawClient {
  readonly connection: BinaryConnection;
  /** The error that the connection ended with. */
  readonly ended: Promise<PulsarError>;
  /** Logged errors, which indicate a client bug. */
  readonly errors: string[] = [];

  constructor(port: number, options: { connectionTimeoutMs?: number; keepAliveIntervalMs?: number } = {}) {
    const ended = new Deferred<PulsarError>();
    const logger: Logger = { ...silentLogger, error: (message) => void this.errors.push(message) };
    const host = { host: "127.0.0.1", port };
    this.ended = ended.promise;
    this.connection = new BinaryConnection(
      1,
      { logical: host, physical: host },
      {
        ...testOptions(systemClock, createSocketDialer(undefined)),
        logger,
        connectionTimeoutMs: options.connectionTimeoutMs ?? 10_000,
        keepAliveIntervalMs: options.keepAliveIntervalMs ?? 30_000,
        operationTimeoutMs: 10_000,
        onClosed: (_connection, error) => ended.resolve(error),
      },
    );
  }
}
