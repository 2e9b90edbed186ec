// biome-ignore-all assist/source/organizeImports: the timers and sockets must be replaced first
import { remoteClock, runOnVirtualTime } from "../../src/simulation/virtual-time.ts";
import { scenario } from "./service.ts";
import { resetNetwork } from "../../src/simulation/memory-network.ts";
import { deepEqual, equal, ok } from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema } from "@pulsewire/client";
import { murmur3Hash32 } from "@pulsewire/protocol";
import { defineTopic } from "@pulsewire/protocol/topics";

const range = (length: number): string[] => Array.from({ length }, (_, index) => String(index));

await scenario("finishes the retries of an instance that started later and was rolled back", async (service) => {
  await service.start({ retry: { mode: "nack" }, work: () => sleep(100) });
  await sleep(1000);
  const canary = await service.start({
    retry: { mode: "retryTopic", minDelayMs: 20_000 },
    work: () => Promise.reject(new Error("a bad release")),
  });
  await service.send(range(20));
  await sleep(5000);
  await canary.close();
  ok(service.saved.length < 20);
  await sleep(60_000);
  service.expectSaved(range(20));
});

await scenario("dead-letters the bad messages that a standby gets from a leftover retry topic", async (service) => {
  const bad = range(20).map((index) => `bad${index}`);
  const work = async (value: string): Promise<void> => ok(!bad.includes(value));
  service.broker.createPartitionedTopic("jobs-service-RETRY", 2);
  const old = await service.start({ retry: { mode: "retryTopic", minDelayMs: 20_000 }, work });
  await service.send(bad);
  await sleep(3000);
  await old.close();
  const options = { subscriptionType: "Failover", concurrency: 8, circuitBreaker: true } as const;
  for (const _ of range(2)) await service.start({ ...options, work });
  for (const value of range(200)) await Promise.all([service.send([value]), sleep(20_000)]);
  service.expectSaved(range(200), { deadLetters: bad });
});

await scenario("hands over the other key groups in a deploy while one key keeps failing", async (service) => {
  let isBroken = true;
  const work = async (value: string): Promise<void> => ok(!(isBroken && value.startsWith("0/")));
  const handler = { ordering: "key", concurrency: 50, work } as const;
  const savedOf = (key: string): string[] => service.saved.filter((value) => value.startsWith(`${key}/`));
  const groupOf = (key: string): number => murmur3Hash32(key) % 8;
  const keys = range(200);
  const old = await service.start(handler);
  const topic = defineTopic({
    name: "jobs",
    schema: Schema.string,
    key: (value) => value.replace(/\/.*/, ""),
    keyGroups: 8,
  });
  const producer = await service.client.createProducer({ topic });
  const send = (version: string): Promise<unknown> =>
    producer.sendMany(keys.map((key) => ({ value: `${key}/${version}` })));
  for (const version of range(9)) await send(version);
  await sleep(200);
  await service.start(handler);
  const closed = old.close();
  await sleep(100);
  await send("9");
  await sleep(3000);
  deepEqual(
    keys.filter((key) => groupOf(key) !== groupOf("0") && savedOf(key).length !== 10),
    [],
  );
  isBroken = false;
  await closed;
  await sleep(30_000);
  // The failing key's group may repeat, but in order.
  for (const key of keys)
    deepEqual(
      savedOf(key).slice(-10),
      range(10).map((version) => `${key}/${version}`),
    );
});

/** One instance's queues grow on quick jobs. The jobs then become slow, and three more instances start. */
async function scaleUp(partitions: number): Promise<void> {
  const broker = await EmbeddedBroker.start({ clock: remoteClock });
  broker.createPartitionedTopic("jobs", partitions);
  const connect = (): PulsarClient => new PulsarClient({ serviceUrl: broker.serviceUrl });
  const jobs = { topic: "jobs", schema: Schema.string };
  const ranOn: number[] = [];
  const start = (instance: number): Promise<unknown> =>
    connect().createWorker({
      ...jobs,
      subscription: "s",
      concurrency: 16,
      handler: async (value) => value === "slow" && ranOn.push(await sleep(1500, instance)),
    });
  await start(0);
  const producer = await connect().createProducer({ ...jobs, batchingEnabled: false });
  const send = (value: string): Promise<unknown> => Promise.all(range(256).map((key) => producer.send({ key, value })));
  for (let round = 0; round < 5; round++) await send("quick");
  await sleep(50);
  await send("slow");
  await sleep(1000);
  await Promise.all([1, 2, 3].map(start));
  await sleep(30_000);
  equal(ranOn.length, 256);
  const share = ranOn.filter((instance) => instance === 0).length;
  ok(share <= 100, `the first instance ran ${share} of 256 jobs on ${partitions} partitions`);
}

for (const partitions of [16, 64]) {
  resetNetwork(Math.random);
  await runOnVirtualTime(
    () => scaleUp(partitions),
    () => {},
  );
}

process.stderr.write("all scenarios ran\n");
