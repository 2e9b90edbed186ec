import { nameOf, readSecretFile } from "../../util/secret-file.ts";

/**
 * A PEM certificate or private key, as a string, bytes, `file:` URL or path. A string without `-----BEGIN` is treated
 * as a path.
 */
export type Pem = string | Uint8Array | URL;

/** A {@link Pem} or a function that returns one. Files and functions are evaluated for each connection. */
export type PemSource = Pem | (() => Pem | Promise<Pem>);

const BEGINNING = "-----BEGIN ";

export function isPemSource(value: unknown): value is PemSource {
  return isPem(value) || typeof value === "function";
}

/** Loads a source. Rejects if it is not PEM; the error may include the path but never the content. */
export async function readPem(source: PemSource): Promise<Buffer> {
  const pem: unknown = typeof source === "function" ? await source() : source;
  if (!isPem(pem)) throw new TypeError("the function must return a string, bytes or a file: URL");
  const content = await contentOf(pem);
  if (!content.includes(BEGINNING)) {
    throw new TypeError(`${pem instanceof Uint8Array ? "the value" : nameOf(pem)} is not in PEM format`);
  }
  return content;
}

async function contentOf(pem: Pem): Promise<Buffer> {
  if (pem instanceof Uint8Array) return Buffer.from(pem);
  if (typeof pem === "string" && pem.includes(BEGINNING)) return Buffer.from(pem, "utf8");
  return await readSecretFile(pem);
}

function isPem(value: unknown): value is Pem {
  if (value instanceof URL) return value.protocol === "file:";
  return (typeof value === "string" || value instanceof Uint8Array) && value.length > 0;
}
