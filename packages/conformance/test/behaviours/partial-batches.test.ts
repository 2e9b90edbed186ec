import type { Consumer } from "@pulsewire/client";
import { expect } from "vitest";
import { backlogOf } from "../../src/suite/backlog.ts";
import type { BehaviourBroker, BehaviourContext } from "../../src/suite/behaviour-context.ts";
import { eventually } from "../../src/suite/eventually.ts";
import { type DeclareBehaviour, onProfile } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, subscribe, texts } from "../../src/suite/receiving.ts";
import { createBatchProducer, publish, sendBatch } from "../../src/suite/sending.ts";

/** Stores one batch of four messages. Each consumer gets its own client, as in separate processes. */
async function storeBatch(context: BehaviourContext<BehaviourBroker>, options: object = {}) {
  const { connect, topic } = context;
  const client = connect();
  const settings = { subscription: "s", subscriptionType: "Shared", ...options };
  const producer = await createBatchProducer(client, topic);
  await sendBatch(producer, numbered(4));
  await producer.close();
  const join = (on = connect()) => subscribe(on, topic, settings);
  return { client, join, backlog: () => backlogOf(context, topic, settings.subscription) };
}

/** Acknowledges `count` messages, closes the consumer and returns their values. */
async function handle(consumer: Consumer<Uint8Array>, count: number): Promise<string[]> {
  const messages = await receive(consumer, count);
  await consumer.acknowledge(messages);
  await consumer.close();
  return texts(messages);
}

function redeliversWhole(behaviour: DeclareBehaviour<BehaviourBroker>, subscriptionType: string): void {
  behaviour(`is redelivered whole on ${subscriptionType}`, async (context) => {
    const { join, backlog } = await storeBatch(context, { subscriptionType });
    await handle(await join(), 2);
    expect(await handle(await join(), 4)).toEqual(numbered(4));
    expect(await backlog()).toBe(0);
  });
}

onProfile("a partly acknowledged batch with Apache Pulsar's defaults", "defaults", (behaviour) => {
  redeliversWhole(behaviour, "Shared");
});

onProfile("a partly acknowledged batch with transactions on", "transactions", (behaviour) => {
  redeliversWhole(behaviour, "Exclusive");

  for (const [subscriptionType, subscription] of [
    ["Shared", "s"],
    ["Key_Shared", "billing: (eu)"],
  ]) {
    behaviour(`leaves the backlog once ${subscriptionType} consumers have handled it in turn`, async (context) => {
      const { join, backlog } = await storeBatch(context, { subscriptionType, subscription });
      expect(await handle(await join(), 2)).toEqual(["m-0", "m-1"]);
      expect(await handle(await join(), 1)).toEqual(["m-2"]);
      expect(await backlog()).toBe(1);
      expect(await handle(await join(), 1)).toEqual(["m-3"]);
      expect(await backlog()).toBe(0);
    });

    behaviour(`keeps the messages of another ${subscriptionType} consumer's aborted transaction`, async (context) => {
      const { client, join } = await storeBatch(context, { subscriptionType, subscription });
      const first = await join(client);
      const transaction = await client.newTransaction();
      await first.acknowledge(await receive(first, 2), { transaction });
      await first.close();
      expect(await handle(await join(), 2)).toEqual(["m-2", "m-3"]);
      await transaction.abort();
      expect(await handle(await join(), 2)).toEqual(["m-0", "m-1"]);
    });
  }

  behaviour("leaves the backlog once a consumer has handled it in several transactions", async (context) => {
    const { client, join, backlog } = await storeBatch(context);
    const consumer = await join(client);
    await consumer.acknowledge(await receive(consumer, 1));
    for (const count of [2, 1]) {
      const transaction = await client.newTransaction();
      await consumer.acknowledge(await receive(consumer, count), { transaction });
      expect(await backlog()).toBe(1);
      await transaction.commit();
    }
    await eventually(async () => expect(await backlog()).toBe(0));
  });

  behaviour("is withheld if no consumer acknowledges all of it, and replayed after an unload", async (context) => {
    const { admin, topic } = context;
    const { client, join, backlog } = await storeBatch(context);
    const first = await join();
    const messages = await receive(first, 4);
    // This consumer never receives the batch, so it cannot know about the other half.
    const second = await join();
    await second.acknowledge(messages.slice(2).map(({ messageId }) => messageId));
    await second.close();
    await first.acknowledge(messages.slice(0, 2));
    await first.close();
    await publish(client, topic, ["next"]);
    expect(await handle(await join(), 1)).toEqual(["next"]);
    expect(await backlog()).toBe(1);
    await admin.topics.unload(topic);
    expect(await handle(await join(), 4)).toEqual(numbered(4));
  });

  behaviour("stays partly acknowledged after a seek", async (context) => {
    const { join } = await storeBatch(context);
    await handle(await join(), 2);
    await context.admin.topics.resetCursor(context.topic, "s", "earliest");
    expect(await handle(await join(), 2)).toEqual(["m-2", "m-3"]);
  });
});
