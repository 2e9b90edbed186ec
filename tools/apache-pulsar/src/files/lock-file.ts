import { open, readFile, rm, stat } from "node:fs/promises";
import type { Deadline } from "../deadline.ts";

/** An empty lock file this old was left by a process that died before writing its PID. */
const emptyLockMaxAgeMs = 10_000;

/**
 * Runs `work` while holding a lock file, taking over a stale lock if its owner has died. Calls `onWait` once if another
 * process holds the lock.
 */
export async function withLockFile<T>(
  file: string,
  deadline: Deadline,
  onWait: () => void,
  work: () => Promise<T>,
): Promise<T> {
  let waiting = false;
  while (!(await tryLock(file))) {
    if (await isStale(file)) {
      await rm(file, { force: true });
      continue;
    }
    if (!waiting) onWait();
    waiting = true;
    await deadline.pause(200);
  }
  try {
    return await work();
  } finally {
    await rm(file, { force: true });
  }
}

async function tryLock(file: string): Promise<boolean> {
  try {
    const handle = await open(file, "wx");
    await handle.writeFile(String(process.pid));
    await handle.close();
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}

async function isStale(file: string): Promise<boolean> {
  try {
    const owner = Number(await readFile(file, "utf8"));
    if (owner > 0) return !isAlive(owner);
    return Date.now() - (await stat(file)).mtimeMs > emptyLockMaxAgeMs;
  } catch {
    return false;
  }
}

export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}
