import { parseServiceUrl, type ServiceUrl, type ServiceUrlScheme } from "@pulsewire/protocol";
import type { Logger } from "@pulsewire/protocol/internal";
import { formatServiceHost, reasonOf } from "@pulsewire/protocol/internal";
import { InvalidServiceUrlError } from "../errors.ts";
import type { Authentication } from "../security/auth/authentication.ts";
import { TlsContext, warnIfInsecure } from "../security/tls/tls-context.ts";
import type { TlsOptions } from "../security/tls/tls-options.ts";
import type { HostPort } from "./broker-address.ts";

/** A parsed service URL and its credentials. */
export interface ServiceTarget {
  readonly scheme: ServiceUrlScheme;
  readonly hosts: readonly HostPort[];
  readonly usesTls: boolean;
  /** Set for an HTTP URL without a port, where other clients have different defaults. */
  readonly portAdvice?: string | undefined;
  readonly tls: TlsOptions;
  readonly authentication: Authentication;
}

/** A service URL with optional credentials that override the client's. */
export interface ServiceInfo {
  readonly serviceUrl: string;
  /** Defaults to the client's `authentication` option. */
  readonly authentication?: Authentication | undefined;
  /** Defaults to the client's `tls` option. */
  readonly tls?: TlsOptions | undefined;
}

/** Describes a valid service URL in error messages. */
export const SERVICE_URL_FORMAT = "a service URL such as pulsar://localhost:6650 or http://localhost:8080";

/** Parses the service URL. @throws InvalidServiceUrlError */
export function toServiceTarget(
  info: ServiceInfo,
  defaults: Pick<ServiceTarget, "tls" | "authentication">,
): ServiceTarget {
  const { serviceUrl, tls = defaults.tls, authentication = defaults.authentication } = info;
  try {
    const url = parseServiceUrl(serviceUrl);
    return { ...url, portAdvice: portAdvice(serviceUrl, url), tls, authentication };
  } catch (cause) {
    throw new InvalidServiceUrlError(`serviceUrl must be ${SERVICE_URL_FORMAT}: ${reasonOf(cause)}`, { cause });
  }
}

/** Creates the target's TLS settings, and warns if they are insecure. */
export function tlsContextOf({ usesTls, tls, authentication }: ServiceTarget, logger: Logger): TlsContext {
  if (usesTls) warnIfInsecure(tls, logger);
  // As in Java, the Authentication's certificate overrides the one in the TLS options.
  return new TlsContext(tls, { getIdentity: authentication.getTlsIdentity?.bind(authentication), logger });
}

function portAdvice(text: string, { scheme, hosts, usesTls }: ServiceUrl): string | undefined {
  const host = hosts.find((each) => !text.includes(formatServiceHost(each)));
  if (host === undefined || !scheme.startsWith("http")) return undefined;
  const standard = `${scheme}://${formatServiceHost({ ...host, port: usesTls ? 443 : 80 })}`;
  return `The service URL has no port, so ${host.port} was used. For the default of other Pulsar clients, write ${standard}`;
}

export function isServiceInfo(value: unknown): value is ServiceInfo {
  if (typeof value !== "object" || value === null) return false;
  const { serviceUrl } = value as Partial<ServiceInfo>;
  try {
    return typeof serviceUrl === "string" && parseServiceUrl(serviceUrl).hosts.length > 0;
  } catch {
    return false;
  }
}
