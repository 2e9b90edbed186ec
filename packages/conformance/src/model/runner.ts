import { ok } from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { PulsarAdmin } from "@pulsewire/admin";
import { MessageId, type Producer, PulsarClient, type Transaction } from "@pulsewire/client";
import type { OwnBroker } from "../broker/broker-adapter.ts";
import { type FaultProxy, startFaultProxy } from "../fault-proxy/fault-proxy.ts";
import { type FrameAction, type ProxiedFrame, pass } from "../fault-proxy/frame-hook.ts";
import { interleaveSends } from "../fault-proxy/interleave-sends.ts";
import { report } from "../run/environment.ts";
import { reportTopic } from "../suite/topic-report.ts";
import { isBacklogEmpty, isCursorStalled, namespaceOf } from "./admin.ts";
import { Application, type ApplicationContext } from "./application.ts";
import { consumerOptions, plainConsumerOptions, producerOptions } from "./client-options.ts";
import { changeLayout, createScalableTopic, type LayoutStep } from "./layout.ts";
import { Model, type ModelTransaction } from "./model.ts";
import { isScalable, type Program, type Step } from "./program.ts";
import type { RestartBarrier } from "./restart-barrier.ts";

/** A step counts as stuck when no message advances for this long. */
const STUCK_AFTER_MS = 60_000;
/** Outlasts any wait for a restart. */
const NO_TIMEOUT_MS = 3_600_000;

export type BrokerUrls = Pick<OwnBroker, "serviceUrl" | "adminUrl">;
type Sends = Extract<Step, { op: "send" }>["sends"];
type OpenTransaction = ModelTransaction & { readonly real: Transaction };

const at = <T>(items: readonly T[], index: number): T => items[index % items.length] as T;

/** Runs a program on new topics. Rejects with the broken guarantee, the broker's state and a log of events. */
export async function runProgram(program: Program, broker: BrokerUrls, barrier?: RestartBarrier): Promise<void> {
  await using proxy = await startFaultProxy({ target: broker.serviceUrl });
  // Apache Pulsar can take 30 seconds to load a topic that was just unloaded. The runner detects stuck steps itself.
  await using admin = new PulsarAdmin({ serviceUrl: broker.adminUrl, operationTimeoutMs: 2 * STUCK_AFTER_MS });
  await new Runner(program, admin, proxy, barrier).run();
}

class Runner implements ApplicationContext {
  readonly program: Program;
  readonly model: Model;
  readonly client: PulsarClient;
  readonly #admin: PulsarAdmin;
  readonly #proxy: FaultProxy;
  readonly #barrier: RestartBarrier | undefined;
  readonly #topic: string;
  /** The partitions, and the retry or dead letter topic. */
  #topics: string[];
  readonly #producers: Producer<unknown>[] = [];
  readonly #applications: Application[] = [];
  readonly #sends: Promise<void>[] = [];
  readonly #events: string[] = [];
  readonly #deliveredEntries = new Set<string>();
  readonly #failure = new AbortController();
  #hasStalled = false;
  #transaction: OpenTransaction | undefined;
  #cut: { readonly at: string; index: number } | undefined;

  constructor(program: Program, admin: PulsarAdmin, proxy: FaultProxy, barrier: RestartBarrier | undefined) {
    this.program = program;
    this.model = new Model(program);
    this.client = new PulsarClient({
      serviceUrl: proxy.serviceUrl,
      operationTimeoutMs: NO_TIMEOUT_MS,
      connectionTimeoutMs: STUCK_AFTER_MS,
      backoff: { initialMs: 20, maxMs: 1000 },
    });
    this.#admin = admin;
    this.#proxy = proxy;
    this.#barrier = barrier;
    const topic = `${isScalable(program) ? "topic" : "persistent"}://${namespaceOf(program.deduplication)}/${randomUUID().slice(-12)}`;
    this.#topic = topic;
    this.#topics = Array.from({ length: program.partitions }, (_, index) => `${topic}-partition-${index}`);
    if (program.partitions === 0) this.#topics.push(topic);
    if (program.segments === 0) this.#topics = this.#topics.map((name) => name.replace("topic:", "persistent:"));
    if (program.consumer.onFailure === "retry") this.#topics.push(`${topic}-retry`);
    if (program.consumer.onFailure === "deadLetter") this.#topics.push(`${topic}-dead`);
    proxy.onFrame((frame) => this.#onFrame(frame));
    if (program.interleavesProducers) proxy.onFrame(interleaveSends());
  }

  log(event: string): void {
    if (!this.#failure.signal.aborted) this.#events.push(`${new Date().toISOString().slice(11, -1)} ${event}`);
  }

  fail(error: unknown): void {
    this.#failure.abort(error);
  }

  async run(): Promise<void> {
    try {
      await this.#watch("setup", this.#setUp());
      for (const step of [...this.program.steps, { op: "drain" } as const]) {
        this.log(`step ${step.op}`);
        // A restart waits for the other programs, so it has no deadline.
        await (step.op === "restart" ? this.#perform(step) : this.#watch(step.op, this.#perform(step)));
      }
      await this.#watch(
        "close",
        this.#stopApplications().then(() => this.client.close()),
      );
    } catch (error) {
      this.fail(error);
      const outstanding = this.model.outstanding.map(({ n, send, state }) => `#${n} (${send}, ${state})`);
      const topics = await Promise.all(this.#topics.map((topic) => reportTopic(this.#admin, topic)));
      await this.client.close({ drain: false });
      const lines = [
        String(error),
        `Outstanding: ${outstanding.join(", ")}`,
        ...topics,
        ...this.#events.slice(0, 2000),
      ];
      throw new Error(lines.join("\n"), { cause: error });
    }
    // Frees the broker's memory in a long run.
    const { topics, scalableTopics } = this.#admin;
    const free = (topic: string) =>
      topic.startsWith("topic:") ? scalableTopics.deleteScalableTopic(topic, { force: true }) : topics.unload(topic);
    await Promise.allSettled(this.#topics.map(free));
  }

  get #progress(): number {
    return this.model.progress + this.#deliveredEntries.size;
  }

  /** Waits for a step, but rejects as soon as it is stuck or anything fails in the background. */
  async #watch(name: string, step: Promise<unknown>): Promise<void> {
    const done = new AbortController();
    void step.then(
      () => done.abort(),
      (error: unknown) => this.fail(error),
    );
    const signal = AbortSignal.any([done.signal, this.#failure.signal]);
    for (let progress = -1; progress !== this.#progress && !signal.aborted; ) {
      progress = this.#progress;
      await sleep(STUCK_AFTER_MS, undefined, { signal }).catch(() => {});
      if (!signal.aborted && progress === this.#progress && (await this.#unloadStalledTopic())) progress = -1;
    }
    this.#failure.signal.throwIfAborted();
    ok(done.signal.aborted, `${name} made no progress for ${STUCK_AFTER_MS} ms`);
  }

  /** Recovers, once per program, from a stall inside Apache Pulsar 4.0.7. See docs/pulsar-known-issues.md. */
  async #unloadStalledTopic(): Promise<boolean> {
    if (this.program.broker !== "apache-pulsar" || this.#hasStalled) return false;
    for (const [index, topic] of this.#topics.entries()) {
      if (!(await isCursorStalled(this.#admin, topic).catch(() => false))) continue;
      this.#hasStalled = true;
      report(`unloading ${topic} because Apache Pulsar's cursor has stalled`);
      await this.#perform({ op: "unload", index });
    }
    return this.#hasStalled;
  }

  async #setUp(): Promise<void> {
    const { program, client } = this;
    if (isScalable(program)) await createScalableTopic(this.#admin, this.#topic, program);
    else if (program.partitions > 0) await this.#admin.topics.createPartitionedTopic(this.#topic, program.partitions);
    for (const spec of program.producers) {
      this.#producers.push(await client.createProducer(producerOptions(program, this.#topic, spec)));
    }
    while (this.#applications.length < program.consumer.count) await this.#addApplication();
    if (program.consumer.onFailure !== "deadLetter") return;
    const deadLetters = await client.subscribe(plainConsumerOptions(program, `${this.#topic}-dead`));
    (async () => {
      for await (const message of deadLetters) {
        this.log(`dead letter #${message.properties["n"]}`);
        this.model.deadLettered(message);
        await deadLetters.acknowledge(message);
      }
    })().catch((error: unknown) => this.fail(error));
  }

  async #perform(step: Step): Promise<unknown> {
    switch (step.op) {
      case "send":
        return this.#send(step.sends);
      case "sendInTransaction":
        this.#transaction ??= { state: "open", real: await this.client.newTransaction({ timeoutMs: NO_TIMEOUT_MS }) };
        return this.#send(step.sends, this.#transaction);
      case "commit":
      case "abort":
        return await this.#endTransaction(step.op);
      case "flush":
        return await Promise.all(this.#sends);
      case "drain":
        return await this.#drain();
      case "block":
        return await this.#stopApplications();
      case "pause":
        return this.#applications.map(({ consumer }) => consumer.pause());
      case "resume":
        return this.#applications.map((application) => application.start());
      case "sleep":
        return await sleep(step.ms);
      case "fallBehind":
        await this.#perform({ op: step.how });
        this.#send(step.sends);
        await Promise.all(this.#sends);
        await sleep(step.ms);
        return await this.#perform({ op: "resume" });
      case "seek":
        return await this.#seek(step);
      case "replaceConsumer":
        return await this.#replaceConsumer(step.index);
      case "unload":
        // Apache Pulsar can lose a cursor update that is being written, as it does in a restart.
        this.model.fault(this.program.broker === "apache-pulsar" ? "restart" : "disconnect");
        return await this.#admin.topics.unload(at(this.#topics, step.index));
      case "cut":
        this.#cut = { ...step };
        if (step.at !== "now") return;
        this.model.fault("disconnect");
        return this.#proxy.cutAll();
      case "split":
      case "merge":
      case "migrate":
        return await this.#changeLayout(step);
      case "restart":
        return await this.#barrier?.restart(() => {
          this.#send(step.sends);
          this.model.fault("restart");
        });
    }
  }

  async #changeLayout(step: LayoutStep): Promise<void> {
    this.model.layoutChanging();
    const changed = changeLayout(this.#admin, this.#topic, step).then((event) => this.log(event));
    // A change takes about 100 ms, and the messages should meet each of its stages.
    const sending = async (): Promise<void> => {
      for (const one of step.sends) {
        this.#send([one, one]);
        await sleep(120 / step.sends.length);
      }
    };
    await Promise.all([changed, sending()]);
    if (!this.#topics.includes(this.#topic)) this.#topics.push(this.#topic);
  }

  /** Does not wait for receipts, so the following steps meet messages in flight. */
  #send(sends: Sends, transaction?: OpenTransaction): void {
    for (const { producer, message } of sends) {
      const m = this.model.sending(message, at(this.program.producers, producer), transaction);
      const sent = at(this.#producers, producer).send(
        { value: m.value, key: message.key ?? undefined, deliverAt: m.deliverAt, properties: { n: String(m.n) } },
        { transaction: transaction?.real },
      );
      const checked = sent.then(
        (id) => {
          this.log(`sent #${m.n} as ${id.toString()}`);
          this.model.stored(m, id);
        },
        (error: unknown) => this.model.rejected(m, error),
      );
      this.#sends.push(checked.catch((error: unknown) => this.fail(error)));
    }
  }

  async #endTransaction(how: "commit" | "abort"): Promise<void> {
    const transaction = this.#transaction;
    if (transaction === undefined) return;
    this.#transaction = undefined;
    transaction.state = how === "commit" ? "committing" : "aborted";
    if (how === "abort") await transaction.real.abort();
    else await transaction.real.commit().catch((error: unknown) => this.model.commitFailed(transaction, error));
  }

  /** Waits until every message is processed and the backlog is zero. */
  async #drain(): Promise<void> {
    await this.#endTransaction("commit");
    await Promise.all(this.#sends);
    for (const application of this.#applications) application.start();
    for (let round = 1; ; round++) {
      await sleep(Math.min(10 * round, 300), undefined, { signal: this.#failure.signal });
      if (this.model.outstanding.length === 0) {
        if (await this.#isBacklogEmpty()) return this.model.drained();
      } else if (round % 10 === 0 && !isScalable(this.program) && (await this.#isBacklogEmpty())) {
        // Reporting a loss without waiting for the timeout keeps shrinking fast.
        const lost = this.model.outstanding.find(({ id }) => id === undefined);
        ok(lost === undefined, `#${lost?.n} is lost: it never arrived and the backlog is zero`);
      }
    }
  }

  async #isBacklogEmpty(): Promise<boolean> {
    const { messages, outstanding } = this.model;
    // Apache Pulsar can store a transaction's messages after its abort marker. They stay until the next publish.
    const hasAborted = messages.some((m) => m.transaction?.state === "aborted");
    const ignoresHidden = this.program.broker === "apache-pulsar" && hasAborted && outstanding.length === 0;
    for (const topic of this.#topics) {
      // The request fails while the topic is being loaded.
      if (!(await isBacklogEmpty(this.#admin, topic, ignoresHidden).catch(() => false))) return false;
    }
    return true;
  }

  async #seek({ to, index }: Extract<Step, { op: "seek" }>): Promise<void> {
    await this.#drain();
    await this.#stopApplications();
    // A seek cannot cancel the acknowledgements that another consumer is still grouping, so let those be sent first.
    if (this.#applications.length > 1) await sleep(2 * this.program.consumer.ackGroupMs);
    const ids = this.model.messages.flatMap(({ id }) => id ?? []);
    const target = to === "message" && ids.length > 0 ? at(ids, index) : undefined;
    const { consumer } = at(this.#applications, index);
    await consumer.seek(target ?? ((topic) => (topic.endsWith("-retry") ? undefined : MessageId.earliest)));
    this.model.rewound(target);
    for (const application of this.#applications) application.start();
  }

  async #addApplication(consumerName?: string): Promise<void> {
    const options = { ...consumerOptions(this.program, this.#topic), consumerName };
    const application = new Application(await this.client.subscribe(options), this);
    this.#applications.push(application);
    application.start();
  }

  async #replaceConsumer(index: number): Promise<void> {
    const [application] = this.#applications.splice(index % this.#applications.length, 1);
    await application?.stop();
    this.model.fault("disconnect");
    await application?.consumer.close();
    // A consumer that closes while disconnected keeps its segments for a minute, unless one of its name takes them.
    const keepsName = isScalable(this.program) && this.program.steps.some(({ op }) => op === "cut");
    await this.#addApplication(keepsName ? application?.consumer.name : undefined);
  }

  async #stopApplications(): Promise<void> {
    await Promise.all(this.#applications.map((application) => application.stop()));
  }

  #onFrame({ type, command, bytes }: ProxiedFrame): FrameAction {
    if (process.env["PULSEWIRE_MODEL_FRAMES"] === "1") {
      this.log(
        `  ${type} ${JSON.stringify(command.body, (_, value: unknown) => (typeof value === "bigint" ? String(value) : value))}`,
      );
    }
    if (command.type === "MESSAGE") {
      const { ledgerId, entryId } = command.body.messageId;
      this.#deliveredEntries.add(`${ledgerId}:${entryId}`);
    }
    if (type === "PRODUCER" || type === "SUBSCRIBE") this.model.attaching();
    if (command.type === "ACTIVE_CONSUMER_CHANGE" && !command.body.isActive) this.model.consumerDeactivated();
    if (this.#cut?.at !== type || this.#cut.index-- > 0) return pass;
    this.#cut = undefined;
    this.log(`connection cut in ${type}`);
    this.model.fault("disconnect");
    return { kind: "cut", bytes: bytes.length >> 1 };
  }
}
