import { readFile } from "node:fs/promises";

// Matches a base64 key or JWT passed as a path by mistake.
const SECRET_LIKE = /^[\w+/=.\s-]{60,}$/;
const PATH = /^\.{0,2}\/|\.\w{1,10}$/;

/**
 * Reads a file that contains a secret. The error omits a path that may be the secret itself, and has no `cause`, which
 * would also reveal it.
 */
export async function readSecretFile(path: string | URL): Promise<Buffer> {
  try {
    return await readFile(path);
  } catch (error) {
    const { code = "unknown error" } = error as NodeJS.ErrnoException;
    throw new Error(`${nameOf(path)} cannot be read: ${code}`);
  }
}

/** Returns a file name that is safe to print. */
export function nameOf(path: string | URL): string {
  if (path instanceof URL) return path.pathname;
  return path.length > 1000 || /[\n{]/.test(path) || (SECRET_LIKE.test(path) && !PATH.test(path)) ? "the file" : path;
}
