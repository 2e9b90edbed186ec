import { expect, it } from "vitest";
import { FakeConnection } from "../fixtures/fake-connection.ts";
import { producerRequest } from "../fixtures/requests.ts";
import { publish, TopicFixture } from "./topic-fixture.ts";

it("keeps the ledger that an unload has closed until the next one closes", async () => {
  const fixture = new TopicFixture();
  const unloaded = fixture.open();
  publish(await unloaded.addProducer(producerRequest(new FakeConnection())), 0);
  await unloaded.unload();
  const topic = fixture.open();
  const producer = await topic.addProducer(producerRequest(new FakeConnection()));
  publish(producer, 1);
  expect(topic.ledger.entryCount).toBe(2);
  topic.ledger.roll();
  publish(producer, 2);
  expect(topic.ledger.entryCount).toBe(1);
});
