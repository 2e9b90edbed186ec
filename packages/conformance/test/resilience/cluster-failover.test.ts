import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { reservePort } from "@pulsewire/apache-pulsar";
import { EmbeddedBroker } from "@pulsewire/broker";
import { AutoClusterFailover, type Producer, PulsarClient } from "@pulsewire/client";
import { afterEach, describe, expect, it } from "vitest";
import { nextState } from "../../src/suite/state-changes.ts";
import { firstArrivals, SteadyTraffic } from "../../src/suite/steady-traffic.ts";

const topic = "persistent://public/default/failover";
const cleanups: (() => Promise<unknown>)[] = [];

afterEach(async () => {
  for (const end of cleanups.splice(0).reverse()) await end();
});

/** A single-broker cluster that keeps its port and data across restarts. */
class Cluster {
  readonly #dataDir: string;
  #broker: EmbeddedBroker;

  private constructor(dataDir: string, broker: EmbeddedBroker) {
    this.#dataDir = dataDir;
    this.#broker = broker;
  }

  static async start(): Promise<Cluster> {
    const dataDir = await mkdtemp(join(tmpdir(), "pulsewire-failover-"));
    const cluster = new Cluster(
      dataDir,
      await EmbeddedBroker.start({ dataDir, fsync: false, port: await reservePort() }),
    );
    cleanups.push(async () => {
      await cluster.stop();
      await rm(dataDir, { recursive: true, force: true });
    });
    await cluster.#keepMessages();
    return cluster;
  }

  get serviceUrl(): string {
    return this.#broker.serviceUrl;
  }

  async stop(): Promise<void> {
    await this.#broker.close();
  }

  async restart(): Promise<void> {
    const port = Number(new URL(this.serviceUrl).port);
    this.#broker = await EmbeddedBroker.start({ dataDir: this.#dataDir, fsync: false, port });
  }

  /** Without a subscription, a broker may delete messages on restart. */
  async #keepMessages(): Promise<void> {
    const client = new PulsarClient({ serviceUrl: this.serviceUrl });
    await client.subscribe({ topic, subscription: "keeper" });
    await client.close();
  }

  /** Reads every number in the topic. */
  async numbers(): Promise<number[]> {
    const client = new PulsarClient({ serviceUrl: this.serviceUrl });
    const reader = await client.createReader({ topic, startMessageId: "earliest" });
    const numbers: number[] = [];
    while (await reader.hasMessageAvailable()) numbers.push(Number((await reader.readNext()).data.toString()));
    await client.close();
    return numbers;
  }
}

function clientOf(primary: Cluster, secondary: Cluster): PulsarClient {
  const client = new PulsarClient({
    serviceUrlProvider: new AutoClusterFailover({
      primary: { serviceUrl: primary.serviceUrl },
      secondary: [{ serviceUrl: secondary.serviceUrl }],
      checkIntervalMs: 50,
      failoverDelayMs: 200,
      switchBackDelayMs: 300,
    }),
  });
  cleanups.push(() => client.close());
  return client;
}

/** Resolves once the producer has disconnected and reconnected. */
async function reconnected(producer: Producer<Uint8Array>): Promise<void> {
  await nextState(producer, "reconnecting");
  await nextState(producer, "ready");
}

describe("cluster failover", () => {
  it("fails over under load and switches back without losing messages", { timeout: 60_000 }, async () => {
    const [primary, secondary] = [await Cluster.start(), await Cluster.start()];
    const client = clientOf(primary, secondary);
    const producer = await client.createProducer({ topic, sendTimeoutMs: 0 });
    const traffic = new SteadyTraffic(producer);
    await traffic.moreReceipts(200);
    await primary.stop();
    await traffic.moreReceipts(1000);
    expect((await secondary.numbers()).length).toBeGreaterThan(0);
    const back = reconnected(producer);
    await primary.restart();
    await back;
    const before = (await primary.numbers()).length;
    await traffic.moreReceipts(1000);
    const { resolved, rejected } = await traffic.stop();
    const [first, second] = [await primary.numbers(), await secondary.numbers()];
    expect(first.length).toBeGreaterThan(before);
    expect(rejected).toEqual([]);
    const all = firstArrivals([...first, ...second]).sort((a, b) => a - b);
    expect(all).toEqual(resolved);
  });

  it("moves consumers to the secondary cluster", { timeout: 60_000 }, async () => {
    const [primary, secondary] = [await Cluster.start(), await Cluster.start()];
    const client = clientOf(primary, secondary);
    const consumer = await client.subscribe({ topic, subscription: "s", subscriptionInitialPosition: "Earliest" });
    await primary.stop();
    const direct = new PulsarClient({ serviceUrl: secondary.serviceUrl });
    cleanups.push(() => direct.close());
    const producer = await direct.createProducer({ topic });
    await producer.send({ value: Buffer.from("over here") });
    expect((await consumer.receive()).data.toString()).toBe("over here");
  });
});
