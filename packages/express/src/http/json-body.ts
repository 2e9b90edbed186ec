// A JSON body is UTF-8. Senders also label UTF-8 as another charset, so converting a body could garble it.

import { isUtf8 } from "node:buffer";
import { invalidJson } from "@pulsewire/client/internal";
import { toJsonText } from "@pulsewire/protocol/internal";
import type { Request } from "express";
import { otherCharset } from "./charset.ts";
import { HttpProblem } from "./http-problem.ts";
import { toHttpProblem } from "./problem-of.ts";

/** Also matches the zero bytes of UTF-16, and the escapes of ISO-2022. */
const NOT_PLAIN_ASCII = /[^\t\n\r -\x7f]/;
const NEVER_ASCII = /utf-?(7|16|32)|^ucs/;

/**
 * Checks the encoding of a request's JSON.
 *
 * @param body the request's bytes if they are known, or else what a parser has made of them
 * @throws HttpProblem 415 if it declares another charset and is not plain ASCII, 400 if it is invalid UTF-8
 */
export function requireUtf8(request: Request, body: unknown): void {
  const charset = otherCharset(request.headers["content-type"]);
  if (charset === undefined) {
    if (body instanceof Uint8Array && !isUtf8(body))
      throw toHttpProblem(invalidJson(new Error("it is not valid UTF-8")));
  } else if (!isPlainAscii(body, charset)) {
    throw new HttpProblem(415, "UNSUPPORTED_CHARSET", "Send JSON as UTF-8, with charset=utf-8 or no charset.");
  }
}

function isPlainAscii(body: unknown, charset: string): boolean {
  if (NEVER_ASCII.test(charset)) return false;
  return !NOT_PLAIN_ASCII.test(
    typeof body === "string" || Buffer.isBuffer(body) ? String(body) : (toJsonText(body) ?? ""),
  );
}
