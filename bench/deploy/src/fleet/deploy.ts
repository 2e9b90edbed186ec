// Runs one rolling deploy under load, for both the test and the benchmark.
import { setTimeout as sleep } from "node:timers/promises";
import { CALL_TIMEOUT_MS, type Table } from "../services/contract.ts";
import { type Audit, auditTables } from "./audit.ts";
import { type BrokerOptions, startBroker, waitUntilHandled } from "./broker.ts";
import { Database } from "./database.ts";
import { Fleet } from "./fleet.ts";
import type { Exit, Instance, StopSignal } from "./instance.ts";
import { type Call, Load } from "./load.ts";
import { until } from "./until.ts";

export interface DeployOptions extends BrokerOptions {
  readonly signal: StopSignal;
  /** Calls in this period are not reported, because a cold JVM can take seconds to answer. Their events are audited. */
  readonly warmUpMs: number;
  /** How long the load runs before the deploy, and again after it. */
  readonly steadyMs: number;
  /** Receives the deploy's steps and the services' output. */
  readonly log: (line: string) => void;
}

export interface Outcome {
  readonly calls: readonly Call[];
  readonly exits: readonly Exit[];
  readonly tables: readonly Audit[];
}

/** Starts a broker and the services, and replaces each process in turn. Rejects if one crashes or a backlog remains. */
export async function deploy(options: DeployOptions): Promise<Outcome> {
  await using broker = await startBroker(options);
  using database = new Database();
  const settings = { serviceUrl: broker.serviceUrl, databaseFile: database.file, callTimeoutMs: CALL_TIMEOUT_MS };
  await using fleet = new Fleet(settings, options.log);
  const oldInstances = await fleet.startAll();

  await using load = new Load(fleet.balancer);
  await sleep(options.warmUpMs);
  load.phase = "before";
  await sleep(options.steadyMs);
  const exits: Exit[] = [];
  for (const old of oldInstances) {
    load.phase = "starting";
    await fleet.start(old.service);
    await waitUntilBusy(old, load, database);
    load.phase = "stopping";
    exits.push(await fleet.stop(old, options.signal));
  }
  load.phase = "after";
  await sleep(options.steadyMs);
  await load.stop();

  await waitUntilHandled(broker.admin, options);
  fleet.assertNoneCrashed();
  const tables = auditTables(load.accepted, database.read());
  return { calls: load.calls.filter(({ phase }) => phase !== "warm-up"), exits, tables };
}

/** Waits for the worst moment to stop an instance: when it has just taken on work. */
async function waitUntilBusy({ service, name }: Instance, load: Load, database: Database): Promise<void> {
  const watch = (table: Table): (() => boolean) => {
    const from = database.read().length;
    return () =>
      database
        .read()
        .slice(from)
        .some((row) => row.instance === name && row.table === table && row.step === "started" && row.version === 1);
  };
  switch (service) {
    case "express": {
      // The first confirmation of a burst arrives while its other updates are pending.
      const { orders } = load.accepted;
      const from = orders.length;
      return await until("a burst of updates", () => orders.slice(from).some(({ version }) => version === 1), 1);
    }
    case "hybrid": {
      const hasJob = watch("jobs");
      // The broker chooses the instance, so it can take several jobs to reach this one.
      await until(`a job in ${name}`, () => hasJob() || load.submitJob().then(hasJob), 100);
      return await until(`an update in ${name}`, watch("orders"));
    }
    case "worker":
      return await until(`an update in ${name}`, watch("invoices"));
  }
}
