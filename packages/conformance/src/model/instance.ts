import type { Consumer } from "@pulsewire/client";
import type { Application } from "./application.ts";
import { readOptions, SUBSCRIPTION } from "./client-options.ts";
import { ConsumerApplication } from "./consumer-application.ts";
import type { Context } from "./context.ts";
import { hasDeadLetters, hasPattern, isScalable, isWorker, type ProducerSpec, type StepOf } from "./program.ts";
import type { Reading } from "./reading.ts";
import { type OpenTransaction, Sender } from "./sender.ts";
import { type CloseMethod, CREATE_TIMEOUTS, Service } from "./service.ts";
import { WorkerApplication } from "./worker-application.ts";

const RESULTS: ProducerSpec = {
  batching: "MixedKeys",
  chunking: "off",
  compression: "NONE",
  encryption: "off",
  maxPending: 0,
  blocks: true,
  usesSecondTopic: false,
};

export const at = <T>(items: readonly T[], index: number): T => items[index % items.length] as T;

/** A client with the program's producers, consumers and readers. It opens again whatever was closed or has failed. */
export class Instance {
  readonly service: Service;
  readonly senders: (Sender | undefined)[] = [];
  readonly readings: Reading[] = [];
  transaction: OpenTransaction | undefined;
  readonly #context: Context;
  readonly #applications: Application[] = [];
  /** Consumers of dead letters and results, by topic suffix. */
  readonly #observers = new Map<string, Consumer<unknown>>();
  readonly #closing = new Set<Promise<void>>();
  #results: Sender | undefined;
  #freeName: string | undefined;

  constructor(context: Context, serviceUrl: string) {
    this.#context = context;
    this.service = new Service(context, serviceUrl);
  }

  get applications(): readonly Application[] {
    return this.#applications;
  }

  /**
   * Tries once to open what is missing, and resolves with whether everything is open.
   *
   * @param needsProducers without it, a pattern has no topics until a step sends something
   */
  async open(needsProducers: boolean): Promise<boolean> {
    const context = this.#context;
    const { program, topic } = context;
    const { service } = this;
    const reopen = async (sender: Sender | undefined, name: string, spec: ProducerSpec) => {
      if (sender !== undefined && !sender.isBroken) return sender;
      await sender?.close("drain");
      return await Sender.open(context, service, name, spec);
    };
    for (const [index, spec] of needsProducers || !hasPattern(program) ? program.producers.entries() : []) {
      this.senders[index] = await reopen(this.senders[index], spec.usesSecondTopic ? `${topic}2` : topic, spec);
      if (this.senders[index] === undefined) return false;
    }
    if (program.consumer.forwards) {
      this.#results = await reopen(this.#results, `${topic}-results`, RESULTS);
      if (this.#results === undefined || !(await this.#observe("results"))) return false;
    }
    while (this.#applications.length < program.consumer.count) {
      // An Exclusive subscription is busy until its consumer has closed.
      await Promise.all(this.#closing);
      const application = isWorker(program)
        ? await WorkerApplication.open(context, service, () => this.#results)
        : await ConsumerApplication.open(context, service, () => this.#results, this.#freeName);
      if (application === undefined) return false;
      this.#applications.push(application);
      this.#freeName = undefined;
    }
    return (!hasDeadLetters(program) || (await this.#observe("dead"))) && service.isOpen;
  }

  /** Closes the consumers that cannot get their remaining messages. */
  async closeBroken(): Promise<void> {
    await Promise.all(
      this.#applications.filter(({ isBroken }) => isBroken).map((one) => this.closeConsumer(one, "drain")),
    );
  }

  async closeConsumer(application: Application | undefined, how: CloseMethod): Promise<void> {
    if (application === undefined || !this.#applications.includes(application)) return;
    const { program } = this.#context;
    this.#applications.splice(this.#applications.indexOf(application), 1);
    // A consumer that closes while disconnected keeps its segments for a minute, unless one of its name takes them.
    if (isScalable(program) && program.steps.some(({ op }) => op === "cut"))
      this.#freeName = application.consumer?.name;
    const closed = application.close(how).finally(() => this.#closing.delete(closed));
    this.#closing.add(closed);
    await closed;
  }

  async closePart({ what, how, index }: StepOf<"close">): Promise<void> {
    if (what === "producer") await at(this.senders, index)?.close(how);
    else if (what === "reader") await this.readings.splice(index % (this.readings.length || 1), 1)[0]?.close(how);
    else await this.closeConsumer(at(this.#applications, index), how);
  }

  async close(how: CloseMethod): Promise<void> {
    const { model } = this.#context;
    if (this.transaction !== undefined) model.rolledBack(this.transaction.model);
    this.transaction = undefined;
    for (const application of this.#applications) application.openGate?.();
    model.closing(how);
    await this.service.close(how);
    model.fault("close");
  }

  async #observe(suffix: "dead" | "results"): Promise<boolean> {
    const { model, topic, log, fail } = this.#context;
    const { service } = this;
    if (![undefined, "failed"].includes(this.#observers.get(suffix)?.state)) return true;
    const options = {
      ...readOptions(this.#context),
      topic: `${topic}-${suffix}`,
      subscription: SUBSCRIPTION,
      subscriptionInitialPosition: "Earliest",
      expireTimeOfIncompleteChunkedMessageMs: 2000,
    } as const;
    const consumer = await service.attempt(
      "subscribe",
      (call) => service.client.subscribe(options, call),
      CREATE_TIMEOUTS,
    );
    if (consumer === undefined) return false;
    this.#observers.set(suffix, consumer);
    const consume = async (): Promise<void> => {
      for await (const message of consumer) {
        log(`${suffix === "dead" ? "dead letter" : "result"} #${message.properties["n"]}`);
        if (suffix === "dead") model.deadLettered(message);
        else model.processed(model.received(message));
        await consumer.acknowledge(message);
      }
    };
    consume()
      .catch((error: unknown) => model.failures.ofCall(`consuming ${suffix}`, error))
      .catch(fail);
    return true;
  }
}
