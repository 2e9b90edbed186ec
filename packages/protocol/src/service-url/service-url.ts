import { ProtocolError } from "../errors.ts";

const DEFAULT_PORTS = { pulsar: 6650, "pulsar+ssl": 6651, http: 8080, https: 8443 } as const;

/** Scheme of a service URL: the binary protocol or HTTP, plain or over TLS. */
export type ServiceUrlScheme = keyof typeof DEFAULT_PORTS;

/** A host and port in a service URL. */
export interface ServiceHost {
  /** Hostname or IP address. IPv6 addresses have no brackets. */
  readonly host: string;
  readonly port: number;
}

/** A parsed service URL. */
export interface ServiceUrl {
  readonly scheme: ServiceUrlScheme;
  /** True for `pulsar+ssl` and `https`. */
  readonly usesTls: boolean;
  /** At least one, in the order of the URL. */
  readonly hosts: readonly ServiceHost[];
}

const SCHEME = /^([a-z+]+):\/\//i;
const HOST_NAME = /^[\w.-]+$/;
const IPV6 = /^\[([0-9a-f:.]*:[0-9a-f:.]*(?:%[\w.-]+)?)\]$/i;

/**
 * Parses a service URL such as `pulsar://host:6650`. Separate multiple hosts with commas or semicolons, and put IPv6
 * addresses in brackets. Each host's port defaults to 6650 (pulsar), 6651 (pulsar+ssl), 8080 (http) or 8443 (https).
 * Each host may repeat the scheme.
 *
 * @throws ProtocolError `INVALID_SERVICE_URL`
 */
export function parseServiceUrl(text: string): ServiceUrl {
  const scheme = schemeOf(text) ?? "";
  if (!isScheme(scheme)) throw invalidUrl(text, "scheme must be pulsar, pulsar+ssl, http or https");
  if (text.includes("@")) throw invalidUrl(text, "must not contain credentials; use the authentication option");
  const hosts = text.split(/[,;]/).map((part) => parseHost(text, part, scheme));
  return { scheme, usesTls: scheme === "pulsar+ssl" || scheme === "https", hosts };
}

/** Returns `host:port`, with brackets around an IPv6 address. */
export function formatServiceHost({ host, port }: ServiceHost): string {
  return `${host.includes(":") ? `[${host}]` : host}:${port}`;
}

/** Formats a service URL with explicit ports. */
export function formatServiceUrl({ scheme, hosts }: Pick<ServiceUrl, "scheme" | "hosts">): string {
  return `${scheme}://${hosts.map(formatServiceHost).join(",")}`;
}

function schemeOf(text: string): string | undefined {
  return SCHEME.exec(text.trim())?.[1]?.toLowerCase();
}

function isScheme(text: string): text is ServiceUrlScheme {
  return Object.hasOwn(DEFAULT_PORTS, text);
}

function parseHost(text: string, part: string, scheme: ServiceUrlScheme): ServiceHost {
  if ((schemeOf(part) ?? scheme) !== scheme) throw invalidUrl(text, "all hosts must use the same scheme");
  const address = part.trim().replace(SCHEME, "").replace(/\/$/, "");
  if (/[/?#]/.test(address)) throw invalidUrl(text, "must not have a path or query");
  const portAt = address.lastIndexOf(":");
  const hasPort = portAt > address.lastIndexOf("]");
  const name = hasPort ? address.slice(0, portAt) : address;
  const host = IPV6.exec(name)?.[1] ?? (HOST_NAME.test(name) ? name : undefined);
  if (host === undefined) {
    const advice = /^[\da-f]*:[\da-f]*:/i.test(address) ? "; put an IPv6 address in brackets" : "";
    throw invalidUrl(text, `${JSON.stringify(address)} is not a valid host or host:port${advice}`);
  }
  return { host, port: hasPort ? parsePort(text, address.slice(portAt + 1)) : DEFAULT_PORTS[scheme] };
}

function parsePort(text: string, digits: string): number {
  const port = /^\d{1,5}$/.test(digits) ? Number(digits) : 0;
  if (port < 1 || port > 65535) throw invalidUrl(text, `port must be from 1 to 65535, got ${JSON.stringify(digits)}`);
  return port;
}

function invalidUrl(text: string, reason: string): ProtocolError {
  // The userinfo and the query may contain credentials.
  const redacted = text
    .replace(/^([\w+]+:\/\/)?.*@/s, "$1***@")
    .replace(/\?.*/s, "?***")
    .slice(0, 200);
  return new ProtocolError("INVALID_SERVICE_URL", `${JSON.stringify(redacted)}: ${reason}`);
}
