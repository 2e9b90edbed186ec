import { MessageId } from "@pulsewire/protocol";
import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import type { MultiTopicsConsumer } from "../../../src/consumer/multi-topics/multi-topics-consumer.ts";
import { AuthorizationError, BrokerMetadataError, ConsumerBusyError, TopicNotFoundError } from "../../../src/errors.ts";
import { outcome } from "../../test-kit.ts";
import { reactions } from "../../util/manual-clock.ts";
import { single } from "../entries.ts";
import { full, recordEvents, TopicsFixture } from "./topics-fixture.ts";

async function open(
  partitions: Readonly<Record<string, number>> = { a: 0, b: 2 },
): Promise<{ fixture: TopicsFixture; consumer: Awaited<ReturnType<TopicsFixture["subscribeTopics"]>> }> {
  const fixture = new TopicsFixture();
  for (const [topic, count] of Object.entries(partitions)) fixture.partitions.set(full(topic), count);
  const consumer = await fixture.subscribeTopics(Object.keys(partitions), { acknowledgmentGroupTimeMs: 0 });
  return { fixture, consumer };
}

describe("multi-topic consumer", () => {
  it("continues when the listener fails on a message from a removed topic", async () => {
    const fixture = new TopicsFixture();
    const failure = new Deferred<void>();
    const handled: string[] = [];
    const consumer = await fixture.subscribeTopics(["a", "b"], {
      messageListener: async ({ value }) => {
        handled.push(value ?? "");
        if (value === "late") await failure.promise;
      },
    });
    const failed: string[] = [];
    consumer.on("listenerError", ({ topic }) => failed.push(topic));
    fixture.of("a").deliver(single(0, "late"));
    await reactions();
    await consumer.removeTopic("a");
    failure.reject(new Error("could not be processed"));
    fixture.of("b").deliver(single(0, "next"));
    await reactions();
    expect([handled, failed]).toEqual([["late", "next"], [full("a")]]);
  });

  it("ignores a negative acknowledgement for a removed topic", async () => {
    const { fixture, consumer } = await open({ a: 0, b: 0 });
    fixture.of("a").deliver(single(0, "x"));
    const message = await consumer.receive();
    await consumer.removeTopic("a");
    consumer.negativeAcknowledge(message);
    consumer.negativeAcknowledge([message]);
  });

  it("subscribes to every topic and partition, and reports each message's topic", async () => {
    const { fixture, consumer } = await open();
    expect(fixture.attached).toEqual(["a", "b-partition-0", "b-partition-1"]);
    expect([...consumer.topics]).toEqual([
      [full("a"), "ready"],
      [full("b"), "ready"],
    ]);
    expect(consumer).toMatchObject({ topic: "MultiTopicsConsumer-aaaaa", subscription: "s", state: "ready" });
    fixture.of("b-partition-1").deliver(single(0, "x"));
    expect((await consumer.receive()).topic).toBe(full("b-partition-1"));
  });

  it("splits the total queue size within each topic", async () => {
    const fixture = new TopicsFixture();
    fixture.partitions.set(full("b"), 2);
    const options = { receiverQueueSize: 100, maxTotalReceiverQueueSizeAcrossPartitions: 30 };
    await fixture.subscribeTopics(["a", "b"], options);
    expect(fixture.of("a").flows).toEqual([100]);
    expect(fixture.of("b-partition-0").flows).toEqual([15]);
  });

  it("closes all topics when one is rejected or has an invalid name", async () => {
    const fixture = new TopicsFixture();
    fixture.forbid("b", new ConsumerBusyError("taken"));
    expect(await outcome(fixture.subscribeTopics(["a", "b", "c"]))).toBe("CONSUMER_BUSY");
    expect(fixture.attached).toEqual([]);
    expect(await outcome(fixture.subscribeTopics(["a", "x://y"]))).toBe("INVALID_TOPIC_NAME");
    expect(fixture.clock.pendingTimers).toBe(0);
  });

  it("emits no listener leak warning when subscribing to many topics at once", async () => {
    const warnings: Error[] = [];
    const onWarning = (warning: Error): number => warnings.push(warning);
    process.on("warning", onWarning);
    const fixture = new TopicsFixture();
    fixture.partitions.set(full("p"), 20);
    const topics = Array.from({ length: 20 }, (_, index) => `t-${index}`);
    const { signal } = new AbortController();
    const consumer = (await fixture.subscribe(
      { topics: [...topics, "p"] } as object,
      signal,
    )) as MultiTopicsConsumer<string>;
    await Promise.all(topics.map((topic) => consumer.addTopic(`${topic}-later`, { signal })));
    await reactions();
    process.off("warning", onWarning);
    expect(warnings).toEqual([]);
    expect(fixture.attached).toHaveLength(60);
    await consumer.close();
  });

  it("rejects a topic together with one of its partitions", async () => {
    const fixture = new TopicsFixture();
    fixture.partitions.set(full("b"), 2);
    expect(await outcome(fixture.subscribeTopics(["b", "b-partition-1"]))).toBe("NOT_ALLOWED");
    const consumer = await fixture.subscribeTopics(["b-partition-1"]);
    expect(await outcome(consumer.addTopic("b"))).toBe("NOT_ALLOWED");
    expect(fixture.attached).toEqual(["b-partition-1"]);
    await consumer.close();
    expect(fixture.attached).toEqual([]);
  });

  it("routes individual and cumulative acknowledgements only to the message's topic", async () => {
    const { fixture, consumer } = await open({ a: 0, b: 0 });
    fixture.of("a").deliver(single(1, "a1"), single(2, "a2"));
    fixture.of("b").deliver(single(1, "b1"));
    const messages = [await consumer.receive(), await consumer.receive(), await consumer.receive()];
    expect(messages.map(({ value }) => value)).toEqual(["a1", "b1", "a2"]);
    await consumer.acknowledge(messages.slice(0, 2));
    await consumer.acknowledgeCumulative(messages[2] ?? MessageId.latest);
    expect(fixture.of("a").acked).toEqual(["1:1", "<=1:2"]);
    expect(fixture.of("b").acked).toEqual(["1:1"]);
  });

  it("resolves ids by short or full topic name, and rejects ambiguous or unknown ones", async () => {
    const { fixture, consumer } = await open();
    const id = (topic: string | undefined, partition = -1): MessageId =>
      MessageId.fromBytes(new MessageId(1, 7, partition).toBytes()).withTopic(topic);
    await consumer.acknowledge([id("a"), id(full("b"), 1), id(full("b-partition-0"), 0)]);
    expect(fixture.of("a").acked).toEqual(["1:7"]);
    expect(fixture.of("b-partition-0").acked).toEqual(["1:7"]);
    expect(fixture.of("b-partition-1").acked).toEqual(["1:7"]);
    for (const wrong of [id(undefined), id("c"), id("b", 2), id("x://y")]) {
      expect(await outcome(consumer.acknowledge(wrong))).toBe("INVALID_MESSAGE");
      expect(await outcome(consumer.acknowledgeCumulative(wrong))).toBe("INVALID_MESSAGE");
      expect(await outcome(consumer.seek(wrong))).toBe("INVALID_MESSAGE");
      expect(() => consumer.negativeAcknowledge(wrong)).toThrow("1:7");
    }
    expect(await outcome(consumer.acknowledge({} as never))).toBe("INVALID_MESSAGE");
  });

  it("adds and removes topics at runtime", async () => {
    const { fixture, consumer } = await open({ a: 0 });
    const events = recordEvents(consumer);
    fixture.partitions.set(full("b"), 2);
    await Promise.all([consumer.addTopic("b"), consumer.addTopic("b"), consumer.addTopic("a")]);
    expect(fixture.attached).toEqual(["a", "b-partition-0", "b-partition-1"]);
    fixture.of("b-partition-0").deliver(single(0, "x"));
    fixture.of("a").deliver(single(0, "y"));
    await consumer.removeTopic(full("b"));
    expect((await consumer.receive()).value).toBe("y");
    expect(consumer.queuedMessages).toBe(0);
    await consumer.removeTopic("a", { unsubscribe: true });
    await consumer.removeTopic("c");
    expect(fixture.of("b-partition-0").log).not.toContain("UNSUBSCRIBE");
    expect(fixture.of("a").log).toContain("UNSUBSCRIBE");
    expect(fixture.attached).toEqual([]);
    expect(events).toEqual(["topicAdded b", "topicRemoved b", "topicRemoved a"]);
    expect(consumer.topics.size).toBe(0);
    await consumer.addTopic("a");
    fixture.of("a").deliver(single(1, "z"));
    expect((await consumer.receive()).value).toBe("z");
    await consumer.close();
    expect(fixture.clock.pendingTimers).toBe(0);
  });

  it("continues after addTopic() fails", async () => {
    const { fixture, consumer } = await open({ a: 0 });
    fixture.forbid("b", new AuthorizationError("no"));
    expect(await outcome(consumer.addTopic("b"))).toBe("AUTHORIZATION");
    expect(await outcome(consumer.addTopic("x://y"))).toBe("INVALID_TOPIC_NAME");
    expect([...consumer.topics]).toEqual([[full("a"), "ready"]]);
    expect(consumer.state).toBe("ready");
  });

  it("discovers new partitions of both initial and added topics", async () => {
    const fixture = new TopicsFixture();
    for (const topic of ["a", "b"]) fixture.partitions.set(full(topic), 1);
    const consumer = await fixture.subscribeTopics(["a"], { autoUpdatePartitionsIntervalMs: 1000 });
    await consumer.addTopic("b");
    for (const topic of ["a", "b"]) fixture.partitions.set(full(topic), 2);
    await fixture.clock.advance(1000);
    expect(fixture.attached).toEqual(["a-partition-0", "a-partition-1", "b-partition-0", "b-partition-1"]);
    await consumer.removeTopic("a");
    fixture.partitions.set(full("a"), 3);
    await fixture.clock.advance(1000);
    expect(fixture.attached).toEqual(["b-partition-0", "b-partition-1"]);
    await consumer.close();
  });

  it("emits topicFailed, continues, and retries the topic on addTopic()", async () => {
    const { fixture, consumer } = await open();
    const events = recordEvents(consumer);
    const { prepare } = fixture;
    fixture.forbid("b-partition-1", new TopicNotFoundError("not any more"));
    fixture.of("b-partition-1").close();
    await fixture.clock.advance(100);
    expect(events).toEqual(["stateChange reconnecting", "topicFailed b TOPIC_NOT_FOUND", "stateChange ready"]);
    expect([...consumer.topics]).toEqual([
      [full("a"), "ready"],
      [full("b"), "failed"],
    ]);
    expect(fixture.attached).toEqual(["a"]);
    fixture.of("a").deliver(single(0, "x"));
    expect((await consumer.receive()).value).toBe("x");
    expect(await outcome(consumer.addTopic("b"))).toBe("TOPIC_NOT_FOUND");
    expect(consumer.topics.get(full("b"))).toBe("failed");
    fixture.prepare = prepare;
    await consumer.addTopic("b");
    expect(consumer.topics.get(full("b"))).toBe("ready");
  });

  it("fails when its last topic fails", async () => {
    const { fixture, consumer } = await open({ a: 0, b: 0 });
    const waits = consumer.receive();
    for (const topic of ["a", "b"]) {
      fixture.forbid(topic, new TopicNotFoundError(`no more of ${topic}`));
      fixture.of(topic).close();
      await fixture.clock.advance(100);
    }
    expect(consumer.state).toBe("failed");
    expect(await outcome(waits)).toBe("TOPIC_NOT_FOUND");
    expect(await outcome(consumer.addTopic("a"))).toBe("TOPIC_NOT_FOUND");
  });

  it("keeps only the topics that fail to unsubscribe", async () => {
    const { fixture, consumer } = await open({ a: 0, b: 0 });
    const events = recordEvents(consumer);
    fixture.of("b").answers.set("UNSUBSCRIBE", () => Promise.reject(new BrokerMetadataError("others are attached")));
    expect(await outcome(consumer.unsubscribe())).toBe("BROKER_METADATA");
    expect(consumer.state).toBe("ready");
    expect(fixture.attached).toEqual(["b"]);
    fixture.of("b").answers.delete("UNSUBSCRIBE");
    await consumer.unsubscribe();
    expect(fixture.attached).toEqual([]);
    expect(events).toContain("topicRemoved a");
    expect(consumer.state).toBe("closed");
    expect(await outcome(consumer.unsubscribe())).toBe("ALREADY_CLOSED");
  });

  it("keeps consuming and discovering partitions after a partial unsubscribe", async () => {
    const fixture = new TopicsFixture();
    fixture.partitions.set(full("b"), 2);
    const consumer = await fixture.subscribeTopics(["b"], { autoUpdatePartitionsIntervalMs: 1000 });
    const refused = new BrokerMetadataError("others are attached");
    fixture.of("b-partition-1").answers.set("UNSUBSCRIBE", () => Promise.reject(refused));
    expect(await outcome(consumer.removeTopic("b", { unsubscribe: true }))).toBe("BROKER_METADATA");
    expect(fixture.attached).toEqual(["b-partition-1"]);
    fixture.partitions.set(full("b"), 3);
    await fixture.clock.advance(1000);
    expect(fixture.attached).toEqual(["b-partition-1", "b-partition-2"]);
    fixture.of("b-partition-1").answers.delete("UNSUBSCRIBE");
    await consumer.removeTopic("b", { unsubscribe: true });
    expect(fixture.attached).toEqual([]);
    await consumer.close();
    expect(fixture.clock.pendingTimers).toBe(0);
  });

  it("aborts a pending addTopic() on close()", async () => {
    const { fixture, consumer } = await open({ a: 0 });
    fixture.prepare = (_topic, connection) => connection.answers.set("SUBSCRIBE", () => new Promise(() => {}));
    const adding = consumer.addTopic("b");
    await consumer.close();
    expect(await outcome(adding)).toBe("ALREADY_CLOSED");
    expect(fixture.attached).toEqual([]);
    expect(fixture.clock.pendingTimers).toBe(0);
  });
});
