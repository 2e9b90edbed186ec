import { afterAll, beforeAll, expect, vi } from "vitest";
import { type BrokerHandle, type Cluster, quickStart, startCluster } from "../../src/index.ts";
import { peek, publish } from "./messages.ts";
import { it } from "./with-java.ts";

const topics = Array.from({ length: 8 }, (_, index) => `topic-${index}`);
let cluster: Cluster;
let first: BrokerHandle;
let second: BrokerHandle;
beforeAll(async () => {
  cluster = await startCluster({ ...quickStart, brokers: 2 });
  const [a, b] = cluster.brokers;
  if (a === undefined || b === undefined) throw new Error("expected two brokers");
  [first, second] = [a, b];
  for (const topic of topics) await first.admin.topics.createNonPartitionedTopic(topic);
});
afterAll(async () => await cluster?.close());

const owners = async (broker: BrokerHandle): Promise<readonly string[]> =>
  await Promise.all(topics.map((topic) => broker.admin.lookups.lookupTopic(topic)));

it("spreads topics across brokers that agree on ownership", async () => {
  const seen = await owners(first);
  expect(new Set(seen)).toEqual(new Set([first.serviceUrl, second.serviceUrl]));
  expect(await owners(second)).toEqual(seen);
  expect(cluster.serviceUrl).toBe(`${first.serviceUrl},${second.serviceUrl.replace("pulsar://", "")}`);
});

it("fails over a killed broker's topics and lets it rejoin", async () => {
  await second.kill();
  await vi.waitUntil(
    async () => (await owners(first).catch(() => [second.serviceUrl])).every((url) => url === first.serviceUrl),
    { timeout: 60_000, interval: 250 },
  );
  await second.start();
  expect(await second.admin.brokers.getActiveBrokers()).toHaveLength(2);
});

it("keeps messages when every process is killed", async () => {
  const topic = topics[0] ?? "";
  await first.admin.topics.createSubscription(topic, "all", "latest");
  await publish(cluster.serviceUrl, topic, ["one"]);
  await cluster.kill();
  // Shorter than the test timeout, so that a failure reports what startup was waiting for.
  await cluster.start({ timeoutMs: 150_000 });
  expect(await peek(first.admin, topic, 1)).toEqual(["one"]);
});
