import { isAscii, isUtf8 } from "node:buffer";
import { jsonAsFormProblemOf } from "@pulsewire/client/internal";
import type { Request } from "express";
import { declaresJson, otherCharset } from "../http/charset.ts";
import { requireUtf8 } from "../http/json-body.ts";
import { toHttpProblem } from "../http/problem-of.ts";
import { declaredLength, isUnparsed, parsedBody } from "./request-body.ts";

const REMEDY =
  'Mount express.raw({ type: "*/*" }) before any other body parser, or keep the Buffer: ' +
  "express.json({ verify: (request, _response, rawBody) => Object.assign(request, { rawBody }) }). " +
  "In NestJS, pass { rawBody: true } to NestFactory.create().";

const texts = new WeakMap<Request, string>();
const recovered = new WeakMap<Request, Buffer>();

/** Keeps the result of `express.text()` before it is replaced with a parsed value. */
export function keepText(request: Request, text: string): void {
  texts.set(request, text);
}

/** Returns the body's bytes if a parser kept them, or {@link rawBody} has recovered them. */
export function knownBytes(request: Request): Buffer | undefined {
  const kept: unknown = Reflect.get(request, "rawBody");
  if (Buffer.isBuffer(kept)) return kept;
  if (Buffer.isBuffer(request.body)) return request.body;
  return kept instanceof Uint8Array ? Buffer.from(kept.buffer, kept.byteOffset, kept.length) : recovered.get(request);
}

/** Returns the body as it came, if a parser kept it. */
export function keptBody(request: Request): Buffer | string | undefined {
  return knownBytes(request) ?? texts.get(request);
}

/** @throws HttpProblem if a parser has read JSON as a form, or has read JSON that {@link requireUtf8} refuses */
export function checkJsonBody(request: Request): void {
  if (declaresJson(request)) {
    const body = keptBody(request);
    if (body !== undefined || !isUnparsed(request)) requireUtf8(request, body ?? request.body);
    return;
  }
  const problem = jsonAsFormProblemOf(request.body);
  if (problem !== undefined) throw toHttpProblem(problem);
}

/** Call before a value is parsed as JSON, whatever the request's media type. @throws HttpProblem as {@link requireUtf8} does */
export function checkJsonBytes(request: Request, value: unknown): void {
  if (Buffer.isBuffer(value) && value === knownBytes(request)) requireUtf8(request, value);
}

/**
 * Returns the body's bytes from `request.rawBody`, `express.raw()` or `express.text()`.
 *
 * @param isSigned confirms bytes that a string alone leaves in doubt
 * @throws HttpProblem 400 if there is no body, 415 if nothing has read it
 * @throws Error if the bytes are lost, which is a programming error
 */
export function rawBody(request: Request, isSigned?: (request: Request, bytes: Buffer) => unknown): Buffer {
  const kept: unknown = Reflect.get(request, "rawBody");
  // Middleware that reads the stream itself may set nothing but `rawBody`.
  const isKept = (typeof kept === "string" || kept instanceof Uint8Array) && kept.length > 0 && request.readableEnded;
  const body = isKept ? undefined : parsedBody(request);
  const known = knownBytes(request);
  if (known !== undefined) return known;
  const text = typeof kept === "string" ? kept : (texts.get(request) ?? body);
  if (typeof text !== "string") throw new Error(`the raw body is required, but the parser did not keep it. ${REMEDY}`);
  // Only UTF-8 is tried. With another encoding, the signed bytes could say something other than the parsed body.
  const bytes =
    bytesOf(text, request, isKept) ??
    (isSigned && [Buffer.from(text), Buffer.from(`\uFEFF${text}`)].find((each) => isSigned(request, each) === true));
  if (bytes === undefined) {
    checkJsonBody(request);
    throw new Error(`the raw body was kept as a string, from which its bytes cannot be recovered. ${REMEDY}`);
  }
  recovered.set(request, bytes);
  return bytes;
}

/** Returns a text as UTF-8, or undefined if the body may have had other bytes. */
function bytesOf(text: string, request: Request, isKept: boolean): Buffer | undefined {
  // Decoders write U+FFFD in place of any invalid bytes.
  if (text.includes("\uFFFD")) return undefined;
  const bytes = Buffer.from(text);
  const declaresUtf8 = otherCharset(request.headers["content-type"]) === undefined;
  const length = declaredLength(request);
  if (length !== undefined) return bytes.length === length && (declaresUtf8 || isAscii(bytes)) ? bytes : undefined;
  // Only a length would show that `express.text()` dropped a byte order mark, or that UTF-8 was read as Latin-1.
  const mayBeMisread = !isAscii(bytes) && !/[\u0100-\uFFFF]/.test(text) && isUtf8(Buffer.from(text, "latin1"));
  return isKept && declaresUtf8 && !mayBeMisread ? bytes : undefined;
}
