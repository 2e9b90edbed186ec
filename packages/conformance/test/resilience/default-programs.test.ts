// @module-tag long
// The embedded broker deletes nothing by default, so only Apache Pulsar shows what a default program fails to retain.
import { topicPath } from "@pulsewire/admin";
import { defaultSettings } from "@pulsewire/apache-pulsar";
import { type Consumer, DeadLetterError, type Message } from "@pulsewire/client";
import { expect } from "vitest";
import type { OwnBroker } from "../../src/broker/broker-adapter.ts";
import { type Program, programs, schema } from "../../src/default-programs/programs.ts";
import { BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onOwnBroker } from "../../src/suite/on-each-broker.ts";

type Context = BehaviourContext<OwnBroker>;

/** Apache Pulsar can take 30 seconds to load a topic after two quick unloads. */
const WAIT_MS = 90_000;
/** Apache Pulsar's own policies, applied within seconds. */
const config = {
  ...defaultSettings,
  webSocketServiceEnabled: true,
  brokerDeleteInactiveTopicsFrequencySeconds: 1,
  brokerDeleteInactiveTopicsMaxInactiveDurationSeconds: 5,
  retentionCheckIntervalInSeconds: 1,
};
const logger = { debug() {}, info() {}, warn() {}, error() {} };
const until = (assertion: () => unknown) => eventually(async () => void (await assertion()), WAIT_MS);

/** A program, with the messages that the broker confirmed for it and those that it handled. */
class Service {
  readonly confirmed: string[] = [];
  readonly handled = new Set<string>();
  readonly seen = new Set<string>();
  readonly name: string;
  readonly program: Program;
  readonly stem: string;
  readonly #context: Context;
  #run: Context | undefined;

  constructor(context: Context, name: string, program: Program) {
    this.#context = context;
    this.name = name;
    this.program = program;
    this.stem = context.newTopic();
    context.onEnd(() => this.stop());
  }

  async start(): Promise<void> {
    const { broker, version, signal } = this.#context;
    this.#run = new BehaviourContext(broker, version, signal);
    const handle = (value: string): void => {
      const isFirst = !this.seen.has(value);
      this.seen.add(value);
      if (value.startsWith("bad")) throw new DeadLetterError("invalid");
      if (value.startsWith("flaky") && isFirst) throw new Error("the database is down");
      this.handled.add(value);
    };
    await this.program.start({
      context: this.#run,
      topic: `${this.stem}-0`,
      // A pattern worker names its dead letter topic after this alone.
      subscription: this.stem.slice(this.stem.lastIndexOf("/") + 1),
      pattern: new RegExp(`${this.stem}-.*`),
      handle,
    });
  }

  async stop(): Promise<void> {
    const run = this.#run;
    this.#run = undefined;
    await run?.end();
  }

  /** Publishes one message of each kind. The producer keeps the topic from being deleted during `meanwhile`. */
  async publish(label: string, topic = 0, meanwhile?: () => Promise<void>): Promise<void> {
    await using client = this.#context.connect({ logger });
    const producer = await client.createProducer({ topic: `${this.stem}-${topic}`, schema });
    for (const kind of ["good", ...(this.program.settles ?? [])]) {
      await producer.send({ key: kind, value: `${kind} ${label}` });
      this.confirmed.push(`${kind} ${label}`);
    }
    await meanwhile?.();
  }

  get unseen(): string[] {
    return this.program.isIdle ? [] : this.confirmed.filter((value) => !this.seen.has(value));
  }

  /** Empties the backlogs of all its topics, and returns the messages that are neither there nor handled. */
  async lost(): Promise<string[]> {
    const { admin, connect, namespace } = this.#context;
    const kept = new Set(this.handled);
    for (const topic of (await admin.topics.getList(namespace)).filter((name) => name.startsWith(this.stem))) {
      const subscriptions = async () => (await admin.topics.getStats(topic, { getPreciseBacklog: true })).subscriptions;
      for (const subscription of Object.keys(await subscriptions())) {
        const messageListener = (message: Message<Uint8Array>, consumer: Consumer<Uint8Array>) => {
          kept.add(schema.decode(message.data));
          return consumer.acknowledge(message);
        };
        await using _ = await connect().subscribe({ topic, subscription, messageListener });
        await until(async () => expect((await subscriptions())[subscription]?.msgBacklog).toBe(0));
      }
    }
    return this.confirmed.filter((value) => !kept.has(value));
  }
}

async function trim({ admin, namespace }: Context): Promise<void> {
  // The broker may delete an idle topic meanwhile.
  const unlessGone = (error: unknown) => expect(error).toMatchObject({ status: 404 });
  for (const topic of await admin.topics.getList(namespace)) {
    await admin.request("POST", `${topicPath(topic)}/trim`).catch(unlessGone);
  }
}

/** Waits until the broker deletes a new topic, and with it any older one that nothing keeps. */
async function idle({ admin, namespace, newTopic }: Context): Promise<void> {
  const topic = newTopic();
  await admin.topics.createNonPartitionedTopic(topic);
  await until(async () => expect(await admin.topics.getList(namespace)).not.toContain(topic));
}

const DISRUPTIONS: Readonly<Record<string, (context: Context) => Promise<unknown>>> = {
  "an unload": ({ admin, namespace }) => admin.namespaces.unload(namespace),
  "a trim": trim,
  "a restart": ({ broker }) => broker.restart(),
  "an idle time": idle,
};

onOwnBroker("default programs on Apache Pulsar's own policies", { config, only: "apache-pulsar" }, (behaviour) => {
  behaviour(
    "handle every confirmed message, or leave it in a backlog",
    async (context) => {
      const services = Object.entries(programs).map(([name, program]) => new Service(context, name, program));
      const each = <T>(action: (service: Service) => Promise<T>) => Promise.all(services.map(action));
      /** Returns the services that have such messages, by name. */
      const report = (lists: readonly string[][]) =>
        Object.fromEntries(services.flatMap(({ name }, at) => (lists[at]?.length ? [[name, lists[at]]] : [])));
      const untilSeen = () => until(() => expect(report(services.map(({ unseen }) => unseen))).toEqual({}));

      await each((service) =>
        service.program.skipsHistory ? service.start() : service.publish("before the start", 0, () => service.start()),
      );
      await untilSeen();
      for (const [name, disrupt] of Object.entries(DISRUPTIONS)) {
        await each((service) => service.publish(`before ${name}`));
        await disrupt(context);
        await each((service) => service.publish(`after ${name}`));
        await untilSeen();
      }

      await each((service) => service.stop());
      await each((service) => service.publish("while stopped"));
      for (const disrupt of Object.values(DISRUPTIONS)) await disrupt(context);
      await each((service) =>
        service.program.hasPattern ? service.publish("on a new topic", 1, () => service.start()) : service.start(),
      );
      await untilSeen();

      await each((service) => service.stop());
      for (const name of ["an unload", "a trim", "an idle time"]) await DISRUPTIONS[name]?.(context);
      expect(report(await each((service) => service.lost()))).toEqual({});
    },
    600_000,
  );
});
