import { open, stat } from "node:fs/promises";

/** Returns the size in bytes, or 0 if the file is missing. */
export async function fileSize(file: string): Promise<number> {
  try {
    return (await stat(file)).size;
  } catch {
    return 0;
  }
}

/** Reads from `position` to the end, limited to the last `maxBytes`. Returns "" if the file is missing. */
export async function readFrom(file: string, position: number, maxBytes: number = 256 * 1024): Promise<string> {
  try {
    const handle = await open(file, "r");
    try {
      const { size } = await handle.stat();
      const start = Math.max(position, size - maxBytes, 0);
      const buffer = Buffer.alloc(Math.max(size - start, 0));
      const { bytesRead } = await handle.read(buffer, 0, buffer.length, start);
      return buffer.toString("utf8", 0, bytesRead);
    } finally {
      await handle.close();
    }
  } catch {
    return "";
  }
}

/** Returns the last non-empty lines, each truncated to 300 characters. */
export function lastLines(text: string, count: number): string {
  const lines = text.split(/\r?\n/u).filter((line) => line.trim() !== "");
  return lines
    .slice(-count)
    .map((line) => (line.length > 300 ? `${line.slice(0, 300)}...` : line))
    .join("\n");
}

/** Checks a log for a port conflict. */
export function hasPortConflict(log: string): boolean {
  return /BindException|Address already in use|address already in use|Failed to bind to/u.test(log);
}

/**
 * Checks a standalone's log for a bookie that keeps losing its registration. After a crash, Apache Pulsar 4.0.7
 * sometimes deletes and recreates the registration until the JVM exits. New topics then fail at random with "Not enough
 * non-faulty bookies".
 */
export function hasBookieRegistrationLoop(log: string): boolean {
  return (log.match(/Lock on resource \/ledgers\/available\/\S+ was invalidated/gu)?.length ?? 0) > 1;
}
