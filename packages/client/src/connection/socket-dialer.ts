import type { OnReadOpts, Socket } from "node:net";
import { dualStackOptions, onAbort } from "@pulsewire/protocol/internal";
import { ConnectError } from "../errors.ts";
import type { TlsContext } from "../security/tls/tls-context.ts";
import { net, tls as nodeTls } from "../util/on-demand.cjs";
import type { HostPort } from "./broker-address.ts";
import type { Dialer, Transport, TransportEvents } from "./dialer.ts";
import type { ProxyRoute } from "./proxy-route.ts";

const READ_BUFFER_BYTES = 256 * 1024;

/**
 * Creates a TCP dialer, or a TLS dialer if given a context. Each socket reuses one read buffer and sets TCP_NODELAY.
 */
export function createSocketDialer(tls: TlsContext | undefined, route?: ProxyRoute): Dialer {
  if (route !== undefined) return createProxyDialer(tls, route);
  return async (address, events, signal) => {
    signal.throwIfAborted();
    const target = targetOf(address, events);
    if (tls === undefined) return open(net().connect(target), "connect", events, signal);
    events.onWaitingFor?.("certificates for");
    const options = await tls.connectionOptions(address.host, signal);
    signal.throwIfAborted();
    events.onWaitingFor?.("a connection to");
    return open(nodeTls().connect({ ...target, ...options }), "secureConnect", events, signal);
  };
}

function createProxyDialer(tls: TlsContext | undefined, route: ProxyRoute): Dialer {
  return async (address, events, signal) => {
    // The options are checked for the first cluster, but a failover can select another.
    if (route.isSni && tls === undefined) throw new ConnectError(`connecting${route.via} requires a URL with TLS`);
    const options = await tls?.connectionOptions(address.host, signal);
    const tunnel = await route.open(address, signal);
    const socket = options === undefined ? tunnel : nodeTls().connect({ ...options, socket: tunnel });
    // Node only supports a reusable read buffer on a new socket.
    socket.on("data", (chunk: Buffer) => events.onData(chunk));
    const opened = open(socket, options && "secureConnect", events, signal);
    if (signal.aborted) socket.destroy();
    return opened;
  };
}

/** Resolves once the socket is writable. Without a `readyEvent`, it already is. */
function open(
  socket: Socket,
  readyEvent: "connect" | "secureConnect" | undefined,
  events: TransportEvents,
  signal: AbortSignal,
): Promise<Transport> {
  return new Promise<Transport>((resolve, reject) => {
    socket.setNoDelay(true);
    let failure: Error | undefined;
    let isConnected = false;
    const stopListening = onAbort(signal, () => {
      socket.destroy();
      reject(signal.reason as Error);
    });
    const onReady = (): void => {
      isConnected = true;
      stopListening();
      resolve(transportOf(socket));
    };
    if (readyEvent === undefined) onReady();
    else socket.once(readyEvent, onReady);
    socket.on("drain", () => events.onDrain());
    socket.on("error", (error) => {
      failure = error;
    });
    socket.on("close", () => {
      stopListening();
      if (isConnected) events.onClose(failure);
      else reject(failure ?? new Error("the socket closed while connecting"));
    });
  });
}

function targetOf({ host, port }: HostPort, events: TransportEvents) {
  const onread: OnReadOpts = {
    buffer: Buffer.allocUnsafeSlow(READ_BUFFER_BYTES),
    callback: (length, buffer) => {
      events.onData(buffer.subarray(0, length));
      return true;
    },
  };
  return { host, port, onread, ...dualStackOptions(net()) };
}

function transportOf(socket: Socket): Transport {
  return {
    write: (bytes) => {
      socket.write(bytes);
    },
    cork: () => socket.cork(),
    uncork: () => socket.uncork(),
    get queuedBytes() {
      return socket.writableLength;
    },
    destroy: () => {
      socket.destroy();
    },
  };
}
