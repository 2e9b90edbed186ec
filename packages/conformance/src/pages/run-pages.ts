import { setMaxListeners } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { defineTopic } from "@pulsewire/protocol/topics";
import type { BrokerUnderTest } from "../broker/broker-adapter.ts";
import type { BehaviourContext } from "../suite/behaviour-context.ts";
import { Database, newValidator, oldValidator } from "./database.ts";
import { Dice } from "./dice.ts";
import { type Instance, startInstance } from "./instance.ts";
import { startLoadBalancer } from "./load-balancer.ts";
import { Outbox } from "./outbox.ts";
import { type Page, visit } from "./page.ts";
import { PageModel } from "./page-model.ts";
import { chooseChannels, chooseSettings, type Settings } from "./settings.ts";

/** More join during the run. */
const FIRST_PAGES = 16;
const STEPS = 70;
const CATCH_UP_MS = 30_000;
/** A page whose server is slow makes short attempts for 28 s, and only then one of 45 s. */
const RECONNECT_MS = 60_000;
const LONG_AGE_MS = 10_000;

type Context = BehaviourContext<BrokerUnderTest>;

/**
 * Many pages follow their channels while rows change, connections are cut and servers restart. The seed decides the
 * settings and the steps, but not their timing. With every third seed, old and new servers run side by side until the end.
 *
 * @throws if a page gets what it must not, or does not end up to date
 */
export async function runPages(context: Context, seed: number): Promise<void> {
  const dice = new Dice(seed);
  const settings = chooseSettings(dice);
  const partitions = await createTopic(context, settings);
  const topic = defineTopic({ name: context.topic, validator: newValidator });
  const oldTopic = defineTopic({ name: context.topic, validator: oldValidator });
  const database = new Database();
  const client = context.connect({ backoff: { initialMs: 5, maxMs: 50 } });
  const producer = await client.createProducer({ topic, batchingEnabled: settings.isBatched });
  const rawProducer = await client.createProducer({ topic: topic.name });
  const outbox = new Outbox({ database, settings, dice: dice.fork(), producer, rawProducer });
  // Unloading an empty partition causes a false EXPIRED.
  for (const name of partitions) {
    await using first = await client.createProducer({ topic: topic.named(name) });
    await first.send({ value: database.write("/first") });
  }

  const toBroker = await context.startProxy();
  const printed = new Set<string>();
  const { serviceUrl } = toBroker;
  const application = { serviceUrl, database, outbox, settings, dice: dice.fork(), printed };
  const instances: Instance[] = [];
  context.onEnd(() => Promise.all(instances.map(({ shutdown }) => shutdown())));
  const balancer = await startLoadBalancer(dice.fork());
  context.onEnd(() => balancer.close());
  let isDeployed = seed % 3 !== 0;
  const addInstance = async (): Promise<void> => {
    const isOld = !isDeployed && instances.length % 2 === 0;
    const instance = await startInstance({ ...application, topic: isOld ? oldTopic : topic });
    instances.push(instance);
    balancer.ports.push(instance.port);
  };
  const replaceOldest = async (isAbrupt: boolean): Promise<void> => {
    await addInstance();
    const port = balancer.ports.shift();
    if (isAbrupt) balancer.cutAll(port);
    void instances.find((instance) => instance.port === port)?.shutdown();
  };
  for (let count = 0; count < settings.instances; count++) await addInstance();

  const pages: Page[] = [];
  const closing = new AbortController();
  const { signal } = closing;
  setMaxListeners(0, signal);
  context.onEnd(async () => closing.abort());
  const join = (): void => {
    const kind = dice.oneIn(6) ? "plain" : settings.hasSnapshot && !dice.oneIn(3) ? "snapshots" : "messages";
    const model = new PageModel(kind, database, settings);
    const isOld = kind !== "plain" && dice.oneIn(5);
    const page: Page = {
      name: `page ${pages.length} (${kind}${isOld ? ", old" : ""})`,
      isOld,
      kind,
      model,
      channels: chooseChannels(dice, settings),
    };
    pages.push(page);
    void visit(page, { url: balancer.url, topic: isOld ? oldTopic : topic, dice: dice.fork(), signal });
  };
  const lackOf = (page: Page | undefined): string | undefined => page?.model.lacks(isDeployed && !page.isOld);
  const catchUp = async (): Promise<void> => {
    let [awaited, deadline, latestDeadline] = ["", 0, 0];
    for (;;) {
      const late = pages.find((page) => lackOf(page) !== undefined);
      // On a busy machine a page is slow, but only one that has lost a message stops.
      const next = `${late?.name} ${lackOf(late)}`;
      const renewed = performance.now() + CATCH_UP_MS;
      if (next !== awaited) [awaited, deadline, latestDeadline] = [next, renewed, renewed + RECONNECT_MS];
      if (late?.hasTimedOut === true) deadline = Math.min(renewed, latestDeadline);
      // There, streams can also reach their maximum age before a reader opens. A longer age brings no lost message back.
      if (performance.now() > deadline && (application.settings.maxAgeMs ?? LONG_AGE_MS) < LONG_AGE_MS) {
        application.settings = { ...settings, maxAgeMs: LONG_AGE_MS };
        log.push(`longer maximum age at ${database.version}`);
        for (let count = 0; count < settings.instances; count++) await replaceOldest(false);
        deadline = performance.now() + CATCH_UP_MS;
      }
      if (performance.now() > deadline) late?.model.fail(`still lacks ${lackOf(late)}`);
      const failed = pages.find(({ model }) => model.faults.length > 0);
      if (failed !== undefined) throw new Error(explain(failed, settings, log, printed));
      if (late === undefined) return;
      await sleep(20);
    }
  };

  const sending: Promise<void>[] = [];
  const send = (sent: Promise<void>): void => {
    // The error is thrown after the last step.
    sent.catch(() => {});
    sending.push(sent);
  };
  const pauseFor = (action: (partition: string) => Promise<void>): Promise<void> =>
    outbox.paused(() => action(dice.pick(partitions)));
  const steps: Readonly<Record<string, readonly [weight: number, run: () => unknown]>> = {
    change: [40, () => send(outbox.change(1 + dice.below(6)))],
    burst: [4, () => send(outbox.change(60))],
    "large rows": [1, () => send(outbox.change(3, 70_000))],
    invalid: [4, () => send(outbox.publishInvalid())],
    "newer row": [4, () => send(outbox.createNewer())],
    join: [8, () => [join(), join(), join()]],
    "new channels": [6, () => Object.assign(dice.pick(pages), { channels: chooseChannels(dice, settings) })],
    "cut some": [8, () => balancer.cutSome()],
    "cut all": [2, () => balancer.cutAll()],
    "cut the broker": [2, () => toBroker.cutAll()],
    restart: [2, () => replaceOldest(false)],
    crash: [2, () => replaceOldest(true)],
    unload: [1, () => pauseFor((partition) => context.admin.topics.unload(partition))],
    trim: [settings.hasRetention ? 0 : 3, () => pauseFor((partition) => trim(context, partition))],
  };
  const choices = Object.entries(steps).flatMap(([name, [weight]]) => Array<string>(weight).fill(name));
  const log: string[] = [];

  await outbox.change(20);
  for (let count = 0; count < FIRST_PAGES; count++) join();
  await catchUp();
  for (let count = 0; count < STEPS; count++) {
    const name = dice.pick(choices);
    if (name !== "change") log.push(`${name} at ${database.version}`);
    await steps[name]?.[1]();
    await sleep(dice.below(30));
  }
  await Promise.all([...sending, outbox.createNewer()]);
  await catchUp();
  if (!isDeployed) {
    isDeployed = true;
    log.push(`end of the deploy at ${database.version}`);
    for (let count = 0; count < settings.instances; count++) await replaceOldest(false);
  }
  // Shows that every stream is still alive, and brings out late duplicates.
  await Promise.all(Array.from({ length: settings.channels }, (_, index) => outbox.create([`c${index}`])));
  await catchUp();
}

/** Returns the names of the topic's partitions. */
async function createTopic({ admin, namespace, topic }: Context, settings: Settings): Promise<string[]> {
  const { hasRetention, partitions } = settings;
  const limit = hasRetention ? -1 : 0;
  await admin.namespaces.setRetention(namespace, { retentionTimeInMinutes: limit, retentionSizeInMB: limit });
  if (partitions === 0) return [topic];
  await admin.topics.createPartitionedTopic(topic, partitions);
  return Array.from({ length: partitions }, (_, index) => `${topic}-partition-${index}`);
}

/** Deletes the stored messages, as a broker without retention does from time to time. */
async function trim({ admin, broker }: Context, partition: string): Promise<void> {
  // Apache Pulsar keeps the open ledger.
  await admin.topics.unload(partition);
  // Its truncate also moves the cursors before it deletes anything, which a reader cannot notice.
  const [method, action] = broker.name === "embedded" ? (["DELETE", "truncate"] as const) : (["POST", "trim"] as const);
  const response = await fetch(`${broker.adminUrl}/admin/v2/${partition.replace("://", "/")}/${action}`, { method });
  if (!response.ok) throw new Error(`failed to trim ${partition}: ${await response.text()}`);
}

function explain({ name, model }: Page, settings: Settings, steps: string[], printed: Set<string>): string {
  const end = model.trace.findIndex((line) => line.startsWith("FAULT")) + 1;
  return [
    `${name}: ${model.faults[0]}`,
    `Settings: ${JSON.stringify(settings)}`,
    `Steps, with the database's version: ${steps.join("; ")}`,
    `The page's last events: ${model.trace.slice(Math.max(0, end - 40), end).join("; ")}`,
    `The servers printed: ${[...printed].slice(0, 10).join("; ")}`,
  ].join("\n");
}
