import { rootCertificates } from "node:tls";
import { OAuth2Authentication, type OAuth2AuthenticationOptions } from "@pulsewire/client";
import { parseJson, unlessThrown } from "@pulsewire/protocol/internal";
import { text } from "../config-values.ts";
import { Handles } from "../handles.ts";
import { configurationError } from "../result-error.ts";

/** OAuth 2.0 parameters. */
export interface Oauth2Params {
  /** Ignored: only the client credentials flow is supported. */
  type: string;
  issuer_url: string;
  client_id?: string | undefined;
  client_secret?: string | undefined;
  /** Path or `data:` URL of a JSON file with `client_id` and `client_secret`. Overrides those two options. */
  private_key?: string | undefined;
  audience?: string | undefined;
  scope?: string | undefined;
  /** With `tls_client_auth`, the client certificate replaces the secret. Default `client_secret_post`. */
  tokenEndpointAuthMethod?: string | undefined;
  /** PEM file of the client certificate to present to the issuer. */
  tls_cert_file?: string | undefined;
  /** PEM file of that certificate's private key. */
  tls_key_file?: string | undefined;
}

/** Holds a function, because `console.log` shows a handle, and the options include the secret. */
const handles: Handles<AuthenticationOauth2, () => OAuth2AuthenticationOptions> = new Handles("AuthenticationOauth2");

/** By CA file. Clients share a copy, because each copy requests its own tokens. */
const copies: WeakMap<AuthenticationOauth2, Map<string, OAuth2Authentication>> = new WeakMap();

/** Authenticates with tokens from an OAuth 2.0 issuer. */
export class AuthenticationOauth2 extends OAuth2Authentication {
  /**
   * @param params an object or a JSON string
   * @throws InvalidConfigurationError if a required parameter is missing
   */
  constructor(params: Oauth2Params | string) {
    const options = toOptions(typeof params === "string" ? parse(params) : params);
    super(options);
    handles.attach(this, () => options);
  }
}

/**
 * Returns a copy that trusts `caFile` when connecting to the issuer, as the official client does. Public CAs remain
 * trusted too.
 */
export function withTrustedCa(authentication: AuthenticationOauth2, caFile: string): OAuth2Authentication {
  const options = handles.of(authentication)();
  const byCa = copies.get(authentication) ?? new Map<string, OAuth2Authentication>();
  const copy =
    byCa.get(caFile) ??
    new OAuth2Authentication({ ...options, tls: { ...options.tls, ca: [caFile, ...rootCertificates] } });
  copies.set(authentication, byCa.set(caFile, copy));
  return copy;
}

function parse(params: string): Oauth2Params | undefined {
  return unlessThrown(() => parseJson(params) as Oauth2Params);
}

function toOptions(params: Oauth2Params | undefined): OAuth2AuthenticationOptions {
  if (typeof params !== "object" || params === null) {
    throw configurationError("Authentication parameter must be a JSON string for oauth2");
  }
  const isMutualTls = params.tokenEndpointAuthMethod === "tls_client_auth";
  const privateKey = isMutualTls ? undefined : text(params.private_key);
  const pair = { clientId: text(params.client_id), clientSecret: text(params.client_secret) };
  return {
    issuerUrl: text(params.issuer_url),
    ...(privateKey === undefined ? pair : { privateKey }),
    audience: text(params.audience),
    scope: text(params.scope),
    tokenEndpointAuthMethod: isMutualTls ? "tls_client_auth" : undefined,
    tls: { cert: text(params.tls_cert_file), key: text(params.tls_key_file) },
  };
}
