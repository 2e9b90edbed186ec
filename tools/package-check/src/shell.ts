import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { inheritedEnvironment, type ProgramResult } from "./run-program.ts";

type Settings = Readonly<Record<string, string>>;

/** A command line that runs in the background, as in a terminal. */
export class ShellCommand implements Disposable {
  readonly result: Promise<ProgramResult>;
  readonly #child: ChildProcess;
  #output = "";

  constructor(line: string, cwd: string, settings: Settings = {}) {
    const env = { ...inheritedEnvironment(), npm_config_update_notifier: "false", ...settings };
    // Its own process group lets `interrupt` reach every process, as Ctrl-C does.
    this.#child = spawn("bash", ["-c", line], { cwd, env, detached: true, stdio: ["ignore", "pipe", "pipe"] });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.setEncoding("utf8").on("data", (chunk: string) => {
        this.#output += chunk;
        this.#child.emit("output");
      });
    }
    this.result = once(this.#child, "close").then(() => ({ code: this.#child.exitCode, output: this.#output }));
  }

  get output(): string {
    return this.#output;
  }

  /** Resolves once the command has printed `text`. Rejects if it ends first. */
  async waitFor(text: string | RegExp): Promise<void> {
    const isPrinted = (): boolean => (typeof text === "string" ? this.#output.includes(text) : text.test(this.#output));
    const signal = AbortSignal.timeout(60_000);
    while (!isPrinted()) {
      const printed = once(this.#child, "output", { signal }).then(
        () => true,
        () => false,
      );
      if ((await Promise.race([printed, this.result])) !== true && !isPrinted())
        throw new Error(`expected "${text}" in:\n${this.#output}`);
    }
  }

  interrupt(signal: NodeJS.Signals = "SIGINT"): void {
    try {
      if (this.#child.pid !== undefined) process.kill(-this.#child.pid, signal);
    } catch {
      // Already exited.
    }
  }

  [Symbol.dispose](): void {
    this.interrupt("SIGKILL");
  }
}

/** Runs a command line, which must succeed, and returns its output. Unlike `runOrThrow`, it keeps servers running. */
export async function shell(line: string, cwd: string, settings: Settings = {}): Promise<string> {
  const { code, output } = await new ShellCommand(line, cwd, settings).result;
  if (code !== 0) throw new Error(`${line} exited with code ${code}:\n${output}`);
  return output;
}

/** Returns an unused port for a command that cannot choose its own. */
export async function freePort(): Promise<number> {
  await using server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}
