import { describe, expect, it } from "vitest";
import type { ConsumerOptions } from "../../../src/consumer/options/consumer-options.ts";
import { chunk, single } from "../entries.ts";
import { full, TopicsFixture } from "./topics-fixture.ts";

const LIMIT_BYTES = 2_000_000;
const MESSAGE_BYTES = 10_000;
const FITTING = LIMIT_BYTES / MESSAGE_BYTES;
const NAMES = Array.from({ length: 20 }, (_, index) => `t${index}`);

async function open(options: Partial<ConsumerOptions<string>> = {}, names = NAMES) {
  const fixture = new TopicsFixture();
  const consumer = await fixture.subscribeTopics(names, { receiverQueueSizeBytes: LIMIT_BYTES, ...options });
  let entry = 0;
  /** Delivers as many messages as the topic has permits for, up to `most`. */
  const deliver = (name: string, most = Number.POSITIVE_INFINITY, bytes = MESSAGE_BYTES): number => {
    const connection = fixture.of(name);
    let count = 0;
    for (; count < most && connection.permits > 0; count++) connection.deliver(single(entry++, "x".repeat(bytes)));
    return count;
  };
  /** Passes messages to an application that waits for each. Returns the most permits that the topic had. */
  const run = async (name: string, messages: number): Promise<number> => {
    let most = 0;
    for (let count = 0; count < messages; count++) {
      const waiting = consumer.receive();
      expect(deliver(name, 1)).toBe(1);
      await waiting;
      most = Math.max(most, fixture.of(name).permits);
    }
    return most;
  };
  const flood = (bytes = MESSAGE_BYTES): number => {
    for (const name of names) deliver(name, Number.POSITIVE_INFINITY, bytes);
    return consumer.queuedMessages;
  };
  return { fixture, consumer, deliver, run, flood };
}

describe.each([false, true])("the topics of a consumer, with auto-scaling %s,", (isAutoScaled) => {
  const options = { autoScaledReceiverQueueSizeEnabled: isAutoScaled };

  it.each([0, 1, 30])("stay within its byte limit after %i messages each", async (messages) => {
    const { run, flood } = await open(options);
    for (const name of NAMES) await run(name, messages);
    expect(flood()).toBeLessThanOrEqual(1.25 * FITTING);
  });

  it.each([0, 1, 100])("leave a busy one room after %i messages each", async (messages) => {
    const { run } = await open(options);
    for (const name of NAMES) await run(name, messages);
    expect(await run("t19", 1500)).toBeGreaterThan(FITTING / 5);
  });

  it.each([0, 1])("limit the permits that remain after each was busy, and then had %i messages", async (messages) => {
    const { run, flood } = await open(options);
    for (const [index, name] of NAMES.entries()) {
      await run(name, 600);
      for (const earlier of NAMES.slice(0, index)) await run(earlier, messages);
    }
    expect(flood()).toBeLessThanOrEqual(2.5 * FITTING);
  });

  it("each get their turn with messages that exceed the whole limit", async () => {
    const { consumer, flood } = await open({ ...options, receiverQueueSizeBytes: 1000 });
    for (let round = 0; round < 3; round++) {
      expect(flood()).toBe(NAMES.length);
      consumer.pause();
      while (consumer.queuedMessages > 0) await consumer.receive();
      expect(flood()).toBe(0);
      consumer.resume();
    }
  });

  it("get enough permits for the broker to dispatch chunks", async () => {
    const { fixture, run } = await open({ ...options, subscriptionType: "Shared" });
    await run("t0", 1);
    fixture.of("t0").deliver(chunk(100, "u", 0, ["a", "b"]));
    expect(fixture.of("t0").permits).toBeGreaterThanOrEqual(20);
  });
});

describe("fixed queues that share a byte limit", () => {
  it("divide their first permits", async () => {
    const { flood } = await open();
    expect(flood(64 * 1024) * 64 * 1024).toBeLessThanOrEqual(2 * LIMIT_BYTES);
  });

  it("count the objects of tiny messages", async () => {
    const { flood } = await open();
    expect(flood(1)).toBeLessThan(LIMIT_BYTES / 1000);
  });

  it("keep their sizes when they reconnect one by one", async () => {
    const { fixture, run, flood } = await open();
    for (const name of NAMES) await run(name, 1);
    for (const name of NAMES) fixture.of(name).closeConsumer();
    await fixture.clock.advance(1000);
    expect(flood()).toSatisfy((count: number) => count >= NAMES.length && count <= FITTING);
  });

  it("take back the room of a topic that is no longer the busy one", async () => {
    const { fixture, run } = await open();
    await run("t0", 1500);
    await run("t1", 4000);
    await run("t0", 100);
    expect(fixture.of("t0").permits).toBeLessThan(FITTING / 8);
  });

  it("leave a non-persistent topic the whole limit", async () => {
    const fixture = new TopicsFixture();
    const live = `non-${full("live")}`;
    const consumer = await fixture.subscribeTopics([...NAMES, live], { receiverQueueSizeBytes: LIMIT_BYTES });
    const connection = fixture.all.find(({ topic }) => topic === live)?.connection;
    for (let entry = 0; entry < 500; entry++) connection?.deliver(single(entry, "x"));
    while (consumer.queuedMessages > 0) await consumer.receive();
    expect(connection?.permits).toBe(1000);
  });

  it("leave early retries the whole limit", async () => {
    const { fixture } = await open({ retryEnable: true, subscriptionType: "Failover" });
    const connection = fixture.of("t0-s-RETRY");
    const metadata = {
      deliverAtTime: fixture.clock.now() + 60_000,
      properties: [{ key: "RECONSUMETIMES", value: "1" }],
    };
    let entry = 0;
    while (connection.permits > 0 && entry < 1000) connection.deliver(single(entry++, "x", { metadata }));
    expect(entry).toSatisfy((count: number) => count > LIMIT_BYTES / 8192 && count < 1000);
  });
});
