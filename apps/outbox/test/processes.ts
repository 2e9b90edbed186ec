import { type SpawnOptions, spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, vi } from "vitest";

export const polling = { timeout: 120_000, interval: 50 };

export interface Running {
  output(): string;
  /** Signals the process and returns its exit code. Fails if it has already exited. */
  stop(signal: NodeJS.Signals): Promise<number | null>;
}

export interface Restartable extends Running {
  restart(signal: "SIGKILL" | "SIGTERM"): Promise<void>;
}

/** Resolves once the process prints `ready`. It gets `killSignal` when the test ends. */
export async function startProcess(
  file: string,
  args: string[],
  ready: RegExp,
  options: SpawnOptions,
): Promise<Running> {
  const child = spawn(file, args, options);
  const closed = once(child, "close");
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding("utf8").on("data", (text: string) => {
      output += text;
    });
  }
  onTestFinished(async () => {
    child.kill(options.killSignal ?? "SIGKILL");
    await closed;
  });
  await vi.waitUntil(() => ready.test(output) || child.exitCode !== null, polling);
  expect(output).toMatch(ready);
  return {
    output: () => output,
    async stop(signal) {
      expect(child.kill(signal), `the process exited early:\n${output.slice(-2000)}`).toBe(true);
      await closed;
      return child.exitCode;
    },
  };
}

/** Resolves a path from this app's folder. */
export function scriptPath(path: string): string {
  return fileURLToPath(new URL(`../${path}`, import.meta.url));
}

/** Starts a script. It sees only `env`, so it cannot reach a developer's servers. */
export function startScript(path: string, args: string[], env: NodeJS.ProcessEnv, cwd?: string): Promise<Running> {
  return startProcess(process.execPath, [scriptPath(path), ...args], /\bready\b/i, { env, cwd });
}

/** Starts a process that can be replaced. Its output includes that of its predecessors, newest first. */
export async function restartable(start: () => Promise<Running>): Promise<Restartable> {
  let current = await start();
  let earlierOutput = "";
  return {
    output: () => current.output() + earlierOutput,
    stop: (signal) => current.stop(signal),
    async restart(signal) {
      const previous = current;
      expect(await previous.stop(signal)).toBe(signal === "SIGTERM" ? 0 : null);
      current = await start();
      earlierOutput = previous.output() + earlierOutput;
    },
  };
}

/** Posts an order to a running API, and returns the HTTP status. */
export async function postOrder(api: Running, order: unknown, customer?: string): Promise<number> {
  const [url = ""] = /http:\S+\/orders/.exec(api.output()) ?? [];
  const cookie = customer === undefined ? {} : { Cookie: `customer=${encodeURIComponent(customer)}` };
  const headers = { "Content-Type": "application/json", ...cookie };
  const response = await fetch(url, { method: "POST", headers, body: JSON.stringify(order) });
  await response.text();
  return response.status;
}
