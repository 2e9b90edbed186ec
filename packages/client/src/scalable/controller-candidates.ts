import { parseServiceUrl, type ServiceUrl } from "@pulsewire/protocol";
import { formatServiceHost, unlessThrown } from "@pulsewire/protocol/internal";
import { type BrokerAddress, type HostPort, isProxied } from "../connection/broker-address.ts";
import type { BrokerUrls } from "../connection/connection.ts";

/**
 * Lists the other addresses at which a topic's controller may be, most likely first.
 *
 * Pulsar 5.0.1 only announces the controller's plain-text address, and ignores `listenerName`. But the controller may be
 * a host of the service URL, and the brokers of a cluster usually listen on the same port.
 *
 * @param found the broker that a lookup of the topic returned
 */
export function controllerCandidates(announced: BrokerUrls, found: BrokerAddress, service: ServiceUrl): HostPort[] {
  const plain = hostsOf(announced.brokerServiceUrl);
  const secure = hostsOf(announced.brokerServiceUrlTls);
  const samePort = plain.map(({ host }) => ({ host, port: found.logical.port }));
  const listed = service.scheme.startsWith("pulsar") ? service.hosts : [];
  const sameHost = listed.filter(({ host }) => host === plain[0]?.host);
  // A proxy decides for itself whether it uses TLS to reach the brokers, and the service URL lists only proxies.
  const candidates = isProxied(found)
    ? [...plain, ...secure, ...samePort]
    : [...(service.usesTls ? secure : plain), ...sameHost, ...(service.usesTls ? samePort : []), ...listed];
  const unique = new Map(candidates.map((address) => [formatServiceHost(address), address]));
  unique.delete(formatServiceHost(found.logical));
  return [...unique.values()];
}

function hostsOf(url: string | undefined): readonly HostPort[] {
  return unlessThrown(() => parseServiceUrl(url ?? "").hosts) ?? [];
}
