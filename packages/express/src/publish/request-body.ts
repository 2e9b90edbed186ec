import type { Request } from "express";
import { HttpProblem } from "../http/http-problem.ts";

const HINT =
  "Is there a body parser before this route, such as express.json(), and does it accept this Content-Type? " +
  "In NestJS, call app.useBodyParser() before app.use().";

/** @throws HttpProblem 400 if there is no body, 415 if no parser has read it */
export function parsedBody(request: Request): unknown {
  if (!isUnparsed(request)) return request.body;
  throw declaresBody(request) ? bodyNotRead() : new HttpProblem(400, "BODY_MISSING", "The request has no body.");
}

export function isUnparsed(request: Request): boolean {
  // Express 4 parsers set the body to `{}` even if they did not read it.
  return request.body === undefined || (!request.readableEnded && isEmptyObject(request.body));
}

export function declaresBody({ headers }: Request): boolean {
  return headers["transfer-encoding"] !== undefined || (headers["content-length"] ?? "0") !== "0";
}

export function bodyNotRead(): HttpProblem {
  return new HttpProblem(415, "BODY_NOT_READ", `The body was not read. ${HINT}`);
}

/** Returns the size of the body that a parser has read, unless it was chunked or compressed. */
export function declaredLength(request: Request): number | undefined {
  const { "content-length": length, "content-encoding": encoding = "identity" } = request.headers;
  return length === undefined || encoding.toLowerCase() !== "identity" ? undefined : Number(length);
}

export function isEmptyObject(body: unknown): boolean {
  return typeof body === "object" && body !== null && !Buffer.isBuffer(body) && Object.keys(body).length === 0;
}
