// Runs the NestJS programs of the Kafka and BullMQ guides in this process, to control their mailer and their timers.
import { randomUUID } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { BadRequestException, type INestMicroservice, Logger, type Type } from "@nestjs/common";
import { PulsarAdmin } from "@pulsewire/admin";
import { PulsarClientProxy, PulsarRecord } from "@pulsewire/nestjs";
import { usePulsar } from "@pulsewire/nestjs/testing";
import { Deferred, systemClock } from "@pulsewire/protocol/internal";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { compiledFolder, compiledName } from "../../src/compile-programs.ts";
import { findPrograms, repository } from "../../src/find-programs.ts";

interface Program {
  readonly app: INestMicroservice;
  readonly mailer: { send(text: string): Promise<void> };
  readonly MailQueue?: Type<{ add(name: string, order: { id: number }): Promise<void> }>;
}

interface Service extends Program {
  readonly topic: string;
  readonly subscription: string;
  readonly order: (id: number) => Promise<unknown>;
}

const pulsar = usePulsar({ beforeEach, afterEach });
const polling = { timeout: 20_000 };
const ids = Array.from({ length: 10 }, (_, index) => 100 + index);
const confirmations = ids.map((id) => `confirmed order ${id}`);
const warnings: string[] = [];
const running: INestMicroservice[] = [];

beforeEach(() => {
  warnings.length = 0;
  Logger.overrideLogger({ log: () => {}, error: () => {}, warn: (line: string) => void warnings.push(line) });
  vi.spyOn(console, "log").mockImplementation(() => {});
  vi.stubEnv("PULSAR_SERVICE_URL", pulsar.serviceUrl);
});

afterEach(async () => {
  await Promise.all(running.splice(0).map((app) => app.close()));
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

/** Each call uses a new file, because a module runs only once. */
function importSource<T>(source: string): Promise<T> {
  const file = join(compiledFolder, `migration-${randomUUID()}.js`);
  writeFileSync(file, source);
  return import(pathToFileURL(file).href);
}

async function run(document: string, exported: string): Promise<Program> {
  const found = findPrograms().find((each) => each.document === document && each.source.includes("forRoot("));
  const file = join(compiledFolder, compiledName(found ?? expect.unreachable(`${document} has no NestJS program`)));
  const program = await importSource<Program>(`${readFileSync(file, "utf8")}\nexport { ${exported} };`);
  running.push(program.app);
  return program;
}

async function startKafka(): Promise<Service> {
  const topic = "orders.accepted";
  const program = await run("docs/from-kafka.md", "app, mailer");
  return { ...program, topic, subscription: "confirmations", order: (id) => pulsar.emit(topic, { id }) };
}

async function startBullmq(): Promise<Service & { add(name: string, id: number): Promise<void> }> {
  const program = await run("docs/from-bullmq.md", "app, mailer, MailQueue");
  const queue = program.app.get(program.MailQueue ?? expect.unreachable());
  const add = (name: string, id: number): Promise<void> => queue.add(name, { id });
  // The program adds one job itself.
  await pulsar.waitUntilHandled("mail");
  return { ...program, topic: "mail", subscription: "mailer", add, order: (id) => add("confirm", id) };
}

/** Returns the mails that have been sent so far. Each takes a round trip, so that concurrent handlers overlap. */
function recordMails({ mailer }: Program, before: (text: string) => unknown = () => {}): string[] {
  const sent: string[] = [];
  mailer.send = async (text) => {
    await before(text);
    await pulsar.emit("mail-server", text);
    sent.push(text);
  };
  return sent;
}

async function untilHandled({ topic, subscription }: Service, published: readonly Promise<unknown>[]): Promise<void> {
  await Promise.all(published);
  await pulsar.waitUntilHandled(topic, subscription, { skipDelays: true, timeoutMs: polling.timeout });
}

describe.for([
  ["Kafka", startKafka],
  ["BullMQ", startBullmq],
] as const)("the NestJS program of the %s guide", ([, start]) => {
  it("confirms ten duplicated orders once each", async () => {
    const service = await start();
    const sent = recordMails(service);
    const published = ids.flatMap((id) => [service.order(id), service.order(id)]);
    await untilHandled(service, published);
    expect(sent).toEqual(confirmations);
    expect(warnings).toEqual([]);
  });

  it("lets no order overtake a slower one", async () => {
    const service = await start();
    const sent = recordMails(service, (text) => text === confirmations[0] && pulsar.emit("mail-server", "busy"));
    await untilHandled(service, ids.map(service.order));
    expect(sent).toEqual(confirmations);
  });

  it("finishes a handler that runs for ten minutes after SIGTERM", async () => {
    const others = process.listeners("SIGTERM");
    const service = await start();
    const [started, released] = [new Deferred<void>(), new Deferred<void>()];
    onTestFinished(() => released.resolve());
    const sent = recordMails(service, () => {
      started.resolve();
      return released.promise;
    });
    await service.order(100);
    await started.promise;

    // Nest sends the signal again once it has shut down.
    const exited = new Deferred<string[]>();
    vi.spyOn(process, "kill").mockImplementation(() => {
      exited.resolve([...sent]);
      return true;
    });
    const timers = vi.spyOn(systemClock, "setTimeout");
    const listeners = process.listeners("SIGTERM").filter((listener) => !others.includes(listener));
    if (listeners.length === 0) released.resolve();
    expect(listeners, "the program's signal listeners").toHaveLength(1);
    listeners[0]?.("SIGTERM");
    // A timer that keeps the process alive is a deadline of the shutdown.
    const deadlines = () => timers.mock.calls.filter(([, , keepsProcess]) => keepsProcess);
    await expect.poll(deadlines, polling).not.toEqual([]);
    for (const [onTimeout, ms] of deadlines()) if (ms <= 600_000) onTimeout();
    await nextTurn();
    released.resolve();

    expect(await exited.promise).toEqual(["confirmed order 100"]);
    expect(warnings).toEqual([]);
    await pulsar.waitUntilHandled(service.topic, service.subscription);
  });
});

describe("the NestJS program of the Kafka guide", () => {
  it.for([Error, BadRequestException])("keeps retrying an order while the later ones wait (%#)", async (type) => {
    const service = await startKafka();
    let failures = 0;
    const sent = recordMails(service, (text) => {
      if (text === confirmations[0] && ++failures <= 12) throw new type("refused");
    });
    await untilHandled(service, ids.map(service.order));
    expect(sent).toEqual(confirmations);
  });

  it("runs one event at a time across partitions", async () => {
    await using admin = new PulsarAdmin({ serviceUrl: pulsar.broker.webServiceUrl });
    await admin.topics.createPartitionedTopic("orders.accepted", 4);
    const service = await startKafka();
    const sent = recordMails(service);
    const order = (id: number, key: string) => pulsar.emit(service.topic, new PulsarRecord({ id }, { key }));
    const published = ids.flatMap((id) => ["a", "b", "c", "d"].map((key) => order(id, key)));
    await untilHandled(service, published);
    expect(sent).toEqual(confirmations);
  });
});

describe("the NestJS program of the BullMQ guide", () => {
  it("attempts a failing job once, reports it, keeps it as a dead letter, and continues", async () => {
    const service = await startBullmq();
    let attempts = 0;
    const sent = recordMails(service, (text) => {
      if (text !== confirmations[0]) return;
      attempts += 1;
      throw new Error("unknown address");
    });
    await untilHandled(service, ids.map(service.order));
    expect(attempts).toBe(1);
    expect(sent).toEqual(confirmations.slice(1));
    expect(console.log).toHaveBeenLastCalledWith("job failed: unknown address");
    expect(await pulsar.deadLetters("mail", "mailer")).toMatchObject([{ text: '{"id":100}' }]);
  });

  it("runs the jobs of all names one at a time, and dead-letters an unknown name", async () => {
    const service = await startBullmq();
    const sent = recordMails(service, (text) => text.startsWith("confirmed") && pulsar.emit("mail-server", "busy"));
    const published = ["confirm", "cancel", "remind"].map((name) => service.add(name, 100));
    await untilHandled(service, published);
    expect(sent).toEqual(["confirmed order 100", "reminder for order 100"]);
    expect(await pulsar.deadLetters("mail", "mailer")).toMatchObject([{ properties: { name: "cancel" } }]);
  });

  it("stores each job alone, so that any instance can take it", async () => {
    const service = await startBullmq();
    await untilHandled(service, ids.map(service.order));
    const jobs = await pulsar.broker.topics.get("mail").waitForMessages(ids.length + 1);
    expect(new Set(jobs.map(({ messageId }) => messageId.entryId)).size).toBe(jobs.length);
  });
});

describe("the debouncing recipe of the BullMQ guide", () => {
  /** Stands in for `SET key value PX ms NX` and `DEL key`, with a clock that the test moves. */
  class Redis {
    nowMs = 0;
    readonly expiries: Map<string, number> = new Map();

    async set(key: string, _value: string, ...[unit, ms, mode]: [string, number, string]): Promise<"OK" | null> {
      if (mode === "NX" && (this.expiries.get(key) ?? 0) > this.nowMs) return null;
      this.expiries.set(key, unit === "PX" ? this.nowMs + ms : Number.POSITIVE_INFINITY);
      return "OK";
    }

    async del(key: string): Promise<void> {
      this.expiries.delete(key);
    }
  }

  async function recipeWith(redis: Redis, proxy: PulsarClientProxy): Promise<(id: unknown) => Promise<void>> {
    const guide = readFileSync(join(repository, "docs/from-bullmq.md"), "utf8");
    const recipe = /# Debouncing\n.*?```ts fragment\n(.*?)```/su.exec(guide)?.[1] ?? expect.unreachable("no recipe");
    const { debounce } = await importSource<{ debounce: (...args: unknown[]) => Promise<void> }>(`
      import { PulsarRecord } from "@pulsewire/nestjs";
      import { lastValueFrom } from "rxjs";
      export async function debounce(redis, pulsar, id) { ${recipe} }`);
    onTestFinished(() => proxy.close());
    return (id) => debounce(redis, proxy, id);
  }

  it("sends one job for each id and window, which is due after the window", async () => {
    const redis = new Redis();
    const debounce = await recipeWith(redis, new PulsarClientProxy({ client: pulsar.client }));
    const startMs = Date.now();
    await Promise.all([1, 1, 2, 1].map(debounce));
    redis.nowMs = 4999;
    await debounce(1);
    redis.nowMs = 5000;
    await debounce(1);
    const jobs = await pulsar.broker.topics.get("reindex").waitForMessages(3);
    expect(jobs.map(({ text }) => text)).toEqual(['{"id":1}', '{"id":2}', '{"id":1}']);
    // Pulsar can deliver a second early.
    expect(jobs[0]?.deliverAtMs).toBeGreaterThan(startMs + 5000 + 1000);
  });

  it("frees the key if the send fails", async () => {
    const redis = new Redis();
    const proxy = new PulsarClientProxy({ client: pulsar.client });
    const debounce = await recipeWith(redis, proxy);
    await pulsar.client.close();
    await expect(debounce(1)).rejects.toMatchObject({ code: "ALREADY_CLOSED" });
    expect(redis.expiries.size).toBe(0);
  });
});
