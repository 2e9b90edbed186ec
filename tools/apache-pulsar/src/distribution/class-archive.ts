import { createHash } from "node:crypto";
import { access, mkdir, mkdtemp, rename, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Deadline, WaitOptions } from "../deadline.ts";
import { withLockFile } from "../files/lock-file.ts";
import { guardFolder, unguardFolder } from "../process/watchdog.ts";
import { distributionFolder } from "./cache-folder.ts";
import type { ProgressListener } from "./class-path.ts";

/** Starts and stops a standalone broker with an extra JVM argument. The JVM writes the archive on exit. */
export type TrainingRun = (folder: string, jvmArgument: string, wait: WaitOptions) => Promise<void>;

/**
 * Returns the class data sharing archive for a Java build and classpath, which cuts startup time by about 40%. The
 * first call creates it in a training run of about 30 s. Returns undefined if that fails, and brokers start without it.
 */
export async function classArchive(
  version: string,
  javaBuild: string,
  classPath: string,
  deadline: Deadline,
  onProgress: ProgressListener,
  train: TrainingRun,
): Promise<string | undefined> {
  const hash = createHash("sha256").update(`${javaBuild}\n${classPath}`).digest("hex").slice(0, 12);
  const folder = await distributionFolder(version);
  const file = join(folder, `classes-${hash}.jsa`);
  if (await exists(file)) return file;
  await mkdir(folder, { recursive: true });
  const waiting = (): void => onProgress("waiting for another process to create the class archive");
  return await withLockFile(`${file}.lock`, deadline, waiting, async () => {
    if (await exists(file)) return file;
    onProgress("creating a class archive to speed up later starts (first run only, about 30 s)");
    const temporary = `${file}.${process.pid}`;
    const runFolder = await mkdtemp(join(tmpdir(), "pulsewire-training-"));
    guardFolder(runFolder);
    try {
      await train(runFolder, `-XX:ArchiveClassesAtExit=${temporary}`, { signal: deadline.signal, timeoutMs: 180_000 });
      await rename(temporary, file);
      return file;
    } catch (error) {
      deadline.check();
      onProgress(`failed to create the class archive: ${error instanceof Error ? error.message : String(error)}`);
      return undefined;
    } finally {
      await rm(temporary, { force: true });
      await rm(runFolder, { recursive: true, force: true, maxRetries: 10, retryDelay: 100 });
      unguardFolder(runFolder);
    }
  });
}

async function exists(file: string): Promise<boolean> {
  try {
    await access(file);
    return true;
  } catch {
    return false;
  }
}
