import {
  AlreadyClosedError,
  type CallOptions,
  ConnectError,
  InvalidConfigurationError,
  TimeoutError,
  TlsError,
} from "@pulsewire/client";
import {
  followRedirects,
  guardHttpRequest,
  HttpRequester,
  type HttpResponse,
  reasonIn,
  ServiceHosts,
  sleep,
  tlsContextOf,
} from "@pulsewire/client/internal";
import { formatServiceUrl } from "@pulsewire/protocol";
import {
  anySignal,
  formatJson,
  formatServiceHost,
  isIssuerOutage,
  type Logger,
  type OptionProblem,
  parseJson,
  reportEach,
  requireCallOptions,
  systemClock,
  TOKEN_RETRY_MS,
} from "@pulsewire/protocol/internal";
import { PulsarAdminError } from "./errors.ts";
import { HostQueue, TOO_MANY_REQUESTS } from "./host-queue.ts";
import { checkNumbers } from "./numbers.ts";
import type { RequestOptions, ResolvedOptions } from "./options.ts";
import { readCached } from "./read-cache.ts";

/** The HTTP methods that the admin API uses. */
export type HttpMethod = "GET" | "PUT" | "POST" | "DELETE";

export interface Content extends Omit<RequestOptions, "signal"> {
  /** The call's options besides `signal`. */
  readonly takes?: readonly string[];
  /** True if the caller chose the route, so the types of its fields are unknown. */
  readonly isAnyRoute?: boolean;
}

/** Returns the content of a request that can be forced. */
export function forced(options: { readonly force?: boolean | undefined } | undefined): Content {
  return { query: { force: options?.force }, takes: ["force"] };
}

const MAX_REDIRECTS = 20;
/** After HTTP 429. A change gives up sooner than a read, because the checks made before it go out of date. */
const MAX_CHANGE_RETRIES = 5;

/** Sends requests to the brokers' web service, with a timeout, redirects and host failover. */
export class WebService {
  readonly #options: ResolvedOptions;
  readonly #hosts: ServiceHosts;
  readonly #requester: HttpRequester;
  readonly #pending = new Set<AbortController>();
  /** By origin. */
  readonly #queues = new Map<string, HostQueue>();
  #isClosed = false;

  constructor(options: ResolvedOptions) {
    const { target, logger, route } = options;
    this.#options = options;
    this.#hosts = new ServiceHosts(target.hosts, Math.random);
    this.#requester = new HttpRequester({
      authentication: target.authentication,
      tls: tlsContextOf(target, logger),
      route,
      // The queues apply the limit.
      maxConnectionsPerHost: 0,
    });
  }

  /** Without credentials. */
  get serviceUrl(): string {
    return formatServiceUrl(this.#options.target);
  }

  get usesTls(): boolean {
    return this.#options.target.usesTls;
  }

  /** Returns the parsed response, which must be JSON. */
  async json<T>(method: HttpMethod, path: string, call?: CallOptions, content?: Content): Promise<T> {
    return parseBody(`${method} ${path}`, await this.send(method, path, call, content));
  }

  /** Returns a policy, or undefined for the empty response that means it is unset. */
  async policy<T>(path: string, call?: CallOptions): Promise<T | undefined> {
    const response = await this.send("GET", path, call);
    return response.body === "" ? undefined : (parseBody<T | null>(`GET ${path}`, response) ?? undefined);
  }

  /** Returns a 2xx response, and rejects with PulsarAdminError for any other. */
  async send(method: HttpMethod, path: string, given?: CallOptions, content: Content = {}): Promise<HttpResponse> {
    const call = this.callOptions(given, content.takes);
    call.signal?.throwIfAborted();
    if (this.#isClosed) throw new AlreadyClosedError("the admin client is closed");
    const { body, query, isAnyRoute = false } = content;
    checkNumbers("body", body, isAnyRoute);
    checkNumbers("query", query, isAnyRoute);
    const send = (): Promise<HttpResponse> => this.#send(method, path, call, content);
    return await (method === "GET"
      ? readCached(call, `${path} ${Object.entries(query ?? {}).join("&")}`, send)
      : send());
  }

  async #send(method: HttpMethod, path: string, call: CallOptions, content: Content): Promise<HttpResponse> {
    const abort = new AbortController();
    this.#pending.add(abort);
    try {
      const signal = call.signal === undefined ? abort.signal : anySignal(abort.signal, call.signal);
      const response = await this.#tryHosts(method, path, content, signal);
      if (response.status < 300) return response;
      throw new PulsarAdminError(`${method} ${path}`, response.status, reasonIn(response.body));
    } finally {
      this.#pending.delete(abort);
    }
  }

  /** Reads the options of a public call. @param takes its options besides `signal` */
  callOptions(given: CallOptions | undefined, takes: readonly string[] = []): CallOptions {
    return { signal: requireCallOptions("an admin call", [...takes, "signal"], given, invalidOptions).signal };
  }

  get logger(): Logger {
    return this.#options.logger;
  }

  /** Reports the part of a call that was left out. */
  warn(message: string): void {
    reportEach(this.#options.logger, "warn", "PULSEWIRE_ADMIN_INCOMPLETE", message);
  }

  close(): void {
    this.#isClosed = true;
    for (const abort of this.#pending) abort.abort(new AlreadyClosedError("the admin client is closed"));
    this.#requester.close();
  }

  /** Tries each host once. A change is not repeated if it may have arrived, because skipping twice loses messages. */
  async #tryHosts(method: HttpMethod, path: string, content: Content, signal: AbortSignal): Promise<HttpResponse> {
    const { scheme, portAdvice } = this.#options.target;
    const json = content.body === undefined ? undefined : formatJson(content.body);
    const send = this.#senderOf(`${method} ${path}`, method === "GET" ? Infinity : MAX_CHANGE_RETRIES, signal);
    for (let untried = this.#hosts.count - 1; ; untried--) {
      const host = this.#hosts.current;
      const url = new URL(`${scheme}://${formatServiceHost(host)}${path}`);
      for (const [name, value] of Object.entries(content.query ?? {})) {
        if (value !== undefined) url.searchParams.set(name, String(value));
      }
      try {
        const response = await guardHttpRequest(
          method,
          url,
          (to) => send("GET", to),
          () => followRedirects(url, MAX_REDIRECTS, (to) => send(method, to, json)),
          untried > 0 && method === "GET",
        );
        if (response.status < 502) return response;
        this.#hosts.onFailed(host);
        if (untried === 0 || method !== "GET") return response;
      } catch (error) {
        if (isIssuerOutage(error)) throw error;
        if (error instanceof TimeoutError) this.#hosts.onFailed(host);
        if (signal.aborted || !(error instanceof ConnectError || error instanceof TlsError)) throw error;
        this.#hosts.onFailed(host);
        if (untried > 0 && (method === "GET" || isUnsent(error))) continue;
        if (portAdvice !== undefined) error.message += `. ${portAdvice}`;
        throw error;
      }
    }
  }

  /** Returns a function that sends a request. Its calls share one timeout, which pauses in a queue. */
  #senderOf(
    request: string,
    maxRetries: number,
    signal: AbortSignal,
  ): (method: HttpMethod, url: URL, json?: string) => Promise<HttpResponse> {
    const { operationTimeoutMs, maxConnectionsPerHost } = this.#options;
    let remainingMs = operationTimeoutMs;
    const sendNow = async (name: string, method: HttpMethod, url: URL, json?: string): Promise<HttpResponse> => {
      const timeout = new AbortController();
      const expire = (): void =>
        timeout.abort(new TimeoutError(`timed out after ${operationTimeoutMs} ms waiting for ${name}`));
      const timer = setTimeout(expire, Math.max(0, Math.ceil(remainingMs)));
      const sentMs = performance.now();
      let response: HttpResponse | undefined;
      try {
        const either = anySignal(signal, timeout.signal);
        for (;;) {
          signal.throwIfAborted();
          try {
            response = await this.#requester.send(method, url, json, either);
            return response;
          } catch (error) {
            // Without a token nothing was sent, so a change is safe to repeat too.
            if (!isIssuerOutage(error) || performance.now() + 2 * TOKEN_RETRY_MS > sentMs + remainingMs) throw error;
            await sleep(TOKEN_RETRY_MS, systemClock, signal);
          }
        }
      } finally {
        clearTimeout(timer);
        if (response?.status !== TOO_MANY_REQUESTS) remainingMs -= performance.now() - sentMs;
      }
    };
    return async (method, url, json) => {
      const name = `${request} at ${url.host}`;
      const queue = this.#queues.get(url.origin) ?? new HostQueue(url.host, maxConnectionsPerHost, operationTimeoutMs);
      this.#queues.set(url.origin, queue);
      try {
        return await queue.run({ name, maxRetries, signal, send: () => sendNow(name, method, url, json) });
      } finally {
        if (this.#queues.get(url.origin)?.isIdle) this.#queues.delete(url.origin);
      }
    };
  }
}

function parseBody<T>(request: string, { status, body }: HttpResponse): T {
  try {
    return parseJson(body, "unsafe") as T;
  } catch {
    throw new PulsarAdminError(
      request,
      status,
      "the response is not JSON; check that serviceUrl is a broker's web port",
    );
  }
}

function isUnsent(error: ConnectError | TlsError): boolean {
  if (error instanceof ConnectError) return isUnreachable(error.cause);
  // OpenSSL also reports a damaged response, which follows the handshake and the request.
  const { code = "" } = (error.cause ?? {}) as { readonly code?: string };
  return !/^ERR_SSL_(?!.*(CERT|HANDSHAKE|UNKNOWN_CA))/.test(code);
}

function isUnreachable(cause: unknown): boolean {
  // For a host with several addresses, Node aggregates one error per address.
  if (cause instanceof AggregateError) return cause.errors.every(isUnreachable);
  const { syscall } = (cause ?? {}) as { readonly syscall?: string };
  return syscall === "connect" || syscall === "getaddrinfo";
}

function invalidOptions(subject: string, problems: readonly OptionProblem[]): Error {
  return new InvalidConfigurationError(subject, problems);
}
