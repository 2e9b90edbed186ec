import fs from "node:fs";
import path from "node:path";
import { unlessThrown } from "@pulsewire/protocol/internal";
import { BrokerError } from "../../errors.ts";

/** An exclusive lock on a directory, across processes and across copies of this package in one process. */
export interface FolderLock {
  release(): void;
}

const LOCK_NAME = "lock";
const ATTEMPTS = 3;

/**
 * Locks a directory. Takes over a dead process's lock, even if its pid has been reused (on systems that report process
 * start times).
 *
 * @throws BrokerError STORAGE_IN_USE with the owner's pid
 */
export function lockFolder(folder: string): FolderLock {
  const real = fs.realpathSync(folder);
  const file = path.join(real, LOCK_NAME);
  const held = foldersOfThisProcess();
  if (held.has(real)) throw inUse(folder, process.pid);
  const lockText = ownerText(process.pid);
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    if (tryCreate(file, lockText)) {
      held.add(real);
      return {
        release: () => {
          held.delete(real);
          if (readText(file) === lockText) fs.rmSync(file, { force: true });
        },
      };
    }
    const owner = readText(file);
    const pid = owner === undefined ? Number.NaN : Number.parseInt(owner, 10);
    if (owner !== undefined && isAlive(pid, owner)) throw inUse(folder, pid);
    removeStale(file, owner);
  }
  throw inUse(folder, Number.parseInt(readText(file) ?? "", 10));
}

function inUse(folder: string, pid: number): BrokerError {
  const owner = Number.isNaN(pid) ? "another process" : `process ${pid}`;
  return new BrokerError("STORAGE_IN_USE", `The data folder ${folder} is in use by ${owner}`);
}

/** Creates the lock file atomically so that it is never read half-written. Returns false if it exists. */
function tryCreate(file: string, text: string): boolean {
  const tempFile = `${file}.${process.pid}.${Math.random().toString(36).slice(2)}`;
  fs.writeFileSync(tempFile, text);
  try {
    fs.linkSync(tempFile, file);
    return true;
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code;
    if (code === "EEXIST") return false;
    return createWithoutLink(file, text);
  } finally {
    fs.rmSync(tempFile, { force: true });
  }
}

/** For file systems without hard links. */
function createWithoutLink(file: string, text: string): boolean {
  try {
    fs.writeFileSync(file, text, { flag: "wx" });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}

/**
 * Renames and checks the lock before deleting it, so that processes racing on a stale lock cannot delete a fresh one.
 */
function removeStale(file: string, owner: string | undefined): void {
  const staleFile = `${file}.stale.${process.pid}`;
  try {
    fs.renameSync(file, staleFile);
  } catch {
    return;
  }
  if (readText(staleFile) !== owner) tryRestore(staleFile, file);
  fs.rmSync(staleFile, { force: true });
}

function tryRestore(staleFile: string, file: string): void {
  try {
    fs.linkSync(staleFile, file);
  } catch {}
}

function isAlive(pid: number, owner: string): boolean {
  if (!Number.isSafeInteger(pid) || pid <= 0) return false;
  // A different start time means that the pid was reused, or belongs to an earlier boot or container.
  if (startOf(pid) !== undefined && ownerText(pid) !== owner) return false;
  if (pid === process.pid) return startOf(pid) !== undefined;
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}

function ownerText(pid: number): string {
  return `${pid}\n${startOf(pid) ?? ""}\n`;
}

/** Returns an opaque process start time, or undefined if it is unavailable. */
function startOf(pid: number): string | undefined {
  const stat = readText(`/proc/${pid}/stat`);
  const boot = readText("/proc/sys/kernel/random/boot_id");
  if (stat === undefined || boot === undefined) return undefined;
  // Field 2 is the program name in parentheses and can contain any character. Field 22 is the start time.
  const start = stat.slice(stat.lastIndexOf(")") + 2).split(" ")[19];
  return start === undefined ? undefined : `${boot.trim()} ${start}`;
}

function readText(file: string): string | undefined {
  return unlessThrown(() => fs.readFileSync(file, "latin1"));
}

function foldersOfThisProcess(): Set<string> {
  const key = Symbol.for("pulsewire.lockedFolders");
  const shared = globalThis as { [key: symbol]: unknown };
  const found = shared[key];
  if (found instanceof Set) return found as Set<string>;
  const created = new Set<string>();
  shared[key] = created;
  return created;
}
