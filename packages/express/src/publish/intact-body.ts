import { isUtf8 } from "node:buffer";
import { damageCheckOf } from "@pulsewire/client/internal";
import type { Request } from "express";
import { toHttpProblem } from "../http/problem-of.ts";
import { isLossless } from "./lossless-json.ts";
import { knownBytes } from "./raw-body.ts";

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
    isUtf8: bytes !== undefined && isUtf8(bytes),
    remedy,
  });
  return (...parts) => {
    for (const part of parts) {
      const problem = check?.(part);
      if (problem !== undefined) throw toHttpProblem(problem);
    }
  };
}
