import type { Agent as HttpAgent, IncomingHttpHeaders, IncomingMessage } from "node:http";
import type { Agent as HttpsAgent } from "node:https";
import { dualStackOptions } from "@pulsewire/protocol/internal";
import { CLIENT_VERSION } from "../util/client-version.ts";
import { http, https, net } from "../util/on-demand.cjs";
import type { TlsContext } from "./tls/tls-context.ts";

export interface HttpRequest {
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  /** Defaults to POST if there is a body, otherwise GET. */
  readonly method?: string | undefined;
  readonly body?: string | undefined;
  /** Used for `https:` URLs. */
  readonly tls: TlsContext;
  /** Agents for connection reuse. By default each request opens its own connection. */
  readonly agents?: { readonly http: HttpAgent; readonly https: HttpsAgent } | undefined;
  readonly maxBodyBytes: number;
  readonly signal: AbortSignal;
  /** Whether the connection keeps the process alive. Default true. */
  readonly keepsProcess?: boolean | undefined;
  /** Called once a new connection is established for the request. */
  readonly onConnected?: (() => void) | undefined;
}

export interface HttpResponse {
  readonly status: number;
  readonly location: string | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly bytes: Buffer;
  /** The bytes, decoded as UTF-8. */
  readonly body: string;
}

/** The response body exceeds `maxBodyBytes`. */
export class BodyTooLargeError extends Error {}

/** Sends one HTTP request without following redirects. Rejects with Node's network error or BodyTooLargeError. */
export async function exchange(request: HttpRequest): Promise<HttpResponse> {
  const { url, tls, agents, signal, onConnected } = request;
  const method = request.method ?? (request.body === undefined ? "GET" : "POST");
  // Web application firewalls commonly reject requests without a user agent.
  const headers = { "user-agent": CLIENT_VERSION, ...request.headers };
  // Node does not pass `signal` on to the agent.
  const options = { method, headers, signal, connectSignal: signal, ...dualStackOptions(net()) };
  const isSecure = url.protocol === "https:";
  const secured = isSecure ? await tls.connectionOptions(url.hostname.replace(/^\[|\]$/g, ""), signal) : {};
  return new Promise((resolve, reject) => {
    const onResponse = (response: IncomingMessage): void => {
      // Behind a load balancer, reusing the connection would send the retry to the same failing server.
      if ((response.statusCode ?? 0) >= 500) sent.shouldKeepAlive = false;
      readResponse(response, request).then(resolve, reject);
    };
    const sent = isSecure
      ? https().request(url, { ...options, ...secured, agent: agents?.https ?? false }, onResponse)
      : http().request(url, { ...options, agent: agents?.http ?? false }, onResponse);
    sent.on("error", reject);
    // Without a listener, Node drops the connection after HTTP 101 and reports neither a response nor an error.
    sent.on("upgrade", (_response, socket) => {
      socket.destroy();
      reject(new Error("the server switched to another protocol"));
    });
    if (request.keepsProcess === false) sent.once("socket", (socket) => void socket.unref());
    if (onConnected !== undefined) {
      sent.once("socket", (socket) => void socket.once(isSecure ? "secureConnect" : "connect", onConnected));
    }
    sent.end(request.body);
  });
}

async function readResponse(response: IncomingMessage, { url, maxBodyBytes }: HttpRequest): Promise<HttpResponse> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size > maxBodyBytes)
      throw new BodyTooLargeError(`the response from ${url.origin} exceeds ${maxBodyBytes} bytes`);
    chunks.push(chunk);
  }
  const { statusCode = 0, headers } = response;
  const bytes = Buffer.concat(chunks);
  return { status: statusCode, location: headers.location, headers, bytes, body: new TextDecoder().decode(bytes) };
}

/** Reads `Retry-After`, which holds seconds or a date. Returns 0 if it is missing or invalid. */
export function retryAfterMs({ headers: { "retry-after": value = "" } }: HttpResponse): number {
  return (/^[\d.]+$/.test(value) ? Number(value) * 1000 : Date.parse(value) - Date.now()) || 0;
}
