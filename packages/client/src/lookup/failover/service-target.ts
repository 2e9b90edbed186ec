import { parseServiceUrl, type ServiceUrlScheme } from "@pulsewire/protocol";
import type { HostPort } from "../../connection/broker-address.ts";
import type { TlsOptions } from "../../core/tls-options.ts";
import { InvalidServiceUrlError } from "../../errors.ts";
import type { Authentication } from "../../security/auth/authentication.ts";
import { reasonOf } from "../../util/reason-of.ts";

/** A parsed service URL and its credentials. */
export interface ServiceTarget {
  readonly scheme: ServiceUrlScheme;
  readonly hosts: readonly HostPort[];
  readonly usesTls: boolean;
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
    return { ...parseServiceUrl(serviceUrl), tls, authentication };
  } catch (cause) {
    throw new InvalidServiceUrlError(`serviceUrl must be ${SERVICE_URL_FORMAT}: ${reasonOf(cause)}`, { cause });
  }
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
