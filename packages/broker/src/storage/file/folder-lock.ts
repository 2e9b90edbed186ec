import { once } from "node:events";
import fs from "node:fs";
import net from "node:net";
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
 * Locks a directory. Takes over a dead process's lock, even if its pid has been reused.
 *
 * The lock file has the owner's pid and start time. Only Linux reports start times, so elsewhere a third line names a
 * port that the owner holds, and that the system frees when the owner dies.
 *
 * @throws BrokerError STORAGE_IN_USE with the owner's pid
 */
export async function lockFolder(folder: string): Promise<FolderLock> {
  const real = fs.realpathSync(folder);
  const file = path.join(real, LOCK_NAME);
  const held = foldersOfThisProcess();
  if (held.has(real)) throw inUse(folder, process.pid);
  held.add(real);
  const server = startOf(process.pid) === undefined ? await holdPort(0) : undefined;
  const port = (server?.address() as net.AddressInfo | undefined)?.port;
  const lockText = ownerText(process.pid) + (port ?? "");
  const free = (): void => {
    held.delete(real);
    server?.close();
  };
  try {
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      if (tryCreate(file, lockText)) {
        return {
          release: () => {
            try {
              if (readText(file) === lockText) fs.unlinkSync(file);
            } finally {
              free();
            }
          },
        };
      }
      const owner = readText(file);
      if (owner !== undefined && (await isAlive(owner, port))) break;
      // Another broker may have taken over during the check.
      if (readText(file) === owner) removeStale(file, owner);
    }
    throw inUse(folder, Number.parseInt(readText(file) ?? "", 10));
  } catch (error) {
    free();
    throw error;
  }
}

function inUse(folder: string, pid: number): BrokerError {
  const owner = Number.isNaN(pid) ? "another process" : `process ${pid}`;
  const remedy = `Stop that broker. If the process is not a broker, delete ${path.join(folder, LOCK_NAME)}`;
  return new BrokerError("STORAGE_IN_USE", `The data folder ${folder} is in use by ${owner}. ${remedy}`);
}

/** Returns undefined if the port is unavailable. */
async function holdPort(port: number): Promise<net.Server | undefined> {
  const server = net.createServer((socket) => socket.destroy()).unref();
  // A failure to accept a connection does not free the port.
  server.on("error", () => {});
  try {
    await once(server.listen({ host: "127.0.0.1", port, exclusive: true }), "listening");
    return server;
  } catch {
    return undefined;
  }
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
    fs.unlinkSync(tempFile);
  }
}

/** For file systems without hard links. */
function createWithoutLink(file: string, text: string): boolean {
  try {
    fs.writeFileSync(file, text, { flag: "wx" });
    // The file was empty for a moment, so another process may have replaced it as stale.
    return readText(file) === text;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
    throw error;
  }
}

/**
 * Renames and checks the lock before deleting it, so that processes racing on a stale lock cannot delete a fresh one.
 */
function removeStale(file: string, owner: string | undefined): void {
  const staleFile = `${file}.stale.${process.pid}.${Math.random().toString(36).slice(2)}`;
  try {
    fs.renameSync(file, staleFile);
  } catch {
    return;
  }
  const removed = readText(staleFile);
  if (removed !== undefined && removed !== owner) tryCreate(file, removed);
  fs.unlinkSync(staleFile);
}

async function isAlive(owner: string, ownPort: number | undefined): Promise<boolean> {
  const pid = Number.parseInt(owner, 10);
  if (!Number.isSafeInteger(pid) || pid <= 0) return false;
  const port = Number(owner.split("\n")[2]);
  if (port > 0) return isRunning(pid) && port !== ownPort && !(await isFree(port));
  // A different start time means that the pid was reused, or belongs to an earlier boot or container.
  if (startOf(pid) !== undefined && ownerText(pid) !== owner) return false;
  if (pid === process.pid) return startOf(pid) !== undefined;
  return isRunning(pid);
}

async function isFree(port: number): Promise<boolean> {
  const server = await holdPort(port);
  server?.close();
  return server !== undefined;
}

function isRunning(pid: number): boolean {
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
