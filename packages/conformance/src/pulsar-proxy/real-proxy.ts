import { type ProxyTarget, quickStart, type Settings, startProxy } from "@pulsewire/apache-pulsar";
import { encodeCommand } from "@pulsewire/protocol";
import { type FaultProxy, startFaultProxy } from "../fault-proxy/fault-proxy.ts";
import { pass } from "../fault-proxy/frame-hook.ts";
import type { PulsarProxy, PulsarProxyOptions } from "./pulsar-proxy.ts";

/** Starts Apache Pulsar's proxy behind a relay that counts the clients' connections. */
export async function startRealProxy(
  broker: ProxyTarget,
  { via, isThrottling, deniesTargets }: PulsarProxyOptions = {},
  settings: Settings = {},
): Promise<PulsarProxy> {
  const lookups = via === undefined ? undefined : await advertise(via);
  const config = {
    ...(lookups && { brokerServiceURL: lookups.serviceUrl }),
    ...(isThrottling && { maxConcurrentLookupRequests: 0 }),
    ...(deniesTargets && { brokerProxyAllowedTargetPorts: 6650 }),
    ...settings,
  };
  const proxy = await startProxy(broker, { ...quickStart, config }).catch(async (error: unknown) => {
    await lookups?.close();
    throw error;
  });
  const relay = await startFaultProxy({ target: proxy.serviceUrl, readsFrames: false });
  return {
    serviceUrl: relay.serviceUrl,
    get acceptedConnections() {
      return relay.acceptedConnections;
    },
    close: async () => void (await Promise.all([relay.close(), proxy.close(), lookups?.close()])),
  };
}

/** Relays to `url`, and names it in lookup responses, because the proxy connects to the address that it finds there. */
async function advertise(url: string): Promise<FaultProxy> {
  const relay = await startFaultProxy({ target: url });
  relay.onFrame(({ command: { type, body } }) => {
    if (type !== "LOOKUP_RESPONSE" || body.brokerServiceUrl === undefined) return pass;
    return { kind: "replace", bytes: [encodeCommand(type, { ...body, brokerServiceUrl: url })] };
  });
  return relay;
}
