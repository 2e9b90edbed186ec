import { expect, it, vi } from "vitest";
import type { SubscribeRequest } from "../../../src/topic/topic.ts";
import { FakeConnection } from "../../fixtures/fake-connection.ts";
import { subscribeRequest } from "../../fixtures/requests.ts";
import { openSubscription, settle, type TopicFixture } from "../subscription-fixture.ts";

async function subscribe(type: SubscribeRequest["type"]) {
  const { topic, subscription } = openSubscription();
  const client = new FakeConnection();
  const consumer = await subscription.addConsumer(subscribeRequest(client, { type }));
  return { topic, subscription, client, consumer };
}

function fail(): never {
  throw new Error("EIO");
}

/** Runs `action` while reads fail, then lets time pass without any other activity on the subscription. */
async function duringOutage(topic: TopicFixture, action: () => void): Promise<void> {
  const spies = (["read", "readFrom"] as const).map((name) => vi.spyOn(topic.ledger, name).mockImplementation(fail));
  action();
  await settle();
  topic.clock.advance(60_000);
  await settle();
  for (const spy of spies) spy.mockRestore();
  topic.clock.advance(60_000);
  await settle();
}

it.each(["Exclusive", "Shared", "Key_Shared"] as const)("%s retries a failed read of a new entry", async (type) => {
  const { topic, client, consumer } = await subscribe(type);
  topic.publish("a");
  await duringOutage(topic, () => consumer.flow(10));
  expect(client.texts).toEqual(["a"]);
});

it.each(["Shared", "Key_Shared"] as const)("%s retries a failed read of a redelivered entry", async (type) => {
  const { topic, client, consumer } = await subscribe(type);
  consumer.flow(10);
  const positions = [topic.publish("a"), topic.publish("b")];
  await settle();
  await duringOutage(topic, () => consumer.redeliver(positions, undefined));
  expect(client.texts).toEqual(["a", "b", "a", "b"]);
});

it.each(["Shared", "Key_Shared"] as const)("%s retries a failed read of a delayed entry", async (type) => {
  const { topic, client, consumer } = await subscribe(type);
  consumer.flow(10);
  topic.publish("a", { deliverAtTime: topic.clock.now() + 5000 });
  await settle();
  await duringOutage(topic, () => topic.clock.advance(5000));
  expect(client.texts).toEqual(["a"]);
});

it("keeps a chunk that waits for its consumer when the next read fails", async () => {
  const { topic, subscription, client, consumer } = await subscribe("Shared");
  consumer.flow(1);
  for (const chunkId of [0, 1]) topic.publish(`chunk ${chunkId}`, { uuid: "u", chunkId, numChunksFromMsg: 2 });
  const other = await subscription.addConsumer(subscribeRequest(new FakeConnection(), { type: "Shared" }));
  await settle();
  const readFrom = topic.ledger.readFrom.bind(topic.ledger);
  vi.spyOn(topic.ledger, "readFrom").mockImplementationOnce(readFrom).mockImplementationOnce(fail);
  other.flow(1);
  await settle();
  consumer.flow(1);
  await settle();
  expect(client.texts).toEqual(["chunk 0", "chunk 1"]);
});
