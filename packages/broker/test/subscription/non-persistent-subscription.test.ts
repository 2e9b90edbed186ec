import { describe, expect, it } from "vitest";
import { EARLIEST, type Position } from "../../src/position/position.ts";
import { Entry } from "../../src/storage/entry.ts";
import { dispatchEntry, NonPersistentSubscription } from "../../src/subscription/non-persistent-subscription.ts";
import { FakeConnection } from "../fixtures/fake-connection.ts";
import { subscribeRequest } from "../fixtures/requests.ts";
import { TopicFixture } from "./subscription-fixture.ts";

const POSITION: Position = { ledgerId: 0, entryId: 0 };

function open(): { topic: TopicFixture; subscription: NonPersistentSubscription } {
  const topic = new TopicFixture({ topic: "non-persistent://public/default/t" });
  return { topic, subscription: topic.keep(new NonPersistentSubscription(topic.core, topic.asTopic, "s")) };
}

function entryOf(key: string, numMessagesInBatch?: number): Entry {
  const metadata = { producerName: "p", sequenceId: 0, publishTime: 0, partitionKey: key, numMessagesInBatch };
  return new Entry(POSITION, Buffer.alloc(0), undefined, metadata);
}

function keysOf(client: FakeConnection): (string | undefined)[] {
  return client.messages.map(({ entry }) => entry.metadata.partitionKey);
}

describe("a non-persistent subscription", () => {
  it("drops and counts messages when there are no permits", async () => {
    const { topic, subscription } = open();
    const client = new FakeConnection();
    const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Exclusive" }));
    dispatchEntry(entryOf("lost"), [subscription], 0);
    consumer.flow(1);
    dispatchEntry(entryOf("a", 10), [subscription], 0);
    dispatchEntry(entryOf("lost"), [subscription], 0);
    expect(keysOf(client)).toEqual(["a"]);
    expect(client.messages[0]?.message).toMatchObject({ messageId: { ...POSITION, partition: -1 } });
    expect(consumer.consumerStats(1).availablePermits).toBe(-9);
    topic.clock.advance(60_000);
    expect(Number(subscription.stats()["msgDropRate"])).toBeCloseTo(2 / 60);
    expect(subscription).toMatchObject({ backlog: 0, markDeletePosition: EARLIEST, isDurable: false });
  });

  it("sends above the high-water mark, and drops once the connection is congested", async () => {
    const { subscription } = open();
    const client = new FakeConnection();
    (await subscription.addConsumer(subscribeRequest(client, { type: "Exclusive" }))).flow(2);
    client.isWritable = false;
    dispatchEntry(entryOf("a"), [subscription], 0);
    client.isCongested = true;
    dispatchEntry(entryOf("lost"), [subscription], 0);
    expect(keysOf(client)).toEqual(["a"]);
  });

  it("dispatches round-robin to Shared consumers", async () => {
    const { subscription } = open();
    const clients = [new FakeConnection(), new FakeConnection()];
    for (const client of clients)
      (await subscription.addConsumer(subscribeRequest(client, { type: "Shared" }))).flow(2);
    for (const key of ["a", "b", "c", "d", "e"]) dispatchEntry(entryOf(key), [subscription], 0);
    expect(clients.map(keysOf)).toEqual([
      ["a", "c"],
      ["b", "d"],
    ]);
  });

  it("keeps keys with their consumers", async () => {
    const { subscription } = open();
    const clients = [new FakeConnection(), new FakeConnection()];
    for (const client of clients)
      (await subscription.addConsumer(subscribeRequest(client, { type: "Key_Shared" }))).flow(1000);
    for (let i = 0; i < 100; i++) dispatchEntry(entryOf(`k${i % 10}`), [subscription], 0);
    const [one, two] = clients.map((client) => new Set(keysOf(client)));
    expect([...(one ?? [])].some((key) => two?.has(key))).toBe(false);
    expect((one?.size ?? 0) + (two?.size ?? 0)).toBe(10);
  });

  it("sends to the active Failover consumer and switches when it closes", async () => {
    const { subscription } = open();
    const [first, second] = [new FakeConnection(), new FakeConnection()];
    const a = await subscription.addConsumer(
      subscribeRequest(first, { type: "Failover", consumerName: "a", priorityLevel: 0 }),
    );
    const b = await subscription.addConsumer(
      subscribeRequest(second, { type: "Failover", consumerName: "b", priorityLevel: 1 }),
    );
    a.flow(10);
    b.flow(10);
    dispatchEntry(entryOf("1"), [subscription], 0);
    a.close();
    dispatchEntry(entryOf("2"), [subscription], 0);
    expect([keysOf(first), keysOf(second)]).toEqual([["1"], ["2"]]);
    expect(second.commands.map(({ body }) => (body as { isActive: boolean }).isActive)).toEqual([false, true]);
  });

  it("rejects a second Exclusive consumer and a different type", async () => {
    const { subscription } = open();
    await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Exclusive" }));
    for (const type of ["Exclusive", "Shared"] as const) {
      const refused = subscription.addConsumer(subscribeRequest(new FakeConnection(), { type }));
      await expect(refused).rejects.toMatchObject({ serverError: 5 });
    }
  });
});
