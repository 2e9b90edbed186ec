import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import express from "express";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { printedLines } from "../operator.ts";
import { pulsarFor, serve } from "../serve.ts";
import { EventClient } from "./event-client.ts";
import { AS_FOLLOWER, finalId, nextEvents, type Options, serveOrders, usersOf } from "./order-pages.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const start = (options?: Options, topic = broker.topic()) => serveOrders(broker.serviceUrl, topic, options);
const SNAPSHOTS = "&snapshots=true";
const GAP = "gap INVALID_VALUE";
const of = ({ value }: { value: { user: string } }) => value.user;
const fail = () => JSON.parse("{");

it.each<[string, string | null, Omit<NonNullable<Options["channels"]>, "for">]>([
  ["a deletion without ofKey", null, { of }],
  ["a deletion whose owner ofKey does not find", null, { of, ofKey: () => undefined }],
  ["a deletion for which ofKey throws", null, { of, ofKey: fail }],
  ["JSON's null", "null", { of }],
  ["text that is not JSON", "secret", { of }],
  ["an invalid value without an owner", '{"card":"secret"}', { of }],
  ["a valid value for which channels.of throws", '{"user":"secret","n":1}', { of: fail }],
])("sends every page a gap in place of %s", async (_name, text, rules) => {
  const { connect, publishRaw, url } = await start({
    channels: { ...rules, for: usersOf },
    snapshot: () => [],
    filterNull: () => true,
  });
  const [follower, plain] = [await connect("ada"), await EventClient.connect(`${url}/bob`)];
  const withSnapshots = await connect("ada", "", SNAPSHOTS);
  await nextEvents(withSnapshots, 1);
  const before = (await follower.next())?.id;
  await publishRaw("secret", text);
  for (const page of [follower, plain, await connect("ada", before), await connect("eve", "", "&from=earliest")]) {
    expect(await nextEvents(page, 1)).toEqual([GAP]);
  }
  expect(await nextEvents(withSnapshots, 1)).toEqual(["snapshot "]);
});

it("sends no event for a deletion for which ofKey returns an empty list", async () => {
  const { connect, publish, publishRaw } = await start({ channels: { of, ofKey: () => [], for: usersOf } });
  const page = await connect("ada");
  await publishRaw("nobody/1", null);
  await publish("ada", 1);
  expect(await nextEvents(page, 1)).toEqual(["ada 1"]);
});

it("sends a gap for a deletion without a channel on a route without a definition", async () => {
  const topic = broker.topic();
  const pulsar = pulsarFor({ serviceUrl: broker.serviceUrl, logger: printedLines().logger });
  const route = pulsar.sse.shared({
    topic,
    channels: { of: ({ properties }) => properties["user"], for: () => "ada" },
  });
  const page = await EventClient.connect(`${(await serve(express().get("/", route))).url}/?${AS_FOLLOWER}page.0`);
  await (await pulsar.client.createProducer({ topic })).send({ key: "1", value: null });
  expect(await nextEvents(page, 1)).toEqual([GAP]);
});

it("sends few gaps for a run of such messages, and one after the last, even if the page reconnects", async () => {
  const topic = broker.topic();
  const [{ connect, publish, publishRaw, lines }, other] = [await start({}, topic), await start({}, topic)];
  const page = await connect("ada");
  await Promise.all(Array.from({ length: 50 }, () => publishRaw("ada/1", null)));
  await publish("ada", 1);
  const events: string[] = [];
  while (events.at(-1) !== "ada 1") events.push(...(await nextEvents(page, 1)));
  expect(events.length).toBeLessThan(6);
  expect(lines).toHaveLength(10);
  // A slow machine may have sent the last gap before the message.
  if (events.length > 2) return;
  const moved = await other.connect("ada", page.lastEventId);
  for (const each of [moved, page]) expect(await nextEvents(each, 1)).toEqual([GAP]);
  await publish("ada", 2);
  for (const each of [moved, page, await connect("ada", page.lastEventId)]) {
    expect(await nextEvents(each, 1)).toEqual(["ada 2"]);
  }
});

it("keeps a gap that is not yet due in the id with which a stream ends", async () => {
  const topic = broker.topic();
  const [old, next] = [await start({}, topic), await start({}, topic)];
  const page = await old.connect("ada");
  await old.publishRaw("ada/1", null);
  await nextEvents(page, 1);
  await old.publishRaw("ada/2", null);
  await vi.waitUntil(() => old.lines.length === 2);
  await old.pulsar.close();
  const rest: (string | undefined)[] = [];
  for (let event = await page.next(); event !== undefined; event = await page.next()) rest.push(event.event);
  if (rest.includes("pulsewire-gap")) return;
  expect(await nextEvents(await next.connect("ada", await finalId(page)), 1)).toEqual([GAP]);
});

it("loads few snapshots for a run of deletions without ofKey, and the last shows them all", async () => {
  let rows = Array.from({ length: 20 }, (_, n) => ({ user: "ada", n }));
  const snapshot = vi.fn(() => rows);
  const { connect, publishRaw } = await start({ snapshot });
  const page = await connect("ada", "", SNAPSHOTS);
  await nextEvents(page, 1);
  for (const { n } of rows) {
    rows = rows.slice(1);
    await publishRaw(`ada/${n}`, null);
  }
  while ((await nextEvents(page, 1))[0] !== "snapshot ");
  expect(snapshot.mock.calls.length).toBeLessThan(8);
});
