import { createHash } from "node:crypto";
import type { Request } from "express";
import { toJsonText } from "../http/json-text.ts";
import { knownBytes } from "./raw-body.ts";
import { parsedBody } from "./request-body.ts";

/** Headers with one of these parts in their name change between retries. Any other may say who the caller is. */
const CHANGING_PARTS = [
  // Tracing
  "trace|traceid|traceparent|tracestate|spanid|parentspanid|baggage|b3|datadog|newrelic",
  // The id, number or time of one attempt
  "request-id|requestid|correlation-id|invocation-id|ray|cf-id|azure-ref|vercel-id",
  "retry|attempt|date|time|timestamp|timeout|request-start",
  // The network path
  "via|forwarded-for|forwarded-port|ip|external-address|connection|keep-alive",
];
const CHANGES = new RegExp(`(^|-)(${CHANGING_PARTS.join("|")})(-|$)`);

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
