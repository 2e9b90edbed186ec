import { setTimeout as sleep } from "node:timers/promises";
import { type FaultProxy, startFaultProxy } from "../fault-proxy/fault-proxy.ts";
import { pass } from "../fault-proxy/frame-hook.ts";
import {
  type Caller,
  type Instance,
  type Setup,
  startCaller,
  startClientProxy,
  startInstance,
  topicOf,
} from "./application.ts";
import { checkHistory, isSettled } from "./checks.ts";
import type { Call, History, Process } from "./history.ts";
import { CURRENT, type Release } from "./releases.ts";
import { type CallPlan, type Choose, chooser, type Disruption, REQUEST_TIMEOUT_MS, type Scenario } from "./scenario.ts";

/** Longer than any call and its abandoned runs may take. */
const SETTLE_MS = 300_000;

export interface Environment {
  readonly serviceUrl: string;
  readonly namespace: string;
  /** If set, about half of the callers and instances run it. */
  readonly olderRelease: Release | undefined;
  /** How late a timer may fire. */
  readonly toleranceMs: number;
  createPartitionedTopic(topic: string, partitions: number): unknown;
  unload(topic: string): Promise<unknown>;
  restart(options: { readonly kill: boolean }): Promise<unknown>;
  readonly onStart?: (process: Process, network: FaultProxy) => void;
}

type Running<T> = T & { readonly process: Process; readonly network: FaultProxy };

/** Runs a scenario, and rejects if it breaks a guarantee. */
export async function runScenario(scenario: Scenario, environment: Environment): Promise<History> {
  await using system = new System(scenario, environment);
  const { history } = system;
  await system.start();
  // Calls continue during a disruption, but disruptions take turns.
  let disrupted = Promise.resolve();
  for (const { pauseMs, action } of scenario.steps) {
    await sleep(pauseMs);
    if (typeof action === "string") disrupted = disrupted.then(() => system.disrupt(action));
    else system.send(action);
  }
  await disrupted;
  await settle(history);
  system.sendLastCalls();
  await settle(history);
  checkHistory(scenario, history, environment.toleranceMs);
  return history;
}

async function settle({ calls }: History): Promise<void> {
  const deadlineMs = performance.now() + SETTLE_MS;
  do await sleep(5000);
  while (!calls.every(isSettled) && performance.now() < deadlineMs);
}

/** Owns the callers and instances. Each reaches the broker through its own fault proxy. */
class System {
  readonly history: History = { calls: [], disruptions: [] };
  readonly #scenario: Scenario;
  readonly #environment: Environment;
  readonly #choose: Choose;
  readonly #instances: Running<Instance>[] = [];
  readonly #callers: Running<Caller>[] = [];
  readonly #crashed: Promise<unknown>[] = [];
  /** Includes partitions and temporary reply topics. */
  readonly #topics = new Set<string>();
  #started = 0;

  constructor(scenario: Scenario, environment: Environment) {
    this.#scenario = scenario;
    this.#environment = environment;
    this.#choose = chooser(~scenario.seed);
  }

  async start(): Promise<void> {
    const { partitions, replyPartitions, instances, callers, isStored, hasDurableReplies } = this.#scenario;
    for (const [name, count] of Object.entries({ charge: partitions, watch: partitions, reply: replyPartitions })) {
      if (count > 0) await this.#environment.createPartitionedTopic(this.#topic(name), count);
    }
    if (isStored && hasDurableReplies) {
      await using client = new CURRENT.PulsarClient({ serviceUrl: this.#environment.serviceUrl });
      await client.subscribe({ topic: this.#topic("reply"), subscription: "caller" });
    }
    while (this.#instances.length < instances) await this.#addInstance();
    while (this.#callers.length < callers) await this.#addCaller();
  }

  send(plans: readonly CallPlan[], { process, send } = this.#choose(this.#callers)): void {
    const { calls } = this.history;
    for (const plan of plans) {
      const call: Call = { id: calls.length, plan, caller: process, startMs: performance.now(), runs: [], values: [] };
      calls.push(call);
      send(call);
    }
  }

  /** Shows that every caller and handler has recovered. */
  sendLastCalls(): void {
    const plan = {
      method: "requestFrom",
      pausesMs: [0],
      repeatable: 1,
      shrinks: false,
      ending: "complete",
      cancelAfterMs: undefined,
    } as const;
    const plans = (["charge", "watch"] as const).map((handler) => ({ ...plan, handler }));
    for (const caller of this.#callers) this.send(plans, caller);
  }

  async disrupt(kind: Disruption): Promise<void> {
    const startMs = performance.now();
    const target = this.#choose(kind.endsWith("caller") ? this.#callers : this.#instances);
    await this.#apply(kind, target);
    const process = /unload|broker/.test(kind) ? undefined : target.process;
    this.history.disruptions.push({ kind, target: process, startMs, endMs: performance.now() });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#callers, ...this.#instances].map((running) => this.#stop(running)));
    await Promise.all(this.#crashed);
  }

  #apply(kind: Disruption, target: Running<Instance>): Promise<unknown> {
    switch (kind) {
      case "unload requests":
        return this.#unload(/\/(charge|watch)/);
      case "unload replies":
        return this.#unload(/\/reply/);
      case "unload control":
        return this.#unload(/-control/);
      case "restart broker":
      case "kill broker":
        return this.#restart(kind === "kill broker");
      case "cut instance":
      case "cut caller":
        return this.#cut(target.network, this.#choose([0, 0, 1000]));
      case "isolate instance":
      case "isolate caller":
        return this.#cut(target.network, REQUEST_TIMEOUT_MS + 5000);
      case "deploy":
        return this.#addInstance().then(() => this.#stop(target));
      case "crash instance":
        return this.#crash(target).then(() => this.#addInstance());
      case "crash caller":
        return this.#addCaller().then(() => this.#crash(target));
    }
  }

  #unload(pattern: RegExp): Promise<unknown> {
    const topics = [...this.#topics].filter((topic) => pattern.test(topic));
    return Promise.all(topics.map((topic) => this.#environment.unload(topic)));
  }

  /** The embedded broker restarts at once, so this keeps it unreachable for a while. */
  async #restart(kill: boolean): Promise<void> {
    const all = [...this.#callers, ...this.#instances];
    for (const { network } of all) network.refuse(true);
    await Promise.all([this.#environment.restart({ kill }), sleep(this.#choose([0, 3000]))]);
    for (const { network } of all) network.refuse(false);
  }

  /** The stall loses either receipts, so that producers resend, or acknowledgements. */
  async #cut(network: FaultProxy, downMs: number): Promise<void> {
    const direction = this.#choose(["toClient", "toBroker"]);
    for (const connection of network.connections) connection.stall(direction);
    await sleep(this.#choose([0, 50, 700]));
    network.refuse(true);
    network.cutAll();
    await sleep(downMs);
    network.refuse(false);
  }

  async #stop(running: Running<Instance>): Promise<void> {
    for (const list of [this.#instances, this.#callers] as unknown[][]) {
      if (list.includes(running)) list.splice(list.indexOf(running), 1);
    }
    running.process.stoppedAtMs = performance.now();
    await running.close();
    await running.network.close();
  }

  async #crash(running: Running<Instance>): Promise<void> {
    running.process.crashedAtMs = performance.now();
    running.network.refuse(true);
    running.network.cutAll();
    this.#crashed.push(this.#stop(running));
  }

  async #addInstance(): Promise<void> {
    const start = (setup: Setup, process: Process) => startInstance(setup, process, this.history.calls);
    this.#instances.push(await this.#launch("instance", start));
  }

  async #addCaller(): Promise<void> {
    const [name, start] = this.#choose([
      ["caller", startCaller],
      ["proxy", startClientProxy],
    ]);
    const replyTopic = this.#choose([undefined, `persistent://${this.#environment.namespace}/reply`]);
    this.#callers.push(await this.#launch(name, async (setup) => start(setup, replyTopic)));
  }

  async #launch<T>(role: string, start: (setup: Setup, process: Process) => Promise<T>): Promise<Running<T>> {
    const { serviceUrl, namespace, olderRelease, onStart } = this.#environment;
    const release = this.#choose([CURRENT, olderRelease ?? CURRENT]);
    const process: Process = { name: `${role} ${this.#started++}`, isOld: release !== CURRENT };
    const network = await startFaultProxy({ target: serviceUrl });
    network.onFrame(({ command }) => {
      if (command.type === "SUBSCRIBE") this.#topics.add(command.body.topic);
      return pass;
    });
    onStart?.(process, network);
    const setup = { scenario: this.#scenario, namespace, release, serviceUrl: network.serviceUrl };
    return { ...(await start(setup, process)), process, network };
  }

  #topic(name: string): string {
    return topicOf(this.#scenario, this.#environment.namespace, name);
  }
}
