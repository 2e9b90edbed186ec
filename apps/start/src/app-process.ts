import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { Log } from "./log.ts";

/** How long an app has to exit before it is killed. */
const graceMs = 2500;

/** An app running in a child process. */
export class AppProcess {
  readonly name: string;
  readonly #child: ChildProcess;
  readonly #log: Log;
  /** Resolves when the process exits for any reason. */
  readonly exited: Promise<void>;

  private constructor(name: string, child: ChildProcess, log: Log) {
    this.name = name;
    this.#log = log;
    this.#child = child;
    this.exited = once(child, "close").then(() => undefined);
  }

  /** Starts an app and forwards its output. Resolves once it is ready or has exited. */
  static async start(name: string, url: string, env: NodeJS.ProcessEnv, log: Log): Promise<AppProcess> {
    const child = fork(fileURLToPath(url), { env, stdio: ["ignore", "pipe", "pipe", "ipc"] });
    for (const stream of [child.stdout, child.stderr]) {
      if (stream !== null) createInterface(stream).on("line", (line) => log(name, line));
    }
    // Don't leave orphans when this process exits.
    process.once("exit", () => child.kill());
    const app = new AppProcess(name, child, log);
    await Promise.race([once(child, "message"), app.exited]);
    return app;
  }

  get hasExited(): boolean {
    return this.#child.exitCode !== null || this.#child.signalCode !== null;
  }

  /** Shuts the app down gracefully. */
  async stop(isInterrupted: boolean): Promise<void> {
    // On Windows, SIGTERM kills at once, but the console sends Ctrl-C to the app too.
    const isStopping = isInterrupted && process.platform === "win32";
    if (!this.hasExited && !isStopping) this.#child.kill("SIGTERM");
    const timer = setTimeout(() => {
      this.#log(this.name, "shutdown timed out");
      this.#child.kill("SIGKILL");
    }, graceMs);
    await this.exited;
    clearTimeout(timer);
  }
}
