// @module-tag long
import { isStrict, reservePort } from "@pulsewire/apache-pulsar";
import { describe, expect, it, vi } from "vitest";
import { postgresFolder, startPostgres, temporaryFolder } from "./postgres.ts";
import { polling, postOrder, type Running, startScript } from "./processes.ts";

/**
 * Ends a connection just before its commit, once in 1,000 rows. A kill seldom hits that moment, so this ensures that
 * every run rolls back each service's work, and publishes rows twice.
 */
const dropConnections = `
  CREATE FUNCTION drop_connection() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    IF nextval(TG_NAME::text) % 1000 = 100 THEN PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(1); END IF;
    RETURN NULL;
  END $$;
  ${Object.entries({ api: "INSERT ON outbox", relay: "DELETE ON outbox", billing: "INSERT ON charges" })
    .map(
      ([name, change]) => `CREATE SEQUENCE ${name};
        CREATE CONSTRAINT TRIGGER ${name} AFTER ${change} INITIALLY DEFERRED
        FOR EACH ROW EXECUTE FUNCTION drop_connection();`,
    )
    .join("")}`;

/** Starts a process that can be replaced. Its output includes that of its predecessors, newest first. */
async function restartable(start: () => Promise<Running>) {
  let current = await start();
  let earlierOutput = "";
  return {
    output: () => current.output() + earlierOutput,
    stop: (signal: NodeJS.Signals) => current.stop(signal),
    async restart(signal: "SIGKILL" | "SIGTERM") {
      const previous = current;
      expect(await previous.stop(signal)).toBe(signal === "SIGTERM" ? 0 : null);
      current = await start();
      earlierOutput = previous.output() + earlierOutput;
    },
  };
}

describe.skipIf(postgresFolder === undefined && !isStrict())("needs Debian's PostgreSQL", { timeout: 600_000 }, () => {
  it("charges each of 5,000 orders once while the services, the broker and the database are killed", async () => {
    const postgres = await startPostgres();
    const [port, adminPort] = [await reservePort(), await reservePort()];
    const flags = [`--port=${port}`, `--web-service-port=${adminPort}`, `--data-dir=${temporaryFolder()}`];
    const broker = await restartable(() =>
      startScript("node_modules/@pulsewire/broker/bin/pulsewire-broker.mjs", flags, {}),
    );
    const env = { DATABASE_URL: postgres.url, PULSAR_SERVICE_URL: `pulsar://127.0.0.1:${port}` };
    const start = async (name: string) => {
      const PORT = String(await reservePort());
      return restartable(() => startScript("dist/esm/main.js", [name], { ...env, PORT }));
    };
    const startTwo = (name: string) => Promise.all([start(name), start(name)]);
    const outbox = () => postgres.query("SELECT id FROM outbox");
    const backlog = async () => {
      const response = await fetch(
        `http://127.0.0.1:${adminPort}/admin/v2/persistent/public/default/placed-orders/stats`,
      );
      const stats = (await response.json()) as { subscriptions: { billing?: { msgBacklog: number } } };
      return stats.subscriptions.billing?.msgBacklog;
    };

    const apis = await startTwo("api");
    await postgres.query(dropConnections);
    const orders = Array.from({ length: 5000 }, (_, index) => ({ id: `order-${index}`, cents: index + 1 }));
    let placed = 0;
    let requests = 0;
    /** Places the next 500 orders. Each caller retries until it succeeds, and sends every tenth order twice at once. */
    const placeOrders = async () => {
      const queue = orders.slice(placed, placed + 500).values();
      const place = (order: unknown) =>
        vi.waitFor(async () => expect(await postOrder(apis[requests++ % 2 ? 0 : 1], order)).toBeLessThan(300), polling);
      const caller = async () => {
        for (const order of queue) {
          await Promise.all(order.cents % 10 === 0 ? [place(order), place(order)] : [place(order)]);
          placed += 1;
        }
      };
      await Promise.all(Array.from({ length: 8 }, caller));
    };

    // The broker must keep the events that are published before billing first starts.
    const relays = await startTwo("relay");
    await placeOrders();
    await expect.poll(outbox, polling).toEqual([]);
    expect(await backlog()).toBeGreaterThan(0);
    const billing = await startTwo("billing");

    const services = [...apis, ...relays, ...billing];
    const faults = [
      ...[...services, broker].map((target) => () => target.restart("SIGKILL")),
      () => postgres.crashAndRestart(),
      () => Promise.all([apis, relays, billing].map(([first]) => first.restart("SIGTERM"))),
    ];
    for (const fault of faults) {
      const threshold = placed + 200;
      await Promise.all([placeOrders(), vi.waitUntil(() => placed > threshold, polling).then<unknown>(fault)]);
      await expect.poll(outbox, polling).toEqual([]);
      await expect.poll(backlog, polling).toBe(0);
    }
    for (const service of services) expect(await service.stop("SIGTERM")).toBe(0);

    const charges = await postgres.query("SELECT order_id AS id, cents FROM charges ORDER BY cents");
    expect(charges.length).toBe(5000);
    expect(charges).toEqual(orders);
    expect(await postgres.query("SELECT id, cents FROM orders ORDER BY cents")).toEqual(orders);
    expect(billing.some((service) => service.output().includes("skipped a duplicate"))).toBe(true);
  });

  it("runs the demo on DATABASE_URL, and keeps unbilled events across a restart", async () => {
    const postgres = await startPostgres();
    const folder = temporaryFolder();
    const start = () => startScript("dist/esm/demo.js", [], { DATABASE_URL: postgres.url, PORT: "0" }, folder);
    const first = await start();
    await postgres.query("ALTER TABLE charges ADD CONSTRAINT refuse_all CHECK (false)");
    expect(await postOrder(first, { id: "A1", cents: 500 })).toBe(201);
    await expect.poll(() => postgres.query("SELECT id FROM outbox"), polling).toEqual([]);
    expect(await first.stop("SIGINT")).toBe(0);

    await postgres.query("ALTER TABLE charges DROP CONSTRAINT refuse_all");
    await start();
    await expect.poll(() => postgres.query("SELECT order_id FROM charges"), polling).toEqual([{ order_id: "A1" }]);
  });
});
