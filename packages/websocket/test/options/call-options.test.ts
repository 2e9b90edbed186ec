import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { FakeService } from "../util/fake-service.ts";

async function start() {
  const warnings: string[] = [];
  const service = new FakeService();
  const client = service.client({ logger: { ...silentLogger, warn: (message) => void warnings.push(message) } });
  const consumer = await service.accepted(client.subscribe({ topic: "t", subscription: "s" }));
  const reader = await service.accepted(client.createReader({ topic: "t" }));
  const producer = await service.accepted(client.createProducer({ topic: "t" }));
  return { service, client, consumer, reader, producer, warnings };
}

it.each([500, { timeout: 500 }])("waits with the timeout %j", async (given) => {
  const { service, consumer, reader } = await start();
  const options = given as never;
  const calls = [consumer.receive(options), reader.readNext(options), consumer.isEndOfTopic(options)];
  const settled = Promise.allSettled(calls);
  await service.clock.advance(500);
  expect(await settled).toMatchObject(calls.map(() => ({ reason: { code: "TIMEOUT" } })));
});

it("accepts a bare signal", async () => {
  const { client, consumer, producer } = await start();
  const reason = new Error("aborted");
  const signal = AbortSignal.abort(reason) as never;
  const calls = [
    client.createProducer({ topic: "t" }, signal),
    consumer.receive(signal),
    producer.send({ value: new Uint8Array() }, signal),
    producer.flush(signal),
  ];
  expect(await Promise.allSettled(calls)).toEqual(calls.map(() => ({ status: "rejected", reason })));
  expect(await consumer.messages(signal).next()).toMatchObject({ done: true });
});

it("warns once about what it ignores, and continues", async () => {
  const { client, consumer, warnings } = await start();
  const negativeAcknowledge: (messages: [], options: object) => void = consumer.negativeAcknowledge.bind(consumer);
  negativeAcknowledge([], { delayMs: 1 });
  negativeAcknowledge([], { delayMs: 1 });
  await client.close(5000 as never);
  expect(warnings).toEqual([
    'negativeAcknowledge() ignores the unknown option "delayMs"; it takes no options',
    "close() ignores the timeout argument; it takes { drain }",
  ]);
});
