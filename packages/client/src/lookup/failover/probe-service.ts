import { parseServiceUrl } from "@pulsewire/protocol";
import { anySignal, type Clock } from "@pulsewire/protocol/internal";
import type { HostPort } from "../../connection/broker-address.ts";
import { createSocketDialer } from "../../connection/socket-dialer.ts";

/** Resolves with whether a service is reachable. Never rejects. */
export type ServiceProbe = (serviceUrl: string, signal: AbortSignal) => Promise<boolean>;

const PROBE_TIMEOUT_MS = 10_000;

/** As in Java, a service is up if any of its hosts accepts a TCP connection within ten seconds. */
export function createSocketProbe(clock: Clock): ServiceProbe {
  return async (serviceUrl, signal) => {
    const abort = new AbortController();
    const timer = clock.setTimeout(() => abort.abort(new Error("the probe timed out")), PROBE_TIMEOUT_MS);
    const either = anySignal(signal, abort.signal);
    try {
      await Promise.any(parseServiceUrl(serviceUrl).hosts.map((host) => tryConnect(host, either)));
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

async function tryConnect(host: HostPort, signal: AbortSignal): Promise<void> {
  const events = { onData: () => {}, onDrain: () => {}, onClose: () => {} };
  const transport = await createSocketDialer(undefined)(host, events, signal);
  transport.destroy();
}
