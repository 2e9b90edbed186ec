import { looksLikePem, pemText } from "@pulsewire/protocol/internal";
import { nameOf, readSecretFile } from "../../util/secret-file.ts";

/** A PEM certificate or private key, as a string, bytes, a path, or a `file:` or `data:` URL. */
export type Pem = string | Uint8Array | URL;

/** A {@link Pem} or a function that returns one. Files and functions are evaluated for each connection. */
export type PemSource = Pem | (() => Pem | Promise<Pem>);

export function isPemSource(value: unknown): value is PemSource {
  return isPem(value) || typeof value === "function";
}

/** Loads a source. Rejects if it is not PEM; the error may include the path but never the content. */
export async function readPem(source: PemSource): Promise<string> {
  const pem: unknown = typeof source === "function" ? await source() : source;
  if (!isPem(pem)) throw new TypeError("the function must return a string, bytes or a file: URL");
  const isInline = pem instanceof Uint8Array || (typeof pem === "string" && !/^data:/i.test(pem) && looksLikePem(pem));
  return isInline ? pemText(pem, "the value") : pemText(await readSecretFile(pem), nameOf(pem));
}

function isPem(value: unknown): value is Pem {
  if (value instanceof URL) return value.protocol === "file:" || value.protocol === "data:";
  return (typeof value === "string" || value instanceof Uint8Array) && value.length > 0;
}
