import { describe, expect, it } from "vitest";
import type { PersistentTopic } from "../../src/topic/persistent-topic.ts";
import type { AttachedProducer } from "../../src/topic/topic.ts";
import { FakeConnection } from "../fixtures/fake-connection.ts";
import { producerRequest, subscribeRequest } from "../fixtures/requests.ts";
import { publish, TopicFixture } from "./topic-fixture.ts";

const MINUTE_MS = 60_000;

async function attach(fixture = new TopicFixture()) {
  const topic = fixture.open();
  const producer = await topic.addProducer(producerRequest(new FakeConnection()));
  return { fixture, topic, producer };
}

/** Publishes three messages, each to its own ledger. */
function publishThree(topic: PersistentTopic, producer: AttachedProducer, publishTime = 0): void {
  for (const id of [0, 1, 2]) {
    if (id > 0) topic.ledger.roll();
    publish(producer, id, { ...(publishTime > 0 && { metadata: { publishTime } }) });
  }
}

describe("retention", () => {
  it("keeps a ledger until every durable subscription has passed it", async () => {
    const { topic, producer } = await attach();
    const subscriptions = [topic.createSubscription("a", "earliest"), topic.createSubscription("b", "earliest")];
    publishThree(topic, producer);
    expect(topic.ledger.entryCount).toBe(3);
    subscriptions[0]?.clearBacklog();
    expect(topic.ledger.entryCount).toBe(3);
    subscriptions[1]?.skip(1);
    expect(topic.ledger.entryCount).toBe(2);
    subscriptions[1]?.clearBacklog();
    expect(topic.ledger.entryCount).toBe(1);
  });

  it("keeps only the current ledger without subscriptions", async () => {
    const { topic, producer } = await attach();
    publishThree(topic, producer);
    topic.runMaintenance();
    expect(topic.ledger.entryCount).toBe(1);
  });

  it("ignores readers", async () => {
    const { topic, producer } = await attach();
    await topic.subscribe(subscribeRequest(new FakeConnection(), { isDurable: false }));
    publishThree(topic, producer);
    topic.runMaintenance();
    expect(topic.ledger.entryCount).toBe(1);
  });

  it("keeps consumed messages for the retention time", async () => {
    const fixture = new TopicFixture();
    fixture.policies = { retentionPolicies: { retentionTimeInMinutes: 10, retentionSizeInMB: -1 } };
    const { topic, producer } = await attach(fixture);
    topic.createSubscription("s", "earliest");
    publishThree(topic, producer);
    topic.subscriptions.get("s")?.clearBacklog();
    fixture.clock.advance(10 * MINUTE_MS);
    topic.runMaintenance();
    expect(topic.ledger.entryCount).toBe(3);
    fixture.clock.advance(1);
    topic.runMaintenance();
    expect(topic.ledger.entryCount).toBe(1);
  });

  it("keeps consumed messages up to the retention size", async () => {
    const fixture = new TopicFixture();
    fixture.policies = { retentionPolicies: { retentionTimeInMinutes: -1, retentionSizeInMB: 1 } };
    const { topic, producer } = await attach(fixture);
    for (const id of [0, 1, 2, 3]) {
      if (id > 0) topic.ledger.roll();
      publish(producer, id, { payload: "x".repeat(500_000) });
    }
    topic.runMaintenance();
    expect(topic.ledger.entryCount).toBe(3);
  });

  it("keeps everything with unlimited retention", async () => {
    const fixture = new TopicFixture();
    fixture.policies = { retentionPolicies: { retentionTimeInMinutes: -1, retentionSizeInMB: -1 } };
    const { topic, producer } = await attach(fixture);
    publishThree(topic, producer);
    fixture.clock.advance(1e9);
    topic.runMaintenance();
    expect(topic.ledger.entryCount).toBe(3);
  });
});

describe("expiry", () => {
  it("acknowledges messages older than the TTL", async () => {
    const fixture = new TopicFixture();
    fixture.policies = { messageTtlInSeconds: 30 };
    const { topic, producer } = await attach(fixture);
    const subscription = topic.createSubscription("s", "earliest");
    publishThree(topic, producer, fixture.clock.now());
    fixture.clock.advance(29_000);
    topic.runMaintenance();
    expect(subscription.backlog).toBe(3);
    fixture.clock.advance(2000);
    topic.runMaintenance();
    expect(subscription.backlog).toBe(0);
  });

  it("deletes inactive subscriptions", async () => {
    const fixture = new TopicFixture();
    fixture.policies = { subscriptionExpirationTimeMinutes: 5 };
    const { topic } = await attach(fixture);
    topic.createSubscription("idle", "earliest");
    await topic.subscribe(subscribeRequest(new FakeConnection(), { subscription: "used" }));
    fixture.clock.advance(5 * MINUTE_MS + 1);
    topic.runMaintenance();
    expect([...topic.subscriptions.keys()]).toEqual(["used"]);
  });
});
