import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { SOON } from "../operator.ts";
import { addCleanup, pulsarFor } from "../serve.ts";
import { EventClient } from "./event-client.ts";
import { AS_FOLLOWER, finalId, nextEvents, type Options, serveOrders, usersOf } from "./order-pages.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const start = (options?: Options, topic = broker.topic()) => serveOrders(broker.serviceUrl, topic, options);
const ofKey = (key: string) => key.split("/")[0];
const of = ({ value }: { value: { user: string } }) => value.user;

it("sends each page only the messages of its channels, and chooses them once for each message", async () => {
  const { connect, publish, routed } = await start();
  const [ada, second, both] = await Promise.all([connect("ada"), connect("ada"), connect("bob,ada,bob")]);
  for (const [n, user] of ["bob", "eve", "ada", "bob", "ada"].entries()) await publish(user, n);
  for (const page of [ada, second]) expect(await nextEvents(page, 2)).toEqual(["ada 2", "ada 4"]);
  expect(await nextEvents(both, 4)).toEqual(["bob 0", "ada 2", "bob 3", "ada 4"]);
  expect(routed).toHaveLength(5);
});

it("sends a message of several channels once, and then applies filter", async () => {
  const { connect, publish } = await start({
    channels: { of: ({ value }) => [value.user, "staff"], for: usersOf },
    filter: ({ value }) => value.n !== 2,
  });
  const page = await connect("ada,staff");
  await publish("ada", 1, 3);
  expect(await nextEvents(page, 2)).toEqual(["ada 1", "ada 3"]);
});

it.each([[undefined], [null], [""], [[]], [["ada", ""]], [["ada", undefined]], [7], [{}], [true]])(
  "refuses a page whose channels are %j",
  async (result) => {
    const { connect } = await start({ channels: { of: () => result as never, for: async () => result as never } });
    expect((await connect("ada")).response.status).toBe(403);
  },
);

it("names a result of the wrong type, such as a numeric id", async () => {
  const { connect, lines } = await start({ channels: { of, for: () => 7 as never } });
  await connect("ada");
  expect(lines).toEqual([
    expect.stringContaining("channels.for must return a string or a list of strings, got a value of type number"),
  ]);
});

it("takes a resumed page's channels from its request, wherever it resumes", async () => {
  const { connect, publish } = await start({ maxHistoryMessages: 2 });
  const bob = await connect("bob");
  await publish("bob", 1);
  await nextEvents(bob, 1);
  for (const user of ["bob", "ada", "bob", "ada"]) await publish(user, 2);
  await nextEvents(bob, 1);
  const { lastEventId } = bob;
  expect(await nextEvents(await connect("ada", lastEventId), 2)).toEqual(["ada 2", "ada 2"]);
  expect(await nextEvents(await connect("ada", "", "&from=earliest"), 2)).toEqual(["ada 2", "ada 2"]);
});

it.each([
  ["throws", () => JSON.parse("{"), "JSON"],
  ["returns a number", () => 7, "channels.of must return"],
  ["is async", async () => "ada", "channels.of must return"],
])("prints a message for which channels.of %s, and sends a gap in its place", async (_name, fail, reason) => {
  const channels = { of: ({ value }: { value: { n: number } }) => (value.n === 1 ? fail() : "ada"), for: usersOf };
  const { connect, publish, lines } = await start({ channels });
  const page = await connect("ada");
  await publish("ada", 1, 2);
  expect(await nextEvents(page, 2)).toEqual(["gap INVALID_VALUE", "ada 2"]);
  expect(lines).toEqual([expect.stringMatching(`found no channel for a message.*${reason}`)]);
});

it("prints a message without a valid value, and sends every page a gap, unless it names a channel", async () => {
  const topic = broker.topic();
  const [plain, keyed] = [await start({}, topic), await start({ channels: { of, ofKey, for: usersOf } }, topic)];
  const pages = await Promise.all([plain.connect("ada"), keyed.connect("ada"), keyed.connect("bob")]);
  await plain.publishRaw("ada/1", null);
  await plain.publishRaw("ada/2", "{}");
  await Promise.all([plain.publish("ada", 3), plain.publish("bob", 3)]);
  expect(await nextEvents(pages[0], 2)).toEqual(["gap INVALID_VALUE", "ada 3"]);
  expect(await nextEvents(pages[1], 3)).toEqual(["null", "gap INVALID_VALUE", "ada 3"]);
  expect(await nextEvents(pages[2], 1)).toEqual(["bob 3"]);
  expect(plain.lines).toEqual([expect.stringContaining("channels.ofKey"), expect.stringContaining("no channel")]);
});

it.each([
  [{ channels: { of, ofKey: () => "ada", for: usersOf } }, ': key="a\\nb"\n: null\n'],
  [{ channels: undefined }, ': key="a\\nb"\n: null\n'],
  [{ channels: undefined, map: () => "hidden", filterNull: Boolean }, "\n\n: null\n"],
  [{ channels: undefined, filter: () => false, filterNull: Boolean }, "\n\n: null\n"],
])("tells a page the key of a deletion, unless the route may be hiding it (%#)", async (options, expected) => {
  const { url, publishRaw } = await start(options);
  const gone = new AbortController();
  addCleanup(() => gone.abort());
  const { body } = await fetch(`${url}/ada?${AS_FOLLOWER}page.0`, { signal: gone.signal });
  await publishRaw("a\nb", null);
  let text = "";
  for await (const chunk of body ?? []) {
    text += Buffer.from(chunk).toString();
    if (text.includes("data: null")) break;
  }
  expect(text.replace(/^[\da-f]+\r\n|\r\n/gm, "")).toContain(expected);
});

it.each<Options>([{}, { channels: undefined, filter: ({ value }) => value.user === "ada" }])(
  "moves a quiet page's position with its heartbeats (%#)",
  async (options) => {
    const { connect, publish } = await start({ ...options, heartbeatMs: 10 });
    const page = await connect("ada");
    const last = (await publish("bob", 1, 5)).at(-1);
    while (!page.lastEventId.endsWith(`.${last?.ledgerId}.${last?.entryId}.-1`)) {
      expect((await page.next())?.event).toBe("pulsewire-position");
    }
  },
);

it("sends an EventSource no event for a position", async () => {
  const { url, publish, routed } = await start({ heartbeatMs: 1 });
  const page = await EventClient.connect(`${url}/ada`);
  const next = page.next();
  await vi.waitFor(() => expect(page.lastEventId).not.toBe(""), SOON);
  const first = page.lastEventId;
  await publish("bob", 1);
  await vi.waitFor(() => expect(page.lastEventId).not.toBe(first), SOON);
  await publish("ada", 2);
  expect(JSON.parse((await next)?.data ?? "")).toEqual(routed[1]);
});

it("resumes a quiet page without reading anything again, although its position has left the history", async () => {
  const { connect, publish, routed } = await start({ maxHistoryMessages: 3 });
  const page = await connect("ada");
  await publish("ada", 1);
  await nextEvents(page, 1);
  page.close();
  await publish("bob", 1, 20);
  await publish("ada", 2);
  await vi.waitFor(() => expect(routed).toHaveLength(22), SOON);
  expect(await nextEvents(await connect("ada", page.lastEventId), 1)).toEqual(["ada 2"]);
  expect(routed).toHaveLength(22);
});

it("lets the pages of a deploy share a reader, from different positions", async () => {
  const topic = broker.topic();
  const old = await start({}, topic);
  const users = Array.from({ length: 40 }, (_, index) => `user${index}`);
  const pages = await Promise.all(users.map((user) => old.connect(user)));
  for (const [index, page] of pages.entries()) {
    await old.publish(`user${index}`, 1);
    await nextEvents(page, 1);
    page.close();
    await old.publish(`user${index}`, 2);
  }
  const next = await start({ maxHistoryMessages: 10 }, topic);
  await Promise.all(users.map((user) => next.publish(user, 3)));
  const resumed = await Promise.all(users.map((user, index) => next.connect(user, pages[index]?.lastEventId)));
  await Promise.all(users.map((user) => next.publish(user, 4, 5)));
  for (const [index, page] of resumed.entries()) {
    expect(await nextEvents(page, 3)).toEqual([2, 3, 4].map((n) => `${users[index]} ${n}`));
  }
  // The first page reads alone, and a slow machine splits the others into groups.
  expect(next.routed.filter(({ user, n }) => user === "user0" && n === 3).length).toBeLessThanOrEqual(4);
  await old.pulsar.close();
  await vi.waitFor(() => expect(broker.topics.get(topic).consumers).toHaveLength(1), SOON);
});

it("ends a quiet page's stream with the latest position at a shutdown", async () => {
  const { connect, publish, routed, pulsar } = await start();
  const page = await connect("ada");
  const last = (await publish("bob", 1, 3)).at(-1);
  await vi.waitFor(() => expect(routed).toHaveLength(3), SOON);
  await pulsar.close();
  expect(await finalId(page)).toMatch(new RegExp(`\\.${last?.ledgerId}\\.${last?.entryId}\\.-1$`));
});

it("reports a gap to the pages whose position is beyond the end, also when they resume together", async () => {
  const { connect, publish } = await start();
  const first = await connect("ada");
  await publish("ada", 1);
  await nextEvents(first, 1);
  const beyond = first.lastEventId.replace(/~0\.\d+/, "~0.999999");
  const pages = await Promise.all([1, 2, 3].map(() => connect("ada", beyond)));
  for (const page of pages) expect(await nextEvents(page, 1)).toEqual(["gap UNKNOWN_POSITION"]);
  await publish("ada", 2);
  for (const page of pages) expect(await nextEvents(page, 1)).toEqual(["ada 2"]);
});

it("keeps no parsed values in the history", async () => {
  const messages: { value: unknown }[] = [];
  const values: unknown[] = [];
  const remember = (message: { value: unknown }) => messages.push(message) === values.push(message.value);
  const { connect, publishRaw } = await start({ channels: undefined, filter: remember });
  const page = await connect("ada");
  for (const n of [1, 2, 3]) await publishRaw("", JSON.stringify({ user: "ada", n, padding: "x".repeat(150_000) }));
  await nextEvents(page, 3);
  expect(messages[0]?.value).not.toBe(values[0]);
  expect(messages[0]?.value).toEqual(values[0]);
});

it("lists the mistakes in the options", () => {
  const { sse } = pulsarFor({ serviceUrl: broker.serviceUrl });
  expect(() => sse.shared({ topic: "t", channels: { of: "user", fro: usersOf } as never })).toThrow(
    /channels\.of.*channels\.for.*channels\.fro/s,
  );
  expect(() => sse.shared({ topic: "t", map: String, snapshot: () => [] })).toThrow(/snapshot.*map is set/);
});
