// Runs the operator's commands on two replicating Apache Pulsar clusters.

import { execFile } from "node:child_process";
import { randomUUID } from "node:crypto";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { PulsarAdmin, workerTopics } from "@pulsewire/admin";
import { defaultSettings, quickStart, type Regions, startRegions } from "@pulsewire/apache-pulsar";
import { identityOf, PulsarClient } from "@pulsewire/client";
import { silentLogger } from "@pulsewire/protocol/internal";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { skipped } from "./support.ts";

type Name = "east" | "west";

const CLI = fileURLToPath(new URL("bin/pulsewire.mjs", import.meta.resolve("@pulsewire/cli/package.json")));
const BOTH = ["east", "west"] as const;
const WAIT = { timeout: 30_000, interval: 300 };

let regions: Regions;

function cli(name: Name, ...args: string[]) {
  const env = { PULSAR_SERVICE_URL: regions[name].serviceUrl, PULSAR_ADMIN_URL: regions[name].adminUrl };
  const { NODE_OPTIONS, PULSEWIRE_COVERAGE } = process.env;
  return promisify(execFile)(process.execPath, [CLI, ...args], { env: { ...env, NODE_OPTIONS, PULSEWIRE_COVERAGE } });
}

function jsonLines(text: string): Record<string, unknown>[] {
  return text.split("\n").flatMap((line) => (line === "" ? [] : [JSON.parse(line)]));
}

/** Prepares both regions for a worker that dead-letters every order. */
async function prepare(geoReplication: "standby" | "independent", order: readonly Name[] = BOTH) {
  const namespace = `public/commands-${randomUUID().slice(0, 8)}`;
  await regions.createNamespace(namespace);
  const topic = `persistent://${namespace}/orders`;
  const dlq = `${topic}-billing-DLQ`;
  const options = { topic, subscription: "billing", retry: { maxAttempts: 2, minDelayMs: 10 } };
  const folder = await mkdtemp(join(tmpdir(), "pulsewire-regions-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, "cluster.mjs");
  const billing = [workerTopics(options), { topic, partitions: 2 }];
  await writeFile(file, `export default ${JSON.stringify({ billing })}`);
  for (const name of order) {
    const { stderr } = await cli(name, "apply", file);
    expect(stderr).toContain(`${namespace} is replicated between the clusters east and west`);
  }
  const connect = (name: Name): PulsarClient => {
    const client = new PulsarClient({
      serviceUrl: regions[name].serviceUrl,
      geoReplication,
      logger: { ...silentLogger },
    });
    onTestFinished(() => client.close());
    return client;
  };
  const list = async (name: Name) => jsonLines((await cli(name, "dead-letters", "list", dlq)).stdout);
  const status = async (name: Name) => jsonLines((await cli(name, "status", namespace)).stdout);
  const producer = await connect("east").createProducer({ topic });
  const fail = async (names: readonly Name[], ...keys: string[]): Promise<void> => {
    const handler = () => Promise.reject(new Error("declined"));
    const workers = await Promise.all(names.map((name) => connect(name).createWorker({ ...options, handler })));
    for (const key of keys) await producer.send({ key, value: Buffer.from(key) });
    for (const name of BOTH) await expect.poll(() => list(name), WAIT).toHaveLength(keys.length);
    for (const worker of workers) await worker.close();
  };
  return { topic, dlq, options, connect, list, status, fail };
}

describe.skipIf(skipped)(`commands on two regions${skipped}`, { timeout: 180_000 }, () => {
  beforeAll(async () => {
    regions = await startRegions({ ...quickStart, config: defaultSettings });
  });
  afterAll(() => regions?.close());

  it("leaves the other cluster's dead letters alone, and says so", async () => {
    const { dlq, connect, list, fail } = await prepare("standby");
    await fail(["east"], "a", "b");
    const own = await connect("west").createProducer({ topic: dlq });
    await own.send({ value: Buffer.from("only in west"), disableReplication: true });
    expect((await cli("east", "dead-letters", "replay", dlq, "--key", "a")).stderr).toContain("stay in west");
    expect((await cli("east", "subscriptions", "clear", dlq, "billing", "--yes")).stderr).toMatch(/not in west\n/u);
    await using admin = new PulsarAdmin({ serviceUrl: regions.east.adminUrl });
    expect((await admin.topics.getStats(dlq)).subscriptions["billing"]).toMatchObject({ isReplicated: false });
    expect(await list("east")).toEqual([]);
    expect(await list("west")).toHaveLength(3);
  });

  it("removes replayed dead letters from the standby if the operator replicates them, and counts no markers", async () => {
    const { dlq, options, connect, list, status, fail } = await prepare("standby", ["west", "east"]);
    for (const name of BOTH) {
      const path = `/admin/v2/${dlq.replace(":/", "")}/subscription/billing/replicatedSubscriptionStatus`;
      await regions[name].admin.request("POST", path, { body: true });
    }
    await fail(["east"], "a", "b");
    await connect("east").createWorker({ ...options, handler() {} });
    for (const name of BOTH) await expect.poll(() => status(name), WAIT).toMatchObject([{ deadLetters: 2 }]);
    expect((await cli("east", "dead-letters", "replay", dlq)).stderr).toContain("also removes dead letters in west");
    for (const name of BOTH) await expect.poll(() => status(name), WAIT).toEqual([]);
    expect(await list("west")).toEqual([]);
  });

  it("keeps a subscription replicated after a move and a reload", async () => {
    const { topic, fail } = await prepare("standby");
    await fail(["east"], "a", "b");
    await using admin = new PulsarAdmin({ serviceUrl: regions.east.adminUrl });
    const partition = `${topic}-partition-0`;
    for (const [command = "", ...rest] of [["seek", "earliest"], ["skip", "1", "--partition", "0"], ["clear"]]) {
      const { stderr } = await cli("east", "subscriptions", command, topic, "billing", ...rest, "--yes");
      expect(stderr, command).toContain("not in west; later acknowledgements");
      await admin.topics.unload(partition);
      const { subscriptions } = await admin.topics.getStats(partition);
      expect(subscriptions["billing"], command).toMatchObject({ isReplicated: true });
    }
  });

  it("replays an independent region's dead letter only there, with its id", async () => {
    const { topic, dlq, connect, list, fail } = await prepare("independent");
    const east = await connect("east").subscribe({ topic, subscription: "audit" });
    const west = await connect("west").subscribe({ topic, subscription: "audit" });
    await fail(BOTH, "a");
    const piped = cli("east", "produce", topic);
    const [letter] = await list("east");
    piped.child.stdin?.end(JSON.stringify(letter));
    await piped;
    expect((await cli("east", "dead-letters", "replay", dlq, "--all-subscriptions")).stderr).toBe("");
    await (await connect("east").createProducer({ topic })).send({ key: "a", value: Buffer.from("last") });

    const id = identityOf(await west.receive());
    for (let copy = 0; copy < 3; copy++) expect(identityOf(await east.receive())).toBe(id);
    expect(String((await west.receive()).data)).toBe("last");
    expect(await list("west")).toHaveLength(1);
  });
});
