import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { Schema } from "@pulsewire/client";
import { defineTopic } from "@pulsewire/protocol/topics";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { z } from "zod";
import { printedLines } from "../operator.ts";
import { pulsarFor, serve } from "../serve.ts";
import { EventClient } from "./event-client.ts";
import { finalId, nextEvents, type Options, serveOrders, usersOf } from "./order-pages.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const start = (options?: Options, topic = broker.topic()) => serveOrders(broker.serviceUrl, topic, options);
const SNAPSHOTS = "&snapshots=true";
const GAP = "gap INVALID_VALUE";
/** Only a newer definition allows fractions. */
const NEWER = { user: "ada", n: 1.5 };

function startWith(n: z.ZodNumber, options: Options = {}, name = broker.topic()) {
  const validator = z.object({ user: z.string(), n, at: z.date().optional() });
  const topic = defineTopic({ name, validator, avroDefinition: false, whenMissing: { user: ({ buyer }) => buyer } });
  return start({ ...options, topic }, name);
}

it("sends the valid rows and a gap, and names the first invalid rows in one line", async () => {
  const invalid = Array.from({ length: 50 }, (_, id) => ({ ...NEWER, id: `a\n${id}`, password: "secret" }));
  const snapshot = vi.fn(() => [{ user: "ada", n: 1, at: null }, ...invalid, { user: "ada", n: 2 }]);
  const { connect, publish, lines } = await start({ snapshot });
  const page = await connect("ada", "", SNAPSHOTS);
  expect(await nextEvents(page, 2)).toEqual(["snapshot ada 1, ada 2", GAP]);
  await publish("ada", 3);
  expect(await nextEvents(page, 1)).toEqual(["ada 3"]);
  expect(snapshot).toHaveBeenCalledOnce();
  expect(lines).toEqual([
    expect.stringMatching(/for ada left out 50 of 52 rows \(index 1, id "a%0A0", key "ada\/1.5";.*\): n: /),
  ]);
  expect(lines[0]).not.toMatch(/secret|index 11/);
});

it.each(["a name", "an Avro definition"])("leaves out an invalid row on a route with %s", async (kind) => {
  const name = broker.topic();
  const fields = [
    { name: "user", type: "string" },
    { name: "n", type: "int" },
  ];
  const avro = defineTopic({ name, schema: Schema.avro({ type: "record", name: "Order", fields }) });
  const route = pulsarFor({ serviceUrl: broker.serviceUrl, logger: printedLines().logger }).sse.shared({
    topic: (kind === "a name" ? name : avro) as string,
    snapshot: () => [undefined, { user: "ada", n: 1 }],
  });
  const { url } = await serve(express().get("/", route));
  expect(await nextEvents(await EventClient.connect(`${url}/?${SNAPSHOTS}`), 2)).toEqual(["snapshot ada 1", GAP]);
});

it("gives a page the row that an old server rejected once it reaches a new one, and reloads no other page", async () => {
  const name = broker.topic();
  const rows: (typeof NEWER)[] = [];
  const snapshot = (_: unknown, users: readonly string[]) => rows.filter(({ user }) => users.includes(user));
  const [old, next] = [await start({ snapshot }, name), await startWith(z.number(), { snapshot }, name)];
  const [ada, bob] = [await old.connect("ada", "", SNAPSHOTS), await old.connect("bob", "", SNAPSHOTS)];
  for (const page of [ada, bob]) await nextEvents(page, 1);
  rows.push(NEWER);
  await next.publishRaw("", JSON.stringify(NEWER));
  expect(await nextEvents(ada, 2)).toEqual(["snapshot ", GAP]);
  await next.publish("bob", 1);
  expect(await nextEvents(bob, 1)).toEqual(["bob 1"]);
  await old.pulsar.close();

  const moved = await next.connect("ada", await finalId(ada), SNAPSHOTS);
  expect(await nextEvents(moved, 1)).toEqual(["snapshot ada 1.5"]);
  for (const [user, id] of [
    ["ada", moved.lastEventId],
    ["bob", await finalId(bob)],
  ] as const) {
    await next.publish(user, 2);
    expect(await nextEvents(await next.connect(user, id, SNAPSHOTS), 1)).toEqual([`${user} 2`]);
  }
});

it.each([1000, 1])(
  "sends only the owner a gap, live and after it was offline, with a history of %i",
  async (maxHistoryMessages) => {
    const filter = vi.fn(({ value }) => value.n > 0);
    const { connect, publish, publishRaw, url } = await start({
      maxHistoryMessages,
      filter,
      map: ({ value }) => value,
    });
    const [ada, plain, bob] = [await connect("ada"), await EventClient.connect(`${url}/ada`), await connect("bob")];
    const before = (await ada.next())?.id;
    await publishRaw("", JSON.stringify(NEWER));
    for (const user of ["ada", "bob"]) await publish(user, 2);
    expect(await nextEvents(bob, 1)).toEqual(["bob 2"]);
    for (const page of [ada, plain, await connect("ada", before)])
      expect(await nextEvents(page, 2)).toEqual([GAP, "ada 2"]);
    expect(await nextEvents(await connect("bob", "", "&from=earliest"), 1)).toEqual(["bob 2"]);
    expect(filter.mock.calls.map(([{ value }]) => value.n)).not.toContain(NEWER.n);
  },
);

it.each<[string, string, Omit<NonNullable<Options["channels"]>, "for">]>([
  ["whenMissing", '{"buyer":"ada"}', { of: ({ value }) => value.user }],
  ["a date", '{"at":"1970-01-01T00:00:00.000Z"}', { of: ({ value }) => (value.at.getTime() === 0 ? "ada" : "bob") }],
  ["its key, if it is not JSON", "{", { of: ({ key }) => key }],
  ["ofKey first", '{"user":"bob"}', { of: ({ value }) => value.user, ofKey: (key) => key }],
])("finds the channel of an invalid value by %s", async (_name, text, rules) => {
  const { connect, publishRaw } = await startWith(z.int(), { channels: { ...rules, for: usersOf } });
  const page = await connect("ada");
  await publishRaw("ada", text);
  expect(await nextEvents(page, 1)).toEqual([GAP]);
});

it.each<Options>([{}, { channels: undefined }])(
  "validates and prints an invalid message once for all pages (%#)",
  async (options) => {
    // Like a check against the clock, it would accept the value later.
    const isValid = vi.fn().mockReturnValueOnce(false).mockReturnValue(true);
    const { connect, publishRaw, lines } = await startWith(
      z.number().refine((n) => n !== NEWER.n || isValid()),
      options,
    );
    const pages = [await connect("ada"), await connect("ada")];
    await publishRaw("", JSON.stringify(NEWER));
    for (const page of pages) expect(await nextEvents(page, 1)).toEqual([GAP]);
    expect(lines).toHaveLength(1);
  },
);

it("answers a run of invalid messages with few snapshots, and sends the valid messages between them", async () => {
  let version = 0;
  const snapshot = vi.fn(() => [{ user: "ada", n: version }]);
  const { connect, publish, publishRaw } = await start({ snapshot });
  const page = await connect("ada", "", SNAPSHOTS);
  await nextEvents(page, 1);
  const events: string[] = [];
  while (version < 20) {
    version += 1;
    await publishRaw("", JSON.stringify(NEWER));
    await publish("ada", version);
    while (!events.at(-1)?.endsWith(`ada ${version}`)) events.push(...(await nextEvents(page, 1)));
  }
  expect(snapshot.mock.calls.length).toBeLessThan(10);
  if (events.at(-1) !== "ada 20") return;
  // The last invalid message still gets its snapshot, whether the page reconnects or stays.
  for (const each of [await connect("ada", page.lastEventId, SNAPSHOTS), page]) {
    expect(await nextEvents(each, 1)).toEqual(["snapshot ada 20"]);
  }
  await publish("ada", 21);
  expect(await nextEvents(page, 1)).toEqual(["ada 21"]);
});

it("sends a gap for a payload that is not UTF-8, and for a result or row that JSON cannot store", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, logger: printedLines().logger });
  const row = { user: "ada", n: 1 };
  const app = express()
    .get("/raw", pulsar.sse.shared({ topic }))
    .get("/map", pulsar.sse.shared({ topic, map: ({ key }) => (key === "bad" ? { ...row, n: new Set() } : row) }))
    .get("/rows", pulsar.sse.shared({ topic, snapshot: () => [{ ...row, n: Number.NaN }, row] }));
  const { url } = await serve(app);
  const pages = [await EventClient.connect(`${url}/raw`), await EventClient.connect(`${url}/map`)];
  expect(await nextEvents(await EventClient.connect(`${url}/rows?${SNAPSHOTS}`), 2)).toEqual(["snapshot ada 1", GAP]);
  const producer = await pulsar.client.createProducer({ topic });
  await producer.send({ key: "bad", value: Buffer.from('{"user":"zoë","n":1}', "latin1") });
  await producer.send({ value: Buffer.from(JSON.stringify(row)) });
  for (const page of pages) expect(await nextEvents(page, 2)).toEqual([GAP, "ada 1"]);
});

it("sends a gap for an Avro value or row with NaN, which JSON would turn into null", async () => {
  const fields = [
    { name: "user", type: "string" },
    { name: "n", type: "double" },
  ];
  const topic = defineTopic({ name: broker.topic(), schema: Schema.avro({ type: "record", name: "Order", fields }) });
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, logger: printedLines().logger });
  const rows = [Number.NaN, 1].map((n) => ({ user: "ada", n }));
  const app = express()
    .get("/events", pulsar.sse.shared({ topic }))
    .get("/rows", pulsar.sse.shared({ topic, snapshot: () => rows }));
  const { url } = await serve(app);
  const page = await EventClient.connect(`${url}/events`);
  expect(await nextEvents(await EventClient.connect(`${url}/rows?${SNAPSHOTS}`), 2)).toEqual(["snapshot ada 1", GAP]);
  const producer = await pulsar.client.createProducer({ topic });
  for (const value of rows) await producer.send({ value });
  expect(await nextEvents(page, 2)).toEqual([GAP, "ada 1"]);
});
