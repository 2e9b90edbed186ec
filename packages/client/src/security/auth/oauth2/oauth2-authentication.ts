import { type Clock, systemClock, waitFor } from "@pulsewire/protocol/internal";
import { OptionReader } from "../../../options/option-reader.ts";
import type { TlsOptions } from "../../tls/tls-options.ts";
import type { Authentication, AuthenticationRequest } from "../authentication.ts";
import { trackIssuerWait } from "../issuer-waits.ts";
import type { AccessToken } from "./access-token.ts";
import { type ClientCredentials, readKeyFile } from "./client-credentials.ts";
import { AUTH_METHODS, Issuer } from "./issuer.ts";
import { SharedToken } from "./shared-token.ts";

/** A read can hang on a network file system, and would block every later renewal. */
const KEY_FILE_TIMEOUT_MS = 30_000;

/** Options for {@link OAuth2Authentication}, named as in the Java client. Durations are in milliseconds. */
export interface OAuth2AuthenticationOptions {
  /** The default and only supported flow. */
  readonly type?: "client_credentials" | undefined;
  /** The issuer URL, used to discover the token endpoint. Defaults to the key file's `issuer_url`. */
  readonly issuerUrl?: string | undefined;
  /**
   * A key file in the Java client's format, with `client_id` and `client_secret`: a path, a `file:` or `data:` URL,
   * or the JSON itself. Reloaded for each token request.
   */
  readonly privateKey?: string | URL | undefined;
  /** The client id, as an alternative to a key file. */
  readonly clientId?: string | undefined;
  /** The client secret. Required with `clientId`, except for `tls_client_auth`. */
  readonly clientSecret?: string | undefined;
  /**
   * How the client authenticates to the issuer: with its secret in the request body (the default) or in a header, or
   * with `tls.cert` and `tls.key` (RFC 8705). With a certificate, `clientId` defaults to `pulsar-client`.
   */
  readonly tokenEndpointAuthMethod?: "client_secret_post" | "client_secret_basic" | "tls_client_auth" | undefined;
  /**
   * The path of the issuer's metadata. By default, tries `/.well-known/openid-configuration` and then
   * `/.well-known/oauth-authorization-server`.
   */
  readonly wellKnownMetadataPath?: string | undefined;
  /** The token audience, usually the Pulsar cluster's identifier. None by default. */
  readonly audience?: string | undefined;
  /** Space-separated scopes. None by default. */
  readonly scope?: string | undefined;
  /**
   * TLS settings for the issuer, e.g. a private `ca`. Trusts Node's CAs by default. Verification cannot be disabled
   * because the issuer receives the client secret.
   */
  readonly tls?: Omit<TlsOptions, "hostnameVerification" | "allowInsecureConnection"> | undefined;
  /** Also trusts the client's `tls.ca` for the issuer, like the C++, Python and Node clients. Default false. */
  readonly trustClientCa?: boolean | undefined;
  /**
   * Timeout for connecting to the issuer. Default 10,000, minimum 1. The client's `connectionTimeoutMs` limits how
   * long a connection waits for a token. A token that arrives later is kept for the next attempt.
   */
  readonly connectTimeoutMs?: number | undefined;
  /** Timeout for the issuer's response. Default 30,000, minimum 1. */
  readonly readTimeoutMs?: number | undefined;
}

/**
 * Authenticates with the OAuth 2.0 client credentials flow. All connections and clients that use an instance share one
 * token. It is refreshed before it expires, and when a broker rejects it or requests a new one.
 *
 * The refresh is due when a tenth of the token's lifetime remains. If it fails, the token stays in use until it expires.
 * Requests to the issuer back off while they fail, and while brokers reject new tokens. An issuer that is unavailable
 * causes a retryable ConnectError, and one that refuses the credentials an AuthenticationError.
 *
 * A connection waits 250 ms for a slow refresh before it uses the current token, or up to 3 seconds if that token was
 * rejected or is about to expire. Without a usable `expires_in`, the lifetime comes from the token's `exp` claim.
 * Without either, the token is used until a broker rejects it.
 *
 * Redirects from `https://` to `http://` are refused, and the token request follows a redirect only within the same
 * origin.
 */
export class OAuth2Authentication implements Authentication {
  readonly methodName = "token";
  readonly #issuer: Issuer;
  readonly #issuerUrl: string | undefined;
  readonly #getCredentials: () => Promise<ClientCredentials>;
  readonly #token: SharedToken;

  /**
   * @param environment overrides the clock in tests
   * @throws InvalidConfigurationError listing every invalid option
   */
  constructor(options: OAuth2AuthenticationOptions, environment: { readonly clock?: Clock } = {}) {
    const clock = environment.clock ?? systemClock;
    const reader = new OptionReader("OAuth2Authentication options", options);
    reader.oneOf("type", ["client_credentials"], "client_credentials");
    this.#issuerUrl = reader.value("issuerUrl", undefined, isHttpUrl, "an http:// or https:// URL");
    const method = reader.oneOf("tokenEndpointAuthMethod", AUTH_METHODS, "client_secret_post");
    this.#getCredentials = readCredentials(reader, method !== "tls_client_auth");
    if (!reader.has("issuerUrl") && !reader.has("privateKey")) {
      reader.problem("issuerUrl", undefined, "set unless privateKey is set");
    }
    this.#issuer = new Issuer(reader, method, clock);
    reader.finish();
    this.#token = new SharedToken((request) => this.#request(request, clock), clock);
  }

  async getAuthData(request: AuthenticationRequest): Promise<Uint8Array> {
    return Buffer.from(await trackIssuerWait(this, this.#token.get(request)), "utf8");
  }

  async getHttpHeaders(request: AuthenticationRequest): Promise<Readonly<Record<string, string>>> {
    return { Authorization: `Bearer ${await trackIssuerWait(this, this.#token.get(request))}` };
  }

  onRefused(request: AuthenticationRequest): void {
    this.#token.onRefused(request);
  }

  async #request(request: AuthenticationRequest, clock: Clock): Promise<AccessToken> {
    const credentials = await waitFor(this.#getCredentials(), {
      clock,
      signal: request.signal,
      timeoutMs: KEY_FILE_TIMEOUT_MS,
      onTimeout: () => new Error(`privateKey: timed out after ${KEY_FILE_TIMEOUT_MS} ms reading the key file`),
    });
    const issuerUrl = this.#issuerUrl ?? credentials.issuerUrl;
    if (!isHttpUrl(issuerUrl)) throw new TypeError("no issuer URL: set issuerUrl, or issuer_url in the key file");
    return await this.#issuer.requestToken(issuerUrl, credentials, request);
  }
}

function readCredentials(reader: OptionReader, needsSecret: boolean): () => Promise<ClientCredentials> {
  const privateKey = reader.value("privateKey", undefined, isKeyFile, "a path, or a file: or data: URL");
  const [clientId, clientSecret] = [reader.text("clientId"), reader.text("clientSecret")];
  if (privateKey !== undefined) {
    if (clientId !== undefined || clientSecret !== undefined) {
      reader.problem("privateKey", "", "omitted when clientId or clientSecret is set");
    }
    return () => readKeyFile(privateKey);
  }
  if (needsSecret && !reader.has("privateKey")) {
    if (!reader.has("clientId")) reader.problem("clientId", undefined, "set unless privateKey is set");
    if (!reader.has("clientSecret")) reader.problem("clientSecret", undefined, "set unless privateKey is set");
  }
  return async () => ({ clientId: clientId ?? "pulsar-client", clientSecret });
}

function isKeyFile(value: unknown): value is string | URL {
  return value instanceof URL || (typeof value === "string" && value !== "");
}

function isHttpUrl(value: unknown): value is string {
  return typeof value === "string" && URL.canParse(value) && /^https?:$/.test(new URL(value).protocol);
}
