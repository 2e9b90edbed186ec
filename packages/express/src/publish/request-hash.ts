import { createHash } from "node:crypto";
import { toJsonText } from "@pulsewire/client/internal";
import type { Request } from "express";
import { knownBytes } from "./raw-body.ts";
import { parsedBody } from "./request-body.ts";

/** Starts a fingerprint of `match: "request"`. Other fingerprints are Base64url, so they never have it. */
const MARK = "~";

/** Hashes a request's method and URL with a body and any headers. Stored records depend on this format. */
export function hashOfRequest(request: Request, body: Uint8Array | string, headers: readonly unknown[] = []): string {
  const head = JSON.stringify([request.method, request.originalUrl, headers]);
  return createHash("sha256").update(head).update(body).digest("base64url");
}

/** Returns the fingerprint of `match: "request"`. It is as long as the others, so it fits the same column. */
export function requestFingerprintOf(request: Request, body: Uint8Array | string): string {
  return MARK + hashOfRequest(request, body).slice(MARK.length);
}

export function isRequestFingerprint(fingerprint: string): boolean {
  return fingerprint.startsWith(MARK);
}

/** Returns undefined if part of the body is unknown, as with an upload. Call it before a callback can change the body. */
export function wholeBodyOf(request: Request): Uint8Array | string | undefined {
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
