import { once } from "node:events";
import type { Socket } from "node:net";
import { dualStackOptions, formatServiceHost, reasonOf, untilAborted } from "@pulsewire/protocol/internal";
import { AuthenticationError } from "../errors.ts";
import { net, socks } from "../util/on-demand.cjs";
import type { HostPort } from "./broker-address.ts";
import { describeCause } from "./connect-failure.ts";
import { type ProxyOptions, parseSniProxy, parseSocks5Proxy } from "./proxy-options.ts";

/** The path to a server through one or two proxies. */
export interface ProxyRoute {
  /** Names the proxies in error messages: ` via SOCKS5 proxy host:1080`. */
  readonly via: string;
  /** Whether the TLS handshake selects the server. */
  readonly isSni: boolean;
  /** Returns a socket that is ready for the server's protocol, or for the TLS handshake with it. */
  open(server: HostPort, signal: AbortSignal): Promise<Socket>;
}

/** Returns undefined if this kind of traffic connects directly. */
export function proxyRouteOf(options: ProxyOptions | undefined, traffic: "binary" | "http"): ProxyRoute | undefined {
  if (options === undefined) return undefined;
  const { socks5ProxyScope: scope = "BINARY_ONLY" } = options;
  const isInScope = scope !== (traffic === "http" ? "BINARY_ONLY" : "HTTP_ONLY");
  const socks5 = isInScope ? parseSocks5Proxy(options.socks5ProxyAddress) : undefined;
  const sni = traffic === "binary" ? parseSniProxy(options.proxyServiceUrl) : undefined;
  const first = socks5 ?? sni;
  if (first === undefined) return undefined;
  const names = [socks5 && `SOCKS5 proxy ${formatServiceHost(socks5)}`, sni && `SNI proxy ${formatServiceHost(sni)}`];
  return {
    via: ` via ${names.filter((name) => name !== undefined).join(" and ")}`,
    isSni: sni !== undefined,
    open: async (server, signal) => {
      signal.throwIfAborted();
      const socket = net().connect({ ...first, noDelay: true, ...dualStackOptions(net()) });
      // Covers the gaps between the listeners of each phase.
      socket.on("error", () => {});
      try {
        await once(socket, "connect", { signal });
        if (socks5 !== undefined) await untilAborted(signal, () => openTunnel(socket, socks5, sni ?? server, options));
        return socket;
      } catch (error) {
        socket.destroy();
        signal.throwIfAborted();
        if (error instanceof AuthenticationError) throw error;
        // The syscall shows that nothing reached the server, so any request may be repeated on another host.
        throw Object.assign(new Error(describeCause(error)), { syscall: "connect" });
      }
    },
  };
}

async function openTunnel(socket: Socket, proxy: HostPort, server: HostPort, options: ProxyOptions): Promise<void> {
  // The library would throw inside a socket callback.
  if (Buffer.byteLength(server.host) > 255) throw new Error("the host name exceeds 255 bytes");
  const { socks5ProxyUsername: userId = "", socks5ProxyPassword: password = "" } = options;
  const { SocksClient } = socks();
  try {
    if (socket.destroyed) throw new Error("the proxy closed the connection");
    await SocksClient.createConnection({
      command: "connect",
      proxy: { ...proxy, type: 5, userId, password },
      destination: server,
      existing_socket: socket,
    });
  } catch (error) {
    // The library's errors contain its options, including the password, so they must not become a cause.
    const reason = reasonOf(error);
    if (!/authentication/i.test(reason)) throw new Error(reason);
    const problem = userId === "" ? "requires" : "rejected";
    throw new AuthenticationError(
      `SOCKS5 proxy ${formatServiceHost(proxy)} ${problem} socks5ProxyUsername and socks5ProxyPassword`,
    );
  }
}
