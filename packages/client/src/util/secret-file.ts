import { unescape as decodePercent } from "node:querystring";
import { fs } from "./on-demand.cjs";

// Matches a key or JWT passed as a path by mistake.
const SECRET_LIKE = /^[\w+/=.\s"'\\-]{60,}$/;
const PATH = /^\.{0,2}[/\\]|\.\w{1,10}$/;
const CONTENT = /[\p{Cc}{]|-----|\bdata:|\beyJ[\w-]+\.eyJ|[a-z\d+]{100}/iu;

/**
 * Reads a secret from a path, a `file:` URL or a `data:` URL. The error omits a path that may be the secret itself, and
 * has no `cause`, which would also reveal it.
 */
export async function readSecretFile(source: string | URL): Promise<Buffer> {
  const text = String(source);
  if (/^data:/i.test(text)) return readDataUrl(text);
  try {
    if (source instanceof URL || !/^file:/i.test(text)) return await fs().readFile(source);
    // The C++ and Go clients only cut off the prefix, so their paths may be relative and are not percent-encoded.
    const readPath = (): Promise<Buffer> => fs().readFile(text.replace(/^file:(\/\/)?/i, ""));
    return await (URL.canParse(text) ? fs().readFile(new URL(text)).catch(readPath) : readPath());
  } catch (error) {
    const { code = "unknown error" } = error as NodeJS.ErrnoException;
    throw Object.assign(new Error(`${nameOf(source)} cannot be read: ${code}`), { code });
  }
}

/** Also accepts the Go client's `data://text`, and `data:base64,` from older Pulsar documentation. */
function readDataUrl(url: string): Buffer {
  if (url.startsWith("data://")) return Buffer.from(url.slice("data://".length));
  const comma = url.indexOf(",");
  if (comma < 0) throw new TypeError("a data: URL must look like data:;base64,CONTENT");
  return Buffer.from(decodePercent(url.slice(comma + 1)), /[:;]base64$/i.test(url.slice(0, comma)) ? "base64" : "utf8");
}

/** Returns a file name that is safe to print. */
export function nameOf(source: string | URL): string {
  if (source instanceof URL) return source.protocol === "file:" ? source.pathname : `the ${source.protocol} URL`;
  if (/^data:/i.test(source)) return "the data: URL";
  const path = source.replace(/^file:(\/\/)?/i, "");
  return path.length > 1000 || CONTENT.test(path) || (SECRET_LIKE.test(path) && !PATH.test(path)) ? "the file" : path;
}
