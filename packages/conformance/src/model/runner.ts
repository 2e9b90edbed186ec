import { ok } from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { MessageId } from "@pulsewire/client";
import { type FaultProxy, startFaultProxy } from "../fault-proxy/fault-proxy.ts";
import { report } from "../run/environment.ts";
import { namespaceOf } from "./admin.ts";
import { Calls } from "./calls.ts";
import { SUBSCRIPTION } from "./client-options.ts";
import type { Context } from "./context.ts";
import type { Deployment } from "./deployment/program.ts";
import { runDeployment } from "./deployment/runner.ts";
import type { Environment } from "./environment.ts";
import { at, Instance } from "./instance.ts";
import { Model } from "./model.ts";
import { Network } from "./network.ts";
import {
  hasDeadLetters,
  isDisruptive,
  isScalable,
  NO_TIMEOUT_MS,
  type Program,
  retryModeOf,
  type Step,
  type StepOf,
} from "./program.ts";
import { Reading } from "./reading.ts";
import type { OpenTransaction } from "./sender.ts";
import type { CloseMethod } from "./service.ts";
import { abort, begin, commit } from "./transactions.ts";
import { upload } from "./upload.ts";
import { UserCode } from "./user-code.ts";

const MAX_EVENTS = 2000;

/** These steps only plan a fault, so that one can also hit the first connection. */
const NEEDS_NOTHING: readonly Step["op"][] = ["abortCall", "loseCommand", "outage", "misbehave", "sleep"];
const NEEDS_PRODUCERS: readonly Step["op"][] = [
  "send",
  "sendInTransaction",
  "fallBehind",
  "restart",
  "unload",
  "split",
  "merge",
  "migrate",
];

/** Runs a program on new topics. Rejects with the broken guarantee, the broker's state and a log of events. */
export async function runProgram(program: Program | Deployment, environment: Environment): Promise<void> {
  if ("instances" in program) return await runDeployment(program, environment);
  await using proxy = await startFaultProxy({ target: environment.serviceUrl });
  await new Runner(program, environment, proxy).run();
}

class Runner implements Context {
  readonly program: Program;
  readonly environment: Environment;
  readonly topic: string;
  readonly model: Model;
  readonly calls: Calls;
  readonly userCode: UserCode;
  readonly #ended = new AbortController();
  readonly ended = this.#ended.signal;
  readonly #serviceUrl: string;
  readonly #network: Network;
  /** The partitions, and the other topics that have the subscription. */
  readonly #topics: string[];
  readonly #sends: Promise<unknown>[] = [];
  /** Closes and uploads, which run beside the steps. */
  readonly #background = new Set<Promise<void>>();
  readonly #events: string[] = [];
  #instance: Instance;
  #clientClosed: Promise<void> | undefined;
  #hasStalled = false;

  constructor(program: Program, environment: Environment, proxy: FaultProxy) {
    const { onFailure, forwards } = program.consumer;
    const topic = `${isScalable(program) ? "topic" : "persistent"}://${namespaceOf(program.deduplication)}/${environment.topicName}`;
    this.program = program;
    this.environment = environment;
    this.topic = topic;
    this.model = new Model(program, environment.ledger);
    this.calls = new Calls(this);
    this.userCode = new UserCode(this.log);
    this.#serviceUrl = proxy.serviceUrl;
    this.#network = new Network(this, proxy);
    this.#instance = new Instance(this, proxy.serviceUrl);
    const main = program.segments === 0 ? topic.replace("topic:", "persistent:") : topic;
    this.#topics = Array.from({ length: program.partitions }, (_, index) => `${main}-partition-${index}`);
    if (program.partitions === 0) this.#topics.push(main);
    if (program.producers.some(({ usesSecondTopic }) => usesSecondTopic)) this.#topics.push(`${topic}2`);
    if (onFailure === "retry") this.#topics.push(`${topic}-retry`);
    if (retryModeOf(program) === "retryTopic") this.#topics.push(`${topic}-${SUBSCRIPTION}-RETRY`);
    if (hasDeadLetters(program)) this.#topics.push(`${topic}-dead`);
    if (forwards) this.#topics.push(`${topic}-results`);
    if (environment.simulation === undefined) return;
    environment.simulation.onIdle = () => this.#instance.service.checkAlive();
    environment.simulation.onCrash = this.fail;
  }

  readonly log = (event: string): void => {
    if (this.ended.aborted) return;
    const line = `${(Date.now() % 86_400_000) / 1000} ${event}`;
    this.environment.simulation?.onEvent(line);
    if (this.#events.length < MAX_EVENTS) this.#events.push(line);
  };

  readonly fail = (error: unknown): void => this.#ended.abort(error);

  readonly check = (assertion: () => void): void => {
    try {
      assertion();
    } catch (violation) {
      this.fail(violation);
    }
  };

  async run(): Promise<void> {
    const { environment } = this;
    try {
      await this.#watch("setup", environment.createTopic(this.topic, this.program));
      for (const step of [...this.program.steps, { op: "drain" } as const]) {
        this.log(`step ${step.op}`);
        if (!NEEDS_NOTHING.includes(step.op))
          await this.#watch("opening", this.#open(NEEDS_PRODUCERS.includes(step.op)));
        if (isDisruptive(step)) this.#disrupt(step);
        // A restart waits for the other programs, so it has no deadline.
        await (step.op === "restart" ? this.#perform(step) : this.#watch(step.op, this.#perform(step)));
        for (const reading of this.#instance.readings) if (!reading.isBusy) reading.catchUp().catch(this.fail);
      }
      await this.#watch("close", this.#clientClosed ?? this.#instance.close("drain"));
      this.#ended.abort();
      environment.ledger.result = { kind: "programs", delivered: this.model.delivered };
    } catch (error) {
      const isExcused = !this.ended.aborted && (await this.#isBlockedByEndedTransaction());
      this.fail(error);
      const outstanding = this.model.outstanding.map(({ n, send, state }) => `#${n} (${send}, ${state})`);
      const topics = await Promise.all(this.#topics.map((topic) => environment.describe(topic)));
      await Promise.race([this.#instance.service.client.close({ drain: false }), sleep(environment.toleranceMs)]);
      if (isExcused) return report(`gave up on ${this.topic}: Apache Pulsar keeps an expired transaction open`);
      const lines = [String(error), `Outstanding: ${outstanding.join(", ")}`, ...topics, ...this.#events];
      throw new Error(lines.join("\n"), { cause: error });
    }
    await Promise.allSettled(this.#topics.map((topic) => environment.release(topic)));
  }

  get #progress(): number {
    return this.model.progress + this.model.deliveredEntries.size;
  }

  /** Waits for a step, but rejects as soon as it is stuck or anything fails in the background. */
  async #watch(name: string, step: Promise<unknown>): Promise<void> {
    const { stuckAfterMs } = this.environment;
    let isDone = false;
    let wake = (): void => {};
    const onEnded = (): void => wake();
    this.ended.addEventListener("abort", onEnded);
    step.then(() => {
      isDone = true;
      wake();
    }, this.fail);
    for (let progress = -1; progress !== this.#progress && !isDone && !this.ended.aborted;) {
      progress = this.#progress;
      const { healsAtMs } = this.#network;
      let timer: NodeJS.Timeout | undefined;
      await new Promise<void>((resolve) => {
        wake = resolve;
        // The backoff grows with the length of an outage.
        timer = setTimeout(resolve, stuckAfterMs + 1.2 * Math.max(0, healsAtMs - performance.now()));
      });
      clearTimeout(timer);
      if (isDone || this.ended.aborted || progress !== this.#progress) continue;
      const mayContinue =
        healsAtMs !== this.#network.healsAtMs ||
        (await this.#unloadStalledTopic()) ||
        (await this.#unloadSplitBatches());
      if (mayContinue) progress = -1;
    }
    this.ended.removeEventListener("abort", onEnded);
    this.ended.throwIfAborted();
    ok(isDone, `${name} made no progress for ${stuckAfterMs} ms`);
  }

  /** Returns false unless the broker keeps a batch that only an unload redelivers. */
  async #unloadSplitBatches(): Promise<boolean> {
    const { batchIndexAckEnabled = true, transactionCoordinatorEnabled } = this.program.brokerSettings ?? {};
    if (batchIndexAckEnabled || !transactionCoordinatorEnabled || this.model.outstanding.length > 0) return false;
    if (!this.model.ledger.passes({}, false, { splitBatchStays: this.#network.splitBatches.take().length > 0 }))
      return false;
    for (const index of this.#topics.keys()) await this.#perform({ op: "unload", index });
    return true;
  }

  /** Recovers, once per program, from a stall inside Apache Pulsar 4.0.7. See docs/reference/brokers.md. */
  async #unloadStalledTopic(): Promise<boolean> {
    if (this.program.broker !== "apache-pulsar" || this.#hasStalled) return false;
    for (const [index, topic] of this.#topics.entries()) {
      if (!(await this.environment.isStalled(topic).catch(() => false))) continue;
      if (!this.model.ledger.passes({}, false, { pulsarStalls: true })) break;
      this.#hasStalled = true;
      report(`unloading ${topic} because Apache Pulsar's cursor has stalled`);
      await this.#perform({ op: "unload", index });
    }
    return this.#hasStalled;
  }

  /**
   * A busy Apache Pulsar can store a message after the timeout of its transaction, and then withholds the rest of the
   * topic for good. The network has checked that the client wrote the message in time.
   */
  async #isBlockedByEndedTransaction(): Promise<boolean> {
    const { broker, client } = this.program;
    if (broker !== "apache-pulsar" || client.transactionTimeoutMs === NO_TIMEOUT_MS) return false;
    const results = await Promise.allSettled(this.#topics.map((topic) => this.environment.hasOpenTransaction(topic)));
    const pulsarKeepsTransactionOpen = results.some((result) => result.status === "fulfilled" && result.value);
    return this.model.ledger.passes({}, false, { pulsarKeepsTransactionOpen });
  }

  #disrupt({ op }: Step): void {
    // A signal must not fail any call but its own.
    if (op !== "abortCall") this.model.failures.disrupted();
    this.model.faultPlanned();
  }

  /** Waits a little longer each round, so that a long outage needs few. */
  #pause(round: number): Promise<void> {
    const ms = this.environment.simulation ? 10 * round ** 2 : Math.min(10 * round, 300);
    return sleep(Math.min(ms, this.environment.stuckAfterMs / 10), undefined, { signal: this.ended });
  }

  async #open(needsProducers: boolean): Promise<void> {
    for (let round = 1; ; round++) {
      await this.#clientClosed;
      if (await this.#instance.open(needsProducers)) return;
      await this.#pause(round);
    }
  }

  #inBackground(work: Promise<void>): void {
    const done = work.catch(this.fail).finally(() => this.#background.delete(done));
    this.#background.add(done);
  }

  async #perform(step: Step): Promise<unknown> {
    const { environment } = this;
    const instance = this.#instance;
    const { service, applications } = instance;
    switch (step.op) {
      case "send":
        return this.#send(step.sends);
      case "sendInTransaction": {
        const transaction = instance.transaction ?? (await begin(this, service));
        if (transaction === undefined || !service.isOpen) return;
        instance.transaction = transaction;
        return this.#send(step.sends, transaction);
      }
      case "commit":
      case "abort":
        return await this.#endTransaction(step.op);
      case "flush":
        await Promise.all(instance.senders.map(async (sender) => await sender?.flush()));
        return await Promise.all(this.#sends);
      case "drain":
        return await this.#drain();
      case "block":
        return await Promise.all(applications.map((application) => application.stop()));
      case "pause":
        return applications.map((application) => application.pause());
      case "resume":
        return applications.map((application) => application.start());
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
      case "inspect":
        return await this.#inspect();
      case "read": {
        const reading = await Reading.open(this, service, step);
        return reading && instance.readings.push(reading);
      }
      case "upload":
        return this.#inBackground(upload(this, () => this.#instance.service, step));
      case "close":
        return this.#close(step);
      case "abortCall":
        return this.calls.abortOne(step);
      case "misbehave":
        return this.userCode.plan(step);
      case "unload":
        // Apache Pulsar can lose a cursor update that is being written, as it does in a restart.
        this.model.fault(this.program.broker === "apache-pulsar" ? "restart" : "disconnect");
        return await environment.unload(at(this.#topics, step.index));
      case "cut":
        return this.#network.cut(step);
      case "loseCommand":
        return this.#network.loseCommand(step);
      case "outage":
        this.#network.outage(step);
        for (const one of step.sends) {
          this.#send([one]);
          await sleep(1000 / step.sends.length);
        }
        return;
      case "suspend":
        // Frames that have left the client arrive first. It wakes up with a dead connection.
        await sleep(30);
        environment.simulation?.suspend(step.ms);
        return this.#network.cutAtNextFrame();
      case "split":
      case "merge":
      case "migrate":
        return await this.#changeLayout(step);
      case "restart":
        return await environment.restart(() => {
          this.#send(step.sends);
          this.model.fault("restart");
        });
    }
  }

  async #changeLayout(step: StepOf<"split">): Promise<void> {
    this.model.layoutChanging();
    const changed = this.environment.changeLayout(this.topic, step).then(this.log);
    // A change takes about 100 ms, and the messages should meet each of its stages.
    const sending = async (): Promise<void> => {
      for (const one of step.sends) {
        this.#send([one, one]);
        await sleep(120 / step.sends.length);
      }
    };
    await Promise.all([changed, sending()]);
    if (!this.#topics.includes(this.topic)) this.#topics.push(this.topic);
  }

  /** Does not wait for receipts, so the following steps meet messages in flight. The sender checks each result. */
  #send(sends: StepOf<"send">["sends"], transaction?: OpenTransaction): void {
    // About one step in three is sent as a list.
    if (sends.length % 3 === 0 && sends[0] !== undefined) {
      const specs = sends.map(({ message }) => message);
      const sent = at(this.#instance.senders, sends[0].producer)?.sendMany(specs, transaction);
      if (sent !== undefined) this.#sends.push(sent);
      return;
    }
    for (const { producer, message } of sends) {
      const sent = at(this.#instance.senders, producer)?.send(message, transaction);
      if (sent !== undefined) this.#sends.push(sent.catch(() => {}));
    }
  }

  async #endTransaction(how: "commit" | "abort"): Promise<void> {
    const { transaction, service } = this.#instance;
    this.#instance.transaction = undefined;
    if (transaction !== undefined) await (how === "commit" ? commit : abort)(this, service, transaction);
  }

  #close(step: StepOf<"close">): void {
    const instance = this.#instance;
    const application = at(instance.applications, step.index);
    const closeNow = (): Promise<void> => {
      if (!instance.service.isOpen) return Promise.resolve();
      const closed =
        step.what === "client"
          ? this.#replaceClient(step.how)
          : step.how === "inHandler" && step.what === "consumer"
            ? instance.closeConsumer(application, step.how)
            : instance.closePart(step);
      this.#inBackground(closed);
      return closed;
    };
    const closeSoon = (): void => this.#inBackground(sleep(step.afterMs).then(closeNow));
    if (step.how === "inHandler" && application !== undefined) application.interruption = closeNow;
    else if (step.at === "now") closeSoon();
    else this.#network.whenFrame(step.at, step.index % 3, closeSoon);
  }

  #replaceClient(how: CloseMethod): Promise<void> {
    this.#clientClosed = this.#instance.close(how).then(() => {
      this.#instance = new Instance(this, this.#serviceUrl);
      this.#clientClosed = undefined;
    });
    return this.#clientClosed;
  }

  /** Makes the calls that only ask for something. */
  async #inspect(): Promise<void> {
    const { service, applications } = this.#instance;
    const consumer = applications[0]?.consumer;
    if (consumer === undefined) return;
    await Promise.all([
      service.attempt("getLastMessageIds", (call) => consumer.getLastMessageIds(call)),
      service.attempt("getBrokerConsumerStats", async (call) => await consumer.getBrokerConsumerStats(call)),
      service.attempt("getPartitionsForTopic", (call) => service.client.getPartitionsForTopic(this.topic, call)),
    ]);
  }

  /** Waits until every message is processed, the backlog is zero and the readers have caught up. */
  async #drain(): Promise<void> {
    await this.#endTransaction("commit");
    await Promise.all(this.#sends);
    let busyAtMs = performance.now();
    const subject = {};
    for (let round = 1; ; round++) {
      await this.#instance.closeBroken();
      await this.#open(true);
      for (const application of this.#instance.applications) application.start();
      await this.#pause(round);
      if (this.#background.size > 0 || this.model.outstanding.length > 0) busyAtMs = performance.now();
      if (this.#background.size > 0) continue;
      if (this.model.outstanding.length === 0) {
        // An outage is quiet too, but redeliveries can follow it.
        const quietMs = performance.now() - Math.max(busyAtMs, this.#network.healsAtMs);
        const isQuiet = quietMs > this.environment.stuckAfterMs / 2;
        const isDone = async (): Promise<boolean> => {
          const abandonedChunksStay = isQuiet && this.model.mayKeepAbandonedChunks;
          return this.model.ledger.passes(subject, await this.#isBacklogEmpty(), { abandonedChunksStay });
        };
        if (!(await isDone())) continue;
        const results = await Promise.all(this.#instance.readings.map((reading) => reading.catchUp()));
        const isIdle = this.#background.size === 0 && this.model.outstanding.length === 0;
        if (isIdle && results.every(Boolean) && (await isDone())) return this.model.drained();
      } else if (round % 10 === 0 && !isScalable(this.program)) {
        // Reporting a loss without waiting for the timeout keeps shrinking fast.
        const missing = this.model.outstanding.filter(({ id, send }) => id === undefined && send === "stored");
        if (!(await this.#isBacklogEmpty())) continue;
        const lost = missing.find(({ state }) => state === "due");
        ok(lost === undefined, `#${lost?.n} is lost: it never arrived and the backlog is zero`);
      }
    }
  }

  async #isBacklogEmpty(): Promise<boolean> {
    const { messages, outstanding } = this.model;
    // Apache Pulsar can store a transaction's messages after its abort marker. They stay until the next publish.
    const hasAborted = messages.some(
      ({ transaction }) => transaction !== undefined && transaction.state !== "committed",
    );
    const pulsarCountsAbortedMessages =
      this.program.broker === "apache-pulsar" && hasAborted && outstanding.length === 0;
    const ignoresHidden = this.model.ledger.grants(this.#topics, { pulsarCountsAbortedMessages });
    for (const topic of this.#topics) {
      // The request fails while the topic is being loaded.
      if (!(await this.environment.isBacklogEmpty(topic, ignoresHidden).catch(() => false))) return false;
    }
    return true;
  }

  async #seek({ to, index }: StepOf<"seek">): Promise<void> {
    const { model, program } = this;
    if (to !== "now") {
      await this.#drain();
      await this.#perform({ op: "block" });
      // A seek cannot cancel the acknowledgements that another consumer is still grouping, so let those be sent first.
      if (program.consumer.count > 1) await sleep(2 * program.consumer.ackGroupMs);
    }
    const { service, applications } = this.#instance;
    const ids = model.messages.flatMap(({ id, source }) => (source === undefined ? (id ?? []) : []));
    const target = to === "message" && ids.length > 0 ? at(ids, index) : undefined;
    const consumer = at(applications, index)?.consumer;
    if (consumer === undefined) return;
    // A pattern may not have found every topic yet.
    const moved = new Set<string>();
    const toStart = (topic: string): MessageId | undefined =>
      topic.endsWith("-retry") ? undefined : moved.add(topic) && MessageId.earliest;
    model.seeking();
    await service
      .call("seek", (call) => consumer.seek(target ?? toStart, call))
      .then(
        () => model.rewound(target ?? moved),
        (error: unknown) => {
          this.log(`seek failed: ${String(error)}`);
          model.seekFailed(error);
        },
      );
    this.log("the seek has ended");
    if (to !== "now") await this.#perform({ op: "resume" });
  }
}
