import { KeySharedMode } from "@pulsewire/protocol";
import { describe, expect, it } from "vitest";
import type { Entry } from "../../../src/storage/entry.ts";
import type { AttachedConsumer, Subscription } from "../../../src/subscription/subscription.ts";
import type { SubscribeRequest } from "../../../src/topic/topic.ts";
import { FakeConnection } from "../../fixtures/fake-connection.ts";
import { Random } from "../../fixtures/random.ts";
import { subscribeRequest } from "../../fixtures/requests.ts";
import { ack, openSubscription, settle } from "../subscription-fixture.ts";

interface Attached {
  readonly client: FakeConnection;
  readonly consumer: AttachedConsumer;
}

async function attach(
  subscription: Subscription,
  permits: number,
  fields: Partial<SubscribeRequest> = {},
  client = new FakeConnection(),
): Promise<Attached> {
  const consumer = await subscription.addConsumer(subscribeRequest(client, { type: "Key_Shared", ...fields }));
  if (permits > 0) consumer.flow(permits);
  return { client, consumer };
}

const sticky = (start: number, end: number, allowOutOfOrderDelivery = false): Partial<SubscribeRequest> => ({
  keySharedMeta: { keySharedMode: KeySharedMode.STICKY, hashRanges: [{ start, end }], allowOutOfOrderDelivery },
});

describe("a key-shared subscription", () => {
  it("keeps each key with one consumer, preferring the ordering key", async () => {
    const { topic, subscription } = openSubscription();
    const all = [await attach(subscription, 1000), await attach(subscription, 1000)];
    for (let i = 0; i < 200; i++) {
      topic.publish(
        `k${i % 20}`,
        i % 2 === 0
          ? { partitionKey: `k${i % 20}` }
          : {
              partitionKey: `other${i}`,
              orderingKey: Buffer.from(`k${i % 20}`),
            },
      );
    }
    await settle();
    const [one, two] = all.map(({ client }) => new Set(client.texts));
    expect([...(one ?? [])].filter((key) => two?.has(key))).toEqual([]);
    expect((one?.size ?? 0) + (two?.size ?? 0)).toBe(20);
    expect(one?.size).toBeGreaterThan(0);
    expect(two?.size).toBeGreaterThan(0);
  });

  it("keeps serving other consumers while one has no permits", async () => {
    const { topic, subscription } = openSubscription();
    const all = [await attach(subscription, 0), await attach(subscription, 1000)];
    for (let i = 0; i < 40; i++) topic.publish(`k${i % 20}`, { partitionKey: `k${i % 20}` });
    await settle();
    expect(all[0]?.client.texts).toEqual([]);
    const served = all[1]?.client.texts.length ?? 0;
    expect(served).toBeGreaterThan(0);
    all[0]?.consumer.flow(1000);
    await settle();
    expect(all[0]?.client.texts).toHaveLength(40 - served);
  });

  it("blocks a moved key until its previous consumer acknowledges", async () => {
    const { topic, subscription } = openSubscription();
    const old = await attach(subscription, 1000);
    const first = Array.from({ length: 30 }, (_, i) => topic.publish(`${i}-1`, { partitionKey: `${i}` }));
    await settle();
    const young = await attach(subscription, 1000);
    for (let i = 0; i < 30; i++) topic.publish(`${i}-2`, { partitionKey: `${i}` });
    await settle();
    expect(young.client.texts).toEqual([]);
    const stayed = new Set(old.client.texts.slice(30).map((text) => text.split("-")[0]));
    expect(stayed.size).toBeLessThan(30);
    for (const [i, position] of first.entries()) {
      await ack(old.consumer, position);
      await settle();
      expect(young.client.texts.includes(`${i}-2`)).toBe(!stayed.has(`${i}`));
    }
  });

  it("does not block moved keys with allowOutOfOrderDelivery", async () => {
    const keySharedMeta = { keySharedMode: KeySharedMode.AUTO_SPLIT, allowOutOfOrderDelivery: true };
    const { topic, subscription } = openSubscription();
    await attach(subscription, 1000, { keySharedMeta });
    for (let i = 0; i < 30; i++) topic.publish(`${i}-1`, { partitionKey: `${i}` });
    await settle();
    const young = await attach(subscription, 1000, { keySharedMeta });
    for (let i = 0; i < 30; i++) topic.publish(`${i}-2`, { partitionKey: `${i}` });
    await settle();
    expect(young.client.texts.length).toBeGreaterThan(0);
    await expect(attach(subscription, 1)).rejects.toMatchObject({ serverError: 5 });
  });

  it("serves sticky ranges and rejects an overlap after a liveness check", async () => {
    const { topic, subscription } = openSubscription();
    const low = await attach(subscription, 1000, sticky(0, 30_000));
    await expect(attach(subscription, 1, sticky(30_000, 40_000))).rejects.toMatchObject({
      serverError: 19,
      message: expect.stringContaining("Range conflict with consumer Consumer{") as string,
    });
    expect(low.client.pings).toBe(1);
    await expect(
      attach(subscription, 1, { keySharedMeta: { keySharedMode: KeySharedMode.STICKY } }),
    ).rejects.toMatchObject({ serverError: 19, message: "Ranges for KeyShared policy must not be empty." });
    await expect(attach(subscription, 1)).rejects.toMatchObject({
      serverError: 5,
      message:
        "Subscription is of different type. Active subscription key_shared mode of 'STICKY' is different than the connecting consumer's key_shared mode 'AUTO_SPLIT'.",
    });
    for (let i = 0; i < 50; i++) topic.publish(`k${i}`, { partitionKey: `k${i}` });
    await settle();
    const served = low.client.texts.length;
    expect(served).toBeGreaterThan(0);
    const high = await attach(subscription, 1000, sticky(30_001, 65_535));
    await settle();
    expect(high.client.texts).toHaveLength(50 - served);
  });

  it("delays messages, and sends them to the consumer of their key", async () => {
    const { topic, subscription } = openSubscription();
    const { client } = await attach(subscription, 10);
    topic.publish("late", { partitionKey: "k", deliverAtTime: topic.clock.now() + 500 });
    topic.publish("now", { partitionKey: "k" });
    await settle();
    expect(client.texts).toEqual(["now"]);
    topic.clock.advance(500);
    await settle();
    expect(client.texts).toEqual(["now", "late"]);
  });
});

/** A key's unacknowledged messages are all at one consumer, and its new messages arrive in order. */
for (const useConsistentHashing of [true, false]) {
  it(`keeps the order per key under random traffic (consistent hashing: ${useConsistentHashing})`, {
    timeout: 60_000,
  }, async () => {
    for (let seed = 1; seed <= 15; seed++) {
      const random = new Random(seed);
      const { topic, subscription } = openSubscription({
        config: { subscriptionKeySharedUseConsistentHashing: useConsistentHashing, maxUnackedMessagesPerConsumer: 25 },
      });
      const attached: Attached[] = [];
      const holders = new Map<string, Map<number, FakeConnection>>();
      const lastNew = new Map<string, number>();
      const acked = new Set<number>();
      const seen = new Set<number>();
      // Thrown inside the dispatcher, a failed expectation would only be logged.
      const wrong: string[] = [];
      let published = 0;
      const keyOf = (entry: Entry): string => entry.metadata.partitionKey ?? "";
      const watch = (client: FakeConnection): void => {
        client.onMessage = (message, entry) => {
          const key = keyOf(entry);
          const { entryId } = entry.position;
          const held = holders.get(key) ?? new Map<number, FakeConnection>();
          holders.set(key, held);
          for (const holder of held.values()) if (holder !== client) wrong.push(`${key} is held by another`);
          held.set(entryId, client);
          if (message.redeliveryCount !== undefined && !seen.has(entryId)) wrong.push(`${entryId} is not new`);
          if (!seen.has(entryId)) {
            seen.add(entryId);
            if ((lastNew.get(key) ?? -1) >= entryId) wrong.push(`${key}: ${entryId} is out of order`);
            lastNew.set(key, entryId);
          }
        };
      };
      const release = (client: FakeConnection): void => {
        for (const held of holders.values()) {
          for (const [entryId, holder] of held) if (holder === client) held.delete(entryId);
        }
      };
      for (let step = 0; step < 150; step++) {
        const one = attached[random.below(attached.length)];
        const entry = one?.client.messages[random.below(one.client.messages.length)]?.entry;
        switch (random.below(9)) {
          case 0:
            if (attached.length < 5) {
              const client = new FakeConnection();
              watch(client);
              attached.push(await attach(subscription, 8, {}, client));
            }
            break;
          case 1:
            // Keep one consumer, because the dispatcher resets when the last one leaves.
            if (one !== undefined && attached.length > 1 && random.below(2) === 0) {
              attached.splice(attached.indexOf(one), 1);
              release(one.client);
              one.consumer.close();
            }
            break;
          case 2:
          case 3:
          case 4: {
            const key = `k${random.below(12)}`;
            topic.publish(`${published++}`, { partitionKey: key });
            break;
          }
          case 5:
            one?.consumer.flow(1 + random.below(6));
            break;
          case 6:
            if (one === undefined || entry === undefined) break;
            if (holders.get(keyOf(entry))?.get(entry.position.entryId) !== one.client) break;
            holders.get(keyOf(entry))?.delete(entry.position.entryId);
            one.consumer.redeliver([entry.position], undefined);
            break;
          case 7:
            if (one === undefined || random.below(4) > 0) break;
            release(one.client);
            one.consumer.redeliver([], undefined);
            break;
          default:
            if (one === undefined || entry === undefined) break;
            holders.get(keyOf(entry))?.delete(entry.position.entryId);
            acked.add(entry.position.entryId);
            await ack(one.consumer, entry.position);
        }
        await settle();
      }
      expect(wrong, `seed ${seed}`).toEqual([]);
      expect(subscription.backlog, `seed ${seed}`).toBe(published - acked.size);
      // The backlog must drain once all consumers have permits and acknowledge.
      for (let i = 0; i < 60 && subscription.backlog > 0; i++) {
        if (attached.length === 0) attached.push(await attach(subscription, 8));
        for (const { client, consumer } of attached) {
          consumer.flow(1000);
          await settle();
          for (const { entry } of client.messages) {
            holders.get(keyOf(entry))?.delete(entry.position.entryId);
            await ack(consumer, entry.position);
          }
          await settle();
        }
      }
      expect(subscription.backlog, `seed ${seed}`).toBe(0);
      expect(subscription.stats()).toMatchObject({ unackedMessages: 0, msgInReplay: 0 });
    }
  });
}
