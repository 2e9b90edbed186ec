import type { EventEmitter } from "node:events";
import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { Http2SecureServer, Http2Server, ServerHttp2Session } from "node:http2";
import type { Socket } from "node:net";
import {
  clearInterval,
  clearTimeout,
  monotonicNow,
  setImmediate,
  setInterval,
  setTimeout,
} from "@pulsewire/protocol/internal";

type HttpServer = Server | Http2Server | Http2SecureServer;

/** How often to close idle keep-alive connections, which would delay the shutdown. */
const SWEEP_MS = 25;
const CHECK_MS = 10;
/** For this long after a connection was opened or used, its next request may already be on the way. */
const IN_TRANSIT_MS = 250;

/** A registered symbol, because the framework and the routes may use different copies of this package. */
const LONG_POLL: unique symbol = Symbol.for("pulsewire.longPoll");

/** Marks a response that only waits for messages, and that a shutdown ends instead of waiting for it. */
export function markLongPoll(response: object): void {
  Object.assign(response, { [LONG_POLL]: true });
}

/** Tracks an HTTP server's requests and connections, and ends the connections without cutting off a request. */
export class ServerConnections {
  readonly #sockets: Set<Socket> = new Set();
  readonly #sessions: Set<ServerHttp2Session> = new Set();
  readonly #running: Set<ServerResponse> = new Set();
  /** The running responses of each HTTP/1.1 connection, oldest first. Only pipelining gives it more than one. */
  readonly #pipelines: Map<Socket, ServerResponse[]> = new Map();
  #isWatching = false;
  #keepsAlive = true;
  #isClosing = false;
  #accepted = 0;
  #lastUsedAt = Number.NEGATIVE_INFINITY;

  /** Only the first call counts. A NestJS adapter's server may be missing, or may not be one of Node's. */
  watch(server: Partial<EventEmitter> | undefined): void {
    if (this.#isWatching) return;
    this.#isWatching = true;
    server?.on?.("connection", (socket: Socket) => {
      this.#accepted += 1;
      this.#lastUsedAt = monotonicNow();
      this.#sockets.add(socket);
      socket.on("close", () => this.#sockets.delete(socket));
    });
    server?.on?.("session", (session: ServerHttp2Session) => {
      this.#sessions.add(session);
      session.on("close", () => this.#sessions.delete(session));
    });
    // First, because the application may respond synchronously.
    server?.prependListener?.("request", (request: IncomingMessage, response: ServerResponse) =>
      this.#track(request, response),
    );
  }

  /** Until {@link close}, this leaves out responses that have begun, because event streams are still open, and long polls. */
  unanswered(): object[] {
    const responses = [...this.#running];
    return this.#isClosing
      ? [...responses, ...this.#sessions]
      : responses.filter((response) => !response.headersSent && !(LONG_POLL in response));
  }

  /**
   * Waits until no request is {@link unanswered}, and resolves with false after the timeout.
   *
   * @param includesLater whether to wait for the requests that arrive meanwhile too
   */
  async wait(timeoutMs: number, includesLater: boolean = false): Promise<boolean> {
    const endsAt = monotonicNow() + timeoutMs;
    const earlier = new Set(this.unanswered());
    while (this.unanswered().some((response) => includesLater || earlier.has(response))) {
      if (monotonicNow() >= endsAt) return false;
      await new Promise((resolve) => setTimeout(resolve, CHECK_MS));
    }
    return true;
  }

  /** Sends `Connection: close` from now on, so that callers stop using a connection before it closes. */
  endKeepAlive(): void {
    this.#keepsAlive = false;
    for (const pipeline of this.#pipelines.values()) closeAfterLast(pipeline);
  }

  /** Stops the watched server from accepting connections. Waits for the open ones, and destroys them after the timeout. */
  async close(server: HttpServer, timeoutMs: number): Promise<void> {
    this.#isClosing = true;
    // A short timeout must leave time to flush messages.
    const inTransitMs = Math.min(IN_TRANSIT_MS, timeoutMs / 4);
    const endsAt = monotonicNow() + timeoutMs;
    await this.#acceptBacklog(inTransitMs);
    this.endKeepAlive();
    // Timers run before sockets are read, when a connection with an unread request still looks idle.
    const sweep = setInterval(() => setImmediate(() => this.#closeIdle(server, inTransitMs)), SWEEP_MS);
    const forceClose = setTimeout(() => this.#destroy(server), Math.max(1, endsAt - monotonicNow()));
    await stopListening(server);
    clearInterval(sweep);
    clearTimeout(forceClose);
  }

  #track({ httpVersionMajor, socket }: IncomingMessage, response: ServerResponse): void {
    const pipeline = httpVersionMajor < 2 ? this.#pipelineOf(socket) : [];
    pipeline.push(response);
    if (!this.#keepsAlive) closeAfterLast(pipeline);
    this.#running.add(response);
    response.on("close", () => {
      if (response.shouldKeepAlive && response.writableEnded) this.#lastUsedAt = monotonicNow();
      if (this.#running.delete(response)) pipeline.splice(pipeline.indexOf(response), 1);
    });
  }

  #pipelineOf(socket: Socket): ServerResponse[] {
    const known = this.#pipelines.get(socket);
    if (known !== undefined) return known;
    const pipeline: ServerResponse[] = [];
    this.#pipelines.set(socket, pipeline);
    socket.on("close", () => {
      this.#pipelines.delete(socket);
      // On Node 20, a response that is queued behind another emits no `close` when its connection is cut.
      for (const response of pipeline) this.#running.delete(response);
    });
    return pipeline;
  }

  /** Closing the listener resets the connections in its backlog, and Node may accept only one per turn. */
  async #acceptBacklog(timeoutMs: number): Promise<void> {
    const endsAt = monotonicNow() + timeoutMs;
    let before: number;
    do {
      before = this.#accepted;
      await new Promise((resolve) => setImmediate(resolve));
    } while (this.#accepted > before && monotonicNow() < endsAt);
  }

  #closeIdle(server: HttpServer, inTransitMs: number): void {
    // Refuses new streams and lets active ones finish.
    for (const session of this.#sessions) session.close();
    if (monotonicNow() - this.#lastUsedAt < inTransitMs) return;
    // Node does not count a browser's unused preconnect socket as idle.
    for (const socket of this.#sockets) if (socket.bytesRead === 0) socket.destroy();
    // Node counts a connection as idle after `response.end()`, even if the caller is still downloading.
    for (const [socket, pipeline] of this.#pipelines) if (pipeline.length > 0 && socket.writableLength > 0) return;
    if ("closeIdleConnections" in server) server.closeIdleConnections();
  }

  #destroy(server: HttpServer): void {
    if ("closeAllConnections" in server) server.closeAllConnections();
    for (const session of this.#sessions) session.destroy();
    // `closeAllConnections` skips upgraded sockets, but `close` waits for them.
    for (const socket of this.#sockets) socket.destroy();
  }
}

/** With pipelining, only the last response may close the connection. */
function closeAfterLast(pipeline: readonly ServerResponse[]): void {
  setKeepAlive(pipeline.at(-2), true);
  setKeepAlive(pipeline.at(-1), false);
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
