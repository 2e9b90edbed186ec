import { createServer, IncomingMessage, type Server, type ServerResponse } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import { MISSING_UPGRADE } from "@pulsewire/protocol/internal";
import type { AdminApi } from "../admin/admin-api.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import { readHttpBody } from "./http-body.ts";
import { type UpgradeHandler, UpgradeMounts } from "./http-upgrades.ts";
import { type ListenerOptions, listen, tlsServerOptions } from "./listen.ts";
import { peerCertificate } from "./peer.ts";

const HEADERS_TIMEOUT_MS = 15_000;
const REQUEST_TIMEOUT_MS = 60_000;
const KEEP_ALIVE_TIMEOUT_MS = 30_000;
const MAX_HEADER_BYTES = 16 * 1024;

/** Serves the admin REST API, lookups, metrics and mounted upgrade handlers. */
export class HttpListener {
  port = 0;
  readonly #core: BrokerCore;
  readonly #options: ListenerOptions;
  readonly #server: Server;
  readonly #upgrades: UpgradeMounts;
  readonly #lastResponses = new WeakMap<Duplex, ServerResponse>();
  #api: Promise<AdminApi> | undefined;

  private constructor(core: BrokerCore, options: ListenerOptions) {
    this.#core = core;
    this.#options = options;
    this.#upgrades = new UpgradeMounts(core.logger);
    this.#server = openServer(options.tls, (request, response) => {
      this.#lastResponses.set(request.socket, response);
      this.#respond(request, response).catch((error: unknown) => {
        core.logger.error("An HTTP request failed", { error });
        response.destroy();
      });
    });
    this.#server.maxConnections = core.config.maxConnections;
    this.#server.on("clientError", (error, socket) => {
      const pending = this.#lastResponses.get(socket);
      // Node's client sends the body of a DELETE unframed, so it looks like a malformed second request.
      if (socket.writable && pending?.req.complete && !pending.headersSent) pending.setHeader("connection", "close");
      else rejectMalformedRequest(core, error, socket);
    });
    this.#server.on("upgrade", (request, socket, head) => this.#upgrades.onUpgrade(request, socket, head));
  }

  /** @throws BrokerError ADDRESS_IN_USE, LISTEN_FAILED */
  static async start(core: BrokerCore, options: ListenerOptions): Promise<HttpListener> {
    const listener = new HttpListener(core, options);
    listener.port = await listen(listener.#server, "web service port", options);
    // Later errors, such as running out of file descriptors, affect only one connection.
    listener.#server.on("error", (error) => core.logger.error("HTTP listener error", { error }));
    return listener;
  }

  /**
   * Routes upgrade requests at or below `prefix` (e.g. `/ws`) to a handler, which owns the socket until the listener
   * closes. Unmatched upgrades get a 404. Returns a function that removes the handler.
   */
  mountUpgrade(prefix: string, handler: UpgradeHandler): () => void {
    return this.#upgrades.mount(prefix, handler);
  }

  /** Stops listening. Resolves once all connections, including idle and upgraded ones, are closed. */
  close(): Promise<void> {
    return new Promise((resolve) => {
      this.#server.close(() => resolve());
      this.#server.closeAllConnections();
      this.#upgrades.closeAll();
    });
  }

  async #respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { brokerId, tls, advertisedListeners = {} } = this.#options;
    if (this.#upgrades.takes(request.url)) {
      if (request.headers["sec-websocket-key"] !== undefined) {
        this.#core.logger.warn("A WebSocket handshake failed", { reason: MISSING_UPGRADE });
      }
      response.writeHead(405, { "content-type": "application/json" }).end(JSON.stringify({ reason: MISSING_UPGRADE }));
      return;
    }
    // The client can disconnect at any time, which needs no handling here.
    response.on("error", () => {});
    const read = await readHttpBody(request);
    if (read.kind === "aborted") return;
    if (read.kind === "too-large") {
      response.writeHead(413, { "content-type": "application/json", connection: "close" });
      response.end('{"reason":"HTTP 413 Request Entity Too Large"}', () => request.destroy());
      return;
    }
    const { method = "GET", url = "/" } = request;
    // Load lazily: the admin API is large and many tests never use it.
    this.#api ??= import("../admin/admin-api.ts").then(({ AdminApi }) => new AdminApi(this.#core));
    const api = await this.#api;
    const { status, headers, body } = await api.handle({
      method,
      target: url,
      authorization: request.headers.authorization,
      originalPrincipal: request.headersDistinct["x-original-principal"]?.[0] || undefined,
      listenerName: request.headersDistinct["x-pulsar-listenername"]?.[0],
      peer: peerCertificate(request.socket),
      body: read.body,
      isSecure: tls !== undefined,
      brokerId,
      advertisedListeners,
    });
    this.#core.logger.debug("HTTP request", { method, path: url.slice(0, 200), status });
    const length = body === undefined ? 0 : Buffer.byteLength(body);
    const hasNoBody = status === 204 || status === 304;
    response.writeHead(status, { ...headers, ...(hasNoBody ? {} : { "content-length": String(length) }) });
    if (body === undefined || hasNoBody || method === "HEAD") response.end();
    else response.end(body);
  }
}

/** Java's HttpClient and `curl --http2` offer an upgrade to h2c, for which Node would stop parsing the request. */
class Request extends IncomingMessage {
  get upgrade(): boolean {
    const { connection = "", upgrade = "" } = this.headers;
    return this.method === "CONNECT" || (/\bupgrade\b/i.test(connection) && upgrade.toLowerCase() === "websocket");
  }

  set upgrade(_isOffered: boolean) {}
}

function openServer(
  tls: ListenerOptions["tls"],
  onRequest: (request: IncomingMessage, response: ServerResponse) => void,
): Server {
  const limits = {
    headersTimeout: HEADERS_TIMEOUT_MS,
    requestTimeout: REQUEST_TIMEOUT_MS,
    keepAliveTimeout: KEEP_ALIVE_TIMEOUT_MS,
    maxHeaderSize: MAX_HEADER_BYTES,
    noDelay: true,
    IncomingMessage: Request,
  };
  if (tls === undefined) return createServer(limits, onRequest);
  const server = createSecureServer({ ...limits, ...tlsServerOptions(tls) }, onRequest);
  server.on("tlsClientError", (_error, socket: Socket) => socket.destroy());
  return server;
}

function rejectMalformedRequest({ logger }: BrokerCore, error: NodeJS.ErrnoException, socket: Duplex): void {
  logger.debug("Received a malformed HTTP request", { error: error.message });
  if (!socket.writable || error.code === "ECONNRESET") {
    socket.destroy();
    return;
  }
  const status = error.code === "HPE_HEADER_OVERFLOW" ? "431 Request Header Fields Too Large" : "400 Bad Request";
  socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`, () => socket.destroy());
}
