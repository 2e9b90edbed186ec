// Measures one startup of the built packages in a fresh process.
import { setTimeout as sleep } from "node:timers/promises";
import { EmbeddedBroker } from "@pulsewire/broker";

const result = { listeningMs: 0, firstMessageMs: 0, idleRssMb: 0 };
if (process.argv[2] === "idle") {
  const broker = await EmbeddedBroker.start();
  await sleep(2000);
  result.idleRssMb = process.memoryUsage().rss / 1e6;
  await broker.close();
} else {
  const { PulsarClient } = await import("@pulsewire/client");
  const startedAt = performance.now();
  const broker = await EmbeddedBroker.start();
  result.listeningMs = performance.now() - startedAt;
  const client = new PulsarClient({ serviceUrl: broker.serviceUrl });
  const consumer = await client.subscribe({ topic: "first", subscription: "first" });
  const producer = await client.createProducer({ topic: "first" });
  await producer.send({ value: Buffer.from("first") });
  await consumer.receive();
  result.firstMessageMs = performance.now() - startedAt;
  await client.close();
  await broker.close();
}
process.send(result);
process.disconnect();
