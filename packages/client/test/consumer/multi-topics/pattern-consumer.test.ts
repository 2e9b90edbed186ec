import { InitialPosition, topicListHash } from "@pulsewire/protocol";
import { Deferred } from "@pulsewire/protocol/internal";
import { describe, expect, it } from "vitest";
import {
  AuthorizationError,
  ConsumerBusyError,
  NotAllowedError,
  NotConnectedError,
  ServiceNotReadyError,
  UnsupportedVersionError,
} from "../../../src/errors.ts";
import { outcome } from "../../test-kit.ts";
import { reactions } from "../../util/manual-clock.ts";
import { single } from "../entries.ts";
import { PatternFixture, PERIOD_MS } from "./pattern-fixture.ts";
import { full, recordEvents } from "./topics-fixture.ts";

describe("pattern consumer", () => {
  it("rejects a call whose signal has aborted, even without topics", async () => {
    const consumer = await new PatternFixture().pattern({ topicsPattern: "nothing-.*" });
    const call = { signal: AbortSignal.abort("stop") };
    await expect(consumer.getLastMessageIds(call)).rejects.toBe("stop");
    await expect(consumer.getBrokerConsumerStats(call)).rejects.toBe("stop");
  });

  it("subscribes to matching topics and partitions without creating any", async () => {
    const fixture = new PatternFixture(["t-a", "t-p-partition-0", "t-p-partition-2", "other"]);
    const consumer = await fixture.pattern();
    expect(fixture.attached).toEqual(["t-a", "t-p-partition-0", "t-p-partition-2"]);
    expect([...consumer.topics]).toEqual([
      [full("t-a"), "ready"],
      [full("t-p"), "ready"],
    ]);
    for (const { connection } of fixture.all) expect(connection.subscribes[0]?.forceTopicCreation).toBe(false);
    fixture.of("t-p-partition-2").deliver(single(0, "x"));
    expect((await consumer.receive()).messageId.partitionIndex).toBe(2);
  });

  it("sends the broker a portable pattern and the hash of its last list", async () => {
    const fixture = new PatternFixture(["t-a", "other"], false);
    const consumer = await fixture.pattern({ regexSubscriptionMode: "AllTopics" });
    await fixture.clock.advance(PERIOD_MS);
    expect(fixture.listings).toMatchObject([
      { mode: "ALL", pattern: "public/default/(?:t-.*)", hash: "00000000" },
      { mode: "ALL", hash: topicListHash([full("t-a"), full("other")]) },
    ]);
    await consumer.close();
    const own = new PatternFixture(["t-a", "T-b"], false);
    await own.pattern({ topicsPattern: /T-.*/i });
    expect(own.listings[0]?.pattern).toBeUndefined();
    expect(own.attached).toEqual(["T-b", "t-a"]);
  });

  it("adds and removes topics as soon as the watcher reports them", async () => {
    const fixture = new PatternFixture(["t-a", "t-b"]);
    const consumer = await fixture.pattern();
    const events = recordEvents(consumer);
    await reactions();
    expect(fixture.service.watches).toMatchObject([
      {
        namespace: "public/default",
        topicsPattern: "public/default/(?:t-.*)",
        topicsHash: topicListHash(fixture.topics),
      },
    ]);
    fixture.change(["t-b", "t-c", "other"]);
    await reactions();
    expect(fixture.attached).toEqual(["t-b", "t-c"]);
    expect(events).toEqual(["topicRemoved t-a", "topicAdded t-c"]);
    fixture.change([]);
    await reactions();
    expect(consumer).toMatchObject({ state: "ready", queuedMessages: 0 });
    expect(consumer.topics.size).toBe(0);
  });

  it("emits one event per topic when its partitions fail and recover", async () => {
    const fixture = new PatternFixture();
    const { prepare } = fixture;
    const consumer = await fixture.pattern();
    const events = recordEvents(consumer);
    await reactions();
    for (const index of [0, 1]) fixture.forbid(`t-p-partition-${index}`, new AuthorizationError("no"));
    fixture.change(["t-p-partition-0", "t-p-partition-1"]);
    await reactions();
    expect([...consumer.topics]).toEqual([[full("t-p"), "failed"]]);
    await fixture.clock.advance(PERIOD_MS);
    fixture.prepare = prepare;
    await fixture.clock.advance(PERIOD_MS);
    expect(fixture.attached).toEqual(["t-p-partition-0", "t-p-partition-1"]);
    fixture.change(["t-p-partition-1"]);
    await reactions();
    expect([...consumer.topics]).toEqual([[full("t-p"), "ready"]]);
    expect(events).toEqual(["topicFailed t-p AUTHORIZATION", "topicAdded t-p"]);
    await consumer.close();
    expect(fixture.clock.pendingTimers).toBe(0);
  });

  it("applies the watcher's initial list before an update that arrives with it", async () => {
    const fixture = new PatternFixture(["t-a"]);
    fixture.prepareService = (service) => {
      const answer = service.answers.get("WATCH_TOPIC_LIST");
      service.answers.set("WATCH_TOPIC_LIST", (body, options) => {
        fixture.topics = ["t-b", "t-c"].map(full);
        const list = answer?.(body, options);
        fixture.change(["t-c", "t-d"]);
        return list;
      });
    };
    await fixture.pattern();
    await reactions();
    expect(fixture.attached).toEqual(["t-c", "t-d"]);
  });

  it("finds a topic that is created between the broker's listing and its registration of the watcher", async () => {
    const fixture = new PatternFixture(["t-a"]);
    fixture.prepareService = (service) => {
      const answer = service.answers.get("WATCH_TOPIC_LIST");
      service.answers.set("WATCH_TOPIC_LIST", (body, options) => {
        const list = answer?.(body, options);
        fixture.topics = ["t-a", "t-b"].map(full);
        return list;
      });
    };
    await fixture.pattern();
    await reactions();
    expect(fixture.attached).toEqual(["t-a", "t-b"]);
  });

  it("restores the watcher after a reconnect and catches up", async () => {
    const fixture = new PatternFixture(["t-a"]);
    const consumer = await fixture.pattern();
    await reactions();
    fixture.service.close(new NotConnectedError("cut"));
    fixture.topics = [full("t-b")];
    await fixture.clock.advance(100);
    expect(fixture.services).toHaveLength(2);
    expect(fixture.attached).toEqual(["t-b"]);
    await consumer.close();
    expect(fixture.service.log).toEqual(["WATCH_TOPIC_LIST", "WATCH_TOPIC_LIST_CLOSE"]);
    expect(fixture.service.hasWatcher).toBe(false);
    expect(fixture.clock.pendingTimers).toBe(0);
  });

  it.each([
    ["does not support watchers", false],
    ["rejects the pattern", true],
  ])("falls back to polling permanently if the broker %s", async (_kind, watches) => {
    const fixture = new PatternFixture(["t-a"], watches);
    fixture.prepareService = (service) =>
      service.answers.set("WATCH_TOPIC_LIST", () => Promise.reject(new NotAllowedError("too long")));
    const consumer = await fixture.pattern();
    fixture.topics = [full("t-b")];
    await fixture.clock.advance(PERIOD_MS - 1);
    expect(fixture.attached).toEqual(["t-a"]);
    await fixture.clock.advance(1);
    expect(fixture.attached).toEqual(["t-b"]);
    await fixture.clock.advance(PERIOD_MS);
    expect(fixture.services).toHaveLength(1);
    await consumer.close();
    expect(fixture.clock.pendingTimers).toBe(0);
  });

  it("polls even with a watcher, to catch missed updates", async () => {
    const fixture = new PatternFixture(["t-a"]);
    const consumer = await fixture.pattern({ patternAutoDiscoveryPeriodMs: 1000 });
    fixture.topics = [full("t-b")];
    await fixture.clock.advance(1000);
    expect(fixture.attached).toEqual(["t-b"]);
    await consumer.close();
  });

  it("repeats a poll that raced with a watcher update", async () => {
    const fixture = new PatternFixture(["t-a"]);
    const consumer = await fixture.pattern();
    await reactions();
    fixture.onListed = () => {
      fixture.onListed = () => {};
      fixture.change(["t-a", "t-b"]);
    };
    const before = fixture.listings.length;
    await fixture.clock.advance(PERIOD_MS);
    expect(fixture.listings).toHaveLength(before + 2);
    expect(fixture.attached).toEqual(["t-a", "t-b"]);
    expect(fixture.of("t-b").log).not.toContain("CLOSE_CONSUMER");
    await consumer.close();
  });

  it("keeps its topics when a poll fails, and retries", async () => {
    const fixture = new PatternFixture(["t-a"], false);
    const consumer = await fixture.pattern();
    fixture.listingError = new ServiceNotReadyError("later");
    await fixture.clock.advance(PERIOD_MS);
    expect(fixture.attached).toEqual(["t-a"]);
    fixture.listingError = undefined;
    fixture.topics.push(full("t-b"));
    await fixture.clock.advance(PERIOD_MS);
    expect(fixture.attached).toEqual(["t-a", "t-b"]);
    await consumer.close();
  });

  it("rejects and cleans up when the first listing fails", async () => {
    const fixture = new PatternFixture();
    fixture.listingError = new AuthorizationError("no");
    expect(await outcome(fixture.pattern())).toBe("AUTHORIZATION");
    expect(fixture.clock.pendingTimers).toBe(0);
  });

  it("reports a topic that fails at the start, continues, and retries it on each poll", async () => {
    const fixture = new PatternFixture(["t-a", "t-b"], false);
    const { prepare } = fixture;
    fixture.forbid("t-a", new AuthorizationError("no"));
    const consumer = await fixture.pattern();
    const events = recordEvents(consumer);
    expect(consumer.topics.get(full("t-a"))).toBe("failed");
    expect(consumer.state).toBe("ready");
    await fixture.clock.advance(PERIOD_MS);
    expect(fixture.all.filter(({ topic }) => topic === full("t-a"))).toHaveLength(2);
    fixture.prepare = prepare;
    await fixture.clock.advance(PERIOD_MS);
    expect(events).toEqual(["topicFailed t-a AUTHORIZATION", "topicAdded t-a"]);
    expect(fixture.attached).toEqual(["t-a", "t-b"]);
    await consumer.close();
  });

  it("rejects when every topic fails to subscribe", async () => {
    const fixture = new PatternFixture(["t-a", "t-b"]);
    for (const topic of ["t-a", "t-b"]) fixture.forbid(topic, new ConsumerBusyError("taken"));
    expect(await outcome(fixture.pattern())).toBe("CONSUMER_BUSY");
    expect(fixture.clock.pendingTimers).toBe(0);
  });

  it("drops a topic that is missing on reconnect, and resubscribes when it returns", async () => {
    const fixture = new PatternFixture(["t-a", "t-b"], false);
    const { prepare } = fixture;
    const consumer = await fixture.pattern();
    const events = recordEvents(consumer);
    fixture.forbid("t-a");
    fixture.of("t-a").close();
    await fixture.clock.advance(100);
    expect(events).toEqual(["stateChange reconnecting", "topicRemoved t-a", "stateChange ready"]);
    expect(fixture.attached).toEqual(["t-b"]);
    await fixture.clock.advance(PERIOD_MS);
    expect([...consumer.topics.keys()]).toEqual([full("t-b")]);
    fixture.prepare = prepare;
    await fixture.clock.advance(PERIOD_MS);
    expect(fixture.attached).toEqual(["t-a", "t-b"]);
    await consumer.close();
  });

  it("removes a failed topic once it is deleted", async () => {
    const fixture = new PatternFixture(["t-a", "t-b"], false);
    const consumer = await fixture.pattern();
    const events = recordEvents(consumer);
    fixture.forbid("t-a", new UnsupportedVersionError("too old"));
    fixture.of("t-a").close();
    await fixture.clock.advance(100);
    expect(consumer.topics.get(full("t-a"))).toBe("failed");
    fixture.topics = [full("t-b")];
    await fixture.clock.advance(PERIOD_MS);
    expect([...consumer.topics.keys()]).toEqual([full("t-b")]);
    expect(events.slice(-1)).toEqual(["topicRemoved t-a"]);
    await consumer.close();
  });

  it("drops a topic that is deleted while subscribing", async () => {
    const fixture = new PatternFixture(["t-a"]);
    const consumer = await fixture.pattern();
    await reactions();
    let attached: (value: object) => void = () => {};
    fixture.prepare = (_topic, connection) =>
      connection.answers.set("SUBSCRIBE", () => new Promise((resolve) => (attached = resolve)));
    fixture.change(["t-a", "t-b"]);
    await reactions();
    fixture.change(["t-a"]);
    attached({});
    await reactions();
    expect(fixture.attached).toEqual(["t-a"]);
    expect([...consumer.topics.keys()]).toEqual([full("t-a")]);
  });

  it("tries to watch again after a switch to another cluster", async () => {
    const fixture = new PatternFixture(["t-a"]);
    let cluster = 0;
    fixture.context = { ...fixture.context, clusterEpoch: () => cluster };
    fixture.prepareService = (service) => {
      if (cluster === 0) service.answers.set("WATCH_TOPIC_LIST", () => Promise.reject(new NotAllowedError("no")));
    };
    await fixture.pattern();
    await fixture.clock.advance(PERIOD_MS);
    expect(fixture.services).toHaveLength(1);
    cluster = 1;
    await fixture.clock.advance(PERIOD_MS);
    fixture.change(["t-a", "t-b"]);
    await reactions();
    expect(fixture.attached).toEqual(["t-a", "t-b"]);
  });

  it("ignores the watcher's response if it closes first", async () => {
    const fixture = new PatternFixture(["t-a"]);
    const response = new Deferred<unknown>();
    fixture.prepareService = (service) => service.answers.set("WATCH_TOPIC_LIST", () => response.promise);
    const consumer = await fixture.pattern();
    await reactions();
    response.resolve({ topic: ["t-a", "t-b"].map(full), topicsHash: "changed" });
    await consumer.close();
    expect([fixture.all.length, fixture.service.hasWatcher, fixture.clock.pendingTimers]).toEqual([1, false, 0]);
  });

  it("resumes one poll after two unsubscribes fail together", async () => {
    const fixture = new PatternFixture(["t-a"]);
    const consumer = await fixture.pattern();
    await reactions();
    fixture.of("t-a").answers.set("UNSUBSCRIBE", () => Promise.reject(new ConsumerBusyError("others are attached")));
    await Promise.allSettled([consumer.unsubscribe(), consumer.unsubscribe()]);
    await reactions();
    fixture.listings.length = 0;
    await fixture.clock.advance(PERIOD_MS);
    expect(fixture.listings).toHaveLength(1);
    await consumer.close();
    expect(fixture.clock.pendingTimers).toBe(0);
  });

  it("stops discovery while unsubscribing from every topic", async () => {
    const fixture = new PatternFixture(["t-a", "t-b"]);
    const consumer = await fixture.pattern();
    await reactions();
    fixture.of("t-b").answers.set("UNSUBSCRIBE", () => Promise.reject(new ConsumerBusyError("others are attached")));
    expect(await outcome(consumer.unsubscribe())).toBe("CONSUMER_BUSY");
    fixture.of("t-b").answers.delete("UNSUBSCRIBE");
    await consumer.unsubscribe();
    expect(fixture.attached).toEqual([]);
    expect(fixture.clock.pendingTimers).toBe(0);
  });
});

it("applies Latest only to the topics that existed at subscribe()", async () => {
  const fixture = new PatternFixture(["t-old", "t-busy", "t-recreated"]);
  const { prepare } = fixture;
  fixture.forbid("t-busy", new ConsumerBusyError("busy"));
  await fixture.pattern({ subscriptionInitialPosition: "Latest" });
  await reactions();
  fixture.prepare = prepare;
  fixture.change(["t-old", "t-busy"]);
  await reactions();
  const topics = ["t-old", "t-busy", "t-recreated", "t-new"];
  fixture.change(topics);
  await fixture.clock.advance(PERIOD_MS);
  const { Latest, Earliest } = InitialPosition;
  const positions = topics.map((topic) => fixture.of(topic).subscribes.at(-1)?.initialPosition);
  expect(positions).toEqual([Latest, Latest, Earliest, Earliest]);
});
