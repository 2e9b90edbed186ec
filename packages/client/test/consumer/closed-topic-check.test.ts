import { type CommandSubscribe, InitialPosition, ServerError, SubType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { fromServerError } from "../../src/connection/server-errors.ts";
import { resolveConsumerOptions } from "../../src/consumer/options/resolve-consumer-options.ts";
import { PartitionConsumer } from "../../src/consumer/partition-consumer.ts";
import { ClosedTopicCheck } from "../../src/consumer/subscription/closed-topic-check.ts";
import { TestConnection, TOPIC, testContext } from "../test-kit.ts";
import { ManualClock } from "../util/manual-clock.ts";
import { single } from "./entries.ts";

const at = (ledgerId: number, entryId: number) => ({ ledgerId, entryId });
const emptyAt = (ledgerId: number, entryId = -1) => ({
  lastMessageId: at(-1, -1),
  consumerMarkDeletePosition: at(ledgerId, entryId),
});
const checksIn = (requests: readonly { body: unknown }[]) =>
  requests.filter(({ body }) => (body as CommandSubscribe).subscription === "s-temporary-check");

/** A broker on which the consumers in `closed` keep seeing entry 4 as the last one. */
function setUp(random = 0) {
  const clock = new ManualClock();
  const connection = Object.assign(new TestConnection(), { write: () => true });
  const broker = { last: 4, epoch: 0, hasMoved: false, closed: new Set<unknown>() };
  const warnings: string[] = [];
  let consumerId = 0;
  const context = testContext(clock, {
    connector: { connect: async () => connection },
    closedTopics: new ClosedTopicCheck(clock, () => random),
    clusterEpoch: () => broker.epoch,
    nextConsumerId: () => ++consumerId,
    logger: { debug() {}, info() {}, warn: (text) => void warnings.push(text), error() {} },
  });
  connection.answers.set("SUBSCRIBE", (body) => {
    const { consumerId: id, durable } = body as CommandSubscribe;
    if (!durable && broker.hasMoved) return Promise.reject(fromServerError(ServerError.ServiceNotReady, "not served"));
    return broker.closed.delete(id);
  });
  connection.answers.set("GET_LAST_MESSAGE_ID", (body) => ({
    lastMessageId: { ledgerId: 1, entryId: broker.closed.has((body as CommandSubscribe).consumerId) ? 4 : broker.last },
    consumerMarkDeletePosition: { ledgerId: 1, entryId: 4 },
  }));
  /** Gives the first consumer one view of the topic, and every side subscription another. */
  const setViews = (own: object, live: object) =>
    connection.answers.set("GET_LAST_MESSAGE_ID", (body) => ((body as CommandSubscribe).consumerId === 1 ? own : live));
  const subscribe = async (topic = TOPIC, isClosed = false, more = {}) => {
    const options = resolveConsumerOptions(
      { topic, subscription: "s", subscriptionInitialPosition: "Latest", ...more },
      () => 0,
    );
    const consumer = new PartitionConsumer({ options, context, partitionIndex: -1 });
    await consumer.open();
    if (isClosed) broker.closed.add(consumerId);
    return consumer;
  };
  /** Returns the requests that are sent meanwhile. */
  const wait = async (seconds: number) => {
    connection.requests.length = 0;
    await clock.advance(seconds * 1000);
    return connection.requests;
  };
  return { connection, broker, warnings, setViews, subscribe, wait };
}

describe("the check for a closed topic", () => {
  it.each([30, 3600])("heals a consumer that was quiet for %i s within as long again", async (seconds) => {
    const { broker, warnings, subscribe, wait } = setUp();
    const consumer = await subscribe(TOPIC, true);
    await wait(seconds);
    expect(warnings).toEqual([]);
    broker.last = 5;
    const bodies = (await wait(seconds + 10)).map(({ body }) => body);
    expect([consumer.state, broker.closed.size, warnings.length]).toEqual(["ready", 0, 1]);
    // The subscription starts where it did on the closed topic.
    expect(bodies).toContainEqual(
      expect.objectContaining({ durable: true, initialPosition: InitialPosition.Earliest }),
    );
    expect(bodies).toContainEqual(expect.objectContaining({ messageId: [{ ledgerId: 1, entryId: 4 }] }));
  });

  it("doubles its pauses on a quiet topic with messages", async () => {
    const { subscribe, wait } = setUp();
    await subscribe();
    expect(checksIn(await wait(300))).toHaveLength(5);
    expect(checksIn(await wait(3300))).toHaveLength(4);
    expect(checksIn(await wait(3 * 3600))).toHaveLength(2);
  });

  it.each([
    ["an empty topic", emptyAt(2), emptyAt(2)],
    ["a topic whose messages have been deleted", emptyAt(2), emptyAt(1, 4)],
  ])("ends after one check of %s", async (_, own, live) => {
    const { setViews, subscribe, wait } = setUp();
    setViews(own, live);
    await subscribe();
    expect((await wait(10)).map(({ type }) => type).join()).toBe(
      "GET_LAST_MESSAGE_ID,SUBSCRIBE,GET_LAST_MESSAGE_ID,CLOSE_CONSUMER",
    );
    expect(await wait(600)).toEqual([]);
  });

  it("heals a consumer on an empty topic before the first message", async () => {
    const { warnings, setViews, subscribe, wait } = setUp();
    setViews(emptyAt(1), emptyAt(2));
    const consumer = await subscribe(TOPIC, false, { subscriptionInitialPosition: "Earliest" });
    const own = async (seconds: number) =>
      (await wait(seconds)).filter(({ type, body }) => type === "SUBSCRIBE" && (body as CommandSubscribe).durable);
    expect(await own(10)).toHaveLength(1);
    // This broker keeps the old position, which must not make the consumer subscribe forever.
    expect(await own(10)).toEqual([]);
    expect([await wait(600), warnings, consumer.state]).toEqual([[], [], "ready"]);
  });

  it("heals a consumer again if its second subscribe has also reached a closed topic", async () => {
    const { warnings, setViews, subscribe, wait } = setUp();
    setViews(emptyAt(1), emptyAt(2));
    await subscribe(TOPIC, false, { subscriptionInitialPosition: "Earliest" });
    await wait(7);
    setViews(emptyAt(2), { lastMessageId: at(3, 0), consumerMarkDeletePosition: at(3, 0) });
    await wait(7);
    expect(warnings).toHaveLength(1);
  });

  it.each([
    ["a position after deleted messages", emptyAt(1, 4), emptyAt(2), {}],
    ["no position", emptyAt(-1), emptyAt(-1), {}],
    [
      "a non-durable position",
      emptyAt(1, 4),
      emptyAt(1, 4),
      { subscriptionMode: "NonDurable", subscriptionInitialPosition: "Earliest" },
    ],
  ])("concludes nothing from %s", async (_, own, live, options) => {
    const { setViews, subscribe, wait } = setUp();
    setViews(own, live);
    await subscribe(TOPIC, false, options);
    const subscribes = (await wait(60)).filter(({ type }) => type === "SUBSCRIBE");
    expect([subscribes.length, checksIn(subscribes).length]).toEqual([3, 3]);
  });

  it("subscribes with the consumer's type, creates no topic, and starts at a random moment", async () => {
    const { subscribe, wait } = setUp(0.9);
    await subscribe(TOPIC, false, { subscriptionType: "Shared" });
    expect(await wait(6)).toEqual([]);
    expect(checksIn(await wait(1))).toMatchObject([
      { body: { subType: SubType.Shared, durable: false, forceTopicCreation: false } },
    ]);
  });

  it("needs no side subscription if the subscription has acknowledged a message", async () => {
    const { subscribe, wait } = setUp();
    await subscribe(TOPIC, false, { subscriptionInitialPosition: "Earliest" });
    expect((await wait(600)).map(({ type }) => type)).toEqual(["GET_LAST_MESSAGE_ID"]);
  });

  it("heals a new subscription from Earliest on a topic with messages", async () => {
    const { warnings, setViews, subscribe, wait } = setUp();
    const start = { lastMessageId: at(1, 4), consumerMarkDeletePosition: at(1, -1) };
    setViews(start, { lastMessageId: at(2, 0), consumerMarkDeletePosition: at(2, 0) });
    await subscribe(TOPIC, false, { subscriptionInitialPosition: "Earliest" });
    await wait(8);
    expect(warnings).toHaveLength(1);
  });

  it.each([
    ["skips a durable subscription after a reconnect", "Durable", 0, 0],
    ["runs again for a durable subscription on another cluster", "Durable", 1, 1],
    ["runs again for a non-durable subscription after a reconnect", "NonDurable", 0, 1],
  ])("%s", async (_, subscriptionMode, epoch, expected) => {
    const { connection, broker, setViews, subscribe, wait } = setUp();
    setViews(emptyAt(1), emptyAt(1));
    const consumer = await subscribe(TOPIC, false, { subscriptionMode });
    const handler = connection.consumer;
    expect(checksIn(await wait(10))).toHaveLength(1);
    broker.epoch = epoch;
    handler?.onClosedByBroker(undefined);
    expect(checksIn(await wait(10))).toHaveLength(expected);
    expect(consumer.state).toBe("ready");
  });

  it.each([
    [ServerError.ConsumerBusy, "Topic reached max consumers limit"],
    [ServerError.ConsumerBusy, "Topic reached max same address consumers limit"],
    [ServerError.NotAllowedError, "Exceed the maximum number of subscriptions of the topic: t"],
  ])("ends if it is refused twice with error %i, %s", async (code, message) => {
    const { connection, subscribe, wait } = setUp();
    const consumers = [await subscribe(), await subscribe()];
    connection.answers.set("SUBSCRIBE", () => Promise.reject(fromServerError(code, message)));
    expect((await wait(600)).filter(({ type }) => type === "SUBSCRIBE")).toHaveLength(2);
    expect(consumers.map(({ state }) => state)).toEqual(["ready", "ready"]);
  });

  it("heals a consumer once its broker has refused the topic twice", async () => {
    const { broker, subscribe, wait } = setUp();
    await subscribe(TOPIC, true);
    broker.hasMoved = true;
    await wait(8);
    expect(broker.closed.size).toBe(1);
    await wait(5);
    expect(broker.closed.size).toBe(0);
  });

  it("sends nothing for a consumer that has had a message, or has closed", async () => {
    const { connection, subscribe, wait } = setUp();
    await (await subscribe()).close();
    await subscribe();
    const { message, frame, start } = single(5, "a");
    connection.consumer?.onMessage(message, frame, start, frame.length);
    expect(await wait(120)).toEqual([]);
  });

  it("ends for a standby that sees its topic grow", async () => {
    const { broker, warnings, subscribe, wait } = setUp();
    await subscribe();
    await wait(10);
    broker.last = 5;
    await wait(60);
    expect([await wait(120), warnings]).toEqual([[], []]);
  });

  it("shares one side subscription among the consumers of a topic", async () => {
    const { subscribe, wait } = setUp();
    for (let count = 0; count < 10; count++) await subscribe();
    expect((await wait(12)).filter(({ type }) => type === "SUBSCRIBE")).toHaveLength(1);
  });

  it("limits the requests for many topics, and reaches each of them", async () => {
    const { broker, subscribe, wait } = setUp();
    for (let count = 1; count <= 100; count++) await subscribe(`${TOPIC}${count}`, count === 100);
    broker.last = 5;
    expect((await wait(60)).length).toBeLessThan(4 * 60);
    await wait(240);
    expect(broker.closed.size).toBe(0);
  });
});
