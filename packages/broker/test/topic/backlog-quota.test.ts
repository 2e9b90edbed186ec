import { ServerError } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { BacklogQuota, BacklogQuotaType } from "../../src/catalog/policies.ts";
import { FakeConnection } from "../fixtures/fake-connection.ts";
import { producerRequest } from "../fixtures/requests.ts";
import { publish, TopicFixture } from "./topic-fixture.ts";

async function withBacklog(type: BacklogQuotaType, quota: Partial<BacklogQuota>) {
  const fixture = new TopicFixture({ config: { backlogQuotaCheckIntervalMs: 5000 } });
  const topic = fixture.open();
  const connection = new FakeConnection();
  const producer = await topic.addProducer(producerRequest(connection));
  topic.createSubscription("s", "earliest");
  for (let id = 0; id < 10; id++) publish(producer, id, { metadata: { publishTime: fixture.clock.now() } });
  fixture.policies = {
    backlogQuotaMap: { [type]: { limitSize: -1, limitTime: -1, policy: "producer_exception", ...quota } },
  };
  topic.onPoliciesChanged();
  return { fixture, topic, connection };
}

describe("backlog quotas", () => {
  for (const [policy, serverError] of [
    ["producer_request_hold", ServerError.ProducerBlockedQuotaExceededError],
    ["producer_exception", ServerError.ProducerBlockedQuotaExceededException],
  ] as const) {
    it(`close producers at each check and reject new ones with ${policy}`, async () => {
      const { fixture, topic, connection } = await withBacklog("destination_storage", { limitSize: 100, policy });
      topic.runMaintenance();
      expect(connection.all("CLOSE_PRODUCER")).toHaveLength(1);
      const later = new FakeConnection();
      topic.subscriptions.get("s")?.clearBacklog();
      const producer = await topic.addProducer(producerRequest(later));
      for (let id = 0; id < 10; id++) publish(producer, id);
      fixture.clock.advance(4000);
      topic.runMaintenance();
      expect(later.all("CLOSE_PRODUCER")).toEqual([]);
      fixture.clock.advance(1000);
      topic.runMaintenance();
      expect(later.all("CLOSE_PRODUCER")).toHaveLength(1);
      await expect(topic.addProducer(producerRequest(connection))).rejects.toMatchObject({
        serverError,
        message: expect.stringContaining("Cannot create producer on topic with backlog quota exceeded") as string,
      });
      topic.subscriptions.get("s")?.clearBacklog();
      await topic.addProducer(producerRequest(connection));
    });
  }

  it("count the bytes behind the slowest subscription", async () => {
    const { topic } = await withBacklog("destination_storage", { limitSize: 1e9 });
    const { sizeBytes } = topic.ledger;
    expect(topic.stats()["backlogSize"]).toBe(sizeBytes);
    topic.subscriptions.get("s")?.skip(5);
    expect(topic.stats()["backlogSize"]).toBe(Math.round(sizeBytes / 2));
  });

  it("evict the oldest messages down to 90% with consumer_backlog_eviction", async () => {
    const { fixture, topic, connection } = await withBacklog("destination_storage", {
      limitSize: 200,
      policy: "consumer_backlog_eviction",
    });
    fixture.clock.advance(5000);
    topic.runMaintenance();
    expect(topic.stats()["backlogSize"]).toBeLessThanOrEqual(180);
    expect(topic.subscriptions.get("s")?.backlog).toBeGreaterThan(0);
    expect(connection.all("CLOSE_PRODUCER")).toEqual([]);
  });

  it("use the age of the oldest unacknowledged message", async () => {
    const { fixture, topic } = await withBacklog("message_age", { limitTime: 10 });
    await topic.addProducer(producerRequest(new FakeConnection()));
    fixture.clock.advance(11_000);
    await expect(topic.addProducer(producerRequest(new FakeConnection()))).rejects.toMatchObject({
      serverError: ServerError.ProducerBlockedQuotaExceededException,
    });
  });

  it("measure the age and its limit in seconds", async () => {
    const { fixture, topic } = await withBacklog("message_age", { limitTime: 10 });
    fixture.clock.advance(10_000);
    expect(topic.stats()).toMatchObject({ oldestBacklogMessageAgeSeconds: 10, backlogQuotaLimitTime: 10 });
    await topic.addProducer(producerRequest(new FakeConnection()));
    fixture.clock.advance(1);
    await expect(topic.addProducer(producerRequest(new FakeConnection()))).rejects.toThrow("backlog quota exceeded");
  });

  it("keep the messages that are younger than the limit when they evict", async () => {
    const { fixture, topic } = await withBacklog("message_age", { limitTime: 10, policy: "consumer_backlog_eviction" });
    fixture.clock.advance(2000);
    const producer = await topic.addProducer(producerRequest(new FakeConnection()));
    publish(producer, 10, { metadata: { publishTime: fixture.clock.now() } });
    fixture.clock.advance(9000);
    topic.runMaintenance();
    expect(topic.subscriptions.get("s")?.backlog).toBe(1);
  });

  it("evict expired messages with consumer_backlog_eviction", async () => {
    const { fixture, topic } = await withBacklog("message_age", {
      limitTime: 10,
      policy: "consumer_backlog_eviction",
    });
    fixture.clock.advance(11_000);
    topic.runMaintenance();
    expect(topic.subscriptions.get("s")?.backlog).toBe(0);
  });
});
