import { invalidJson, roundingProblemOf } from "@pulsewire/client/internal";
import { parseJson } from "@pulsewire/protocol/internal";
import type { Request, RequestHandler } from "express";
import { utf8Json } from "../http/charset.ts";
import { sendProblem } from "../http/handlers.ts";
import { toHttpProblem } from "../http/problem-of.ts";
import { keepText } from "./raw-body.ts";

const parsed = new WeakSet<Request>();
/** Bounds the search, because middleware may have made the body circular. */
const MAX_DEPTH = 4;

/**
 * Returns middleware that parses the body from `express.raw({ type: "json" })` or `express.text()` as JSON. Integers
 * that `express.json()` would round become bigints. A syntax error gets a 400 with its line and column. Raw bytes stay
 * available as `request.rawBody`.
 *
 * Like a route with a definition, it uses the request's `charset`, unless the body is valid UTF-8.
 */
export function losslessJson(): RequestHandler {
  return (request, response, next) => {
    const body: unknown = request.body;
    if (Buffer.isBuffer(body)) Object.assign(request, { rawBody: body });
    else if (typeof body === "string") keepText(request, body);
    else return next();
    try {
      const text = typeof body === "string" ? body : utf8Json(body, request).toString();
      request.body = text === "" ? undefined : parseJson(text);
      parsed.add(request);
    } catch (cause) {
      return sendProblem(request, response, toHttpProblem(invalidJson(cause as Error)));
    }
    return next();
  };
}

/** @throws HttpProblem 422 if the value holds an integer from the body that another parser may have rounded */
export function requireExact(value: unknown, request: Request): void {
  if (parsed.has(request)) return;
  const problem = roundingProblemOf(request.body, value, "; the server needs losslessJson() to accept it");
  if (problem !== undefined) throw toHttpProblem(problem);
}

/** Whether another parser has read a 64-bit integer in the body as a number. */
export function mayBeRounded(request: Request): boolean {
  return !parsed.has(request) && hasLong(request.body, MAX_DEPTH);
}

function hasLong(value: unknown, depth: number): boolean {
  if (typeof value === "number") return Math.abs(value) > Number.MAX_SAFE_INTEGER && Math.abs(value) <= 2 ** 64;
  if (typeof value !== "object" || value === null || depth === 0 || ArrayBuffer.isView(value)) return false;
  // The first item stands for the others, which keeps the check cheap for large bodies.
  if (Array.isArray(value)) return hasLong(value[0], depth - 1);
  for (const key in value) if (hasLong(Reflect.get(value, key), depth - 1)) return true;
  return false;
}
