// File operations that also work on Windows. There, cpSync and rmSync in several releases of Node 22 and 24 do nothing,
// or end the process without a message, if a path is not ASCII, as in C:\Users\Zoë (nodejs/node#61878 and #61067).
import { copyFileSync, lstatSync, mkdirSync, readdirSync, renameSync, rmdirSync, statSync, unlinkSync } from "node:fs";
import { dirname, join } from "node:path";

/**
 * Copies a file, or the files below a directory, and creates the parent directories.
 * @param {string} from
 * @param {string} to
 */
export function copy(from, to) {
  if (statSync(from).isDirectory()) {
    for (const name of readdirSync(from)) copy(join(from, name), join(to, name));
  } else {
    mkdirSync(dirname(to), { recursive: true });
    copyFileSync(from, to);
  }
}

/** Removes a file or directory if it exists. Does not follow links. @param {string} path */
export function remove(path) {
  try {
    if (!lstatSync(path).isDirectory()) return unlinkSync(path);
    for (const name of readdirSync(path)) remove(join(path, name));
    rmdirSync(path);
  } catch (error) {
    if (error.code !== "ENOENT") throw error;
  }
}

/**
 * Renames a directory. Retries for ten seconds on Windows, which refuses while a virus scanner reads a new file in it.
 * @param {string} from
 * @param {string} to
 */
export function renameFolder(from, to) {
  for (let retries = process.platform === "win32" ? 100 : 0; ; retries--) {
    try {
      return renameSync(from, to);
    } catch (error) {
      if (retries === 0 || !["EPERM", "EACCES", "EBUSY"].includes(error.code)) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
    }
  }
}
