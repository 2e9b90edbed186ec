import { createHash } from "node:crypto";
import type { TLSSocket } from "node:tls";
import { inspect } from "node:util";
import type { Request } from "express";
import { toJsonText } from "../http/json-text.ts";
import { knownBytes } from "./raw-body.ts";
import { parsedBody } from "./request-body.ts";

/** Parts of the names of headers that trace, name or count one attempt. */
const ATTEMPT_PARTS = [
  "trace|traceid|traceparent|tracestate|spanid|parentspanid|b3|datadog|newrelic",
  "request-id|requestid|correlation-id|invocation-id|ray|cf-id|azure-ref|vercel-id|retry|attempt|request-start",
].join("|");
/** These also change between retries, but may say who the caller is, or be part of the order. */
const OTHER_PARTS =
  "baggage|date|time|timestamp|timeout|via|forwarded-for|forwarded-port|ip|external-address|connection|keep-alive";
const OF_ATTEMPT = new RegExp(`(^|-)(${ATTEMPT_PARTS})(-|$)`);
const CHANGES = new RegExp(`(^|-)(${ATTEMPT_PARTS}|${OTHER_PARTS})(-|$)`);

/**
 * Hashes what a retry repeats: the method, the URL and the body. Call it before any callback can change the body.
 * Returns undefined if part of the body is unknown, as with an upload.
 *
 * @param includesCaller adds the headers, which keeps one caller from getting the response to another caller's identical request
 */
export function hashOfRequest(request: Request, includesCaller: boolean): string | undefined {
  const body = bodyOf(request);
  if (body === undefined) return undefined;
  const headers = Object.entries(request.headers).filter(([name]) => includesCaller && !CHANGES.test(name));
  const head = JSON.stringify([request.method, request.originalUrl, headers.sort(([a], [b]) => (a < b ? -1 : 1))]);
  return createHash("sha256").update(head).update(body).digest("base64url");
}

/** Hashes everything that could identify the sender. Requests with different hashes may still have the same caller. */
export function hashOfSender(request: Request): string {
  const { user, auth, socket } = request as {
    user?: unknown;
    auth?: unknown;
    socket?: Partial<Pick<TLSSocket, "remoteAddress" | "getPeerCertificate">>;
  };
  // Middleware may have removed the credentials from `headers`.
  const raw = (request.rawHeaders ?? []).flatMap((name, i, all) => (i % 2 ? [] : [[name.toLowerCase(), all[i + 1]]]));
  const headers = [...raw, ...Object.entries(request.headers)].filter(([name = ""]) => !OF_ATTEMPT.test(name));
  const peer = [socket?.remoteAddress, socket?.getPeerCertificate?.()?.fingerprint256, inspect([user, auth])];
  return createHash("sha256")
    .update(JSON.stringify([headers.map(String).sort(), peer]))
    .digest("base64url");
}

/** Whether a message property traces or counts one attempt, like `traceparent` or `correlationId`. */
export function describesAttempt(property: string): boolean {
  return property === "baggage" || OF_ATTEMPT.test(property.replace(/_|(?<=[a-z])(?=[A-Z])/g, "-").toLowerCase());
}

function bodyOf(request: Request): Uint8Array | string | undefined {
  const bytes = knownBytes(request);
  if (bytes !== undefined) return bytes;
  // `is()` returns null without a body.
  if (request.is("*/*") === null || request.headers["content-length"] === "0") return "";
  if (request.is("multipart")) return undefined;
  try {
    return toJsonText(parsedBody(request));
  } catch {
    // No parser has read the body, or it is nested too deeply.
    return undefined;
  }
}
