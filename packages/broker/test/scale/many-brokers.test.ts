// @module-tag long
import { TopicName } from "@pulsewire/protocol";
import { expect, it } from "vitest";
import { EmbeddedBroker } from "../../src/embedded-broker.ts";
import { Bystander } from "../hostile/bystander.ts";
import { usedBytes } from "../hostile/watched-broker.ts";

const MIB = 1024 * 1024;

/** Handles that keep the process alive, by kind: sockets, servers, timers. */
function activeResources(): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const kind of process.getActiveResourcesInfo()) counts[kind] = (counts[kind] ?? 0) + 1;
  return counts;
}

async function useBrokers(count: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    await using broker = await EmbeddedBroker.start();
    const bystander = await Bystander.start(broker.serviceUrl, TopicName.parse("t").toString());
    await bystander.exchange(10);
    bystander.end();
  }
}

it("leaks nothing over fifty consecutive brokers", { timeout: 60_000 }, async () => {
  await useBrokers(10);
  const before = { resources: activeResources(), bytes: usedBytes() };
  await useBrokers(50);
  await expect.poll(activeResources, { timeout: 5000 }).toEqual(before.resources);
  expect(usedBytes() - before.bytes).toBeLessThan(2 * MIB);
});

it("runs fifty independent brokers at once", { timeout: 60_000 }, async () => {
  const brokers = await Promise.all(Array.from({ length: 50 }, () => EmbeddedBroker.start()));
  const ports = new Set(brokers.flatMap(({ serviceUrl, webServiceUrl }) => [serviceUrl, webServiceUrl]));
  expect(ports.size).toBe(100);
  await Promise.all(
    brokers.map(async (broker) => {
      const bystander = await Bystander.start(broker.serviceUrl, TopicName.parse("t").toString());
      await bystander.exchange(10);
      bystander.end();
    }),
  );
  await Promise.all(brokers.map((broker) => broker.close()));
});
