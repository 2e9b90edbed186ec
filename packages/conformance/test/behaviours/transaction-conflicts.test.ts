import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { receive, sendAll, texts } from "../../src/suite/receiving.ts";

onEachBroker("a conflict in an acknowledged list", (behaviour) => {
  for (const subscriptionType of ["Exclusive", "Shared"] as const) {
    behaviour(`redelivers the other messages after the abort: ${subscriptionType}`, async ({ connect, topic }) => {
      const client = connect();
      const consumer = await client.subscribe({ topic, subscription: "s", subscriptionType, ackReceiptEnabled: true });
      await sendAll(await client.createProducer({ topic, batchingEnabled: false }), ["a", "b", "c"]);
      const messages = await receive(consumer, 3);
      await consumer.acknowledge(messages.slice(1, 2));
      const transaction = await client.newTransaction();
      await expect(consumer.acknowledge(messages, { transaction })).rejects.toMatchObject({
        code: "TRANSACTION_CONFLICT",
      });
      await transaction.abort();
      expect(texts(await receive(consumer, 2))).toEqual(["a", "c"]);
    });
  }
});
