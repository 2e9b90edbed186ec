import type { CommandGetOrCreateSchema, Schema } from "@pulsewire/protocol";
import { Deferred } from "@pulsewire/protocol/internal";
import { beforeEach, expect, it } from "vitest";
import { createProducer } from "../../src/create/create-producer.ts";
import { IncompatibleSchemaError } from "../../src/errors.ts";
import { resolveProducerOptions } from "../../src/producer/producer-options.ts";
import { Schema as BuiltIn } from "../../src/schema/schema.ts";
import { brokerError, outcome, TOPIC } from "../test-kit.ts";
import { reactions } from "../util/manual-clock.ts";
import { FakeBroker, outcomes, send } from "./producer-fixture.ts";

const VERSION = Uint8Array.of(0, 0, 0, 0, 0, 0, 0, 7);

let broker: FakeBroker;
let registered: { readonly body: CommandGetOrCreateSchema; readonly answer: (version: Uint8Array | Error) => void }[];

beforeEach(() => {
  broker = new FakeBroker();
  registered = [];
  broker.prepare = (connection) => {
    connection.producerAnswer = { schemaVersion: new Uint8Array(8) };
    connection.registerSchema = (body) =>
      new Promise((resolve, reject) => {
        const answer = (version: Uint8Array | Error): void =>
          version instanceof Error ? reject(version) : resolve(version);
        registered.push({ body, answer });
      });
  };
});

/** Avoids an unhandled rejection if the promise is checked later or not at all. */
function ignoreRejection<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => {});
  return promise;
}

/** Returns each entry's last schema version byte and its payloads. */
const written = (): unknown[] =>
  broker.connection
    .sends()
    .map(({ metadata, messages }) => [metadata.schemaVersion?.at(-1), messages.map(({ text }) => text).join("")]);

it("registers a per-message schema once and holds later messages in order", async () => {
  const producer = await broker.create({ batchingMaxPublishDelayMs: 1 });
  const number: Schema<number> = { ...BuiltIn.int8, encode: (value) => Buffer.from(String(value)) };
  const sends = [
    producer.send({ value: "a" }),
    producer.send({ value: 1, schema: number }),
    producer.send({ value: 2, schema: number }),
    producer.send({ value: "b" }),
  ];
  const flushed = producer.flush();
  await reactions();
  expect(written()).toEqual([]);
  expect(registered.map(({ body }) => body.schema.type)).toEqual([6]);
  registered[0]?.answer(VERSION);
  await reactions();
  expect(written()).toEqual([
    [0, "a"],
    [7, "12"],
    [0, "b"],
  ]);
  broker.connection.receiptAll();
  await flushed;
  expect(await outcomes(sends)).toEqual(["sent", "sent", "sent", "sent"]);
  void ignoreRejection(producer.send({ value: 3, schema: number }));
  await producer.close({ drain: false });
  expect(registered).toHaveLength(1);
});

it("fails only the message whose schema is rejected, and retries registration on the next", async () => {
  const producer = await broker.create({ batchingEnabled: false });
  const schema = BuiltIn.int8;
  const sends = [ignoreRejection(producer.send({ value: 1, schema })), producer.send({ value: "b" })];
  await reactions();
  registered[0]?.answer(new IncompatibleSchemaError("no"));
  await reactions();
  broker.connection.receiptAll();
  expect(await outcomes(sends)).toEqual(["INCOMPATIBLE_SCHEMA", "sent"]);
  void ignoreRejection(producer.send({ value: 1, schema }));
  await reactions();
  expect(registered).toHaveLength(2);
});

it("sends no schema version for Schema.bytes", async () => {
  const producer = await broker.create({ batchingEnabled: false });
  void ignoreRejection(producer.send({ value: Buffer.from("raw"), schema: BuiltIn.bytes }));
  void ignoreRejection(producer.send({ value: "text" }));
  expect(written()).toEqual([
    [undefined, "raw"],
    [0, "text"],
  ]);
  await producer.close({ drain: false });
});

it("rejects messages that are waiting for a schema on close", async () => {
  const producer = await broker.create();
  const sends = [
    ignoreRejection(producer.send({ value: 1, schema: BuiltIn.int8 })),
    ignoreRejection(producer.send({ value: "b" })),
  ];
  await reactions();
  await producer.close({ drain: false });
  expect(await outcomes(sends)).toEqual(["ALREADY_CLOSED", "ALREADY_CLOSED"]);
});

it("retries schema registration after a reconnect", async () => {
  const producer = await broker.create({ batchingEnabled: false });
  const sent = producer.send({ value: 1, schema: BuiltIn.int8 });
  await reactions();
  broker.connection.close();
  await broker.reconnect();
  await reactions();
  expect(registered).toHaveLength(2);
  registered[1]?.answer(VERSION);
  await reactions();
  broker.connection.receiptAll();
  expect(await outcomes([sent])).toEqual(["sent"]);
});

/** Reconnects while "a", "b" with its own schema, and "c" are in flight. */
async function reconnectWithSends(): Promise<Promise<unknown>[]> {
  const producer = await broker.create({ batchingEnabled: false, sendTimeoutMs: 0 });
  const sends = [
    send(producer, { value: "a" }),
    ignoreRejection(producer.send({ value: 98, schema: BuiltIn.int8 })),
    send(producer, { value: "c" }),
  ];
  await reactions();
  registered[0]?.answer(VERSION);
  await reactions();
  broker.connection.close();
  await broker.reconnect();
  await reactions();
  return sends;
}

it("resends in order with the version of the latest connection, however long that takes", async () => {
  void (await reconnectWithSends());
  await broker.clock.advance(1000);
  broker.connection.close();
  await broker.reconnect();
  registered[1]?.answer(new IncompatibleSchemaError("from the previous cluster"));
  await broker.clock.advance(30_000);
  registered[2]?.answer(brokerError("ServiceNotReady"));
  await broker.clock.advance(1000);
  expect(written()).toEqual([[0, "a"]]);
  registered[3]?.answer(Uint8Array.of(3));
  await reactions();
  expect(written()).toEqual([
    [0, "a"],
    [3, "b"],
    [0, "c"],
  ]);
});

it("fails only the pending message whose schema the next broker rejects", async () => {
  const sends = await reconnectWithSends();
  registered[1]?.answer(new IncompatibleSchemaError("no"));
  await broker.clock.advance(1);
  broker.connection.receiptAll();
  expect(await outcomes(sends)).toEqual(["sent", "INCOMPATIBLE_SCHEMA", "sent"]);
});

it("ignores a schema rejection from a broker that it has just left", async () => {
  const sends = await reconnectWithSends();
  await broker.clock.advance(1000);
  // The rejection waits for a lookup of the conflicting version, which outlasts the connection.
  const lookup = new Deferred<undefined>();
  broker.context.lookup.schema = () => lookup.promise;
  registered[1]?.answer(new IncompatibleSchemaError("from the previous cluster", { topic: TOPIC }));
  await broker.clock.advance(1);
  broker.connection.close();
  await broker.reconnect();
  lookup.resolve(undefined);
  await reactions();
  registered[2]?.answer(VERSION);
  await reactions();
  broker.connection.receiptAll();
  expect(await outcomes(sends)).toEqual(["sent", "sent", "sent"]);
});

it("keeps blocked messages behind held ones when a schema is rejected", async () => {
  const broker = new FakeBroker();
  const producer = await broker.create({ batchingEnabled: false, maxPendingMessages: 2, blockIfQueueFull: true });
  broker.connection.registerSchema = () => Promise.reject(brokerError("IncompatibleSchema"));
  const rejected = producer.send({ value: 1, schema: BuiltIn.int32 });
  void send(producer, { value: "held" });
  void send(producer, { value: "blocked" });
  expect(await outcome(rejected)).toBe("INCOMPATIBLE_SCHEMA");
  expect(broker.connection.texts()).toEqual(["held", "blocked"]);
});

it("leaves no retry timer after a close", async () => {
  const producer = await broker.create();
  void ignoreRejection(producer.send({ value: 1, schema: BuiltIn.int8 }));
  await reactions();
  registered[0]?.answer(brokerError("ServiceNotReady"));
  await reactions();
  await producer.close({ drain: false });
  expect(broker.clock.pendingTimers).toBe(0);
});

it("stops waiting for a producer's schema that never loads", async () => {
  const schema = { ...BuiltIn.string, load: () => new Promise<void>(() => {}) };
  const context = { ...broker.context, lookup: { ...broker.context.lookup, partitions: async () => 0 } };
  const abort = new AbortController();
  const creations = [abort.signal, undefined].map((signal) =>
    ignoreRejection(createProducer(resolveProducerOptions({ topic: TOPIC, schema }), context, signal)),
  );
  await reactions();
  abort.abort(new IncompatibleSchemaError("enough"));
  expect(await outcomes(creations)).toEqual(["INCOMPATIBLE_SCHEMA", "pending"]);
  await broker.clock.advance(30_000);
  expect(await outcomes(creations)).toEqual(["INCOMPATIBLE_SCHEMA", "TIMEOUT"]);
});
