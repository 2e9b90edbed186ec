import { anySignal, type Clock, isRecord, MAX_TIMER_MS, parseJson } from "@pulsewire/protocol/internal";
import type { OptionReader } from "../../../options/option-reader.ts";
import { exchange, type HttpResponse, retryAfterMs } from "../../http-exchange.ts";
import { TlsContext } from "../../tls/tls-context.ts";
import { hasCode, isUntrusted } from "../../tls/tls-failure.ts";
import { readTlsOptions } from "../../tls/tls-options.ts";
import type { AuthenticationRequest } from "../authentication.ts";
import { type AccessToken, readAccessToken } from "./access-token.ts";
import type { ClientCredentials } from "./client-credentials.ts";

type Json = Readonly<Record<string, unknown>>;
type AuthMethod = (typeof AUTH_METHODS)[number];
type Post = { readonly headers: Readonly<Record<string, string>>; readonly body: string };

export const OAUTH_METADATA_PATH = "/.well-known/oauth-authorization-server";
const OPENID_METADATA_PATH = "/.well-known/openid-configuration";
export const AUTH_METHODS = ["client_secret_post", "client_secret_basic", "tls_client_auth"] as const;
const MAX_BODY_BYTES = 1024 * 1024;
const MAX_REDIRECTS = 5;
const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);

/** System errors such as ECONNREFUSED and EAI_AGAIN. EPROTO is a failed TLS handshake. */
const NETWORK_ERRORS = /^E(?!RR_|PROTO$)/;
const OUTAGE_ADVICE = "the OAuth 2.0 issuer is unavailable, so check its status, issuerUrl and the network";

/** The issuer did not respond, or not with what was requested. */
export class IssuerError extends Error {
  /** How long it asks the client to wait. */
  readonly retryAfterMs: number;
  readonly status: number | undefined;
  /** Whether the same request may succeed later. */
  readonly isIssuerOutage: boolean;

  constructor(message: string, response?: HttpResponse) {
    const status = response?.status;
    const isOutage = status === undefined || status >= 500 || status === 408 || status === 429;
    super(isOutage ? `${message}; ${OUTAGE_ADVICE}` : message);
    this.status = status;
    this.isIssuerOutage = isOutage;
    this.retryAfterMs = response === undefined ? 0 : retryAfterMs(response);
  }
}

/** Implements the client credentials grant (RFC 6749, section 4.4). Errors never include credentials or tokens. */
export class Issuer {
  readonly #options: ReturnType<typeof readOptions>;
  readonly #tls: TlsContext;
  readonly #clock: Clock;
  /** Discovered token endpoints by issuer. */
  readonly #endpoints: Map<string, URL> = new Map();
  #hasFailed = false;

  /** @param reader the OAuth2Authentication options */
  constructor(reader: OptionReader, authMethod: AuthMethod, clock: Clock) {
    this.#options = readOptions(reader, authMethod);
    this.#tls = new TlsContext(this.#options.tls);
    this.#clock = clock;
  }

  /** Requests a token, discovering the endpoint first if needed. */
  async requestToken(
    issuerUrl: string,
    credentials: ClientCredentials,
    request: AuthenticationRequest,
  ): Promise<AccessToken> {
    const endpoint = await this.#endpointOf(issuerUrl, request);
    try {
      const { url, response } = await this.#fetch(endpoint, request, this.#encode(credentials));
      const token = readAccessToken(readJson(url, response, credentials.clientSecret), this.#clock);
      this.#endpoints.set(issuerUrl, endpoint);
      this.#hasFailed = false;
      return token;
    } catch (error) {
      this.#hasFailed = true;
      throw error;
    }
  }

  async #endpointOf(issuerUrl: string, request: AuthenticationRequest): Promise<URL> {
    const known = this.#endpoints.get(issuerUrl);
    if (known !== undefined && !this.#hasFailed) return known;
    try {
      // After a failure, the endpoint may have moved.
      return await this.#discover(issuerUrl, request);
    } catch (error) {
      // The known endpoint may work while the metadata is unavailable, so the next request tries it.
      this.#hasFailed = false;
      throw error;
    }
  }

  #encode({ clientId, clientSecret = "" }: ClientCredentials): Post {
    const { audience, scope, authMethod } = this.#options;
    const headers: Record<string, string> = { "content-type": "application/x-www-form-urlencoded" };
    const form = new URLSearchParams({ grant_type: "client_credentials" });
    if (authMethod === "client_secret_basic") {
      headers["authorization"] = `Basic ${btoa([clientId, clientSecret].map(encodeURIComponent).join(":"))}`;
    } else form.set("client_id", clientId);
    if (authMethod === "client_secret_post") form.set("client_secret", clientSecret);
    if (audience !== undefined) form.set("audience", audience);
    if (scope !== undefined) form.set("scope", scope);
    return { headers, body: form.toString() };
  }

  /** Reads the token endpoint from the issuer's metadata (RFC 8414, OpenID Connect Discovery). */
  async #discover(issuerUrl: string, request: AuthenticationRequest): Promise<URL> {
    const missing: string[] = [];
    for (const candidate of metadataUrls(issuerUrl, this.#options.metadataPath)) {
      const { url, response } = await this.#fetch(new URL(candidate), request);
      // Issuers also answer unknown paths with 401, 403 or 405.
      if (response.status >= 400 && response.status <= 405) {
        missing.push(`${url.origin}${url.pathname} returned HTTP ${response.status}`);
        continue;
      }
      const { token_endpoint: usual, mtls_endpoint_aliases: aliases } = readJson(url, response);
      const alias =
        this.#options.authMethod === "tls_client_auth" && isRecord(aliases) ? aliases["token_endpoint"] : undefined;
      const endpoint = alias ?? usual;
      if (typeof endpoint === "string") return follow(url, endpoint);
      throw new TypeError(`${url.origin}${url.pathname} has no token_endpoint`);
    }
    throw new Error(`issuerUrl has no OAuth 2.0 metadata: ${missing.join(", ")}`);
  }

  /** Follows redirects. Credentials only follow those that keep the method and the origin. */
  async #fetch(first: URL, request: AuthenticationRequest, post?: Post): Promise<{ url: URL; response: HttpResponse }> {
    for (let url = first, redirects = 0; ; redirects++) {
      const response = await this.#send(url, request, post);
      if (!REDIRECTS.has(response.status) || redirects === MAX_REDIRECTS) return { url, response };
      const next = follow(url, response.location);
      if (post !== undefined && (response.status < 307 || next.origin !== url.origin)) return { url, response };
      url = next;
    }
  }

  async #send(url: URL, { signal, ca }: AuthenticationRequest, post: Post | undefined): Promise<HttpResponse> {
    const { connectTimeoutMs, readTimeoutMs, trustClientCa } = this.#options;
    const clock = this.#clock;
    const timeout = new AbortController();
    const abortAfter = (ms: number, what: string) =>
      clock.setTimeout(
        () => timeout.abort(new IssuerError(`timed out after ${ms} ms waiting for ${what} ${url.origin}`)),
        ms,
      );
    let timer = abortAfter(connectTimeoutMs, "a connection to");
    const onConnected = (): void => {
      clock.clearTimeout(timer);
      timer = abortAfter(readTimeoutMs, "a response from");
    };
    const headers = { accept: "application/json", ...post?.headers };
    const either = anySignal(signal, timeout.signal);
    const send = (tls: TlsContext): Promise<HttpResponse> =>
      exchange({
        url,
        headers,
        body: post?.body,
        tls,
        maxBodyBytes: MAX_BODY_BYTES,
        signal: either,
        onConnected,
        keepsProcess: false,
      });
    try {
      return await send(this.#tls).catch((error: unknown) => {
        if (!trustClientCa || ca === undefined || !isUntrusted(error)) throw error;
        // A second attempt, because Node cannot add a CA to its defaults for one connection.
        return send(new TlsContext({ ...this.#options.tls, ca }));
      });
    } catch (error) {
      either.throwIfAborted();
      // No `cause`: Node's parse errors contain the raw response.
      const { message, code } = error as NodeJS.ErrnoException;
      const advice = isUntrusted(error)
        ? "; set the OAuth 2.0 option tls.ca (trustCertsFilePath) to the issuer's CA"
        : "";
      throw new (hasCode(error, NETWORK_ERRORS) ? IssuerError : Error)(
        `request to ${url.origin} failed: ${message || code}${advice}`,
      );
    } finally {
      clock.clearTimeout(timer);
    }
  }
}

function readOptions(reader: OptionReader, authMethod: AuthMethod) {
  const tls = readTlsOptions(reader.nested("tls"));
  if (tls.allowInsecureConnection === true || tls.hostnameVerification === false) {
    reader.problem("tls", {}, "configured to verify the issuer, which receives the client secret");
  }
  if (authMethod === "tls_client_auth" && tls.cert === undefined && tls.secureContext === undefined) {
    reader.problem("tls.cert", undefined, "set for tls_client_auth (tlsCertFile in authParams)");
  }
  const isPath = (value: unknown): value is string => typeof value === "string" && value.startsWith("/");
  return {
    tls,
    authMethod,
    trustClientCa: reader.boolean("trustClientCa", false),
    metadataPath: reader.value("wellKnownMetadataPath", undefined, isPath, `a path such as ${OAUTH_METADATA_PATH}`),
    audience: reader.text("audience"),
    scope: reader.text("scope"),
    connectTimeoutMs: reader.integer("connectTimeoutMs", { default: 10_000, min: 1, max: MAX_TIMER_MS }),
    readTimeoutMs: reader.integer("readTimeoutMs", { default: 30_000, min: 1, max: MAX_TIMER_MS }),
  };
}

/** OpenID Connect puts the well-known path after the issuer's path and RFC 8414 before it. Issuers mix both. */
function metadataUrls(issuerUrl: string, metadataPath: string | undefined): Set<string> {
  const issuer = new URL(issuerUrl);
  if (issuer.pathname.includes("/.well-known/")) return new Set([issuer.href]);
  const base = issuer.pathname.replace(/\/+$/, "");
  const paths = metadataPath === undefined ? [OPENID_METADATA_PATH, OAUTH_METADATA_PATH] : [metadataPath];
  const at = (pathname: string): string => Object.assign(new URL(issuer), { pathname }).href;
  return new Set(paths.flatMap((path) => [at(base + path), at(path + base)]));
}

function follow(from: URL, location: string | undefined): URL {
  const to = URL.canParse(location ?? "", from.href) ? new URL(location ?? "", from) : undefined;
  // A downgrade from HTTPS would expose the credentials.
  if (to !== undefined && (to.protocol === from.protocol || to.protocol === "https:")) return to;
  throw new TypeError(
    `${from.origin} points to ${to === undefined ? "an invalid URL" : `the insecure origin ${to.origin}`}`,
  );
}

function readJson({ origin }: URL, response: HttpResponse, secret?: string): Json {
  const { status, body } = response;
  const json = parse(body);
  if (status === 200 && json !== undefined) return json;
  const { error, error_description: description } = json ?? {};
  const detail = [error, description].filter((text) => typeof text === "string").join(": ");
  const shown = (secret ? detail.replaceAll(secret, "***") : detail).slice(0, 200);
  throw new IssuerError(
    `${origin} returned HTTP ${status} ${shown || (json === undefined ? "without a JSON body" : "")}`.trim(),
    response,
  );
}

function parse(body: string): Json | undefined {
  try {
    const json = parseJson(body, "none");
    return typeof json === "object" && json !== null ? (json as Json) : undefined;
  } catch {
    return undefined;
  }
}
