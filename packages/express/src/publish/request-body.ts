import type { Request } from "express";
import { HttpProblem } from "../http/http-problem.ts";

const HINT = "Is there a body parser before this route, such as express.json(), and does it accept this Content-Type?";

/** @throws HttpProblem 400 if there is no body, 415 if no parser has read it */
export function parsedBody(request: Request): unknown {
  const body: unknown = request.body;
  const { "content-length": length, "transfer-encoding": encoding } = request.headers;
  const hasNone = encoding === undefined && (length === undefined || length === "0");
  // Express 4 parsers set the body to `{}` even if they did not read it.
  const isUnread = body === undefined || (!request.readableEnded && isEmptyObject(body));
  if (!isUnread) return body;
  if (hasNone) throw new HttpProblem(400, "BODY_MISSING", "The request has no body.");
  throw new HttpProblem(415, "BODY_NOT_READ", `The body was not read. ${HINT}`);
}

/**
 * Returns the raw body from `express.raw()`, or from `request.rawBody` if a parser's `verify` hook saved it there.
 *
 * @throws Error if neither is available, which is a programming error
 */
export function rawBody(request: Request): Buffer {
  const body = parsedBody(request);
  const kept: unknown = Reflect.get(request, "rawBody");
  if (Buffer.isBuffer(kept)) return kept;
  if (Buffer.isBuffer(body)) return body;
  throw new Error("the raw body is required: use express.raw() or set request.rawBody");
}

function isEmptyObject(body: unknown): boolean {
  return typeof body === "object" && body !== null && !Buffer.isBuffer(body) && Object.keys(body).length === 0;
}
