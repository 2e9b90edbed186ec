import fs from "node:fs";
import { type FileHandle, open, rename, unlink } from "node:fs/promises";
import path from "node:path";

/** The log's file operations. Tests replace them to simulate disk failures. */
export interface LogFiles {
  create(file: string): Promise<FileHandle>;
  openExisting(file: string): Promise<FileHandle>;
  /** Writes all bytes at the given offset. */
  write(handle: FileHandle, bytes: Buffer, offset: number): Promise<void>;
  sync(handle: FileHandle): Promise<void>;
  truncate(handle: FileHandle, size: number): Promise<void>;
  /** Atomically replaces a small file. */
  replace(file: string, text: string): Promise<void>;
  remove(file: string): Promise<void>;
  /** Makes file creations, renames and deletions in a directory durable. */
  syncFolder(folder: string): Promise<void>;
}

export const logFiles: LogFiles = {
  create: (file) => open(file, "w+"),
  openExisting: (file) => open(file, "r+"),
  async write(handle, bytes, offset) {
    let done = 0;
    while (done < bytes.length) {
      const { bytesWritten } = await handle.write(bytes, done, bytes.length - done, offset + done);
      done += bytesWritten;
    }
  },
  sync: (handle) => handle.datasync(),
  truncate: (handle, size) => handle.truncate(size),
  async replace(file, text) {
    const tempFile = `${file}.new`;
    const handle = await open(tempFile, "w");
    try {
      await handle.writeFile(text);
      await handle.sync();
    } finally {
      await handle.close();
    }
    await rename(tempFile, file);
    await logFiles.syncFolder(path.dirname(file));
  },
  remove: (file) => unlink(file),
  async syncFolder(folder) {
    // Windows cannot open a directory, but its file system journals directory changes.
    if (process.platform === "win32") return;
    const handle = await open(folder, fs.constants.O_RDONLY);
    try {
      await handle.sync();
    } finally {
      await handle.close();
    }
  },
};

/** Zero-pads the number (`log-0000000012`) so that names sort in order. */
export function segmentFile(folder: string, segment: number): string {
  return path.join(folder, `log-${String(segment).padStart(10, "0")}`);
}

/** Parses a segment's file name. Returns undefined for other files. */
export function segmentNumber(fileName: string): number | undefined {
  const match = /^log-(\d{10})$/.exec(fileName);
  return match === null ? undefined : Number(match[1]);
}
