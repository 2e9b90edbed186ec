import { randomBytes } from "node:crypto";
import { createToken } from "@pulsewire/apache-pulsar";
import { Schema } from "@pulsewire/client";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { Brokers, PARTITIONS, partitionOf } from "../../src/cluster/brokers.ts";
import { type Impact, impactOf, waitUntilSteady } from "../../src/cluster/faults.ts";
import { type Trial, tryInstance } from "../../src/cluster/trial.ts";
import { auditTables } from "../../src/fleet/audit.ts";
import { waitUntilHandled } from "../../src/fleet/broker.ts";
import { Database } from "../../src/fleet/database.ts";
import { Fleet, type SharedSettings } from "../../src/fleet/fleet.ts";
import type { Service } from "../../src/fleet/instance.ts";
import { Load } from "../../src/fleet/load.ts";
import { failuresOf, summarizeCalls, summarizeTable } from "../../src/fleet/summary.ts";
import { EXAMPLES, skipped } from "./support.ts";

/** Outlasts Express's send timeout of 10 s, so that a publish can wait for its partition to move. */
const CALL_TIMEOUT_MS = 15_000;
const ROLE = "shop";
const SERVICES: readonly Service[] = ["express", "hybrid", "worker"];

function definitionWith(versionType: string): string {
  const fields = [
    { name: "key", type: "string" },
    { name: "version", type: versionType },
  ];
  return JSON.stringify({ type: "record", name: "Update", fields });
}

// The tests share one system under load, and the last one audits all of its events.
describe.skipIf(skipped)(`a system under load on two Apache Pulsar brokers${skipped}`, () => {
  const lines: string[] = [];
  const log = (line: string): void => void lines.push(`${new Date().toISOString()} ${line}`);
  let brokers: Brokers;
  let database: Database;
  let settings: SharedSettings;
  let fleet: Fleet;
  let load: Load;

  beforeAll(async () => {
    brokers = await Brokers.start();
    const definition = definitionWith("int");
    for (const topic of ["orders", "invoices"]) {
      await brokers.admin.topics.createPartitionedTopic(topic, PARTITIONS);
      await brokers.admin.schemas.createSchema(topic, Schema.json({ definition }));
    }
    database = new Database();
    settings = {
      serviceUrl: brokers.cluster.serviceUrl,
      databaseFile: database.file,
      callTimeoutMs: CALL_TIMEOUT_MS,
      token: await brokers.grant(ROLE),
      definition,
    };
    fleet = new Fleet(settings, log);
    await fleet.startAll().catch((cause: unknown) => {
      throw new Error(`the services did not start:\n${lines.join("\n")}`, { cause });
    });
    load = new Load(fleet.balancer);
  });

  beforeEach(({ onTestFailed }) => {
    const from = lines.length;
    onTestFailed(() => console.error(lines.slice(from).join("\n")));
  });

  afterAll(async () => {
    await load?.stop();
    await fleet?.[Symbol.asyncDispose]();
    database?.[Symbol.dispose]();
    await brokers?.[Symbol.asyncDispose]();
  });

  /** Runs `fault` on a steady system, in which each broker has partitions. */
  async function run(fault: () => Promise<unknown>): Promise<Impact> {
    await brokers.spread();
    await waitUntilSteady(fleet, load);
    const impact = await impactOf(fleet, load, async () => {
      log("the fault begins");
      await fault();
      await brokers.waitForRunningOwners();
      log("every partition has a running broker");
    });
    console.log(`calls: ${summarizeCalls(impact.calls)}\ndropped instances: ${impact.drops.length}`);
    return impact;
  }

  function expectUnnoticed({ calls, drops }: Impact): void {
    expect.soft(failuresOf(calls), "failed calls").toEqual([]);
    expect.soft(drops, "dropped instances").toEqual([]);
  }

  it.each([
    ["a wrong token", { token: createToken(randomBytes(32), ROLE) }, /authenticat/i],
    ["a refused schema", { definition: definitionWith("boolean") }, /incompatible/i],
  ])("never reports a new instance with %s as ready, and prints the reason", async (_mistake, change, reason) => {
    const wrong = { ...settings, ...change };
    let trials: Trial[] = [];
    const impact = await run(async () => {
      trials = await Promise.all(SERVICES.map((service) => tryInstance(service, wrong, reason)));
    });
    for (const { service, wasReady, output } of trials) {
      log(output);
      expect.soft(wasReady, `${service} was ready`).toBe(false);
      expect.soft(output, `output of ${service}`).toMatch(reason);
      expect.soft(output, `output of ${service}`).not.toContain(wrong.token);
    }
    expectUnnoticed(impact);
  });

  it.each([
    ["a namespace unload", () => brokers.unloadNamespace()],
    ["a bundle split", () => brokers.splitBundles()],
    ["a graceful broker stop", () => brokers.first.stop()],
  ])("fails no call and keeps every instance through %s", async (_maintenance, maintain) => {
    expectUnnoticed(await run(maintain));
  });

  it("stores the keys of surviving partitions and keeps every instance after SIGKILL of a broker", async () => {
    let survives: boolean[] = [];
    const { calls, drops } = await run(async () => {
      survives = (await brokers.owners()).map((owner) => owner === brokers.first);
      // The graceful stop has made this broker the leader, which is the harder one to lose.
      await brokers.second.kill();
    });
    const surviving = calls.filter(({ key }) => key !== undefined && survives[partitionOf(key)]);
    const lost = calls.filter(({ key }) => key !== undefined && !survives[partitionOf(key)]);
    console.log(`surviving partitions: ${summarizeCalls(surviving)}\nlost partitions: ${summarizeCalls(lost)}`);

    expect.soft(new Set(survives), "partitions that survived and that did not").toEqual(new Set([true, false]));
    expect.soft(surviving.length, "calls to surviving partitions").toBeGreaterThan(0);
    // In a shorter outage, a call could succeed although it had waited for the lost partitions.
    expect.soft(failuresOf(lost), "failed calls to lost partitions").not.toEqual([]);
    expect.soft(failuresOf(surviving), "failed calls to surviving partitions").toEqual([]);
    expect.soft(drops, "dropped instances").toEqual([]);
  });

  it("loses no accepted event", async () => {
    await load.stop();
    await waitUntilHandled(brokers.admin, { partitions: PARTITIONS });
    const audit = (): ReturnType<typeof auditTables> => auditTables(load.accepted, database.read());
    // A failed job waits on its retry topic, outside those backlogs.
    const lost = (): string[] => audit().flatMap(({ table, lost }) => lost.map((id) => `${table}: ${id}`));
    await expect.poll(() => lost().slice(0, EXAMPLES), { timeout: 60_000, interval: 500 }).toEqual([]);
    console.log(audit().map(summarizeTable).join("\n"));
    for (const { table, accepted } of audit()) expect.soft(accepted, `accepted ${table}`).toBeGreaterThan(0);
    fleet.assertNoneCrashed();
  });
});
