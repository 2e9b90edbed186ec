// @module-tag long
import { fork } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { Schema } from "@pulsewire/client";
import { expect } from "vitest";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { onProfile } from "../../src/suite/on-each-broker.ts";

const PROGRAM = fileURLToPath(new URL("fleet-instance.mjs", import.meta.url));
const KEYS_PER_STEP = 60;
const subscription = "service";

type Context = BehaviourContext<BehaviourBroker>;
type Ordering = "key" | "topic";

interface Update {
  readonly key: number;
  readonly version: number;
}

interface Write extends Update {
  readonly entry: string;
  readonly instance: string;
}

onProfile("three instances in separate processes", "transactions", (behaviour) => {
  for (const kind of ["worker", "NestJS"]) {
    for (const ordering of ["key", "topic"] as const) {
      behaviour(
        `apply the newest update last through restarts, a crash and an unload (${kind}, ordering by ${ordering})`,
        async (context) => {
          const { load, step, checkStore } = await createFleet(context, kind, ordering);
          const unload = () => context.admin.topics.unload(context.topic);
          const [a, b, c] = await Promise.all([load("a"), load("b"), load("c")]);
          const [d, e, f, g] = await Promise.all([load("d"), load("e"), load("f"), load("g")]);
          await Promise.all([a.start(), b.start()]);

          expect(forbiddenRepeats(await step("c joins", () => c.start()), ordering), "repeats when c joins").toEqual(
            [],
          );
          for (const { old, next } of [
            { old: a, next: d },
            { old: b, next: e },
            { old: c, next: f },
          ]) {
            const name = `${next.name} replaces ${old.name}`;
            const writes = await step(name, () => old.stop("SIGTERM").then(() => next.start()));
            expect(forbiddenRepeats(writes, ordering, old.name), `repeats when ${name}`).toEqual([]);
          }
          await step("d is killed", () => d.stop("SIGKILL").then(() => g.start()));
          await step("the busy topic is unloaded", unload);

          const before = await checkStore("before the last unload");
          await unload();
          // The broker would replay old entries before it delivers these updates.
          await step("the idle topic was unloaded", async () => {});
          await Promise.all([e, f, g].map((each) => each.stop("SIGTERM")));
          const oldKeys = new Set(before.map(({ key }) => key));
          const replayed = (await checkStore("at the end")).slice(before.length).filter(({ key }) => oldKeys.has(key));
          expect(replayed, "replayed by the last unload").toEqual([]);
        },
        300_000,
      );
    }
  }
});

/** Only Failover takes work from a running instance, and then only an unfinished entry may repeat. */
function forbiddenRepeats(writes: readonly Write[], ordering: Ordering, closedInstance?: string): Write[] {
  const earlier = writes.map(({ key, version }, at) =>
    writes.slice(0, at).findLast((other) => other.key === key && other.version === version),
  );
  const finishedAt = new Map(writes.flatMap(({ entry }, at) => (earlier[at] === undefined ? [[entry, at]] : [])));
  return writes.filter(({ entry }, at) => {
    const repeated = earlier[at];
    if (repeated === undefined) return false;
    return ordering === "key" || repeated.instance === closedInstance || at > (finishedAt.get(entry) ?? 0);
  });
}

async function createFleet(context: Context, kind: string, ordering: Ordering) {
  const { admin, topic, broker } = context;
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-fleet-"));
  context.onEnd(() => rm(folder, { recursive: true, force: true }));
  const file = join(folder, "store");
  await admin.topics.createPartitionedTopic(topic, 4);
  const producer = await context.connect().createProducer({
    topic,
    schema: Schema.json<Update>(),
    ...(ordering === "key" ? { batchingType: "KeyBased" } : { batchingMaxMessages: 10 }),
  });
  const newest = new Map<number, number>();
  const running = new Set<string>();

  /** Loads an instance ahead of its start, so that it joins while the others are still busy. */
  async function load(name: string) {
    const settings = { kind, ordering, serviceUrl: broker.serviceUrl, topic, subscription, file, name };
    const child = fork(PROGRAM, [JSON.stringify(settings)], { execArgv: [] });
    const exited = once(child, "exit").then(([code, signal]): unknown => code ?? signal);
    const reply = () =>
      Promise.race([once(child, "message"), exited.then((end) => expect.fail(`${name} exited with ${String(end)}`))]);
    context.onEnd(() => {
      child.kill("SIGKILL");
      return exited;
    });
    await reply();
    return {
      name,
      async start(): Promise<void> {
        child.send("start");
        await reply();
        running.add(name);
      },
      async stop(signal: NodeJS.Signals): Promise<void> {
        running.delete(name);
        child.kill(signal);
        expect(await exited, `exit of ${name}`).toBeOneOf([0, signal]);
      },
    };
  }

  /** Publishes the next four versions of each key. */
  async function publish(keys: readonly number[]): Promise<void> {
    const updates = keys.flatMap((key) => [1, 2, 3, 4].map((n) => ({ key, version: (newest.get(key) ?? 0) + n })));
    await producer.sendMany(updates.map((value) => ({ key: `key-${value.key}`, value })));
    for (const { key, version } of updates) newest.set(key, version);
  }

  async function readWrites(): Promise<Write[]> {
    const lines = (await readFile(file, "utf8")).split("\n");
    return lines.slice(0, -1).map((line) => JSON.parse(line) as Write);
  }

  /** Checks that every key reached its newest version without skipping one, also in a replay. Returns all writes. */
  async function checkStore(when: string): Promise<Write[]> {
    const writes = await readWrites();
    const store = new Map<number, number>();
    const wrong = new Set<number>();
    for (const { key, version } of writes) {
      if (version > (store.get(key) ?? 0) + 1) wrong.add(key);
      store.set(key, version);
    }
    for (const [key, version] of newest) if (store.get(key) !== version) wrong.add(key);
    const histories = Array.from(wrong, (key) => {
      const history = writes.filter((write) => write.key === key).map(({ instance, version }) => instance + version);
      return `key ${key} with ${newest.get(key)} versions: ${history.join(" ")}`;
    });
    expect(histories, `keys with an old or skipped version ${when}`).toEqual([]);
    return writes;
  }

  /** Runs `disturb` while the instances are busy, and returns the step's writes once the backlog is empty. */
  async function step(name: string, disturb: () => Promise<void>): Promise<Write[]> {
    const { length: from } = await readWrites();
    // A later update would hide an old value. So each step has new keys, and half get no update after the disturbance.
    const keys = Array.from({ length: KEYS_PER_STEP }, (_, index) => newest.size + index);
    // This work outlasts the second that the broker waits before it switches the active Failover consumer.
    for (let round = 0; round < 3; round++) await publish(keys);
    await eventually(async () => {
      const busy = new Set((await readWrites()).slice(from).map(({ instance }) => instance));
      expect(busy, `busy instances before ${name}`).toEqual(running);
    });
    await disturb();
    await publish(keys.slice(KEYS_PER_STEP / 2));
    await eventually(async () => {
      const { subscriptions } = await admin.topics.getPartitionedStats(topic);
      expect(subscriptions[subscription]?.msgBacklog, `backlog after ${name}`).toBe(0);
      await checkStore(`after ${name}`);
    }, 60_000);
    return (await readWrites()).slice(from);
  }

  return { load, step, checkStore };
}
