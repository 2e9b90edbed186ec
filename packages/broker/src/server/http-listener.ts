import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import { createServer as createSecureServer } from "node:https";
import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { AdminApi } from "../admin/admin-api.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import { BrokerError } from "../errors.ts";
import type { AdvertisedListener } from "../options/broker-options.ts";
import type { ResolvedTlsOptions } from "../options/resolve-options.ts";
import { readHttpBody } from "./http-body.ts";
import { type UpgradeHandler, UpgradeMounts } from "./http-upgrades.ts";
import { peerCertificate } from "./peer.ts";

export interface HttpListenerOptions {
  readonly brokerId: number;
  readonly host: string;
  /** 0 picks a free port. */
  readonly port: number;
  /** This broker's addresses, by listener name. Default: none. */
  readonly advertisedListeners?: Readonly<Record<string, AdvertisedListener>> | undefined;
  readonly tls?: Pick<ResolvedTlsOptions, "cert" | "key" | "ca" | "requireClientCertificate"> | undefined;
}

/** Serves the admin REST API, lookups, metrics and mounted upgrade handlers. */
export interface HttpListener {
  readonly port: number;
  /**
   * Routes upgrade requests at or below `prefix` (e.g. `/ws`) to a handler, which owns the socket until the listener
   * closes. Unmatched upgrades get a 404. Returns a function that removes the handler.
   */
  mountUpgrade(prefix: string, handler: UpgradeHandler): () => void;
  /** Stops listening. Resolves once all connections, including idle and upgraded ones, are closed. */
  close(): Promise<void>;
}

const HEADERS_TIMEOUT_MS = 15_000;
const REQUEST_TIMEOUT_MS = 60_000;
const KEEP_ALIVE_TIMEOUT_MS = 30_000;
const MAX_HEADER_BYTES = 16 * 1024;

/** @throws BrokerError ADDRESS_IN_USE or LISTEN_FAILED */
export async function startHttpListener(core: BrokerCore, options: HttpListenerOptions): Promise<HttpListener> {
  let api: Promise<AdminApi> | undefined;
  // Load lazily: the admin API is large and many tests never use it.
  const loadApi = (): Promise<AdminApi> => {
    api ??= import("../admin/admin-api.ts").then(({ createAdminApi }) => createAdminApi(core));
    return api;
  };
  const upgrades = new UpgradeMounts(core.logger);
  const server = openServer(options.tls, (request, response) => {
    if (upgrades.takes(request.url)) {
      response.writeHead(405, { "content-type": "application/json" }).end('{"reason":"HTTP 405 Method Not Allowed"}');
      return;
    }
    answer(core, loadApi, options, request, response).catch((error: unknown) => {
      core.logger.error("An HTTP request failed", { error });
      response.destroy();
    });
  });
  server.maxConnections = core.config.maxConnections;
  server.on("clientError", (error: NodeJS.ErrnoException, socket: Duplex) =>
    rejectMalformedRequest(core, error, socket),
  );
  server.on("upgrade", (request: IncomingMessage, socket: Duplex, head: Buffer) =>
    upgrades.onUpgrade(request, socket, head),
  );
  await listen(server, options);
  // Later errors, such as running out of file descriptors, affect only one connection.
  server.on("error", (error) => core.logger.error("HTTP listener error", { error }));
  const address = server.address();
  return {
    port: typeof address === "object" && address !== null ? address.port : options.port,
    mountUpgrade: (prefix, handler) => upgrades.mount(prefix, handler),
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
        upgrades.closeAll();
      }),
  };
}

function openServer(
  tls: HttpListenerOptions["tls"],
  onRequest: (request: IncomingMessage, response: ServerResponse) => void,
): Server {
  const limits = {
    headersTimeout: HEADERS_TIMEOUT_MS,
    requestTimeout: REQUEST_TIMEOUT_MS,
    keepAliveTimeout: KEEP_ALIVE_TIMEOUT_MS,
    maxHeaderSize: MAX_HEADER_BYTES,
    noDelay: true,
  };
  if (tls === undefined) return createServer(limits, onRequest);
  const { cert, key, ca, requireClientCertificate } = tls;
  const server = createSecureServer(
    {
      ...limits,
      cert: asPem(cert),
      key: asPem(key),
      ...(ca === undefined ? {} : { ca: Array.isArray(ca) ? ca.map(asPem) : asPem(ca as string | Uint8Array) }),
      requestCert: true,
      rejectUnauthorized: requireClientCertificate,
    },
    onRequest,
  );
  server.on("tlsClientError", (_error, socket: Socket) => socket.destroy());
  return server;
}

function asPem(pem: string | Uint8Array): string | Buffer {
  return typeof pem === "string" ? pem : Buffer.from(pem);
}

function listen(server: Server, { host, port }: HttpListenerOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    const onError = (error: NodeJS.ErrnoException): void => {
      const isTaken = error.code === "EADDRINUSE";
      const reason = isTaken ? "is in use" : `is unavailable: ${error.message}`;
      reject(
        new BrokerError(isTaken ? "ADDRESS_IN_USE" : "LISTEN_FAILED", `${host}:${port} ${reason}`, { cause: error }),
      );
    };
    server.once("error", onError);
    server.listen({ host, port }, () => {
      server.off("error", onError);
      resolve();
    });
  });
}

async function answer(
  { logger }: BrokerCore,
  loadApi: () => Promise<AdminApi>,
  { brokerId, tls, advertisedListeners = {} }: HttpListenerOptions,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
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
  const api = await loadApi();
  const { status, headers, body } = await api.handle({
    method,
    target: url,
    authorization: request.headers.authorization,
    originalPrincipal: request.headersDistinct["x-original-principal"]?.[0] || undefined,
    peer: peerCertificate(request.socket),
    body: read.body,
    isSecure: tls !== undefined,
    brokerId,
    advertisedListeners,
  });
  logger.debug("HTTP request", { method, path: url.slice(0, 200), status });
  const length = body === undefined ? 0 : Buffer.byteLength(body);
  const hasNoBody = status === 204 || status === 304;
  response.writeHead(status, { ...headers, ...(hasNoBody ? {} : { "content-length": String(length) }) });
  if (body === undefined || hasNoBody || method === "HEAD") response.end();
  else response.end(body);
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
