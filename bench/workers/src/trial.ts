import { type ChildProcess, fork } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import type { Report, Usage } from "./instance-process.ts";
import type { Server } from "./servers.ts";
import { type JobQueue, loadSide, type Settings, type Target } from "./side.ts";

const TIMEOUT_MS = 60_000;

export interface Instance {
  readonly hasCrashed: () => boolean;
  /** Resolves once the worker has started or crashed. */
  start(): Promise<void>;
  measure(): Promise<Usage>;
  /** Closes the worker gracefully. */
  close(): Promise<void>;
}

/** One measurement. Owns a new queue and its instances, and collects their reports. */
export class Trial {
  readonly queue: JobQueue;
  /** The ids of the handled jobs, except quick ones. */
  readonly handled: Set<number> = new Set();
  /** How long each job with `sentAt` has waited for its handler. */
  readonly waitsMs: number[] = [];
  /** The latest report of quick jobs. Only one instance of a trial gets any. */
  quick = { count: 0, cpuMs: 0 };
  readonly #argument: string;
  readonly #children: ChildProcess[] = [];

  private constructor(queue: JobQueue, target: Target, settings: Settings) {
    this.queue = queue;
    this.#argument = JSON.stringify([target, settings]);
  }

  static async open(
    { side, url }: Server,
    settings: Settings,
    { batchingEnabled = true, hasTenants = false } = {},
  ): Promise<Trial> {
    const target = { side, url, queue: `bench-${randomUUID()}`, hasTenants };
    return new Trial(await (await loadSide(side)).openQueue(target, batchingEnabled), target, settings);
  }

  /** Starts a process but not its worker, so that no figure includes Node's start-up. */
  async loadInstance(): Promise<Instance> {
    const child = fork(new URL("instance-process.ts", import.meta.url), [this.#argument], {
      execArgv: [...process.execArgv, "--expose-gc"],
    });
    this.#children.push(child);
    let state: "loaded" | "started" | undefined;
    const usages: Usage[] = [];
    child.on("message", (report: Report) => {
      if (report.kind === "handled") this.handled.add(report.id);
      else if (report.kind === "quick") this.quick = report;
      else if (report.kind === "waited") this.waitsMs.push(report.ms);
      else if (report.kind === "usage") usages.push(report);
      else state = report.kind;
    });
    await this.waitFor("an instance to load", () => state === "loaded");
    const hasCrashed = (): boolean => child.signalCode !== null;
    return {
      hasCrashed,
      start: () => {
        child.send("start");
        return this.waitFor("a worker to start", () => state === "started" || hasCrashed());
      },
      measure: async () => {
        child.send("measure");
        await this.waitFor("an instance's usage", () => usages.length > 0);
        return usages.pop() as Usage;
      },
      close: () => {
        child.send("close");
        return this.waitFor("a worker to close", () => child.exitCode === 0);
      },
    };
  }

  async startInstance(): Promise<Instance> {
    const instance = await this.loadInstance();
    await instance.start();
    return instance;
  }

  /** Resolves to false if the condition does not hold within a minute. */
  async poll(isDone: () => boolean | Promise<boolean>, intervalMs: number): Promise<boolean> {
    const deadline = performance.now() + TIMEOUT_MS;
    while (!(await isDone())) {
      const failed = this.#children.find(({ exitCode }) => (exitCode ?? 0) !== 0);
      if (failed !== undefined) throw new Error(`an instance exited with code ${failed.exitCode}`);
      if (performance.now() > deadline) return false;
      await sleep(intervalMs);
    }
    return true;
  }

  async waitFor(what: string, isDone: () => boolean): Promise<void> {
    if (!(await this.poll(isDone, 5))) throw new Error(`timed out after ${TIMEOUT_MS} ms waiting for ${what}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const child of this.#children) if (child.kill("SIGKILL")) await once(child, "exit");
    await this.queue.close();
  }
}
