// @module-tag each-pulsar
// @module-tag proxy
import { expect } from "vitest";
import { onEachBroker } from "../../src/suite/on-each-broker.ts";
import { numbered, receive, subscribe, texts } from "../../src/suite/receiving.ts";
import { createBatchProducer, sendBatch } from "../../src/suite/sending.ts";

// The client must find the subscription's pending acknowledgement log, whose name differs between versions.
onEachBroker("a transaction that aborts after another consumer handled the rest of its batch", (behaviour) => {
  for (const subscription of ["s", "billing: (é~*)", "billing/eu"]) {
    behaviour(`returns its message to the subscription "${subscription}"`, async ({ admin, connect, topic }) => {
      await admin.topics.createPartitionedTopic(topic, 1);
      const client = connect();
      const join = () => subscribe(client, topic, { subscription, subscriptionType: "Shared" });
      const first = await join();
      await sendBatch(await createBatchProducer(client, topic), numbered(2));
      const transaction = await client.newTransaction();
      await first.acknowledge(await receive(first, 1), { transaction });
      await first.close();
      const second = await join();
      await second.acknowledge(await receive(second, 1));
      await second.close();
      await transaction.abort();
      expect(texts(await receive(await join(), 1))).toEqual(["m-0"]);
    });
  }
});
