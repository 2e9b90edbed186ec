import { parseServiceUrl } from "@pulsewire/protocol";
import { anySignal, type Clock } from "@pulsewire/protocol/internal";
import type { HostPort } from "../connection/broker-address.ts";
import type { ProxyOptions } from "../connection/proxy-options.ts";
import { type ProxyRoute, proxyRouteOf } from "../connection/proxy-route.ts";
import { createSocketDialer } from "../connection/socket-dialer.ts";
import { TlsContext } from "../security/tls/tls-context.ts";
import { hasCode } from "../security/tls/tls-failure.ts";
import { PROBE_TIMEOUT_MS } from "./probe-cluster.ts";

/** Resolves with whether a service is reachable. Never rejects. */
export type ServiceProbe = (serviceUrl: string, signal: AbortSignal, proxy?: ProxyOptions) => Promise<boolean>;

/** For a provider without the client's probe: a service is up if any of its hosts accepts a TCP connection. */
export function createSocketProbe(clock: Clock): ServiceProbe {
  return async (serviceUrl, signal, proxy) => {
    const abort = new AbortController();
    const timer = clock.setTimeout(() => abort.abort(new Error("the probe timed out")), PROBE_TIMEOUT_MS);
    const either = anySignal(signal, abort.signal);
    try {
      const { scheme, hosts } = parseServiceUrl(serviceUrl);
      const route = proxyRouteOf(proxy, scheme.startsWith("http") ? "http" : "binary");
      await Promise.any(hosts.map((host) => tryConnect(host, route, either)));
      return true;
    } catch {
      return false;
    } finally {
      clock.clearTimeout(timer);
      // Cancels the remaining connect attempts.
      abort.abort(new Error("the probe finished"));
    }
  };
}

async function tryConnect(host: HostPort, route: ProxyRoute | undefined, signal: AbortSignal): Promise<void> {
  const events = { onData: () => {}, onDrain: () => {}, onClose: () => {} };
  // Only a TLS handshake gets past an SNI proxy. The probe sends no data, so it need not trust the peer.
  const tls = route?.isSni === true ? new TlsContext({ allowInsecureConnection: true }) : undefined;
  try {
    (await createSocketDialer(tls, route)(host, events, signal)).destroy();
  } catch (error) {
    // A broker that demands a client certificate is up.
    if (!hasCode(error, /ALERT_(BAD_CERTIFICATE|CERTIFICATE_REQUIRED|HANDSHAKE_FAILURE)$/)) throw error;
  }
}
