import {
  type Authentication,
  AutoClusterFailover,
  type ServiceInfo as NativeServiceInfo,
  type ServiceUrlProvider,
} from "@pulsewire/client";
import { number, text } from "./config-values.ts";
import { type CredentialOptions, toCredentials } from "./credentials.ts";
import { configurationError } from "./result-error.ts";

/** A cluster's service URL, optionally with credentials that override the client's. */
export type ServiceInfo =
  | string
  | {
      serviceUrl: string;
      authentication?: Authentication | undefined;
      tlsTrustCertsFilePath?: string | undefined;
    };

/** Fails over to a secondary cluster when the primary is unreachable, and switches back when it recovers. */
export interface AutoClusterFailoverConfig {
  /** The preferred cluster. */
  primary: ServiceInfo;
  /** Fallback clusters in order of preference. At least one is required. */
  secondary: ServiceInfo[];
  /** Interval between health checks. Default 5000. */
  checkIntervalMs?: number | undefined;
  /** Consecutive failed checks before failing over. Default 1. */
  failoverThreshold?: number | undefined;
  /** Consecutive successful checks of the primary before switching back. Default 1. */
  switchBackThreshold?: number | undefined;
}

const PROVIDER = "serviceUrlProvider";

/**
 * Converts the failover config to a @pulsewire/client provider.
 *
 * @param options the client's credentials, used for clusters that specify none
 * @throws ResultError with the official client's message
 */
export function toServiceUrlProvider(config: unknown, options: CredentialOptions): ServiceUrlProvider {
  if (typeof config !== "object" || config === null) throw configurationError(`${PROVIDER} must be an object`);
  const { primary, secondary, ...rest } = config as Partial<AutoClusterFailoverConfig>;
  if (primary === undefined || primary === null) throw configurationError(`${PROVIDER}.primary is required`);
  const first = toNativeInfo(`${PROVIDER}.primary`, primary, options);
  if (!Array.isArray(secondary)) throw configurationError(`${PROVIDER}.secondary is required and must be an array`);
  if (secondary.length === 0) throw configurationError(`${PROVIDER}.secondary must contain at least one service`);
  const checkIntervalMs = positive("checkIntervalMs", rest.checkIntervalMs, 5000);
  // Delays run from the first check of a streak. Half an interval of slack lets the last check fire early.
  const delayMs = (checks: number): number => Math.max(0, Math.floor((checks - 1.5) * checkIntervalMs));
  return new AutoClusterFailover({
    primary: first,
    secondary: secondary.map((info, index) => toNativeInfo(`${PROVIDER}.secondary[${index}]`, info, options)),
    checkIntervalMs,
    failoverDelayMs: delayMs(positive("failoverThreshold", rest.failoverThreshold, 1)),
    switchBackDelayMs: delayMs(positive("switchBackThreshold", rest.switchBackThreshold, 1)),
  });
}

function toNativeInfo(name: string, info: ServiceInfo, options: CredentialOptions): NativeServiceInfo {
  if (typeof info === "string") {
    if (info === "") throw configurationError(`${name} service URL must be a non-empty string`);
    return { serviceUrl: info, ...toCredentials(info, options) };
  }
  if (typeof info !== "object" || info === null) {
    throw configurationError(`${name} must be a service URL string or service info object`);
  }
  const { serviceUrl, authentication, tlsTrustCertsFilePath } = info;
  if (text(serviceUrl) === undefined) {
    throw configurationError(`${name}.serviceUrl is required and must be a non-empty string`);
  }
  if (typeof (authentication ?? {}) !== "object") {
    throw configurationError(`${name}.authentication must be a Pulsar authentication object`);
  }
  if (typeof (tlsTrustCertsFilePath ?? "") !== "string") {
    throw configurationError(`${name}.tlsTrustCertsFilePath must be a string`);
  }
  const own = {
    authentication: authentication ?? options.authentication,
    tlsTrustCertsFilePath: tlsTrustCertsFilePath ?? options.tlsTrustCertsFilePath,
  };
  return { serviceUrl, ...toCredentials(serviceUrl, { ...options, ...own }) };
}

function positive(name: string, value: number | undefined, defaultValue: number): number {
  if (value === undefined || value === null) return defaultValue;
  const integer = number(value, 1);
  if (integer !== undefined && integer < 2 ** 32) return integer;
  throw configurationError(`${PROVIDER}.${name} must be a positive number`);
}
