import { isAscii, isUtf8 } from "node:buffer";
import type { Request } from "express";
import { otherCharset } from "../http/charset.ts";
import { declaredLength, parsedBody } from "./request-body.ts";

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
    throw new Error(`the raw body was kept as a string, from which its bytes cannot be recovered. ${REMEDY}`);
  }
  recovered.set(request, bytes);
  return bytes;
}

/** Reverses the decoding of a body. Returns undefined if other bytes could have given the same text. */
function bytesOf(text: string, request: Request, isKept: boolean): Buffer | undefined {
  // Decoders write U+FFFD in place of any invalid bytes.
  if (text.includes("\uFFFD")) return undefined;
  const charset = otherCharset(request.headers["content-type"]);
  const length = declaredLength(request);
  const utf8 = Buffer.from(text);
  // `buffer.toString(charset)` also decodes UTF-16, which can have the same length as UTF-8 by chance.
  const isReadAsUtf8 = charset === undefined || (isKept && !/^(utf-?16|ucs-?2)/.test(charset));
  if (utf8.length === length && (isReadAsUtf8 || isAscii(utf8))) return utf8;
  const latin1 = /[\u0100-\uFFFF]/.test(text) ? undefined : Buffer.from(text, "latin1");
  if (length !== undefined) {
    const mayBeLatin1 = charset === undefined || ["iso-8859-1", "latin1", "windows-1252"].includes(charset);
    return mayBeLatin1 && latin1?.length === length ? latin1 : undefined;
  }
  // Only a length would show that `express.text()` dropped a byte order mark, or that UTF-8 was read as Latin-1.
  const mayBeMisread = latin1 !== undefined && !isAscii(latin1) && isUtf8(latin1);
  return isKept && charset === undefined && !mayBeMisread ? utf8 : undefined;
}
