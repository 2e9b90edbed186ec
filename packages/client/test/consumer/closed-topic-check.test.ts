import { type CommandSubscribe, InitialPosition, ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { fromServerError } from "../../src/connection/server-errors.ts";
import { resolveConsumerOptions } from "../../src/consumer/options/resolve-consumer-options.ts";
import { PartitionConsumer } from "../../src/consumer/partition-consumer.ts";
import { ClosedTopicCheck } from "../../src/consumer/subscription/closed-topic-check.ts";
import { TestConnection, TOPIC, testContext } from "../test-kit.ts";
import { ManualClock } from "../util/manual-clock.ts";
import { single } from "./entries.ts";

/** A broker on which the consumers in `closed` keep seeing entry 4 as the last one. */
function setUp() {
  const clock = new ManualClock();
  const connection = Object.assign(new TestConnection(), { write: () => true });
  const broker = { last: 4, hasMoved: false, closed: new Set<unknown>() };
  const warnings: string[] = [];
  let consumerId = 0;
  const context = testContext(clock, {
    connector: { connect: async () => connection },
    closedTopics: new ClosedTopicCheck(clock),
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
  const subscribe = async (topic = TOPIC, isClosed = false) => {
    const options = resolveConsumerOptions({ topic, subscription: "s" }, () => 0);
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
  return { connection, broker, warnings, subscribe, wait };
}

describe("the check for a closed topic", () => {
  it("heals a consumer within a minute of a message that follows a quiet hour", async () => {
    const { broker, warnings, subscribe, wait } = setUp();
    const consumer = await subscribe(TOPIC, true);
    await wait(3600);
    expect(warnings).toEqual([]);
    broker.last = 5;
    const bodies = (await wait(60)).map(({ body }) => body);
    expect([consumer.state, broker.closed.size, warnings.length]).toEqual(["ready", 0, 1]);
    // The subscription starts where it did on the closed topic.
    expect(bodies).toContainEqual(
      expect.objectContaining({ durable: true, initialPosition: InitialPosition.Earliest }),
    );
    expect(bodies).toContainEqual(expect.objectContaining({ messageId: [{ ledgerId: 1, entryId: 4 }] }));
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
