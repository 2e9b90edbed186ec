import { isUtf8 } from "node:buffer";
import { damageCheckOf, withExactDecimals } from "@pulsewire/client/internal";
import { hasExactDecimals, toJsonText } from "@pulsewire/protocol/internal";
import type { Request } from "express";
import { declaresJson } from "../http/charset.ts";
import { toHttpProblem } from "../http/problem-of.ts";
import { isLossless } from "./lossless-json.ts";
import { keptBody, knownBytes } from "./raw-body.ts";
import { declaredLength } from "./request-body.ts";

const remedy = "to accept it, the server needs express.raw(), with losslessJson() for JSON";

/** @throws HttpProblem 422 if one of the parts holds something from the body that its parser may have changed */
export type RequireIntact = (...parts: unknown[]) => void;

/** Returns a check for the parts of a message that the application makes from a request. */
export function intactCheckOf(request: Request): RequireIntact {
  const bytes = knownBytes(request);
  const check = damageCheckOf({
    body: request.body,
    raw: bytes ?? Reflect.get(request, "rawBody"),
    isLossless: isLossless(request),
    wasUtf8: () => (bytes === undefined ? hasDeclaredLength(request) : isUtf8(bytes)),
    remedy,
  });
  return (...parts) => {
    for (const part of parts) {
      const problem = check?.(part);
      if (problem !== undefined) throw toHttpProblem(problem);
    }
  };
}

/** Restores the body's long decimals if one of the validators has `exactDecimals()`. @throws HttpProblem 422 */
export function exactValue(request: Request, value: unknown, ...validators: (object | undefined)[]): unknown {
  const validator = validators.find(hasExactDecimals);
  if (validator === undefined || !(isLossless(request) || declaresJson(request))) return value;
  const result = withExactDecimals(validator, value, { body: request.body, json: keptBody(request), remedy });
  if (result.problem !== undefined) throw toHttpProblem(result.problem);
  return result.value;
}

/** U+FFFD takes three bytes, and an invalid byte only one. So a garbled body has grown beyond its Content-Length. */
function hasDeclaredLength(request: Request): boolean {
  const { body } = request;
  if (!declaresJson(request)) return typeof body === "string" && Buffer.byteLength(body) === declaredLength(request);
  try {
    return Buffer.byteLength(toJsonText(body) ?? "") === declaredLength(request);
  } catch {
    // Middleware has replaced the parser's result.
    return false;
  }
}
