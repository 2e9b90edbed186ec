// Infers from a request's headers and connection who sent it. Stored records depend on these hashes.
import { isIP } from "node:net";
import type { TLSSocket } from "node:tls";
import { inspect } from "node:util";
import type { Request } from "express";
import { hashOf } from "../key-records.ts";

/** Parts of the names of headers that trace, name or count one attempt. */
const ATTEMPT_PARTS = [
  "trace|traceid|traceparent|tracestate|spanid|parentspanid|b3|datadog|newrelic",
  "request-id|requestid|correlation-id|invocation-id|ray|cf-id|azure-ref|vercel-id|retry|attempt|request-start",
].join("|");
/** These also change between retries, but may say who the caller is, or be part of the order. */
const OTHER_PARTS =
  "baggage|date|time|timestamp|timeout|via|forwarded-for|forwarded-port|ip|external-address|connection|keep-alive";
/** Headers that describe the network path. These are whole names, because `X-Ship-Via` is part of an order. */
const PATH_NAMES = [
  "baggage|date|via|connection|keep-alive|forwarded|x-forwarded-(port|server)",
  ".+-forwarded-for|.+-(real|client|connecting)-ip|cloudfront-viewer-address",
  "x-envoy-(external-address|expected-rq-timeout-ms)",
].join("|");
const OF_ATTEMPT = new RegExp(`(^|-)(${ATTEMPT_PARTS})(-|$)`);
const CHANGES = new RegExp(`(^|-)(${ATTEMPT_PARTS}|${OTHER_PARTS})(-|$)`);
const OF_PATH = new RegExp(`^(${PATH_NAMES})$`);
const CREDENTIALS = /^(authorization|cookie|(x-)?api-?key)$/;

type Header = readonly [name: string, value: unknown];

/**
 * Hashes of all that could identify a sender. Requests with different hashes may still have the same caller.
 *
 * They cover the headers, address, client certificate, `request.user` and `request.auth`, but no request ids or trace
 * ids. `withoutPath` also leaves out:
 * - with credentials, the socket's address, `baggage`, `Date`, and common proxy headers, such as `X-Forwarded-For` and
 *   `Via`;
 * - without credentials but with `X-Forwarded-For`, the socket's address, which is the proxy's.
 */
export interface SenderHashes {
  /** Includes the network path. Some stored records have only this hash. */
  readonly withPath: string;
  /** Stays the same when a retry passes through another proxy. */
  readonly withoutPath: string;
}

/** Returns the headers that keep one caller from getting the response to another caller's identical request. */
export function callerHeadersOf(request: Request): Header[] {
  return Object.entries(request.headers)
    .filter(([name]) => !CHANGES.test(name))
    .sort(([a], [b]) => (a < b ? -1 : 1));
}

export function senderHashesOf(request: Request): SenderHashes {
  const { user, auth, socket } = request as {
    user?: unknown;
    auth?: unknown;
    socket?: Partial<Pick<TLSSocket, "remoteAddress" | "getPeerCertificate">>;
  };
  // Middleware may have removed the credentials from `headers`.
  const raw = (request.rawHeaders ?? []).flatMap((name, i, all): Header[] =>
    i % 2 ? [] : [[name.toLowerCase(), all[i + 1]]],
  );
  const headers = [...raw, ...Object.entries(request.headers)].filter(([name]) => !OF_ATTEMPT.test(name));
  const certificate = socket?.getPeerCertificate?.()?.fingerprint256;
  const identity = inspect([user, auth]);
  const hash = (included: readonly Header[], address: string | undefined): string =>
    hashOf(JSON.stringify([included.map(String).sort(), [address, certificate, identity]]));
  // Behind a proxy, the socket's address and certificate are the proxy's.
  const isProxied = headers.some(([name]) => name === "x-forwarded-for");
  const hasCredentials =
    Boolean(user || auth || (certificate && !isProxied)) ||
    headers.some(([name, value]) => CREDENTIALS.test(name) && value !== "");
  return {
    withPath: hash(headers, socket?.remoteAddress),
    withoutPath: hash(
      hasCredentials ? headers.filter((header) => !describesPath(header)) : headers,
      hasCredentials || isProxied ? undefined : socket?.remoteAddress,
    ),
  };
}

/** Whether a message property traces or counts one attempt, like `traceparent` or `correlationId`. */
export function describesAttempt(property: string): boolean {
  return property === "baggage" || OF_ATTEMPT.test(property.replace(/_|(?<=[a-z])(?=[A-Z])/g, "-").toLowerCase());
}

/** A proxy may put the instance's address in `Host`. A name there may be a tenant's, so it still counts. */
function describesPath([name, value]: Header): boolean {
  return name === "host" ? isIP(String(value).replace(/^\[|\]?(:\d+)?$/g, "")) !== 0 : OF_PATH.test(name);
}
