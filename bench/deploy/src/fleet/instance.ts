import { type ChildProcessWithoutNullStreams, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { Settings } from "../services/contract.ts";

const GRACE_PERIOD_MS = 30_000;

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

/** One process of a service. */
export class Instance {
  readonly service: Service;
  readonly name: string;
  readonly port: number;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #closed: Promise<unknown>;

  constructor(service: Service, { name, port, tokens, ...settings }: InstanceSettings, log: (line: string) => void) {
    this.service = service;
    this.name = name;
    this.port = port;
    // Compiling at each start would take CPU time from the running instances.
    const program = fileURLToPath(new URL(`../../dist/esm/services/${service}.js`, import.meta.url));
    const own = { INSTANCE_NAME: name, PORT: String(port), PULSAR_TOKEN: tokens?.[service] };
    const env = { ...process.env, ...own, DEPLOY_SETTINGS: JSON.stringify(settings) };
    this.#child = spawn(process.execPath, [program], { env });
    this.#closed = once(this.#child, "close");
    for (const input of [this.#child.stdout, this.#child.stderr]) {
      createInterface({ input }).on("line", (line) => log(`${this.name}: ${line}`));
    }
  }

  get isRunning(): boolean {
    return this.#status === null;
  }

  /** Whether the process has ended without being stopped. */
  get hasCrashed(): boolean {
    return !this.isRunning && !this.#child.killed;
  }

  assertNotCrashed(): void {
    if (this.hasCrashed) throw new Error(`${this.name} crashed with ${this.#status}`);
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

  get #status(): Exit["status"] {
    return this.#child.exitCode ?? this.#child.signalCode;
  }
}
