import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { Settings } from "../services/contract.ts";

const GRACE_PERIOD_MS = 30_000;
const LAST_LINES = 40;

export type Service = "express" | "hybrid" | "worker";
export type StopSignal = "SIGTERM" | "SIGKILL";

export interface FleetSettings extends Settings {
  readonly tokens?: Readonly<Record<Service, string>> | undefined;
}

interface InstanceSettings extends FleetSettings {
  readonly name: string;
  readonly port: number;
}

export interface Exit {
  readonly instance: string;
  /** The exit code, or the signal that ended the process. */
  readonly status: number | NodeJS.Signals | null;
  readonly afterMs: number;
}

/** Compiling at each start would take CPU time from the running instances. */
export function compiledFile(name: Service | "cluster-file", { standbyUrl }: Settings): string {
  const folder = standbyUrl === undefined ? "services" : "services/regions";
  return fileURLToPath(new URL(`../../dist/esm/${folder}/${name}.js`, import.meta.url));
}

/** One process of a service. */
export class Instance {
  readonly service: Service;
  readonly name: string;
  readonly port: number;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #closed: Promise<unknown>;
  readonly #lastLines: string[] = [];
  #status: Exit["status"] = null;

  constructor(service: Service, { name, port, tokens, ...settings }: InstanceSettings, log: (line: string) => void) {
    this.service = service;
    this.name = name;
    this.port = port;
    const own = { INSTANCE_NAME: name, PORT: String(port), PULSAR_TOKEN: tokens?.[service] };
    const env = { ...process.env, ...own, DEPLOY_SETTINGS: JSON.stringify(settings) };
    this.#child = spawn(process.execPath, [compiledFile(service, settings)], { env });
    // Unlike "exit", this event follows the last output.
    this.#closed = once(this.#child, "close").then(() => {
      this.#status = this.#child.exitCode ?? this.#child.signalCode;
    });
    for (const input of [this.#child.stdout, this.#child.stderr]) {
      createInterface({ input }).on("line", (line) => {
        if (this.#lastLines.push(line) > LAST_LINES) this.#lastLines.shift();
        log(`${this.name}: ${line}`);
      });
    }
  }

  get isRunning(): boolean {
    return this.#status === null;
  }

  /** The status of a process that has ended without being stopped, even with code 0. Otherwise null. */
  get crashStatus(): Exit["status"] {
    return this.#child.killed ? null : this.#status;
  }

  writeLine(line: string): void {
    this.#child.stdin.write(`${line}\n`);
  }

  assertNotCrashed(): void {
    if (this.crashStatus === null) return;
    const output = this.#lastLines.join("\n") || "(none)";
    throw new Error(`${this.name} exited unexpectedly with ${this.crashStatus}. Its last output:\n${output}`);
  }

  /** Sends the signal, and SIGKILL after the grace period, as Kubernetes does. */
  async stop(signal: StopSignal): Promise<Exit> {
    const startedAt = performance.now();
    const kill = setTimeout(() => this.#child.kill("SIGKILL"), GRACE_PERIOD_MS);
    this.#child.kill(signal);
    await this.#closed;
    clearTimeout(kill);
    return { instance: this.name, status: this.#status, afterMs: Math.round(performance.now() - startedAt) };
  }
}
