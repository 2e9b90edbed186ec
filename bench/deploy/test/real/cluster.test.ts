import { randomBytes } from "node:crypto";
import { createToken } from "@pulsewire/apache-pulsar";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { Brokers, partitionOf } from "../../src/cluster/brokers.ts";
import { type CommandResult, runCommand, summarizeItems } from "../../src/cluster/command.ts";
import { type Impact, impactOf, waitUntilSteady } from "../../src/cluster/faults.ts";
import { readTopic } from "../../src/cluster/read-topic.ts";
import { tryInstance } from "../../src/cluster/trial.ts";
import { auditTables } from "../../src/fleet/audit.ts";
import { waitUntilHandled } from "../../src/fleet/broker.ts";
import { Database } from "../../src/fleet/database.ts";
import { Fleet } from "../../src/fleet/fleet.ts";
import type { FleetSettings, Service } from "../../src/fleet/instance.ts";
import { type Call, Load } from "../../src/fleet/load.ts";
import { failuresOf, summarizeCalls, summarizeTable } from "../../src/fleet/summary.ts";
import { until } from "../../src/fleet/until.ts";
import {
  MAX_CRASHES,
  PARTITIONS,
  type PaymentKey,
  PROGRESS_STEPS,
  type Settings,
  type Table,
} from "../../src/services/contract.ts";
import { EXAMPLES, skipped } from "./support.ts";

/** Outlasts Express's send timeout of 10 s, so that a publish can wait for its partition to move. */
const CALL_TIMEOUT_MS = 15_000;
const SERVICES: readonly Service[] = ["express", "hybrid", "worker"];

const NOT_PREPARED = /PULSEWIRE_CLUSTER_NOT_PREPARED|the cluster lacks/;

function tokensFrom(tokenOf: (role: Service) => string): Record<Service, string> {
  return { express: tokenOf("express"), hybrid: tokenOf("hybrid"), worker: tokenOf("worker") };
}

function definitionWith(versionType: string, ...moreFields: object[]): string {
  const fields = [{ name: "key", type: "string" }, { name: "version", type: versionType }, ...moreFields];
  return JSON.stringify({ type: "record", name: "Update", fields });
}

// The tests share one system under load, and the last one audits all of its events.
describe.skipIf(skipped)(`a system under load on two locked-down Apache Pulsar brokers${skipped}`, () => {
  const lines: string[] = [];
  const log = (line: string): void => void lines.push(`${new Date().toISOString()} ${line}`);
  let brokers: Brokers;
  let database: Database;
  let settings: Settings;
  let tokens: Record<Service, string>;
  let preparation: Record<"firstPlan" | "firstApply" | "secondApply" | "secondPlan", CommandResult>;
  let fleet: Fleet;
  let load: Load;

  beforeAll(async () => {
    brokers = await Brokers.start();
    database = new Database();
    settings = {
      serviceUrl: brokers.cluster.serviceUrl,
      databaseFile: database.file,
      callTimeoutMs: CALL_TIMEOUT_MS,
      isLockedDown: true,
      definition: definitionWith("int"),
    };
    preparation = {
      firstPlan: await runCommand("plan", brokers.running, settings, brokers.cluster.adminToken),
      firstApply: await runCommand("apply", brokers.running, settings, brokers.cluster.adminToken),
      secondApply: await runCommand("apply", brokers.running, settings, brokers.cluster.adminToken),
      secondPlan: await runCommand("plan", brokers.running, settings, brokers.cluster.adminToken),
    };
    for (const [name, result] of Object.entries(preparation)) log(`${name}: ${JSON.stringify(result)}`);
    tokens = tokensFrom((role) => brokers.cluster.token(role));
    fleet = new Fleet({ ...settings, tokens }, log);
    await fleet.startAll().catch((cause: unknown) => {
      throw new Error(`the services did not start:\n${lines.join("\n")}`, { cause });
    });
    load = new Load(fleet.balancer);
  });

  beforeEach(({ onTestFailed }) => {
    const from = lines.length;
    onTestFailed(() => console.error(lines.slice(from).join("\n")));
  });

  afterEach(() => fleet.assertNoneCrashed());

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

  /** Checks that a new instance never passed a probe, and printed the reason but no token. */
  async function expectRefused(service: Service, change: Partial<FleetSettings>, reason: RegExp): Promise<void> {
    const wrong = { ...settings, tokens, ...change };
    const { wasReady, output } = await tryInstance(service, wrong, reason);
    log(output);
    expect.soft(wasReady, `${service} was ready`).toBe(false);
    expect.soft(output, `output of ${service}`).toMatch(reason);
    expect.soft(output, `output of ${service}`).not.toContain(wrong.tokens?.[service]);
  }

  /** Returns the database's steps for a key, such as "started v1". */
  function stepsOf(table: Table, key: PaymentKey): string[] {
    const rows = database.read().filter((row) => row.table === table && row.key === key);
    return rows.map(({ step, version }) => `${step} v${version}`);
  }

  /** Resolves once a worker has the payment's receipt. */
  async function pay(key: PaymentKey): Promise<void> {
    await fleet.balancer.call("express", "/payments", { key, version: 1 });
    await until(`the receipt of the payment "${key}"`, () => stepsOf("receipts", key).length > 0);
  }

  async function waitUntilAcknowledged(topic: string, subscription: string): Promise<void> {
    const isEmpty = async (): Promise<boolean> =>
      (await brokers.admin.topics.getStats(topic)).subscriptions[subscription]?.msgBacklog === 0;
    await until(`an empty backlog on ${topic}`, isEmpty, 200);
  }

  it("prepares the cluster with one apply, which makes the changes that plan lists", async () => {
    const { firstPlan, firstApply, secondApply, secondPlan } = preparation;
    console.log(`applied: ${summarizeItems(firstApply.items)}`);
    expect.soft(firstPlan.exitCode, firstPlan.stderr).toBe(6);
    expect.soft(firstApply.exitCode, firstApply.stderr).toBe(0);
    const changesOf = ({ items }: CommandResult): string[] => items.map(({ kind, text }) => `${kind} ${text}`).sort();
    expect.soft(changesOf(firstApply)).toEqual(changesOf(firstPlan));
    expect.soft(secondApply, secondApply.stderr).toMatchObject({ exitCode: 0, items: [] });
    expect.soft(secondPlan, secondPlan.stderr).toMatchObject({ exitCode: 0, items: [] });
    expect.soft(await brokers.admin.namespaces.getPermissions("public/default"), "namespace grants").toEqual({});
  });

  it("starts every service without a warning that the cluster lacks something", () => {
    expect.soft(lines.filter((line) => NOT_PREPARED.test(line))).toEqual([]);
    expect
      .soft(
        lines.filter((line) => line.includes("role check: ")),
        "role checks of the hybrids",
      )
      .toHaveLength(3);
  });

  it("answers a request from another role, and ends a reply stream that its caller cancels", async () => {
    expect(await fleet.balancer.call("express", "/fee/valid")).toBe("fee of valid");
    const steps: unknown = JSON.parse(await fleet.balancer.call("express", "/progress/valid"));
    expect(steps).toEqual(Array.from({ length: PROGRESS_STEPS }, (_, index) => index));
    // Without a cancellation on the control topic, the stream would run for at least 30 s.
    await expect
      .poll(() => stepsOf("payments.progress", "valid"), { timeout: 10_000 })
      .toEqual(["started v1", "written v1"]);
  });

  it("delivers the event of a committed transaction, and not that of an aborted one", async () => {
    // One at a time, because Apache Pulsar breaks a topic if two connections send its first transactional messages at once.
    await pay("valid");
    await pay("aborted-once");
    await waitUntilAcknowledged("payments", "shop");
    await waitUntilAcknowledged("receipts", "mailer");
    expect.soft(stepsOf("payments", "valid")).toEqual(["started v1", "written v1"]);
    expect.soft(stepsOf("receipts", "valid")).toEqual(["started v1", "written v1"]);
    expect.soft(stepsOf("payments", "aborted-once")).toEqual(["started v1", "failed v1", "started v2", "written v2"]);
    expect.soft(stepsOf("receipts", "aborted-once")).toEqual(["started v2", "written v2"]);
    expect
      .soft(await brokers.admin.topics.getStats("receipts"))
      .toMatchObject({ committedTxnCount: 2, abortedTxnCount: 1 });
  });

  it("retries through the retry topic, and dead-letters a message that keeps failing", async () => {
    await pay("fails-once");
    await pay("always-fails");
    await waitUntilAcknowledged("receipts", "mailer");
    await waitUntilAcknowledged("receipts-mailer-RETRY", "mailer");
    expect.soft(stepsOf("receipts", "fails-once")).toEqual(["started v1", "failed v1", "started v1", "written v1"]);
    expect.soft(stepsOf("receipts", "always-fails")).toEqual(["started v1", "failed v1", "started v1", "failed v1"]);
    const retries = await readTopic(brokers, "receipts-mailer-RETRY");
    expect.soft(retries.map(({ key }) => key).sort()).toEqual(["always-fails", "fails-once"]);
    expect
      .soft(await readTopic(brokers, "receipts-mailer-DLQ"))
      .toEqual([{ key: "always-fails", version: 1, reason: expect.stringContaining("no such address") }]);
  });

  it("dead-letters a message that keeps crashing its worker", async () => {
    const crashed: string[] = [];
    const restarts = setInterval(() => crashed.push(...fleet.restartKilledWorkers()), 50);
    try {
      await pay("crashes");
      await waitUntilAcknowledged("receipts", "mailer");
    } finally {
      clearInterval(restarts);
    }
    console.log(`crashed: ${crashed.join(", ")}`);
    // The first crash may go uncounted.
    expect.soft(crashed.length, "crashes").toBeOneOf([MAX_CRASHES, MAX_CRASHES + 1]);
    expect.soft(stepsOf("receipts", "crashes")).toEqual(crashed.map(() => "started v1"));
    const deadLetters = await readTopic(brokers, "receipts-mailer-DLQ");
    expect
      .soft(deadLetters.filter(({ key }) => key === "crashes"))
      .toEqual([
        { key: "crashes", version: 1, reason: expect.stringContaining(`the process ended ${MAX_CRASHES} times`) },
      ]);
  });

  it("never reports a new instance with a wrong token as ready, and prints the reason", async () => {
    const change = { tokens: tokensFrom((role) => createToken(randomBytes(32), role)) };
    expectUnnoticed(
      await run(() => Promise.all(SERVICES.map((service) => expectRefused(service, change, /authenticat/i)))),
    );
  });

  it("never reports a new instance with a refused schema as ready, and plan reports the schema", async () => {
    const incompatible = { definition: definitionWith("boolean") };
    const unregistered = { definition: definitionWith("int", { name: "note", type: "string", default: "" }) };
    const impact = await run(async () => {
      await Promise.all([
        ...SERVICES.map((service) => expectRefused(service, incompatible, /incompatible/i)),
        // Only a writer has to register its schema.
        expectRefused("express", unregistered, /schema auto updating is disabled/i),
      ]);
    });
    expectUnnoticed(impact);

    const planFor = (change: Partial<Settings>): Promise<CommandResult> =>
      runCommand("plan", brokers.running, { ...settings, ...change }, brokers.cluster.adminToken);
    const [ofIncompatible, ofUnregistered] = await Promise.all([planFor(incompatible), planFor(unregistered)]);
    const onOrders = { kind: "schema", target: "persistent://public/default/orders" };
    expect.soft(ofIncompatible.exitCode, ofIncompatible.stderr).toBe(7);
    expect.soft(ofIncompatible.items).toContainEqual(expect.objectContaining({ ...onOrders, status: "problem" }));
    expect.soft(ofUnregistered.exitCode, ofUnregistered.stderr).toBe(6);
    expect.soft(ofUnregistered.items).toContainEqual(expect.objectContaining({ ...onOrders, status: "missing" }));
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

  it("recovers from a broker kill, an unload, a split and a bookie that freezes for 20 s", async () => {
    let frozen: Call[] = [];
    await run(async () => {
      const faults = [() => brokers.first.kill(), () => brokers.unloadNamespace(), () => brokers.splitBundles()];
      for (const fault of faults) {
        await fault();
        await brokers.waitForRunningOwners();
        // Apache Pulsar's subscriptions can hang if it unloads a topic with transactions that it has only just loaded.
        await waitUntilSteady(fleet, load);
      }
      log("the bookie freezes");
      frozen = await load.callsDuring(() => brokers.freezeBookie(20_000));
    });
    console.log(`frozen bookie: ${summarizeCalls(frozen)}`);
    expect(failuresOf(frozen), "failed calls while the bookie was frozen").not.toEqual([]);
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
  });
});
