import { rootCertificates } from "node:tls";
import { OAuth2Authentication, type OAuth2AuthenticationOptions } from "@pulsewire/client";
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
}

const handles: Handles<AuthenticationOauth2, OAuth2AuthenticationOptions> = new Handles("AuthenticationOauth2");

/** Authenticates with tokens from an OAuth 2.0 issuer. */
export class AuthenticationOauth2 extends OAuth2Authentication {
  /**
   * @param params an object or a JSON string
   * @throws InvalidConfigurationError if a required parameter is missing
   */
  constructor(params: Oauth2Params | string) {
    const options = toOptions(typeof params === "string" ? parse(params) : params);
    super(options);
    handles.attach(this, options);
  }
}

/**
 * Returns a copy that trusts `caFile` when connecting to the issuer, as the official client does. Public CAs remain
 * trusted too.
 */
export function withTrustedCa(authentication: AuthenticationOauth2, caFile: string): OAuth2Authentication {
  return new OAuth2Authentication({ ...handles.of(authentication), tls: { ca: [caFile, ...rootCertificates] } });
}

function parse(params: string): Oauth2Params | undefined {
  try {
    return JSON.parse(params) as Oauth2Params;
  } catch {
    // The parse error would leak part of the secret.
    return undefined;
  }
}

function toOptions(params: Oauth2Params | undefined): OAuth2AuthenticationOptions {
  if (typeof params !== "object" || params === null) {
    throw configurationError("Authentication parameter must be a JSON string for oauth2");
  }
  const privateKey = text(params.private_key);
  const pair = { clientId: text(params.client_id), clientSecret: text(params.client_secret) };
  return {
    issuerUrl: text(params.issuer_url),
    ...(privateKey === undefined ? pair : { privateKey }),
    audience: text(params.audience),
    scope: text(params.scope),
  };
}
