import { type ChildProcess, spawn } from "node:child_process";
import { join } from "node:path";
import type { Writable } from "node:stream";
import { packageFolder } from "../package-folder.ts";

/**
 * Entries registered with the watchdog, a child that kills processes and removes directories when this process exits,
 * even on SIGKILL. It detects the exit when its stdin closes, and doesn't keep this process alive.
 */
const guarded = new Set<string>();
let watchdog: { readonly child: ChildProcess; readonly input: Writable } | undefined;

/** Registers a process to kill on exit. */
export function guardProcess(pid: number): void {
  guard(`process ${pid}`);
}

/** Call as soon as the process exits, before its PID is reused. */
export function unguardProcess(pid: number): void {
  unguard(`process ${pid}`);
}

/** Registers a directory to remove on exit. */
export function guardFolder(path: string): void {
  guard(`folder ${path}`);
}

export function unguardFolder(path: string): void {
  unguard(`folder ${path}`);
}

function guard(entry: string): void {
  guarded.add(entry);
  if (watchdog === undefined) startWatchdog();
  else watchdog.input.write(`+${entry}\n`);
}

function unguard(entry: string): void {
  if (guarded.delete(entry)) watchdog?.input.write(`-${entry}\n`);
}

function startWatchdog(): void {
  // Detached, so that a signal to the whole process group does not reach it.
  const child = spawn(process.execPath, [join(packageFolder(), "bin", "watchdog.mjs")], {
    stdio: ["pipe", "ignore", "ignore"],
    detached: true,
    env: {},
    windowsHide: true,
  });
  const input = child.stdin;
  const started = { child, input };
  watchdog = started;
  const onGone = (): void => {
    if (watchdog === started) watchdog = undefined;
  };
  child.once("exit", onGone);
  child.once("error", onGone);
  input.on("error", onGone);
  child.unref();
  // The pipe is a socket underneath, which would keep this process alive.
  if ("unref" in input && typeof input.unref === "function") input.unref();
  for (const entry of guarded) input.write(`+${entry}\n`);
}
