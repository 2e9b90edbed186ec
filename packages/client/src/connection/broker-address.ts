import { formatServiceHost } from "@pulsewire/protocol/internal";

export interface HostPort {
  readonly host: string;
  readonly port: number;
}

/** A broker's advertised address and the address used to reach it. */
export interface BrokerAddress {
  /** The broker itself. */
  readonly logical: HostPort;
  /** The socket's target: the broker or a proxy. */
  readonly physical: HostPort;
}

/** Whether the broker is behind a proxy, in which case CONNECT must set `proxy_to_broker_url`. */
export function isProxied(address: BrokerAddress): boolean {
  return formatServiceHost(address.logical) !== formatServiceHost(address.physical);
}
