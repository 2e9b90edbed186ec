import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";

export interface Child {
  readonly url: string;
  readonly process: ChildProcess;
}

/** Spawns a script in this directory and waits for its URL. */
export async function start(file: string, ...args: readonly string[]): Promise<Child> {
  const program = fileURLToPath(new URL(file, import.meta.url));
  const child = spawn(process.execPath, ["--import", "tsx", program, ...args], {
    stdio: ["ignore", "inherit", "inherit", "ipc"],
  });
  const [url] = (await once(child, "message")) as [string];
  return { url, process: child };
}

/** Returns the child's CPU time in microseconds. */
export async function cpuTime({ process: child }: Child): Promise<number> {
  const answer = once(child, "message");
  child.send("processor time");
  const [microseconds] = (await answer) as [number];
  return microseconds;
}

/** Kills the child, which has no state worth saving. */
export async function end({ process: child }: Child): Promise<void> {
  const exited = once(child, "exit");
  child.kill("SIGKILL");
  await exited;
}
