import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient } from "@pulsewire/client";
import { expect, it } from "vitest";
import { receive, sendAll, texts } from "../../src/suite/receiving.ts";

it("does not apply one cluster's acknowledgements to another", async () => {
  await using first = await EmbeddedBroker.start();
  await using second = await EmbeddedBroker.start();
  for (const [name, { serviceUrl }] of Object.entries({ first, second })) {
    await using publisher = new PulsarClient({ serviceUrl });
    await sendAll(await publisher.createProducer({ topic: "t", batchingEnabled: false }), [name, name]);
  }
  await using client = new PulsarClient({ serviceUrl: first.serviceUrl });
  const consumer = await client.subscribe({
    topic: "t",
    subscription: "s",
    subscriptionInitialPosition: "Earliest",
    acknowledgmentGroupTimeMs: 0,
  });
  const [early, late] = [await consumer.receive(), await consumer.receive()];
  client.updateServiceUrl(second.serviceUrl);
  await consumer.acknowledge(early);
  const messages = await receive(consumer, 2);
  expect(texts(messages)).toEqual(["second", "second"]);
  expect(messages[1]?.messageId.equals(late.messageId)).toBe(true);
  await consumer.acknowledge(late);
  await consumer.acknowledgeCumulative(late);
  expect(await consumer.getBrokerConsumerStats()).toMatchObject([{ msgBacklog: 2 }]);
});
