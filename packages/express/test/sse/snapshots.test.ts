import { useEmbeddedBroker } from "@pulsewire/broker/testing";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { SOON } from "../operator.ts";
import { finalId, nextEvents, type Options, type Order, serveOrders, usersOf } from "./order-pages.ts";

const broker = useEmbeddedBroker({ beforeAll, afterAll });
const SNAPSHOTS = "&snapshots=true";
const channels = {
  of: ({ value }: { value: Order }) => value.user,
  ofKey: (key: string) => key.split("/")[0],
  for: usersOf,
};

/** Each snapshot has one order for each channel, numbered by the calls so far. */
function start(options: Options = {}, topic = broker.topic()) {
  let calls = 0;
  const snapshot = (_request: unknown, users: readonly string[]) => {
    calls += 1;
    return users.map((user) => ({ user, n: 100 + calls }));
  };
  return serveOrders(broker.serviceUrl, topic, { snapshot, ...options });
}

/** A snapshot function that answers when the test says so. */
function slowSnapshots() {
  const answers: ((values: Order[]) => void)[] = [];
  const called = (count: number) => vi.waitFor(() => expect(answers).toHaveLength(count), SOON);
  return { answers, called, snapshot: () => new Promise<Order[]>((resolve) => answers.push(resolve)) };
}

it("sends the state first, and then what was published while it loaded, however much that is", async () => {
  const { answers, called, snapshot } = slowSnapshots();
  const { connect, publish, routed } = await start({ snapshot, maxHistoryMessages: 2, heartbeatMs: 1 });
  await publish("ada", 1);
  const page = await connect("ada", "", SNAPSHOTS);
  await called(1);
  await publish("ada", 2, 5);
  await vi.waitFor(() => expect(routed).toHaveLength(4), SOON);
  answers[0]?.([{ user: "ada", n: 1 }]);
  // No position comes before the snapshot.
  expect((await page.next())?.event).toBe("pulsewire-snapshot");
  await publish("ada", 6, 9);
  expect(await nextEvents(page, 4)).toEqual(["ada 2", "ada 3", "ada 4", "ada 5"]);
});

it("encodes a snapshot like published values, without the columns that the definition lacks", async () => {
  const { connect } = await start({ snapshot: () => [{ user: "a\nb", n: 1, at: new Date(0), password: "secret" }] });
  const event = await (await connect("ada", "", SNAPSHOTS)).next();
  const texts = JSON.parse(event?.data ?? "").map((text: string) => text.trimEnd());
  expect(texts).toEqual(['{"user":"a\\nb","n":1,"at":"1970-01-01T00:00:00.000Z"}']);
});

it("sends no snapshot to a client that does not ask, and still reports its gaps", async () => {
  const { connect, publishRaw } = await start({ channels });
  const page = await connect("ada");
  await publishRaw("ada/1", "{}");
  expect(await nextEvents(page, 1)).toEqual(["gap INVALID_VALUE"]);
});

it("resumes without a snapshot, on another server too, unless the page's channels have changed", async () => {
  const topic = broker.topic();
  const [one, other] = [await start({}, topic), await start({}, topic)];
  const first = await one.connect("ada", "", SNAPSHOTS);
  expect(await nextEvents(first, 1)).toEqual(["snapshot ada 101"]);
  await one.publish("ada", 1);
  for (const { connect } of [one, other]) {
    expect(await nextEvents(await connect("ada", first.lastEventId, SNAPSHOTS), 1)).toEqual(["ada 1"]);
  }
  expect(await nextEvents(await one.connect("ada,bob", first.lastEventId, SNAPSHOTS), 1)).toEqual([
    "snapshot ada 102, bob 102",
  ]);
  // A route that has lost its snapshot option can still use the id.
  expect(await nextEvents(await one.connect("ada", first.lastEventId), 1)).toEqual(["ada 1"]);
});

it("sends a new snapshot in place of each gap, and only to the page concerned", async () => {
  const { connect, publish, publishRaw } = await start({ channels });
  const ada = await connect("ada", "", SNAPSHOTS);
  await nextEvents(ada, 1);
  const bob = await connect("bob", "", SNAPSHOTS);
  await nextEvents(bob, 1);
  await publishRaw("ada/1", "{}");
  expect(await nextEvents(ada, 1)).toEqual(["snapshot ada 103"]);
  await Promise.all([publish("ada", 2), publish("bob", 2)]);
  expect([await nextEvents(ada, 1), await nextEvents(bob, 1)]).toEqual([["ada 2"], ["bob 2"]]);
  const ids = ["nonsense", ada.lastEventId.replace(/~0\.\d+/, "~0.999999"), ada.lastEventId.replace(/^\w+~/, "x")];
  for (const [index, id] of ids.entries()) {
    expect(await nextEvents(await connect("ada", id, SNAPSHOTS), 1)).toEqual([`snapshot ada ${104 + index}`]);
  }
});

it("does not move a page past a gap before it has the new snapshot", async () => {
  const { answers, called, snapshot } = slowSnapshots();
  const { connect, publishRaw, pulsar } = await start({ channels, snapshot, heartbeatMs: 1 });
  const page = await connect("ada", "", SNAPSHOTS);
  await called(1);
  answers[0]?.([]);
  await nextEvents(page, 1);
  const { lastEventId } = page;
  await publishRaw("ada/1", "{}");
  await called(2);
  await pulsar.close();
  expect(await finalId(page)).toBe(lastEventId);
});

it("clears a page's position if the snapshot for a gap fails", async () => {
  const snapshot = vi.fn().mockReturnValueOnce([]).mockRejectedValue(new Error("no database"));
  const { connect, publishRaw } = await start({ channels, snapshot });
  const page = await connect("ada", "", SNAPSHOTS);
  await nextEvents(page, 1);
  await publishRaw("ada/1", "{}");
  expect(await finalId(page)).toBe("");
});

it("sends a new snapshot to a page that resumes on a non-persistent topic", async () => {
  const { connect } = await start(
    {},
    broker.topic().replace(/^(persistent:\/\/public\/default\/)?/, "non-persistent://public/default/"),
  );
  const first = await connect("ada", "", SNAPSHOTS);
  await nextEvents(first, 1);
  expect((await (await connect("ada", first.lastEventId, SNAPSHOTS)).next())?.event).toBe("pulsewire-snapshot");
});

it("does not let a publisher forge a snapshot", async () => {
  const topic = broker.topic();
  const { connect, pulsar } = await start({ eventProperty: "type" }, topic);
  const page = await connect("ada", "", SNAPSHOTS);
  await nextEvents(page, 1);
  const producer = await pulsar.client.createProducer({ topic });
  await producer.send({ value: Buffer.from('{"user":"ada","n":1}'), properties: { type: "pulsewire-snapshot" } });
  expect((await page.next())?.event).toBeUndefined();
});

it("lets the pages that fell behind while their snapshots loaded share a reader", async () => {
  const { answers, called, snapshot } = slowSnapshots();
  const { connect, publish, routed } = await start({ snapshot, maxHistoryMessages: 3 });
  const users = ["a", "b", "c", "d", "e", "f"];
  const pages = await Promise.all(users.map((user) => connect(user, "", SNAPSHOTS)));
  await called(users.length);
  for (const user of [...users, "x", "y", "z"]) await publish(user, 1);
  await vi.waitFor(() => expect(routed).toHaveLength(9), SOON);
  for (const answer of answers) answer([]);
  for (const [index, page] of pages.entries())
    expect(await nextEvents(page, 2)).toEqual(["snapshot ", `${users[index]} 1`]);
  expect(routed.filter(({ user }) => user === "f").length).toBeLessThanOrEqual(4);
});

it("sends a new snapshot to a page that is very far behind", async () => {
  const topic = broker.topic();
  const [old, next] = [await start({}, topic), await start({ maxHistoryMessages: 1 }, topic)];
  const first = await old.connect("ada", "", SNAPSHOTS);
  await nextEvents(first, 1);
  await old.publish("bob", 1, 300);
  await old.publish("ada", 1);
  expect(await nextEvents(await next.connect("ada", first.lastEventId, SNAPSHOTS), 1)).toEqual(["snapshot ada 101"]);
});

it("limits the snapshots that load at a time, including those whose page has left", async () => {
  const { answers, called, snapshot } = slowSnapshots();
  const { connect } = await start({ snapshot, maxConcurrentSnapshots: 2 });
  const [first] = [await connect("a", "", SNAPSHOTS), await connect("b", "", SNAPSHOTS)];
  await called(2);
  first.close();
  const last = await connect("c", "", SNAPSHOTS);
  // This one needs no turn, and gives the server time to see the close.
  await (await connect("d")).next();
  expect(answers).toHaveLength(2);
  answers[0]?.([]);
  await called(3);
  answers[2]?.([{ user: "c", n: 1 }]);
  expect(await nextEvents(last, 1)).toEqual(["snapshot c 1"]);
});

it.each([
  [() => Promise.reject(Object.assign(new Error("no database"), { status: 404 })), "no database"],
  [() => ({ rows: [] }), "must return an array"],
])("prints why a snapshot failed, and ends the stream without a position (%#)", async (snapshot, reason) => {
  const { connect, lines } = await start({ snapshot: snapshot as never, maxConcurrentSnapshots: 1 });
  for (let attempt = 0; attempt < 2; attempt++) expect(await finalId(await connect("ada", "", SNAPSHOTS))).toBe("");
  expect(lines[0]).toMatch(new RegExp(reason));
});
