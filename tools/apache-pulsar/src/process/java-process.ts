import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { LauncherError } from "../errors.ts";
import { guardProcess, unguardProcess } from "./watchdog.ts";

export interface JavaCommand {
  readonly java: string;
  readonly jvmArgs: readonly string[];
  readonly classPath: string;
  readonly mainClass: string;
  readonly args: readonly string[];
  /** Working directory. */
  readonly folder: string;
  /** Stdout and stderr are appended to this file. */
  readonly logFile: string;
}

export interface ExitStatus {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/**
 * A running JVM, detached from the terminal. It doesn't keep this process alive, and the watchdog kills it when this
 * process exits.
 */
export class JavaProcess {
  readonly pid: number;
  /** Resolves when the JVM exits for any reason. */
  readonly exited: Promise<ExitStatus>;
  #status: ExitStatus | undefined;
  readonly #child: ChildProcess;

  private constructor(child: ChildProcess, pid: number) {
    this.#child = child;
    this.pid = pid;
    this.exited = new Promise((resolve) => {
      child.once("exit", (code, signal) => {
        unguardProcess(pid);
        this.#status = { code, signal };
        resolve(this.#status);
      });
    });
  }

  /** Spawns the JVM without waiting for it to be ready. */
  static async start(command: JavaCommand): Promise<JavaProcess> {
    const log = openSync(command.logFile, "a");
    try {
      const args = [...command.jvmArgs, "-cp", command.classPath, command.mainClass, ...command.args];
      const child = spawn(command.java, args, {
        cwd: command.folder,
        stdio: ["ignore", log, log],
        // Otherwise Ctrl-C would stop the broker and bookie in arbitrary order.
        detached: true,
        windowsHide: true,
      });
      const { pid } = child;
      if (pid === undefined) {
        const [cause] = (await once(child, "error")) as [Error];
        throw new LauncherError("START_FAILED", `failed to start ${command.java}: ${cause.message}`, { cause });
      }
      guardProcess(pid);
      child.unref();
      return new JavaProcess(child, pid);
    } finally {
      closeSync(log);
    }
  }

  /** Undefined while the JVM is running. */
  get exitStatus(): ExitStatus | undefined {
    return this.#status;
  }

  /** Like {@link exited}, but keeps this process alive while waiting. */
  async untilExit(): Promise<ExitStatus> {
    if (this.#status === undefined) this.#child.ref();
    return await this.exited;
  }

  /** Sends SIGTERM, then SIGKILL after `graceMs`. */
  async stop(graceMs: number): Promise<ExitStatus> {
    if (this.#status !== undefined) return this.#status;
    const timer = setTimeout(() => this.#child.kill("SIGKILL"), graceMs);
    this.#child.kill("SIGTERM");
    try {
      return await this.untilExit();
    } finally {
      clearTimeout(timer);
    }
  }

  async kill(): Promise<ExitStatus> {
    if (this.#status !== undefined) return this.#status;
    this.#child.kill("SIGKILL");
    return await this.untilExit();
  }
}
