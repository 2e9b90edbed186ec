import { setTimeout as sleep } from "node:timers/promises";
import type { Producer, ProducerOptions, PulsarClient } from "@pulsewire/client";
import { defineTopic, type TopicDefinition } from "@pulsewire/protocol/topics";
import { namespaceOf } from "../admin.ts";
import { SUBSCRIPTION } from "../client-options.ts";
import type { Environment } from "../environment.ts";
import { at } from "../instance.ts";
import { CHUNK_BYTES } from "../program.ts";
import { SplitBatches } from "../split-batches.ts";
import { entryOf } from "../wire.ts";
import {
  type Deployment,
  type InstanceSpec,
  isFlooded,
  LARGE_BYTES,
  needsOneInstance,
  retryDelayMs,
  type Step,
  type UpdateSpec,
} from "./program.ts";
import { QUIET_MS, Store } from "./store.ts";
import { schemaOf, toValue } from "./values.ts";
import { connect, type Shared, WorkerInstance } from "./worker-instance.ts";

const MAX_EVENTS = 3000;
const MAX_INSTANCES = 3;
const MAX_CALLS_PER_UPDATE = 60;
const FLOOD_MESSAGES = 70;
/** Before it blames an update, an instance waits this long for a sign that the crashed process is alive. */
const CRASH_CHECK_MS = 3500;
const MAX_HEALTHY_ROUNDS = 80;

/** The keys change with each round, so that every instance and partition gets some. */
const healthyUpdates = (round: number): UpdateSpec[] =>
  Array.from({ length: 8 }, (_, n) => ({
    key: `${round}.${n}`,
    usesSecondTopic: n % 2 === 1,
    workMs: 0,
    failures: 0,
    bytes: 10,
  }));

/** Runs a deployment on new topics. Rejects with the broken promises, the broker's state and a log of events. */
export async function runDeployment(program: Deployment, environment: Environment): Promise<void> {
  await new Runner(program, environment).run();
}

class Runner implements Shared {
  readonly program: Deployment;
  readonly environment: Environment;
  readonly topic: string;
  readonly store: Store;
  readonly splitBatches: SplitBatches = new SplitBatches();
  readonly #retryTopic: string;
  readonly #deadLetterTopic: string;
  /** The partitions, and the other topics that have the subscription. */
  readonly #topics: string[] = [];
  /** Publishes the updates and reads the dead letters. */
  readonly #client: PulsarClient;
  readonly #producers = new Map<string, Producer<unknown>>();
  readonly #started: WorkerInstance[] = [];
  /** Those that no step has stopped. */
  readonly #instances: WorkerInstance[] = [];
  readonly #publishing: Promise<unknown>[] = [];
  /** Closes and outages, which run beside the steps. */
  readonly #background: Promise<unknown>[] = [];
  readonly #events: string[] = [];
  #fail: (error: unknown) => void = () => {};
  /** The key of each published value, for a topic definition. */
  readonly #keys: WeakMap<object, string> = new WeakMap();
  #activeAtMs = 0;
  #quietTimer: NodeJS.Timeout | undefined;

  constructor(program: Deployment, environment: Environment) {
    const namespace = `${program.segments === undefined ? "persistent" : "topic"}://${namespaceOf(true)}`;
    this.program = program;
    this.environment = environment;
    this.topic = `${namespace}/${environment.topicName}`;
    this.#retryTopic = `${this.topic}-${SUBSCRIPTION}-RETRY`;
    this.#deadLetterTopic = `${program.topics === "pattern" ? `${namespace}/` : `${this.topic}-`}${SUBSCRIPTION}-DLQ`;
    this.store = new Store(program, environment, this.log);
    this.#client = connect(this, { serviceUrl: environment.serviceUrl });
  }

  readonly log = (event: string): void => {
    const line = `${(Date.now() % 86_400_000) / 1000} ${event}`;
    this.environment.simulation?.onEvent(line);
    if (this.#events.length < MAX_EVENTS) this.#events.push(line);
  };

  readonly onActivity = (): void => {
    this.#activeAtMs = performance.now();
    // On real time, a loaded machine is also quiet. A flood is meant to reach the limits.
    if (this.environment.simulation === undefined || isFlooded(this.program)) return;
    clearTimeout(this.#quietTimer);
    this.#quietTimer = setTimeout(
      () => {
        if (this.#instances.length === 0 || this.#started.some(({ isBusy }) => isBusy)) return;
        this.store.checkQuiet(this.#started.some(({ mayRunAlone }) => mayRunAlone));
      },
      QUIET_MS + (this.store.maySuspectCrash ? CRASH_CHECK_MS : 0),
    );
  };

  async run(): Promise<void> {
    const { environment, store } = this;
    const errors: string[] = [];
    await new Promise<void>((resolve, reject) => {
      this.#fail = reject;
      if (environment.simulation !== undefined) environment.simulation.onCrash = reject;
      this.#performAll().then(resolve, reject);
    }).catch((error: unknown) => errors.push(String(error)));
    const lines = [...[...store.violations].map(([promise, problem]) => `${promise}: ${problem}`), ...errors];
    if (lines.length > 0) {
      lines.push(`Unfinished: ${store.unfinished.map(({ n }) => `#${n}`).join(", ")}`);
      lines.push(...(await Promise.all(this.#topics.map((topic) => environment.describe(topic)))), ...this.#events);
    }
    await Promise.all([...this.#started.map((one) => one.stop("crash")), this.#client.close({ drain: false })]);
    if (lines.length > 0) throw new Error(lines.join("\n"));
    environment.ledger.result = { kind: "deployments", delivered: store.delivered };
    await Promise.allSettled(this.#topics.map((topic) => environment.release(topic)));
  }

  async #performAll(): Promise<void> {
    await this.#createTopics();
    for (const spec of this.program.instances) await this.#join(spec);
    for (const step of [...this.program.steps, { op: "settle" } as const]) {
      this.log(`step ${step.op}`);
      this.onActivity();
      await this.#perform(step);
    }
    await Promise.all(this.#instances.map((instance) => instance.stop("client")));
  }

  async #createTopics(): Promise<void> {
    const { program, topic } = this;
    const { batching, chunks } = program.producer;
    await this.environment.createTopic(topic, program);
    for (let index = 0; index < program.partitions; index++) this.#topics.push(`${topic}-partition-${index}`);
    if (program.partitions === 0) this.#topics.push(topic);
    if (program.topics !== "one") this.#topics.push(`${topic}2`);
    if (program.worker.retryMode === "retryTopic") this.#topics.push(this.#retryTopic);
    this.#topics.push(this.#deadLetterTopic);
    for (const name of program.topics === "one" ? [topic] : [topic, `${topic}2`]) {
      const producer = await this.#client.createProducer({
        ...this.#publishedAs(name),
        batchingEnabled: batching !== "off",
        ...(batching !== "off" && { batchingMaxBytes: 2.5 * LARGE_BYTES }),
        ...(chunks && { chunkingEnabled: true, chunkMaxMessageSizeBytes: CHUNK_BYTES }),
      });
      this.#producers.set(name, producer);
    }
    for (const name of program.hasOldTopics ? [this.#retryTopic, this.#deadLetterTopic] : []) {
      await (await this.#client.createProducer({ topic: name, schema: schemaOf(program, "old") })).close();
    }
    const seen = new Set<string>();
    await this.#client.createWorker({
      topic: this.#deadLetterTopic,
      subscription: SUBSCRIPTION,
      retry: { mode: "inline" },
      handler: (_, { message, id }) => {
        const position = `${entryOf(message.messageId)}:${message.messageId.batchIndex}`;
        if (!seen.has(position)) this.store.deadLettered(message, id);
        seen.add(position);
      },
    });
  }

  #publishedAs(name: string): ProducerOptions<unknown, string | TopicDefinition> {
    const { keyGroups, producer } = this.program;
    const schema = schemaOf(this.program, "same");
    if (keyGroups === undefined)
      return { topic: name, schema, batchingType: producer.batching === "off" ? undefined : producer.batching };
    return { topic: defineTopic({ name, schema, key: (value) => this.#keys.get(value as object), keyGroups }) };
  }

  async #perform(step: Step): Promise<unknown> {
    const { environment, store } = this;
    const instance: WorkerInstance | undefined = "index" in step ? at(this.#instances, step.index) : undefined;
    switch (step.op) {
      case "publish": {
        const published = this.#publish(step.updates, step.gapMs).catch(this.#fail);
        return step.gapMs === 0 ? await published : this.#publishing.push(published);
      }
      case "flood": {
        const spec = { usesSecondTopic: false, workMs: step.workMs, failures: 0, bytes: LARGE_BYTES };
        const keys = Array.from({ length: FLOOD_MESSAGES }, (_, index) => at(["a", "b", "c"] as const, index));
        if (step.startsSmall) {
          await this.#publish(keys.map((key) => ({ ...spec, key, workMs: 0, bytes: 10 })));
          await this.#settle();
        }
        store.downUntilMs = performance.now() + step.outageMs;
        return await this.#publish(keys.map((key) => ({ ...spec, key })));
      }
      case "sleep":
        return await sleep(step.ms);
      case "storeOutage":
        store.downUntilMs = performance.now() + step.ms;
        return;
      case "refuseCopies":
        store.refusals = step.count;
        return;
      case "join":
        return this.#instances.length < MAX_INSTANCES && (await this.#join(step.instance));
      case "leave":
        return this.#background.push(this.#stop(instance, step.how).catch(this.#fail));
      case "restart":
        await this.#stop(instance, step.how);
        // Until the broker notices a broken connection, it counts two instances.
        if (needsOneInstance(this.program)) await sleep(50);
        return await this.#join(step.instance, instance?.name);
      case "deploy":
        for (const old of Array.from(this.#instances)) {
          await this.#join(step.instance);
          await this.#stop(old, step.how);
        }
        return;
      case "cut":
        if (step.at === "now") instance?.cut();
        else if (instance !== undefined) instance.cutsAt = step.at;
        return;
      case "outage":
        return instance && this.#background.push(instance.outage(step.ms));
      case "pause":
      case "resume":
        return instance?.worker?.[step.op]();
      case "unload":
        await Promise.all(this.#publishing);
        return await environment.unload(at(this.#topics, step.index));
      case "restartBroker":
        await Promise.all(this.#publishing);
        return await environment.restart(() => store.brokerRestarted());
      case "split":
      case "merge":
        return this.log(await environment.changeLayout(this.topic, step));
      case "settle":
        return await this.#settle();
    }
  }

  async #publish(specs: readonly UpdateSpec[], gapMs = 0): Promise<void> {
    const { program, store } = this;
    const sends: Promise<void>[] = [];
    const send = async (spec: UpdateSpec): Promise<void> => {
      const update = store.add(spec, spec.usesSecondTopic && program.topics !== "one" ? `${this.topic}2` : this.topic);
      const producer = this.#producers.get(update.topic) as Producer<unknown>;
      const properties = { n: String(update.n) };
      // The same keys are used on both topics, and must still give different ids.
      const count = store.updates.filter(({ topic }) => topic === update.topic).length;
      const idempotencyKey = program.producer.suppliesIds ? `update-${count}` : undefined;
      const value = toValue(program, update.text);
      this.#keys.set(value as object, spec.key);
      const id = await producer.send({ idempotencyKey, key: spec.key, value, properties });
      this.log(`sent #${update.n} (${spec.key}, ${id.toString()})`);
      this.onActivity();
      if (id.entryId >= 0) update.position ??= id;
    };
    for (const spec of specs) if (sends.push(send(spec)) % 3 === 0 && gapMs > 0) await sleep(gapMs);
    await Promise.all(sends);
  }

  async #join(spec: InstanceSpec, name = `${spec.name}${this.#started.length}`): Promise<void> {
    const instance = await WorkerInstance.create(this, spec, name);
    this.#started.push(instance);
    this.#instances.push(instance);
    await instance.start();
    this.onActivity();
  }

  async #stop(instance: WorkerInstance | undefined, how: Parameters<WorkerInstance["stop"]>[0]): Promise<void> {
    if (instance === undefined) return;
    this.#instances.splice(this.#instances.indexOf(instance), 1);
    await instance.stop(how);
  }

  /** Waits until every update is applied or dead-lettered, and the backlog is zero. */
  async #settle(): Promise<void> {
    const { environment, store, program } = this;
    await Promise.all([...this.#publishing, ...this.#background]);
    if (this.#instances.length === 0) await this.#join(at(program.instances, 0));
    for (const { worker } of this.#instances) worker?.resume();
    this.onActivity();
    for (let round = 1; ; round++) {
      await sleep(Math.min(50 * round ** 2, environment.simulation ? 20_000 : 300));
      if (store.unfinished.length === 0 && (await this.#isBacklogEmpty()))
        return await store.settled(this.#instances.some(({ holdsMessages }) => holdsMessages));
      // Only a success can tell a breaker that the failing updates are bad ones.
      const needsSuccess =
        this.#instances.some(({ breaker }) => breaker.isOpen) && performance.now() > store.downUntilMs;
      if (needsSuccess && round > 5 && round < MAX_HEALTHY_ROUNDS) await this.#publish(healthyUpdates(round));
      const isStuck = performance.now() - this.#activeAtMs > environment.stuckAfterMs + retryDelayMs(program, Infinity);
      if (isStuck && store.unfinished.length === 0 && (await this.#unloadSplitBatches())) continue;
      store.check("restart", !isStuck, store.unfinished.length > 0 ? "an update is stranded" : "a backlog is stranded");
      if (isStuck || store.updates.some(({ calls }) => calls.length > MAX_CALLS_PER_UPDATE))
        throw new Error("the deployment does not settle");
    }
  }

  /** Returns false unless the broker keeps a batch that only an unload redelivers. */
  async #unloadSplitBatches(): Promise<boolean> {
    const { batchIndexAckEnabled, transactionCoordinatorEnabled } = this.program.brokerSettings;
    const entries = this.splitBatches.take();
    if (batchIndexAckEnabled || !transactionCoordinatorEnabled || entries.length === 0) return false;
    if (!this.store.ledger.passes({}, false, { splitBatchStays: true })) return false;
    this.log(`unloading for the split batches ${entries.join(", ")}`);
    for (const entry of entries) this.store.mayRedeliver(entry, { splitBatchStays: true });
    for (const topic of this.#topics) await this.environment.unload(topic);
    this.onActivity();
    return true;
  }

  async #isBacklogEmpty(): Promise<boolean> {
    for (const topic of this.#topics) {
      // The request fails while the topic is being loaded.
      if (!(await this.environment.isBacklogEmpty(topic, false).catch(() => false))) return false;
    }
    return true;
  }
}
