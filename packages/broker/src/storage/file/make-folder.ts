import { mkdir, stat } from "node:fs/promises";
import path from "node:path";

/**
 * Creates a directory and its parents. Returns the first one created, or undefined if it already exists. Avoids
 * recursive `mkdir`, which hangs on Node 20 under directories such as `/proc`.
 */
export async function makeFolder(folder: string): Promise<string | undefined> {
  try {
    await mkdir(folder);
    return folder;
  } catch (error) {
    const code = codeOf(error);
    if (code === "EEXIST" && (await isFolder(folder))) return undefined;
    const parent = path.dirname(folder);
    if (code !== "ENOENT" || parent === folder || (await isFolder(parent))) throw error;
    const created = await makeFolder(parent);
    await mkdir(folder);
    return created ?? folder;
  }
}

async function isFolder(file: string): Promise<boolean> {
  try {
    return (await stat(file)).isDirectory();
  } catch (error) {
    if (codeOf(error) === "ENOENT") return false;
    throw error;
  }
}

function codeOf(error: unknown): unknown {
  return error instanceof Error && "code" in error ? error.code : undefined;
}
