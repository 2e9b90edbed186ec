import { DeadLetterError, PulsarClient, Schema } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { z } from "zod";
import { startBrokerCommand } from "../../src/receiving/broker-command.ts";
import type { Server } from "../../src/receiving/servers.ts";

const lines: string[] = [];
let broker: Server;
beforeAll(async () => {
  broker = await startBrokerCommand("disk", (line) => lines.push(line));
});
afterAll(() => broker.close());

const until = <T>(check: () => T) => vi.waitUntil(check, { timeout: 30_000 });
const logger = { debug() {}, info() {}, warn() {}, error() {} };
const connect = () => new PulsarClient({ serviceUrl: broker.serviceUrl, logger });
const define = (name: string, shape: z.ZodRawShape) => defineTopic({ name, validator: z.object(shape) });
const post = (url: string) => fetch(url, { method: "POST" });
const refused = { code: "INCOMPATIBLE_SCHEMA", message: expect.stringMatching(/development broker's output$/) };
const old = { id: z.int(), cents: z.int() };

/** Returns the URLs of the commands that were printed for the topics whose names start with `prefix`. */
function commandsFor(prefix: string): string[] {
  return lines.flatMap((line, at) =>
    line.startsWith(`Refused an incompatible schema for persistent://public/default/${prefix}`)
      ? (/"(http:[\w/.:]+)"$/.exec(lines[at + 2] ?? "")?.[1] ?? [])
      : [],
  );
}

/** Waits for the report of a new refusal, which follows all earlier reports. */
async function settle(client: PulsarClient, topic: string): Promise<void> {
  await client.createProducer({ topic: define(topic, old) });
  await expect(client.createProducer({ topic, schema: Schema.string })).rejects.toMatchObject(refused);
  await until(() => commandsFor(topic)[0]);
}

const edits: [name: string, shape: z.ZodRawShape, value: Record<string, unknown>][] = [
  ["added", { ...old, note: z.string() }, { id: 1, cents: 1, note: "" }],
  ["removed", { id: z.int() }, { id: 1 }],
  ["renamed", { id: z.int(), amount: z.int() }, { id: 1, amount: 1 }],
  ["retyped", { ...old, id: z.string() }, { id: "1", cents: 1 }],
  ["widened", { ...old, cents: z.number() }, { id: 1, cents: 0.5 }],
  ["nullable", { ...old, cents: z.int().nullable() }, { id: 1, cents: null }],
  ["nested", { ...old, cents: z.object({ net: z.int() }) }, { id: 1, cents: { net: 1 } }],
  ["listed", { ...old, cents: z.array(z.int()) }, { id: 1, cents: [1] }],
];

async function editAndReset([name, shape, value]: (typeof edits)[number], index: number): Promise<void> {
  const { topics } = broker.admin;
  const partitions = (index % 2) * 2;
  if (partitions > 0) await topics.createPartitionedTopic(name, partitions);
  await topics.createSubscription(name, "audit", "earliest");
  const deadLetters = `${name}-billing-DLQ`;
  /** Takes a value through the retry topic, and returns the first dead letter. */
  const run = async (client: PulsarClient, shape: z.ZodRawShape, value: Record<string, unknown>) => {
    const topic = define(name, shape);
    const producer = await client.createProducer({ topic });
    const worker = await client.createWorker({
      topic,
      subscription: "billing",
      retry: { maxAttempts: 2, minDelayMs: 1 },
      handler: () => Promise.reject(new Error("declined")),
    });
    await producer.send({ value });
    const reader = await client.createReader({ topic: define(deadLetters, shape), startMessageId: "earliest" });
    return { worker, deadLetter: (await reader.readNext()).value };
  };
  await using before = connect();
  await using after = connect();
  const { worker } = await run(before, old, { id: 0, cents: 0 });
  for (let attempt = 0; attempt < 2; attempt++) {
    await expect(run(after, shape, value), name).rejects.toMatchObject(refused);
  }

  const url = await until(() => commandsFor(name)[0]);
  await settle(after, `before-${name}`);
  const response = await (await post(url)).text();
  expect(response.match(/(?<=default\/).*/g)?.sort()).toEqual([name, deadLetters, `${name}-billing-RETRY`]);
  await until(() => lines.some((line) => line.endsWith(`/${name}. Restart it.`)));
  await worker.close();

  expect((await run(after, shape, value)).deadLetter).toEqual(value);
  expect((await post(url)).status).toBe(404);
  expect(await topics.getPartitionedTopicMetadata(name)).toMatchObject({ partitions });
  const audit = await after.subscribe({ topic: define(name, shape), subscription: "audit" });
  expect((await audit.receive()).value).toEqual(value);
  expect(commandsFor(name)).toEqual([url]);
}

it.concurrent("prints one command that resets a topic after an edit, while the old program reconnects", async () => {
  await Promise.all(edits.map(editAndReset));
});

it.concurrent("prints no command if the broker accepts another form of the schema", async () => {
  await using client = connect();
  await client.createProducer({ topic: "tolerated-failures", schema: Schema.string });
  const kinds = [z.object({ a: z.int() }), z.object({ b: z.string() })] as const;
  const topic = define("tolerated", { kind: z.union(kinds) });
  const producer = await client.createProducer({ topic });
  await client.createProducer({
    topic: define("tolerated", { kind: z.union([kinds[1], kinds[0]]), note: z.string().optional() }),
  });
  const failures = await client.subscribe({ topic: "tolerated-failures", subscription: "test" });
  await client.createWorker({
    topic,
    subscription: "billing",
    deadLetter: { topic: "tolerated-failures" },
    handler: () => Promise.reject(new DeadLetterError("declined")),
  });
  await producer.send({ value: { kind: { a: 1 } } });
  await failures.receive();
  await settle(client, "after-tolerated");
  expect(commandsFor("tolerated")).toEqual([]);
});

it.concurrent("prints a name as text, and leaves another topic's dead letters alone", async () => {
  await using client = connect();
  const name = "odd $HOME \u001b[1m";
  for (const topic of [name, `${name}-eu-billing-DLQ`]) await client.createProducer({ topic, schema: Schema.string });
  await expect(client.subscribe({ topic: define(name, old), subscription: "billing" })).rejects.toMatchObject(refused);
  const response = await post(await until(() => commandsFor("odd $HOME \\x1b[1m")[0]));
  expect((await response.text()).match(/(?<=default\/).*/g)).toEqual(["odd $HOME \\x1b[1m"]);
  await client.subscribe({ topic: define(name, old), subscription: "billing" });
});

it.concurrent("repeats the command for a restarted program, but not after the reset", async () => {
  const start = async (field: string) => {
    await using client = connect();
    await client.createWorker({ topic: define("again", { [field]: z.int() }), subscription: "billing", handler() {} });
  };
  await start("a");
  for (const field of ["b", "c", "b"]) await expect(start(field)).rejects.toMatchObject(refused);
  const url = await until(() => commandsFor("again")[2]);
  expect(commandsFor("again")[0]).toBe(url);

  await expect(start("b")).rejects.toMatchObject(refused);
  await post(url);
  await start("b");
  await using client = connect();
  await settle(client, "after-again");
  expect(commandsFor("again").at(-1)).toBe(url);
});

it("keeps a reset in the data folder", async () => {
  await using client = connect();
  await settle(client, "stored");
  await post(commandsFor("stored")[0] ?? "");
  await broker.stop();
  await broker.start();
  await expect(client.createProducer({ topic: define("stored", old) })).rejects.toThrow("incompatible");
  await client.createProducer({ topic: "stored", schema: Schema.string });
});
