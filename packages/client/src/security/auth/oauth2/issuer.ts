import { anySignal, type Clock } from "@pulsewire/protocol/internal";
import { exchange, type HttpResponse } from "../../../util/http-exchange.ts";
import type { TlsContext } from "../../tls/tls-context.ts";
import { type AccessToken, readAccessToken } from "./access-token.ts";
import type { ClientCredentials } from "./client-credentials.ts";

export interface IssuerOptions {
  readonly audience: string | undefined;
  readonly scope: string | undefined;
  readonly tls: TlsContext;
  readonly connectTimeoutMs: number;
  readonly readTimeoutMs: number;
  readonly clock: Clock;
}

type Json = Readonly<Record<string, unknown>>;

const MAX_BODY_BYTES = 1024 * 1024;
const MAX_REDIRECTS = 5;
const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);

/** Implements the client credentials grant (RFC 6749, section 4.4). Errors never include credentials or tokens. */
export class Issuer {
  readonly #options: IssuerOptions;
  /** Discovered token endpoints by issuer, cached until a request fails. */
  readonly #endpoints: Map<string, URL> = new Map();

  constructor(options: IssuerOptions) {
    this.#options = options;
  }

  /** Requests a token, discovering the endpoint first if needed. */
  async requestToken(issuerUrl: string, credentials: ClientCredentials, signal: AbortSignal): Promise<AccessToken> {
    const endpoint = this.#endpoints.get(issuerUrl) ?? (await this.#discover(issuerUrl, signal));
    const { audience, scope, clock } = this.#options;
    const form = new URLSearchParams({
      grant_type: "client_credentials",
      client_id: credentials.clientId,
      client_secret: credentials.clientSecret,
      ...(audience === undefined ? {} : { audience }),
      ...(scope === undefined ? {} : { scope }),
    });
    try {
      const response = await this.#send(endpoint, signal, form.toString());
      const token = readAccessToken(readJson(endpoint, response, credentials.clientSecret), clock);
      this.#endpoints.set(issuerUrl, endpoint);
      return token;
    } catch (error) {
      // The endpoint may have moved.
      this.#endpoints.delete(issuerUrl);
      throw error;
    }
  }

  /** Reads the token endpoint from the issuer's metadata (RFC 8414, OpenID Connect Discovery). */
  async #discover(issuerUrl: string, signal: AbortSignal): Promise<URL> {
    let url = new URL(`${issuerUrl.replace(/\/+$/, "")}/.well-known/openid-configuration`);
    let response = await this.#send(url, signal);
    for (let redirects = 0; REDIRECTS.has(response.status) && redirects < MAX_REDIRECTS; redirects++) {
      url = follow(url, response.location);
      response = await this.#send(url, signal);
    }
    const { token_endpoint: endpoint } = readJson(url, response);
    if (typeof endpoint === "string") return follow(url, endpoint);
    throw new TypeError(`${url.origin}${url.pathname} has no token_endpoint`);
  }

  async #send(url: URL, signal: AbortSignal, body?: string): Promise<HttpResponse> {
    const { clock, tls, connectTimeoutMs, readTimeoutMs } = this.#options;
    const timeout = new AbortController();
    const abortAfter = (ms: number, what: string) =>
      clock.setTimeout(
        () => timeout.abort(new Error(`timed out after ${ms} ms waiting for ${what} ${url.origin}`)),
        ms,
      );
    let timer = abortAfter(connectTimeoutMs, "a connection to");
    const onConnected = (): void => {
      clock.clearTimeout(timer);
      timer = abortAfter(readTimeoutMs, "a response from");
    };
    const headers = {
      accept: "application/json",
      ...(body === undefined ? {} : { "content-type": "application/x-www-form-urlencoded" }),
    };
    const either = anySignal(signal, timeout.signal);
    try {
      return await exchange({ url, headers, body, tls, maxBodyBytes: MAX_BODY_BYTES, signal: either, onConnected });
    } catch (error) {
      either.throwIfAborted();
      // No `cause`: Node's parse errors contain the raw response.
      const { message, code } = error as NodeJS.ErrnoException;
      throw new Error(`request to ${url.origin} failed: ${message || code}`);
    } finally {
      clock.clearTimeout(timer);
    }
  }
}

function follow(from: URL, location: string | undefined): URL {
  const to = URL.canParse(location ?? "", from.href) ? new URL(location ?? "", from) : undefined;
  // A downgrade from HTTPS would expose the credentials.
  if (to !== undefined && (to.protocol === from.protocol || to.protocol === "https:")) return to;
  throw new TypeError(
    `${from.origin} points to ${to === undefined ? "an invalid URL" : `the insecure origin ${to.origin}`}`,
  );
}

function readJson({ origin }: URL, { status, body }: HttpResponse, secret?: string): Json {
  const json = parse(body);
  if (status === 200 && json !== undefined) return json;
  const { error, error_description: description } = json ?? {};
  const detail = [error, description].filter((text) => typeof text === "string").join(": ");
  const shown = (secret ? detail.replaceAll(secret, "***") : detail).slice(0, 200);
  throw new Error(
    `${origin} returned HTTP ${status} ${shown || (json === undefined ? "without a JSON body" : "")}`.trim(),
  );
}

function parse(body: string): Json | undefined {
  try {
    const json: unknown = JSON.parse(body);
    return typeof json === "object" && json !== null ? (json as Json) : undefined;
  } catch {
    return undefined;
  }
}
