// Each test has its own replicated namespace on one pair of clusters.
import "reflect-metadata";
import { setTimeout as sleep } from "node:timers/promises";
import { workerTopics } from "@pulsewire/admin";
import { defaultSettings, quickStart, type Regions, type Standalone, startRegions } from "@pulsewire/apache-pulsar";
import { type ClientOptions, identityOf, PulsarClient, RetryLaterError, Schema } from "@pulsewire/client";
import { createCaller } from "@pulsewire/client/requests";
import { PulsarServer, type PulsarServerOptions } from "@pulsewire/nestjs";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { until } from "../../src/fleet/until.ts";
import { freeze, stall } from "../../src/regions/faults.ts";
import { price } from "../../src/services/regions/definitions.ts";
import { skipped } from "./support.ts";

type Replication = Record<string, { readonly replicationBacklog: number }>;
type Mode = ClientOptions["geoReplication"];

const POLL = { timeout: 60_000, interval: 250 };
/** Hides the failures that the tests cause. */
const logger = { debug() {}, info() {}, warn() {}, error() {} };
const retry = { maxAttempts: 3, minDelayMs: 100, maxDelayMs: 100 };

let regions: Regions;
let east: Standalone;
let west: Standalone;
let namespaces = 0;
let namespace: string;
let topic: string;

const billing = () => ({ topic, subscription: "billing", schema: Schema.string, retry });
const numbered = (count: number): string[] => Array.from({ length: count }, (_, index) => `order ${1000 + index}`);

function connect({ serviceUrl }: Standalone, geoReplication?: Mode): PulsarClient {
  const client = new PulsarClient({ serviceUrl, geoReplication, logger });
  onTestFinished(() => client.close());
  return client;
}

/** Sends the values in one batch. */
async function publish(client: PulsarClient, ...values: string[]): Promise<void> {
  await using producer = await client.createProducer({ topic, schema: Schema.string });
  await Promise.all(values.map((value) => producer.send({ value })));
}

/** Returns the stored values, each with its id. */
async function read({ serviceUrl }: Standalone, name: string): Promise<{ value: string; id: string }[]> {
  await using client = new PulsarClient({ serviceUrl });
  const reader = await client.createReader({ topic: name, startMessageId: "earliest" });
  const found = [];
  while (await reader.hasMessageAvailable()) found.push(await reader.readNext({ timeoutMs: POLL.timeout }));
  return found.map((message) => ({ value: Buffer.from(message.data).toString(), id: identityOf(message) }));
}

/** Resolves once nothing is left to replicate, or to handle in the clusters that have a consumer. */
async function untilIdle(names = [topic, `${topic}-billing-RETRY`, `${topic}-billing-DLQ`]): Promise<void> {
  let idleChecks = 0;
  const check = async (): Promise<boolean> => {
    const stats = await Promise.all(
      [east, west].flatMap(({ admin }) => names.map((name) => admin.topics.getStats(name))),
    );
    const isIdle = stats.every(
      ({ subscriptions, replication }) =>
        Object.values(replication as Replication).every(({ replicationBacklog }) => replicationBacklog === 0) &&
        Object.values(subscriptions).every(({ consumers, msgBacklog }) => consumers.length === 0 || msgBacklog === 0),
    );
    // A message can move to another topic between two of the requests.
    idleChecks = isIdle ? idleChecks + 1 : 0;
    return idleChecks === 3;
  };
  await until("empty backlogs", check, 250);
}

/** Lets Pulsar replicate the subscriptions' positions, which it tries once a second. */
const waitForSnapshots = (): Promise<void> => sleep(4000);

describe.skipIf(skipped)(`two replicating clusters${skipped}`, { timeout: 120_000 }, () => {
  beforeAll(async () => {
    regions = await startRegions({ ...quickStart, config: defaultSettings });
    ({ east, west } = regions);
  });
  afterAll(() => regions?.close());

  beforeEach(async () => {
    namespace = `public/shop-${++namespaces}`;
    topic = `${namespace}/orders`;
    await regions.createNamespace(namespace);
    for (const { admin } of [east, west]) await admin.declareTopics(workerTopics({ ...billing(), handler() {} }));
  });

  describe("a standby", () => {
    /** The order `slow` waits 20 s for its second attempt, which succeeds. The order `bad` always fails. */
    async function switchAfter(...values: string[]) {
      const client = connect(east, "standby");
      const calls: { value: string; id: string; attempt: number; time: number }[] = [];
      await client.createWorker({
        ...billing(),
        handler(value, { id, attempt }) {
          calls.push({ value, id, attempt, time: Date.now() });
          if (value === "bad") throw new Error("no such card");
          if (value === "slow" && attempt === 1) throw new RetryLaterError("the bank is closed", 20_000);
        },
      });
      for (const value of values) await publish(client, value);
      const callsOf = (order: string) => calls.filter(({ value }) => value === order);
      await until("the failures", () => values.every((value) => callsOf(value).length >= (value === "bad" ? 3 : 1)));
      await waitForSnapshots();
      client.updateServiceUrl(west.serviceUrl);
      await publish(client, "good");
      await until("the next order", () => callsOf("good").length > 0);
      await untilIdle();
      const deadLetters = await read(west, `${topic}-billing-DLQ`);
      const attempts = values.map(
        (value) =>
          `${value} had the attempts ${callsOf(value)
            .map(({ attempt }) => attempt)
            .join(" ")}`,
      );
      console.log(`${attempts.join(", ")}, with ${deadLetters.length} dead letters`);
      return { callsOf, deadLetters };
    }

    it("takes over a waiting retry, with its delay, attempt and id", async () => {
      const [first, ...others] = (await switchAfter("slow")).callsOf("slow");
      expect(others).toMatchObject([{ attempt: 2, id: first?.id }]);
      // Pulsar may deliver a delayed message up to a second early.
      expect(others[0]?.time).toBeGreaterThanOrEqual(Number(first?.time) + 19_000);
    });

    it("takes over a dead letter", async () => {
      const { callsOf, deadLetters } = await switchAfter("bad");
      expect(callsOf("bad").map(({ attempt }) => attempt)).toEqual([1, 2, 3]);
      expect(deadLetters).toEqual([{ value: "bad", id: callsOf("bad")[0]?.id }]);
    });

    // Pulsar replicates only the position before the oldest unacknowledged message, so it redelivers all later copies.
    it("continues each finished retry at most once more if an earlier one still waits", async () => {
      const { callsOf, deadLetters } = await switchAfter("slow", "bad");
      expect(callsOf("bad").length).toBeLessThanOrEqual(3 + 2 + 1);
      expect(deadLetters.length).toBeLessThanOrEqual(retry.maxAttempts);
      expect(new Set(deadLetters.map(({ id }) => id))).toEqual(new Set([callsOf("bad")[0]?.id]));
    });

    it.each([undefined, "api"])(
      "gets every send with deduplication on, and the producer name %s",
      async (producerName) => {
        for (const { admin } of [east, west]) await admin.namespaces.setDeduplicationStatus(namespace, true);
        const client = connect(east, "standby");
        const producer = await client.createProducer({ topic, schema: Schema.string, name: producerName });
        // East's messages then reach west after higher sequence ids of the same producer.
        const endStall = await stall(east, [topic], ["replicator"]);
        const values = numbered(400);
        const sends = [];
        for (const [index, value] of values.entries()) {
          sends.push(producer.send({ value }));
          await sleep(5);
          if (index % 100 === 0) await Promise.all(sends);
          if (index % 100 === 50) client.updateServiceUrl((index % 200 === 50 ? west : east).serviceUrl);
        }
        await Promise.all(sends);
        await endStall();
        await untilIdle();
        for (const cluster of [east, west]) {
          const byId = new Map((await read(cluster, topic)).map(({ id, value }) => [id, value]));
          expect([...byId.values()].toSorted()).toEqual(values);
        }
      },
    );

    it("can read the Avro sends that were pending at the switch, although it numbers its schemas differently", async () => {
      const withFields = (...fields: object[]) => ({
        topic,
        schema: Schema.avro<object>({
          type: "record",
          name: "Order",
          fields: [{ name: "id", type: "int" }, ...fields],
        }),
      });
      const current = withFields({ name: "note", type: "string", default: "" });
      const client = connect(east, "standby");
      await client.createProducer(withFields());
      const producer = await client.createProducer(current);
      const handled = [new Map<string, object>(), new Map<string, object>()];
      for (const [index, cluster] of [east, west].entries()) {
        const handler = (value: object, { id }: { id: string }): void => void handled[index]?.set(id, { ...value });
        await connect(cluster).createWorker({ ...current, subscription: "billing", handler });
      }
      const values = numbered(10).map((note, id) => ({ id, note }));
      {
        using _ = freeze(east);
        const sends = values.map((value) => producer.send({ value }));
        await sleep(200);
        client.updateServiceUrl(west.serviceUrl);
        await Promise.all(sends);
        await expect.poll(() => [...(handled[1]?.values() ?? [])], POLL).toEqual(values);
      }
      await untilIdle();
      expect(handled[0]).toEqual(handled[1]);
      for (const cluster of [east, west]) expect(await read(cluster, `${topic}-billing-DLQ`)).toEqual([]);
    });
  });

  describe("independent regions", () => {
    it("see the same ids, and each make one series of retries and one dead letter", async () => {
      const start = async (cluster: Standalone) => {
        const calls: { value: string; id: string; attempt: number }[] = [];
        await connect(cluster, "independent").createWorker({
          ...billing(),
          handler(value, { id, attempt }) {
            calls.push({ value, id, attempt });
            if (value === "bad") throw new Error("no such card");
          },
        });
        return calls;
      };
      const [inEast, inWest] = [await start(east), await start(west)];
      await publish(connect(west, "independent"), "good");
      await untilIdle();
      await publish(connect(east, "independent"), "bad");
      await untilIdle();
      expect(inEast.map(({ value, attempt }) => `${value} ${attempt}`)).toEqual(["good 1", "bad 1", "bad 2", "bad 3"]);
      expect(inWest).toEqual(inEast);
      for (const cluster of [east, west])
        expect(await read(cluster, `${topic}-billing-DLQ`)).toEqual([{ value: "bad", id: inEast[1]?.id }]);
    });

    it("see the same ids of an unnamed producer that has no geoReplication", async () => {
      await publish(connect(east), "alone");
      await publish(connect(east), "in a batch", "in a batch");
      await untilIdle();
      const stored = await read(east, topic);
      expect(new Set(stored.map(({ id }) => id)).size).toBe(3);
      expect(await read(west, topic)).toEqual(stored);
    });

    it("each run a job once with shareWork", async () => {
      const handled = new Map<Standalone, string[]>([
        [east, []],
        [west, []],
      ]);
      for (const cluster of [east, east, west, west]) {
        const handler = async (value: string): Promise<void> =>
          void handled.get(cluster)?.push(await sleep(200, value));
        await connect(cluster, "independent").createWorker({ ...billing(), shareWork: true, handler });
      }
      await publish(connect(east, "independent"), ...numbered(20));
      await untilIdle();
      for (const [{ admin }, values] of handled) {
        expect(values.toSorted()).toEqual(numbered(20));
        expect((await admin.topics.getStats(`${topic}-billing-RETRY`)).msgInCounter, "shared jobs").toBeGreaterThan(0);
      }
    });
  });

  describe("a request", () => {
    /** Returns the keys of the requests that have run. Replies with the cluster's URL. */
    async function serve(
      cluster: Standalone,
      mode: Mode,
      options: Partial<PulsarServerOptions> = {},
    ): Promise<string[]> {
      const keys: string[] = [];
      const client = connect(cluster, mode);
      const server = new PulsarServer({ client, namespace, subscription: "billing", ...options });
      server.addHandler("orders", ({ key }: { key: string }) => {
        keys.push(key);
        return Promise.resolve(cluster.serviceUrl);
      });
      onTestFinished(() => server.close());
      expect(await new Promise((resolve) => server.listen(resolve))).toBeUndefined();
      return keys;
    }

    function request(cluster: Standalone, key: string): Promise<string> {
      const caller = createCaller({ client: connect(cluster, "independent"), replyTopic: `${namespace}/api-replies` });
      return caller.requestFrom(price.named(topic), { key, version: 1 });
    }

    it("runs only in its caller's region", async () => {
      const runs = [await serve(east, "independent"), await serve(west, "independent")];
      expect([await request(east, "a"), await request(west, "b")]).toEqual([east.serviceUrl, west.serviceUrl]);
      await untilIdle([topic]);
      expect(runs).toEqual([["a"], ["b"]]);
    });

    it("is answered once with atMostOnce, while its caller and service switch at different moments", async () => {
      const clients = [connect(east, "standby"), connect(east, "standby")] as const;
      const runs = await serve(east, "standby", {
        client: clients[1],
        acceptReplicatedRequests: true,
        atMostOnce: true,
      });
      const caller = createCaller({ client: clients[0], replyTopic: `${namespace}/api-replies` });
      const keys = numbered(400);
      const switches = [
        [0, west],
        [1, west],
        [1, east],
        [0, east],
      ] as const;
      const failures = [];
      for (const [index, key] of keys.entries()) {
        failures.push(
          caller.requestFrom(price.named(topic), { key, version: 1 }).then(
            () => [],
            (error) => `${key}: ${error}`,
          ),
        );
        const next = switches[index / 80 - 1];
        if (next !== undefined) clients[next[0]].updateServiceUrl(next[1].serviceUrl);
        await sleep(40);
      }
      expect((await Promise.all(failures)).flat()).toEqual([]);
      expect(runs.toSorted()).toEqual(keys);
    });

    it.each([
      ["no geoReplication", undefined, undefined],
      ["acceptReplicatedRequests", "independent", true],
    ] as const)("reaches a service with %s that runs only in the other region", async (_, mode, accepts) => {
      await serve(west, mode, { acceptReplicatedRequests: accepts });
      expect(await request(east, "a")).toBe(west.serviceUrl);
    });
  });
});
