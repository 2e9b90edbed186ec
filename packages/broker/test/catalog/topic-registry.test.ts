import { NamespaceName, ServerError, TopicName } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import { ServerFailure } from "../../src/server-failure.ts";
import { MemoryStorage } from "../../src/storage/memory-storage.ts";
import type { Subscription } from "../../src/subscription/subscription.ts";
import { catalogFixture, failureOf } from "./catalog-fixture.ts";

const PUBLIC_DEFAULT = NamespaceName.parse("public/default");
const TOPIC = TopicName.parse("orders");
const NON_PERSISTENT = TopicName.parse("non-persistent://public/default/events");

describe("topic registry", () => {
  it("creates a topic on first use and reuses it", () => {
    const { topics } = catalogFixture().core;
    const topic = topics.getOrCreate(TOPIC, true);
    expect(topics.getOrCreate(TOPIC, false)).toBe(topic);
    expect(topics.has(TOPIC)).toBe(true);
    expect(topics.list(PUBLIC_DEFAULT, "ALL")).toEqual(["persistent://public/default/orders"]);
  });

  it("loads a stored topic after a restart, and forgets a non-persistent one", () => {
    const metadata = new MemoryStorage().metadata;
    const before = catalogFixture({}, metadata).core.topics;
    before.getOrCreate(TOPIC, true);
    before.getOrCreate(NON_PERSISTENT, true);
    const { core, opened } = catalogFixture({}, metadata);
    expect(core.topics.list(PUBLIC_DEFAULT, "ALL")).toEqual([TOPIC.toString()]);
    expect(opened).toHaveLength(0);
    expect(core.topics.get(TOPIC)?.name).toEqual(TOPIC);
    expect(core.topics.get(NON_PERSISTENT)).toBeUndefined();
  });

  it("does not auto-create a topic if the caller or namespace forbids it", () => {
    const { catalog, topics } = catalogFixture().core;
    expect(failureOf(() => topics.getOrCreate(TOPIC, false)).reason).toBe(`Topic not found ${TOPIC.toString()}`);
    catalog.setNamespacePolicies(PUBLIC_DEFAULT, { autoTopicCreation: { allowAutoTopicCreation: false } });
    expect(failureOf(() => topics.getOrCreate(TOPIC, true)).status).toBe(404);
    expect(topics.create(TOPIC).name).toEqual(TOPIC);
  });

  it("lets a namespace override the broker's auto-creation setting", () => {
    const { catalog, topics } = catalogFixture({ allowAutoTopicCreation: false }).core;
    expect(failureOf(() => topics.getOrCreate(TOPIC, true)).status).toBe(404);
    catalog.setNamespacePolicies(PUBLIC_DEFAULT, { autoTopicCreation: { allowAutoTopicCreation: true } });
    expect(topics.getOrCreate(TOPIC, true).name).toEqual(TOPIC);
  });

  it("rejects topics in an unknown namespace", () => {
    const { topics } = catalogFixture().core;
    const stray = TopicName.parse("public/none/t");
    expect(failureOf(() => topics.getOrCreate(stray, true))).toEqual({ status: 404, reason: "Namespace not found" });
    expect(failureOf(() => topics.partitionsOrCreate(stray, true)).reason).toBe("Namespace not found");
  });

  it("lists new partitions without loading them", () => {
    const { core, opened } = catalogFixture();
    core.catalog.setPartitions(TOPIC, 2);
    expect(core.topics.list(PUBLIC_DEFAULT, "PERSISTENT")).toEqual([
      `${TOPIC.toString()}-partition-0`,
      `${TOPIC.toString()}-partition-1`,
    ]);
    expect(opened).toHaveLength(0);
    expect(core.topics.has(TOPIC)).toBe(false);
    expect(core.topics.getOrCreate(TOPIC.partition(1), false).name.partitionIndex).toBe(1);
  });

  it("rejects a partition index out of range", () => {
    const { catalog, topics } = catalogFixture().core;
    catalog.setPartitions(TOPIC, 2);
    expect(failureOf(() => topics.getOrCreate(TOPIC.partition(2), true)).status).toBe(404);
    expect(failureOf(() => topics.partitionsOrCreate(TOPIC.partition(2), true)).reason).toContain("not found");
    expect(topics.partitionsOrCreate(TOPIC.partition(1), false)).toBe(0);
    expect(failureOf(() => topics.create(TOPIC.partition(2))).status).toBe(412);
  });

  it("recreates a deleted partition", () => {
    const { catalog, topics } = catalogFixture({ allowAutoTopicCreation: false }).core;
    catalog.setPartitions(TOPIC, 2);
    topics.delete(TOPIC.partition(1), false);
    expect(topics.has(TOPIC.partition(1))).toBe(false);
    expect(topics.getOrCreate(TOPIC.partition(1), true).name.partitionIndex).toBe(1);
  });

  it("auto-creates a partitioned topic on a metadata request if the policy says so", () => {
    const { catalog, topics } = catalogFixture().core;
    catalog.setNamespacePolicies(PUBLIC_DEFAULT, {
      autoTopicCreation: { allowAutoTopicCreation: true, topicType: "partitioned", defaultNumPartitions: 3 },
    });
    expect(failureOf(() => topics.partitionsOrCreate(TOPIC, false)).status).toBe(404);
    expect(topics.partitionsOrCreate(TOPIC, true)).toBe(3);
    expect(catalog.partitions(TOPIC)).toBe(3);
  });

  it("rejects creating a topic that already exists", () => {
    const { catalog, topics } = catalogFixture().core;
    topics.create(TOPIC);
    catalog.setPartitions(TopicName.parse("split"), 1);
    const exists = { status: 409, reason: "This topic already exists" };
    expect(failureOf(() => topics.create(TOPIC))).toEqual(exists);
    expect(failureOf(() => topics.create(TopicName.parse("split")))).toEqual(exists);
    expect(failureOf(() => topics.create(TopicName.parse("alone-partition-0"))).status).toBe(412);
  });

  it("deletes a topic and its policies unless it is in use", () => {
    const { core, opened } = catalogFixture();
    core.topics.create(TOPIC);
    core.catalog.setTopicPolicies(TOPIC, { messageTtlInSeconds: 1 });
    const [noted] = opened;
    if (noted !== undefined) noted.isInUse = true;
    expect(failureOf(() => core.topics.delete(TOPIC, false)).status).toBe(412);
    expect(core.topics.has(TOPIC)).toBe(true);
    core.topics.delete(TOPIC, true);
    expect(core.topics.has(TOPIC)).toBe(false);
    expect(core.catalog.topicPolicies(TOPIC)).toEqual({});
    expect(failureOf(() => core.topics.delete(TOPIC, true)).status).toBe(404);
  });

  it("notifies watchers of created and deleted topics even if one throws", () => {
    const { catalog, topics } = catalogFixture().core;
    const seen: string[] = [];
    topics.watch(PUBLIC_DEFAULT, () => {
      throw new Error("watcher fails");
    });
    const stop = topics.watch(PUBLIC_DEFAULT, (created, deleted) => {
      seen.push(...created.map((name) => `+${name}`), ...deleted.map((name) => `-${name}`));
    });
    topics.getOrCreate(TOPIC, true);
    topics.getOrCreate(NON_PERSISTENT, true);
    catalog.setPartitions(TopicName.parse("split"), 1);
    topics.delete(TOPIC, false);
    stop();
    topics.create(TOPIC);
    expect(seen).toEqual([
      `+${TOPIC.toString()}`,
      "+persistent://public/default/split-partition-0",
      `-${TOPIC.toString()}`,
    ]);
  });

  it("rejects access during an unload and loads a new instance afterwards", async () => {
    const { core, opened } = catalogFixture();
    const first = core.topics.create(TOPIC);
    const unloaded = core.topics.unload(TOPIC);
    expect(core.topics.has(TOPIC)).toBe(true);
    let thrown: unknown;
    try {
      core.topics.getOrCreate(TOPIC, true);
    } catch (error) {
      thrown = error;
    }
    expect(thrown).toBeInstanceOf(ServerFailure);
    expect((thrown as ServerFailure).serverError).toBe(ServerError.ServiceNotReady);
    opened[0]?.finishUnload?.();
    await unloaded;
    expect(core.topics.get(TOPIC)).not.toBe(first);
  });

  it("continues maintenance after one topic fails", () => {
    const { core, opened } = catalogFixture();
    core.topics.create(TopicName.parse("a"));
    core.topics.create(TopicName.parse("b"));
    const [a, b] = opened;
    if (a !== undefined) a.isBroken = true;
    core.topics.runMaintenance();
    expect([a?.calls, b?.calls]).toEqual([["runMaintenance"], ["runMaintenance"]]);
  });

  it("deletes inactive topics", () => {
    const fixture = catalogFixture({ inactiveTopicDeletionEnabled: true, inactiveTopicMaxDurationMs: 1000 });
    const { core, opened } = fixture;
    for (const name of ["idle", "busy", "subscribed"]) core.topics.create(TopicName.parse(name));
    const [idle, , subscribed] = opened;
    if (idle === undefined || subscribed === undefined) throw new Error("the topics were not opened");
    idle.inactiveSinceMs = fixture.nowMs;
    subscribed.inactiveSinceMs = fixture.nowMs;
    subscribed.subscriptions.set("s", { backlog: 0, consumers: [] } as unknown as Subscription);
    fixture.nowMs += 999;
    core.topics.runMaintenance();
    expect(core.topics.list(PUBLIC_DEFAULT, "ALL")).toHaveLength(3);
    fixture.nowMs += 1;
    core.topics.runMaintenance();
    expect(core.topics.has(TopicName.parse("idle"))).toBe(false);
    expect(core.topics.list(PUBLIC_DEFAULT, "ALL")).toHaveLength(2);
    core.catalog.setNamespacePolicies(PUBLIC_DEFAULT, {
      inactiveTopicPolicies: {
        inactiveTopicDeleteMode: "delete_when_subscriptions_caught_up",
        maxInactiveDurationSeconds: 1,
        deleteWhileInactive: true,
      },
    });
    core.topics.runMaintenance();
    expect(core.topics.list(PUBLIC_DEFAULT, "ALL")).toEqual(["persistent://public/default/busy"]);
  });

  it("keeps an inactive topic during its retention period", () => {
    const fixture = catalogFixture({ inactiveTopicDeletionEnabled: true, inactiveTopicMaxDurationMs: 1000 });
    const { core, opened } = fixture;
    core.topics.create(TOPIC);
    for (const topic of opened) topic.inactiveSinceMs = fixture.nowMs;
    const retain = (retentionTimeInMinutes: number): void => {
      const retentionPolicies = { retentionTimeInMinutes, retentionSizeInMB: -1 };
      core.catalog.setNamespacePolicies(PUBLIC_DEFAULT, { retentionPolicies });
      core.topics.runMaintenance();
    };
    fixture.nowMs += 10 * 60_000 - 1;
    for (const minutes of [-1, 10]) retain(minutes);
    expect(core.topics.has(TOPIC)).toBe(true);
    fixture.nowMs += 1;
    retain(10);
    expect(core.topics.has(TOPIC)).toBe(false);
  });

  it("copies the first partition's durable subscriptions to new partitions", () => {
    const { core, opened } = catalogFixture();
    core.catalog.setPartitions(TOPIC, 1);
    core.topics.get(TOPIC.partition(0));
    const subscriptions = [true, false].map((isDurable) => ({ name: isDurable ? "s" : "reader", isDurable }));
    for (const each of subscriptions) opened[0]?.subscriptions.set(each.name, each as unknown as Subscription);
    core.catalog.setPartitions(TOPIC, 3);
    const calls = opened.map(({ name, calls: own }) => [name.partitionIndex, own]);
    expect(calls).toEqual([
      [0, []],
      [1, ["subscribe s earliest"]],
      [2, ["subscribe s earliest"]],
    ]);
  });

  it("unloads everything when it is closed, and loads nothing afterwards", async () => {
    const { core, opened } = catalogFixture();
    core.topics.create(TopicName.parse("a"));
    core.topics.create(TopicName.parse("b"));
    const closed = core.topics.close();
    for (const topic of opened) topic.finishUnload?.();
    await closed;
    expect([...core.topics.loaded]).toEqual([]);
    expect(failureOf(() => core.topics.getOrCreate(TOPIC, true)).status).toBe(503);
  });
});
