import { expect, it } from "vitest";
import type { ConsumerSettings } from "../../src/consumer/options/consumer-options.ts";
import { FakeConsumerBroker } from "./consumer-fixture.ts";
import { chunk } from "./entries.ts";

const PARTS = ["x", "y", "z"];
const chunks = (...ids: number[]) => ids.map((id) => chunk(id, "u", id % PARTS.length, PARTS));

async function setUp(options: Partial<ConsumerSettings<string>> = {}) {
  const broker = new FakeConsumerBroker();
  const consumer = await broker.subscribe({ acknowledgmentGroupTimeMs: 0, ...options });
  return { broker, consumer, connection: broker.connection };
}

it("acknowledges the chunks of an abandoned attempt, and those of a message, in one command each", async () => {
  const { consumer, connection } = await setUp();
  connection.deliver(...chunks(0, 1, 3, 4, 5));
  await consumer.acknowledge(await consumer.receive());
  expect(connection.acks.map(({ messageId }) => messageId?.length)).toEqual([2, 3]);
});

it("acknowledges a stray chunk of a message that was acknowledged cumulatively", async () => {
  const { consumer, connection } = await setUp();
  connection.deliver(...chunks(0, 1, 2));
  await consumer.acknowledgeCumulative(await consumer.receive());
  connection.deliver(...chunks(2));
  expect(connection.acked).toEqual(["<=1:2", "1:2"]);
});
