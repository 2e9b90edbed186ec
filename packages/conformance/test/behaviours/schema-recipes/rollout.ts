import { DeadLetterError, type Producer, type PulsarClient, type Worker } from "@pulsewire/client";
import { expect } from "vitest";
import type { CliContext } from "../../../src/cli/run-cli.ts";
import type { FaultProxy } from "../../../src/fault-proxy/fault-proxy.ts";
import { eventually } from "../../../src/suite/eventually.ts";
import { definitionOf, runCommand } from "./guide.ts";

export interface Recipe {
  /** The section of the guide that defines the versions. */
  readonly heading: string;
  /** What each version's producer sends. */
  readonly sent: Readonly<Record<string, object>>;
  /** What a handler gets, if that differs from what its own version sends. */
  readonly read?: Readonly<Record<`${string} from ${string}`, object | "invalid">>;
}

/** Retries and dead letters fail every time, so that each later version has to read them too. */
type Purpose = "backlog" | "retry" | "dead letter" | `live ${number}`;

interface RunningWorker {
  readonly version: string;
  readonly worker: Worker;
  /** The purpose and writer of each message that reached the handler. */
  readonly handled: Set<string>;
}

/** Deploys the versions of a recipe, and checks every value that a handler gets. */
export class Rollout {
  readonly deadLetterReasons: string[] = [];
  readonly #context: CliContext;
  readonly #recipe: Recipe;
  readonly #proxy: FaultProxy;
  readonly #workers: RunningWorker[] = [];
  readonly #producers: { readonly version: string; readonly producer: Producer<unknown> }[] = [];
  readonly #writers = new Set<string>();
  readonly #calls: { readonly reader: string; readonly writer: string; readonly value: unknown }[] = [];
  #step = 0;

  private constructor(context: CliContext, recipe: Recipe, proxy: FaultProxy) {
    this.#context = context;
    this.#recipe = recipe;
    this.#proxy = proxy;
  }

  /** Starts a worker and a producer of the version `before`. */
  static async start(context: CliContext, recipe: Recipe): Promise<Rollout> {
    // An idle subscription retains the backlog.
    await context.admin.declareTopics([{ topic: context.topic, subscriptions: ["idle"] }]);
    const rollout = new Rollout(context, recipe, await context.startProxy());
    await rollout.deploy("before");
    return rollout;
  }

  /**
   * Runs a version beside the previous one, and then alone. The worker subscribes before the producer registers its
   * schema, and again afterwards, which covers both orders of a deploy.
   */
  async deploy(version: string, only?: "workers" | "producers"): Promise<void> {
    this.#step += 1;
    if (only !== "producers") this.#workers.push(await this.#startWorker(version, "billing"));
    if (only !== "workers") await this.#startProducer(version);
    await this.reconnect();
    await this.#checkLiveMessages();
    for (const { producer } of this.#producers.splice(0, this.#producers.length - 1)) await producer.close();
    for (const { worker } of this.#workers.splice(0, this.#workers.length - 1)) await worker.close();
    for (const worker of this.#workers) await this.#checkStoredMessages(worker);
    for (const { reader, writer, value } of this.#calls.splice(0)) {
      expect(value, `${reader} from ${writer}`).toEqual(this.#expected(reader, writer));
    }
  }

  /** Cuts every connection, so that the broker checks each running definition again. */
  async reconnect(): Promise<void> {
    const all: Pick<Worker, "on">[] = [
      ...this.#workers.map(({ worker }) => worker),
      ...this.#producers.map(({ producer }) => producer as Pick<Worker, "on">),
    ];
    const changes = all.map(
      (each) =>
        new Promise((resolve) =>
          each.on("stateChange", (change) => change.state !== "reconnecting" && resolve(change)),
        ),
    );
    this.#proxy.cutAll();
    for (const change of changes) expect(await change).toMatchObject({ state: "ready" });
  }

  /** The workers share a subscription, so this sends until each has a message of each producer. */
  async #checkLiveMessages(): Promise<void> {
    const purpose = `live ${this.#step}` as const;
    for (const { version, producer } of this.#producers) {
      await eventually(async () => {
        await Promise.all(this.#workers.map(() => this.#send(producer, version, purpose)));
        for (const worker of this.#workers) this.#expectHandled(worker, purpose, [version]);
      });
    }
  }

  async #checkStoredMessages(running: RunningWorker): Promise<void> {
    // The first step may not have stored a dead letter yet.
    if (this.#step > 1) await runCommand(this.#context, "Replaying dead letters");
    const late = await this.#startWorker(running.version, `late-${this.#step}`);
    await eventually(async () => {
      this.#expectHandled(late, "backlog", this.#writers);
      this.#expectHandled(running, "retry", this.#writers);
      this.#expectHandled(running, "dead letter", this.#writers);
    });
    await late.worker.close();
  }

  #expectHandled({ version, handled }: RunningWorker, purpose: Purpose, writers: Iterable<string>): void {
    for (const writer of writers) {
      if (this.#expected(version, writer) === "invalid") continue;
      expect([...handled], `worker of ${version}`).toContain(`${purpose} from ${writer}`);
    }
  }

  #expected(reader: string, writer: string): unknown {
    return this.#recipe.read?.[`${reader} from ${writer}`] ?? this.#recipe.sent[reader];
  }

  async #startWorker(version: string, subscription: string): Promise<RunningWorker> {
    const handled = new Set<string>();
    const worker = await this.#connect().createWorker({
      topic: definitionOf(this.#context, this.#recipe.heading, version),
      subscription,
      retry: { maxAttempts: 10_000, minDelayMs: 200, maxDelayMs: 200 },
      handler: (value, { message, attempt }) => {
        const { purpose, writer = "" } = message.properties;
        this.#calls.push({ reader: version, writer, value });
        if (purpose !== "retry" || attempt > 1) handled.add(`${purpose} from ${writer}`);
        if (subscription !== "billing") return;
        if (purpose === "retry") throw new Error("the bank is busy");
        if (purpose === "dead letter") throw new DeadLetterError("the account is closed");
      },
    });
    worker.on("deadLetter", ({ reason }) => this.deadLetterReasons.push(reason));
    return { version, worker, handled };
  }

  async #startProducer(version: string): Promise<void> {
    const topic = definitionOf(this.#context, this.#recipe.heading, version);
    const producer = await this.#connect().createProducer({ topic, batchingEnabled: false });
    this.#producers.push({ version, producer });
    if (this.#writers.has(version)) return;
    this.#writers.add(version);
    for (const purpose of ["backlog", "retry", "dead letter"] as const) await this.#send(producer, version, purpose);
  }

  async #send(producer: Producer<unknown>, writer: string, purpose: Purpose): Promise<void> {
    await producer.send({ value: this.#recipe.sent[writer], properties: { purpose, writer } });
  }

  #connect(): PulsarClient {
    // Without a logger, each deliberate failure becomes a process warning.
    const logger = { debug() {}, info() {}, warn() {}, error() {} };
    return this.#context.connect({
      serviceUrl: this.#proxy.serviceUrl,
      logger,
      backoff: { initialMs: 10, maxMs: 200 },
    });
  }
}
