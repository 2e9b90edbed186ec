import type { Authentication, Logger, TlsOptions } from "@pulsewire/client";
import { isRecord, warnOnce } from "@pulsewire/protocol/internal";
import { AuthenticationOauth2, withTrustedCa } from "./auth/authentication-oauth2.ts";
import { flag, text } from "./config-values.ts";
import { configurationError } from "./result-error.ts";

export interface CredentialOptions {
  readonly authentication?: Authentication | undefined;
  readonly tlsTrustCertsFilePath?: string | undefined;
  readonly tlsCertificateFilePath?: string | undefined;
  readonly tlsPrivateKeyFilePath?: string | undefined;
  readonly tlsValidateHostname?: boolean | undefined;
  readonly tlsAllowInsecureConnection?: boolean | undefined;
}

export interface Credentials {
  readonly authentication?: Authentication | undefined;
  readonly tls?: TlsOptions;
}

/** Drops an `authentication` of the wrong type, as the official client does. Programs write `token && new ...`. */
export function readCredentialOptions(config: CredentialOptions, logger: Logger): CredentialOptions {
  const given: unknown = config.authentication ?? undefined;
  // An object from the official package has a `binding`. It holds real credentials, so it is rejected later.
  if (given === undefined || (isRecord(given) && ("getAuthData" in given || "binding" in given))) return config;
  if (given) {
    const message = 'option "authentication" is ignored: pass an object such as new AuthenticationToken({ token })';
    warnOnce(logger, "PULSEWIRE_IGNORED_AUTHENTICATION", message);
  }
  return { ...config, authentication: undefined };
}

/**
 * Extracts the credentials for a service URL. Like the official client, ignores TLS options for plaintext URLs.
 *
 * Unlike in the official client, rotated certificates are used without a restart.
 *
 * @throws Error if `authentication` is invalid
 */
export function toCredentials(serviceUrl: string, options: CredentialOptions): Credentials {
  const ca = text(options.tlsTrustCertsFilePath);
  const authentication = toAuthentication(options.authentication ?? undefined, ca);
  if (!/^\s*(pulsar\+ssl|https):/i.test(serviceUrl)) {
    return authentication?.methodName === "tls" ? {} : { authentication };
  }
  const tls = {
    ca,
    cert: text(options.tlsCertificateFilePath),
    key: text(options.tlsPrivateKeyFilePath),
    // The official client checks no name by default, and so gives its credentials to any host with a trusted certificate.
    hostnameVerification: flag(options.tlsValidateHostname) ?? true,
    allowInsecureConnection: flag(options.tlsAllowInsecureConnection),
  };
  return { authentication, tls };
}

function toAuthentication(given: Authentication | undefined, ca: string | undefined): Authentication | undefined {
  if (given === undefined) return undefined;
  if (typeof given !== "object" || typeof given.getAuthData !== "function") {
    throw configurationError("Authentication must be a Pulsar authentication object");
  }
  return given instanceof AuthenticationOauth2 && ca !== undefined ? withTrustedCa(given, ca) : given;
}
