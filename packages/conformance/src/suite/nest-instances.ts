import { type ChildProcess, fork } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { FaultProxy } from "../fault-proxy/fault-proxy.ts";
import type { BehaviourBroker, BehaviourContext } from "./behaviour-context.ts";
import { cutConsumer } from "./cut-consumer.ts";

const PROGRAM = fileURLToPath(new URL("../../test/resilience/nest-instance.mjs", import.meta.url));

interface Instance {
  readonly proxy: FaultProxy;
  process: ChildProcess;
}

/** Instances of a Nest service, each in a separate process behind its own fault proxy. */
export class NestInstances {
  readonly #topic: string;
  readonly #file: string;
  readonly #poisonEvery: number;
  readonly #instances: Instance[] = [];

  private constructor(topic: string, file: string, poisonEvery: number) {
    this.#topic = topic;
    this.#file = file;
    this.#poisonEvery = poisonEvery;
  }

  /**
   * Starts one instance per proxy. They are killed when the test ends.
   *
   * @param poisonEvery the handler always fails for multiples of this number
   */
  static async start(
    context: BehaviourContext<BehaviourBroker>,
    proxies: readonly FaultProxy[],
    poisonEvery: number,
  ): Promise<NestInstances> {
    const folder = await mkdtemp(join(tmpdir(), "pulsewire-nest-"));
    context.onEnd(() => rm(folder, { recursive: true, force: true }));
    const file = join(folder, "handled");
    await writeFile(file, "");
    const instances = new NestInstances(context.topic, file, poisonEvery);
    context.onEnd(async () => {
      for (const { process } of instances.#instances) await end(process);
    });
    await Promise.all(
      proxies.map(async (proxy) => instances.#instances.push({ proxy, process: await instances.#run(proxy) })),
    );
    return instances;
  }

  /** Cuts all connections of an instance and resolves once it has subscribed again. */
  async cut(index: number, reset: boolean): Promise<void> {
    const instance = this.#instances[index];
    if (instance !== undefined) await cutConsumer(instance.proxy, reset);
  }

  /** Kills an instance and starts a replacement. */
  async replace(index: number): Promise<void> {
    const instance = this.#instances[index];
    if (instance === undefined) return;
    await end(instance.process);
    instance.process = await this.#run(instance.proxy);
  }

  /** Returns the numbers of the events handled so far, in handling order, including duplicates. */
  async handled(): Promise<number[]> {
    const lines = (await readFile(this.#file, "utf8")).split("\n");
    return lines.slice(0, -1).map(Number);
  }

  async #run({ serviceUrl }: FaultProxy): Promise<ChildProcess> {
    const process = fork(PROGRAM, [serviceUrl, this.#topic, this.#file, String(this.#poisonEvery)], { execArgv: [] });
    await Promise.race([
      once(process, "message"),
      once(process, "exit").then(([code]) => Promise.reject(new Error(`a Nest instance exited with ${String(code)}`))),
    ]);
    return process;
  }
}

async function end(process: ChildProcess): Promise<void> {
  if (process.exitCode !== null || process.signalCode !== null) return;
  process.kill("SIGKILL");
  await once(process, "exit");
}
