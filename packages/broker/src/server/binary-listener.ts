import { createServer as createPlainServer, type Server, type Socket } from "node:net";
import { createServer as createTlsServer, TLSSocket } from "node:tls";
import { encodeCommand, ServerError } from "@pulsewire/protocol";
import { clearTimeout, setTimeout } from "@pulsewire/protocol/internal";
import type { PeerCertificate } from "../auth/authentication.ts";
import type { BrokerCore } from "../core/broker-core.ts";
import { BrokerError } from "../errors.ts";
import { dispatch } from "../handlers/dispatch.ts";
import { Session } from "../handlers/session.ts";
import type { AdvertisedListener } from "../options/broker-options.ts";
import type { ClientConnection } from "./client-connection.ts";
import { Connection } from "./connection.ts";
import { NO_REQUEST_ID } from "./error-responses.ts";
import { peerAddress } from "./peer.ts";

/** Extra sockets allowed above the connection limit, for TLS handshakes and clients being rejected. */
const SPARE_SOCKETS = 1000;
/** How long `close` waits for clients to read their remaining data. */
const CLOSE_GRACE_MS = 250;
const LIVENESS_CHECK_TIMEOUT_MS = 5000;

/** Certificates and keys are PEM-encoded. */
export interface ListenerTlsOptions {
  readonly cert: string | Uint8Array;
  readonly key: string | Uint8Array;
  /** CA certificates for verifying clients. Default: Node's built-in CAs. */
  readonly ca?: string | Uint8Array | readonly (string | Uint8Array)[] | undefined;
  /** Rejects clients without a certificate signed by `ca`. Default: false (requested but not required). */
  readonly requireClientCertificate?: boolean | undefined;
}

export interface BinaryListenerOptions {
  /** Zero-based index of the broker in the embedded cluster. */
  readonly brokerId: number;
  readonly host: string;
  /** 0 picks a free port. */
  readonly port: number;
  /** Default: plain TCP. */
  readonly tls?: ListenerTlsOptions | undefined;
  /**
   * Sets `proxy_through_service_url` in lookup responses, so clients keep using their service URL, e.g. behind a port
   * mapping. Default: false.
   */
  readonly proxyThroughServiceUrl?: boolean | undefined;
  /** This broker's addresses, by listener name. Default: none. */
  readonly advertisedListeners?: Readonly<Record<string, AdvertisedListener>> | undefined;
  /** Timeout for the liveness check that runs when one client tries to replace another. Default: 5 s. */
  readonly livenessCheckTimeoutMs?: number | undefined;
  /** Called when a client has connected and authenticated. Must not throw. */
  readonly onConnected?: ((connection: ClientConnection) => void) | undefined;
  /** Called when such a client disconnects. Must not throw. */
  readonly onDisconnected?: ((connection: ClientConnection) => void) | undefined;
}

export interface BinaryListener {
  readonly port: number;
  readonly connections: Iterable<ClientConnection>;
  /** Stops listening and closes all connections. Resolves once all sockets are closed. */
  close(): Promise<void>;
}

// Used in logs and stats. Unique across all listeners in the process.
let lastConnectionId = 0;

/**
 * Listens for clients of the binary protocol.
 *
 * @throws BrokerError ADDRESS_IN_USE, LISTEN_FAILED
 */
export function startBinaryListener(core: BrokerCore, options: BinaryListenerOptions): Promise<BinaryListener> {
  const { logger } = core;
  const connections = new Set<Connection>();
  const sockets = new Set<Socket>();
  const advertisedListeners = new Map(Object.entries(options.advertisedListeners ?? {}));

  const onClient = (socket: Socket): void => {
    if (connections.size >= core.config.maxConnections) {
      refuseClient(socket);
      logger.warn("connection rejected", { remoteAddress: peerAddress(socket), reason: "too many connections" });
      return;
    }
    const connection = new Connection(socket, {
      id: ++lastConnectionId,
      core,
      handshakeTimeoutMs: core.config.handshakeTimeoutMs,
      livenessCheckTimeoutMs: options.livenessCheckTimeoutMs ?? LIVENESS_CHECK_TIMEOUT_MS,
    });
    connections.add(connection);
    socket.once("close", () => connections.delete(connection));
    const session = new Session(core, connection, {
      brokerId: options.brokerId,
      proxyThroughServiceUrl: options.proxyThroughServiceUrl ?? false,
      advertisedListeners,
      peer: peerCertificate(socket),
      onConnected: () => options.onConnected?.(connection),
      onDisconnected: () => options.onDisconnected?.(connection),
    });
    logger.debug("client connected", { remoteAddress: connection.remoteAddress });
    connection.start(session, (command, payload) => dispatch(session, command, payload));
  };

  const server = createServer(core, options, onClient);
  server.maxConnections = core.config.maxConnections + SPARE_SOCKETS;
  server.on("connection", (socket: Socket) => {
    sockets.add(socket);
    socket.once("close", () => sockets.delete(socket));
  });

  const close = async (): Promise<void> => {
    const closed = [...sockets].map((socket) => new Promise((resolve) => socket.once("close", resolve)));
    const stopped = new Promise<void>((resolve) => server.close(() => resolve()));
    for (const connection of connections) connection.close("the broker is closing");
    // Destroy any remaining sockets, such as those still in a TLS handshake.
    const grace = setTimeout(() => {
      for (const socket of sockets) socket.destroy();
    }, CLOSE_GRACE_MS);
    await Promise.all([stopped, ...closed]);
    clearTimeout(grace);
  };

  return new Promise((resolve, reject) => {
    const onFailure = (error: NodeJS.ErrnoException): void => reject(listenError(error, options));
    server.once("error", onFailure);
    server.listen({ host: options.host, port: options.port }, () => {
      server.off("error", onFailure);
      server.on("error", (error: Error) => logger.error("the listener failed", { error }));
      const address = server.address();
      resolve({
        port: typeof address === "object" && address !== null ? address.port : options.port,
        connections,
        close,
      });
    });
  });
}

function createServer(
  { config, logger }: BrokerCore,
  { tls }: BinaryListenerOptions,
  onClient: (socket: Socket) => void,
): Server {
  if (tls === undefined) return createPlainServer(onClient);
  const asBuffer = (pem: string | Uint8Array): string | Buffer => (typeof pem === "string" ? pem : Buffer.from(pem));
  const { ca } = tls;
  const authorities = ca === undefined ? undefined : typeof ca === "string" || ca instanceof Uint8Array ? [ca] : ca;
  const server = createTlsServer({
    cert: asBuffer(tls.cert),
    key: asBuffer(tls.key),
    ...(authorities === undefined ? {} : { ca: authorities.map(asBuffer) }),
    requestCert: true,
    rejectUnauthorized: tls.requireClientCertificate ?? false,
    handshakeTimeout: config.handshakeTimeoutMs,
  });
  server.on("secureConnection", onClient);
  server.on("tlsClientError", (error: Error, socket: TLSSocket) => {
    logger.info("a TLS handshake failed", { remoteAddress: peerAddress(socket), reason: error.message });
    socket.destroy();
  });
  return server;
}

/** Returns the client certificate's common name, if the certificate was verified. */
function peerCertificate(socket: Socket): PeerCertificate {
  if (!(socket instanceof TLSSocket) || !socket.authorized) return { commonName: undefined };
  // Despite its type, this is an empty object if there is no certificate.
  const { subject } = socket.getPeerCertificate() as { readonly subject?: { readonly CN?: string | string[] } };
  const name = subject?.CN;
  return { commonName: Array.isArray(name) ? name[0] : name };
}

function refuseClient(socket: Socket): void {
  socket.on("error", () => {});
  socket.resume();
  socket.end(
    encodeCommand("ERROR", {
      requestId: NO_REQUEST_ID,
      error: ServerError.NotAllowedError,
      message: "Reached the maximum number of connections",
    }),
  );
  setTimeout(() => socket.destroy(), CLOSE_GRACE_MS).unref();
}

function listenError(error: NodeJS.ErrnoException, { host, port }: BinaryListenerOptions): BrokerError {
  const place = `${host}:${port}`;
  return error.code === "EADDRINUSE"
    ? new BrokerError("ADDRESS_IN_USE", `${place} is already in use`, { cause: error })
    : new BrokerError("LISTEN_FAILED", `cannot listen on ${place}: ${error.message}`, { cause: error });
}
