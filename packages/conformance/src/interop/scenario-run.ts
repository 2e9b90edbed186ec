import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { BrokerUnderTest } from "../broker/broker-adapter.ts";
import { interopFolder, type PeerCommand } from "./peer-build.ts";

/** Runs a client's scenarios against a broker, sequentially in one process. */
export class ScenarioRun {
  readonly #child;
  readonly #outcomes = new Map<string, string>();
  readonly #waiting = new Map<string, () => void>();
  #errors = "";
  #isDone = false;

  constructor(program: PeerCommand, broker: BrokerUnderTest, names: readonly string[]) {
    const args = [...program.args, broker.serviceUrl, broker.adminUrl, ...names];
    this.#child = spawn(program.command, args, { cwd: interopFolder, stdio: ["ignore", "pipe", "pipe"] });
    createInterface({ input: this.#child.stdout }).on("line", (line) => this.#onLine(line));
    this.#child.stderr.setEncoding("utf8").on("data", (text: string) => {
      this.#errors = `${this.#errors}${text}`.slice(-4000);
    });
    this.#child.once("error", (error) => this.#end(String(error)));
    this.#child.once("close", (code, signal) => this.#end(`the program exited with ${String(code ?? signal)}`));
  }

  /** Resolves when the scenario passes and rejects when it fails. */
  async passed(name: string): Promise<void> {
    while (!this.#outcomes.has(name) && !this.#isDone) {
      await new Promise<void>((resolve) => this.#waiting.set(name, resolve));
    }
    const outcome = this.#outcomes.get(name) ?? `the scenario reported no result:\n${this.#errors}`;
    if (outcome !== "ok") throw new Error(outcome);
  }

  close(): void {
    this.#child.kill("SIGKILL");
  }

  #onLine(line: string): void {
    const [, kind, name = "", reason = ""] = /^(ok|failed) (\S+) ?(.*)$/.exec(line) ?? [];
    if (kind === undefined) return;
    this.#outcomes.set(name, kind === "ok" ? "ok" : reason);
    this.#waiting.get(name)?.();
  }

  #end(reason: string): void {
    this.#isDone = true;
    this.#errors = `${this.#errors}\n${reason}`;
    for (const resolve of this.#waiting.values()) resolve();
  }
}
