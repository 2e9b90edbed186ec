import { createHash } from "node:crypto";
import { toJsonText } from "@pulsewire/protocol/internal";
import type { Request } from "express";
import { knownBytes } from "./raw-body.ts";
import { parsedBody } from "./request-body.ts";

/** Starts a request's fingerprint. The stored hash of a payload is Base64url, so it never has this. */
const MARK = "~";

/** Hashes a request's method and URL with a body. Stored records depend on this format, including its empty array. */
export function hashOfRequest(request: Request, body: Uint8Array | string): string {
  const head = JSON.stringify([request.method, request.originalUrl, []]);
  return createHash("sha256").update(head).update(body).digest("base64url");
}

/** Returns a request's fingerprint. It is as long as the hash of a payload, so it fits the same column. */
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
