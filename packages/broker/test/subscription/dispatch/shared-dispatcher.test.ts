import { AckType } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { Position } from "../../../src/position/position.ts";
import type { AttachedConsumer, Subscription } from "../../../src/subscription/subscription.ts";
import { FakeConnection } from "../../fixtures/fake-connection.ts";
import { Random } from "../../fixtures/random.ts";
import { subscribeRequest } from "../../fixtures/requests.ts";
import { ack, openSubscription, settle } from "../subscription-fixture.ts";

async function attach(
  subscription: Subscription,
  permits: number,
  priorityLevel = 0,
): Promise<{ client: FakeConnection; consumer: AttachedConsumer }> {
  const client = new FakeConnection();
  const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Shared", priorityLevel }));
  if (permits > 0) consumer.flow(permits);
  return { client, consumer };
}

describe("a shared subscription", () => {
  it("dispatches round-robin to consumers with permits", async () => {
    const { topic, subscription } = openSubscription();
    const one = await attach(subscription, 2);
    const two = await attach(subscription, 10);
    for (const text of ["a", "b", "c", "d", "e"]) topic.publish(text);
    await settle();
    expect(one.client.texts).toEqual(["a", "c"]);
    expect(two.client.texts).toEqual(["b", "d", "e"]);
  });

  it("also alternates between two consumers when messages arrive one by one", async () => {
    const { topic, subscription } = openSubscription();
    const consumers = [await attach(subscription, 10), await attach(subscription, 10)];
    for (const text of ["a", "b", "c", "d"]) {
      topic.publish(text);
      await settle();
    }
    expect(consumers.map(({ client }) => client.texts.join(""))).toEqual(["ac", "bd"]);
  });

  it("serves the lower priority level first", async () => {
    const { topic, subscription } = openSubscription();
    const low = await attach(subscription, 10, 1);
    const high = await attach(subscription, 2, 0);
    for (const text of ["a", "b", "c"]) topic.publish(text);
    await settle();
    expect(high.client.texts).toEqual(["a", "b"]);
    expect(low.client.texts).toEqual(["c"]);
  });

  it("counts redeliveries from 1 and sends them before new messages", async () => {
    const { topic, subscription } = openSubscription();
    const { client, consumer } = await attach(subscription, 2);
    const a = topic.publish("a");
    topic.publish("b");
    await settle();
    consumer.redeliver([a], undefined);
    topic.publish("c");
    consumer.flow(1);
    await settle();
    consumer.redeliver([], undefined);
    consumer.flow(10);
    await settle();
    expect(client.messages.map(({ message, entry }) => [entry.position.entryId, message.redeliveryCount])).toEqual([
      [0, undefined],
      [1, undefined],
      [0, 1],
      [0, 2],
      [1, 1],
      [2, undefined],
    ]);
  });

  it("does not count redelivery after a disconnect, and resets counts when all consumers leave", async () => {
    const { topic, subscription } = openSubscription();
    const one = await attach(subscription, 10);
    topic.publish("a");
    await settle();
    const two = await attach(subscription, 10);
    one.consumer.close();
    await settle();
    two.consumer.redeliver([], undefined);
    await settle();
    expect(two.client.messages.map(({ message }) => message.redeliveryCount)).toEqual([undefined, 1]);
    two.consumer.close();
    const three = await attach(subscription, 10);
    await settle();
    expect(three.client.messages.map(({ message }) => message.redeliveryCount)).toEqual([undefined]);
    expect(three.consumer.consumerStats(1).unackedMessages).toBe(1);
  });

  it("ignores cumulative acknowledgements and unknown ids", async () => {
    const { topic, subscription } = openSubscription();
    const { consumer } = await attach(subscription, 10);
    const a = topic.publish("a");
    await settle();
    await consumer.acknowledge({ consumerId: 1, ackType: AckType.Cumulative, messageId: [a] });
    await consumer.acknowledge({
      consumerId: 1,
      ackType: AckType.Individual,
      messageId: [{ ledgerId: 999, entryId: 0 }],
    });
    await consumer.acknowledge({ consumerId: 1, ackType: AckType.Individual });
    expect(subscription.backlog).toBe(1);
  });

  it("redelivers and uses permits for only the unacknowledged part of a batch", async () => {
    const { topic, subscription } = openSubscription();
    const { client, consumer } = await attach(subscription, 10);
    const batch = topic.publish("batch", { numMessagesInBatch: 10 });
    await settle();
    await ack(consumer, batch, [1022]);
    await ack(consumer, batch, [503]);
    expect(consumer.consumerStats(1).unackedMessages).toBe(7);
    consumer.redeliver([batch], undefined);
    consumer.flow(7);
    await settle();
    expect(client.messages[1]?.message).toMatchObject({ ackSet: [502], redeliveryCount: 1 });
    expect(consumer.consumerStats(1)).toMatchObject({ availablePermits: 0, unackedMessages: 7 });
    await ack(consumer, batch, [0]);
    expect(subscription.backlog).toBe(0);
    expect(consumer.consumerStats(1).unackedMessages).toBe(0);
  });

  it("redelivers whole batches when batch index acknowledgement and transactions are off", async () => {
    const { topic, subscription } = openSubscription({
      config: { batchIndexAckEnabled: false, transactionCoordinatorEnabled: false },
    });
    const { client, consumer } = await attach(subscription, 100);
    const batch = topic.publish("batch", { numMessagesInBatch: 10 });
    await settle();
    await ack(consumer, batch, [1022]);
    consumer.redeliver([], undefined);
    await settle();
    expect(client.messages[1]?.message.ackSet).toBeUndefined();
    expect(consumer.consumerStats(1)).toMatchObject({ availablePermits: 80, unackedMessages: 10 });
  });

  it("pauses a consumer with too many unacknowledged messages until half of them are acknowledged", async () => {
    const { topic, subscription } = openSubscription({ config: { maxUnackedMessagesPerConsumer: 4 } });
    const { client, consumer } = await attach(subscription, 100);
    const positions = Array.from({ length: 8 }, (_, i) => topic.publish(`${i}`));
    await settle();
    expect(client.texts).toHaveLength(4);
    expect(consumer.consumerStats(1).blockedConsumerOnUnackedMsgs).toBe(true);
    await ack(consumer, positions[0] as Position);
    await settle();
    expect(client.texts).toHaveLength(4);
    await ack(consumer, positions[1] as Position);
    await settle();
    expect(client.texts).toHaveLength(6);
  });

  it("pauses the whole subscription at its unacknowledged limit", async () => {
    const { topic, subscription } = openSubscription({ policies: { maxUnackedMessagesPerSubscription: 4 } });
    const one = await attach(subscription, 100);
    const two = await attach(subscription, 100);
    const positions = Array.from({ length: 8 }, (_, i) => topic.publish(`${i}`));
    await settle();
    expect(one.client.texts.length + two.client.texts.length).toBe(4);
    expect(subscription.stats()["blockedSubscriptionOnUnackedMsgs"]).toBe(true);
    // A consumer may acknowledge another consumer's messages.
    await ack(two.consumer, positions[0] as Position);
    await ack(two.consumer, positions[1] as Position);
    await settle();
    expect(one.client.texts.length + two.client.texts.length).toBe(6);
  });

  it("holds delayed messages without blocking others", async () => {
    const { topic, subscription } = openSubscription();
    const { client } = await attach(subscription, 100);
    topic.publish("late", { deliverAtTime: topic.clock.now() + 2000 });
    topic.publish("later", { deliverAtTime: topic.clock.now() + 3000 });
    topic.publish("now");
    await settle();
    expect(client.texts).toEqual(["now"]);
    expect(subscription.stats()["msgDelayed"]).toBe(2);
    topic.clock.advance(1999);
    await settle();
    expect(client.texts).toEqual(["now"]);
    topic.clock.advance(1);
    await settle();
    expect(client.texts).toEqual(["now", "late"]);
    topic.clock.advance(10_000);
    await settle();
    expect(client.texts).toEqual(["now", "late", "later"]);
  });

  it("keeps the chunks of a message together", async () => {
    const { topic, subscription } = openSubscription();
    const clients = [await attach(subscription, 10), await attach(subscription, 10), await attach(subscription, 10)];
    for (let chunkId = 0; chunkId < 5; chunkId++) {
      for (const uuid of ["x", "y"]) topic.publish(uuid, { uuid, chunkId, numChunksFromMsg: 5 });
    }
    await settle();
    for (const text of ["x", "y"]) {
      expect(clients.filter(({ client }) => client.texts.includes(text))).toHaveLength(1);
    }
    expect(clients.flatMap(({ client }) => client.texts)).toHaveLength(10);
  });

  it("rejects consumers over the policy limit", async () => {
    const { subscription } = openSubscription({ policies: { maxConsumersPerSubscription: 1 } });
    await attach(subscription, 1);
    await expect(attach(subscription, 1)).rejects.toMatchObject({ serverError: 5 });
  });

  it("withholds messages acknowledged in a transaction and redelivers them on abort", async () => {
    const { topic, subscription } = openSubscription();
    const { client, consumer } = await attach(subscription, 100);
    const [a, b] = [topic.publish("a"), topic.publish("b")];
    await settle();
    const txn = { txnidMostBits: 0, txnidLeastBits: 0 };
    const inTxn = { consumerId: 1, ackType: AckType.Individual, messageId: [a, b], ...txn };
    await consumer.acknowledge(inTxn);
    await expect(consumer.acknowledge({ ...inTxn, txnidLeastBits: 1 })).rejects.toMatchObject({ serverError: 23 });
    consumer.redeliver([], undefined);
    await settle();
    expect(client.texts).toEqual(["a", "b"]);
    expect(subscription.backlog).toBe(2);
    subscription.endTransaction({ mostBits: 0, leastBits: 0 }, "abort");
    await settle();
    expect(client.texts).toEqual(["a", "b", "a", "b"]);
    await consumer.acknowledge({ ...inTxn, txnidLeastBits: 2 });
    subscription.endTransaction({ mostBits: 0, leastBits: 2 }, "commit");
    expect(subscription.backlog).toBe(0);
  });
});

/** Permits granted = permits left + messages sent. */
it("conserves permits and messages under random traffic", { timeout: 60_000 }, async () => {
  for (let seed = 1; seed <= 15; seed++) {
    const random = new Random(seed);
    const { topic, subscription } = openSubscription({ config: { maxUnackedMessagesPerConsumer: 30 } });
    const attached: { client: FakeConnection; consumer: AttachedConsumer; given: number }[] = [];
    const acked = new Set<number>();
    let published = 0;
    for (let step = 0; step < 150; step++) {
      const one = attached[random.below(attached.length)];
      switch (random.below(8)) {
        case 0:
          if (attached.length < 4) attached.push({ ...(await attach(subscription, 5)), given: 5 });
          break;
        case 1:
          if (one !== undefined && random.below(4) === 0)
            attached.splice(attached.indexOf(one), 1)[0]?.consumer.close();
          break;
        case 2:
        case 3:
          topic.publish(`${published++}`, random.below(2) === 0 ? { numMessagesInBatch: 1 + random.below(5) } : {});
          break;
        case 4:
          if (one !== undefined) {
            const permits = 1 + random.below(6);
            one.given += permits;
            one.consumer.flow(permits);
          }
          break;
        case 5:
          if (one !== undefined) one.consumer.redeliver([], undefined);
          break;
        case 6:
          if (one !== undefined) {
            one.client.isWritable = false;
            await settle();
            one.client.drain();
          }
          break;
        default: {
          const entry = one?.client.messages[random.below(one.client.messages.length)]?.entry;
          if (one === undefined || entry === undefined) break;
          acked.add(entry.position.entryId);
          await ack(one.consumer, entry.position);
        }
      }
      await settle();
      for (const { client, consumer, given } of attached) {
        const charged = client.messages.reduce((sum, { entry }) => sum + entry.messageCount, 0);
        expect(consumer.consumerStats(1).availablePermits, `seed ${seed}`).toBe(given - charged);
      }
    }
    expect(subscription.backlog, `seed ${seed}`).toBe(published - acked.size);
    for (const { consumer } of attached) consumer.close();
    const last = await attach(subscription, 100_000);
    for (let i = 0; i < 50; i++) {
      await settle();
      for (const { entry } of last.client.messages) await ack(last.consumer, entry.position);
    }
    expect(subscription.backlog).toBe(0);
    expect(subscription.stats()["unackedMessages"]).toBe(0);
  }
});
