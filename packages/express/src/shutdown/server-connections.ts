import type { EventEmitter } from "node:events";
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { Http2SecureServer, Http2Server, ServerHttp2Session } from "node:http2";
import type { Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";

/** An HTTP/1.1 or HTTP/2 server. */
export type HttpServer = Server | Http2Server | Http2SecureServer;

/** How often to close idle keep-alive connections, which would delay the shutdown. */
const SWEEP_MS = 25;
/** For this long after a connection was opened or used, its next request may already be on the way. */
const IN_TRANSIT_MS = 250;

/** Tracks a server's connections, and ends them without cutting off a request. */
export class ServerConnections {
  readonly #server: HttpServer;
  readonly #sockets: Set<Socket> = new Set();
  readonly #sessions: Set<ServerHttp2Session> = new Set();
  /** The newest unfinished response of each HTTP/1.1 connection. */
  readonly #responses: Map<Socket, ServerResponse | undefined> = new Map();
  #keepsAlive = true;
  #isClosing = false;
  #accepted = 0;
  #lastUsedAt = Number.NEGATIVE_INFINITY;

  constructor(server: HttpServer) {
    this.#server = server;
    const events: EventEmitter = server;
    events.on("connection", (socket: Socket) => {
      this.#accepted += 1;
      this.#lastUsedAt = performance.now();
      this.#sockets.add(socket);
      socket.on("close", () => this.#sockets.delete(socket));
    });
    events.on("session", (session: ServerHttp2Session) => {
      this.#sessions.add(session);
      session.on("close", () => this.#sessions.delete(session));
    });
    // First, because the application may respond synchronously.
    events.prependListener("request", ({ httpVersionMajor, socket }: IncomingMessage, response: ServerResponse) => {
      if (httpVersionMajor < 2) this.#track(socket, response);
    });
  }

  /** Until {@link close}, this leaves out responses that have begun, because event streams are still open. */
  unanswered(): object[] {
    const responses = [...this.#responses.values()].filter((response) => response !== undefined);
    return this.#isClosing ? [...responses, ...this.#sessions] : responses.filter(({ headersSent }) => !headersSent);
  }

  /** Sends `Connection: close` from now on, so that callers stop using a connection before it closes. */
  stopKeepAlive(): void {
    this.#keepsAlive = false;
    for (const response of this.#responses.values()) setKeepAlive(response, false);
  }

  /** Stops accepting connections and waits for open ones to close, destroying them after the timeout. */
  async close(timeoutMs: number): Promise<void> {
    this.#isClosing = true;
    // A short timeout must leave time to flush messages.
    const inTransitMs = Math.min(IN_TRANSIT_MS, timeoutMs / 4);
    const endsAt = performance.now() + timeoutMs;
    await this.#acceptBacklog(inTransitMs);
    this.stopKeepAlive();
    // Timers run before sockets are read, when a connection with an unread request still looks idle.
    const sweep = setInterval(() => setImmediate(() => this.#closeIdle(inTransitMs)), SWEEP_MS);
    const forceClose = setTimeout(() => this.#destroy(), Math.max(1, endsAt - performance.now()));
    await stopListening(this.#server);
    clearInterval(sweep);
    clearTimeout(forceClose);
  }

  #track(socket: Socket, response: ServerResponse): void {
    const responses = this.#responses;
    if (!responses.has(socket)) socket.on("close", () => responses.delete(socket));
    if (!this.#keepsAlive) {
      // With pipelining, only the last response may close the connection.
      setKeepAlive(responses.get(socket), true);
      setKeepAlive(response, false);
    }
    responses.set(socket, response);
    response.on("finish", () => {
      if (response.shouldKeepAlive) this.#lastUsedAt = performance.now();
      if (responses.get(socket) === response) responses.set(socket, undefined);
    });
  }

  /** Closing the listener resets the connections in its backlog, and Node may accept only one per turn. */
  async #acceptBacklog(timeoutMs: number): Promise<void> {
    const endsAt = performance.now() + timeoutMs;
    let before: number;
    do {
      before = this.#accepted;
      await nextTurn();
    } while (this.#accepted > before && performance.now() < endsAt);
  }

  #closeIdle(inTransitMs: number): void {
    // Refuses new streams and lets active ones finish.
    for (const session of this.#sessions) session.close();
    if (performance.now() - this.#lastUsedAt < inTransitMs) return;
    // Node does not count a browser's unused preconnect socket as idle.
    for (const socket of this.#sockets) if (socket.bytesRead === 0) socket.destroy();
    // Node counts a connection as idle after `response.end()`, even if the caller is still downloading.
    for (const [socket, response] of this.#responses) if (response !== undefined && socket.writableLength > 0) return;
    if ("closeIdleConnections" in this.#server) this.#server.closeIdleConnections();
  }

  #destroy(): void {
    if ("closeAllConnections" in this.#server) this.#server.closeAllConnections();
    for (const session of this.#sessions) session.destroy();
    // `closeAllConnections` skips upgraded sockets, but `close` waits for them.
    for (const socket of this.#sockets) socket.destroy();
  }
}

function setKeepAlive(response: ServerResponse | undefined, keepsAlive: boolean): void {
  if (response?.headersSent === false) response.shouldKeepAlive = keepsAlive;
}

/** Calls `server.close()`, but keeps it from destroying idle connections. Resolves once all connections have closed. */
function stopListening(server: HttpServer): Promise<void> {
  const name = "closeIdleConnections";
  const own = Object.getOwnPropertyDescriptor(server, name);
  Object.defineProperty(server, name, { value: () => {}, configurable: true });
  // Ignores the error, which only means that the server was not listening.
  const closed = new Promise<void>((resolve) => server.close(() => resolve()));
  if (own === undefined) Reflect.deleteProperty(server, name);
  else Object.defineProperty(server, name, own);
  return closed;
}
