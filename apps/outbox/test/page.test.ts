// @module-tag long
import { setTimeout as sleep } from "node:timers/promises";
import { reservePort } from "@pulsewire/apache-pulsar";
import { EmbeddedBroker } from "@pulsewire/broker";
import { openBrowser, skipNote } from "@pulsewire/package-check/chromium";
import { expect, it, onTestFinished, vi } from "vitest";
import type { OrderState } from "../src/topics.ts";
import { type Customer, openPage } from "./customer.ts";
import { postgresFolder, startPostgres } from "./postgres.ts";
import { polling, postOrder, restartable, startScript } from "./processes.ts";

const skipped = skipNote(postgresFolder === undefined ? ["needs Debian's PostgreSQL"] : []);
const listOf = ({ page }: Customer) => page.getByRole("listitem").allTextContents();

async function placeInPage({ page }: Customer, id: string, result: string): Promise<void> {
  await page.getByLabel("Order id").fill(id);
  await page.getByRole("button", { name: "Place order" }).click();
  await page.getByText(result, { exact: true }).waitFor();
}

it.skipIf(skipped !== "")(
  `shows two customers their own orders through a reload, an offline period and a rolling restart${skipped}`,
  { timeout: 600_000 },
  async () => {
    const postgres = await startPostgres();
    await using broker = await EmbeddedBroker.start();
    const env = { DATABASE_URL: postgres.url, PULSAR_SERVICE_URL: broker.serviceUrl };
    const start = (name: string, port = 0) =>
      restartable(() => startScript("dist/esm/main.js", [name], { ...env, PORT: String(port) }));
    const ports = [await reservePort(), await reservePort()];
    const apis = await Promise.all([start("api", ports[0]), start("api", ports[1])]);
    const relays = await Promise.all([start("relay"), start("relay")]);
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const ada = await openPage(browser, '<img src="x"> Ada & Zoë; +1', ports);
    const bob = await openPage(browser, "Bob", ports.toReversed());
    const customers = [ada, bob];

    const stored = async () => (await postgres.query("SELECT * FROM orders ORDER BY id")) as OrderState[];
    const allBilled = () =>
      expect.poll(() => postgres.query("SELECT id FROM orders WHERE status <> 'billed'"), polling).toEqual([]);
    const expectPagesToEqualDatabase = async () => {
      const orders = await stored();
      for (const customer of customers) {
        const own = orders.filter((order) => order.customer === customer.name);
        const lines = own.map(({ id, cents, status }) => `${id}: ${cents} cents, ${status}`);
        await expect.poll(async () => (await listOf(customer)).sort(), polling).toEqual(lines.sort());
      }
    };
    let count = 0;
    let requests = 0;
    /** Places an order for each customer from outside the pages, and retries as a caller should. */
    const placeOrders = async () => {
      const cents = ++count;
      for (const [id, { name }] of [[`ada-${cents}`, ada] as const, [`bob-${cents}`, bob] as const]) {
        const post = () => postOrder(apis[requests++ % 3 ? 0 : 1], { id, cents }, name);
        await vi.waitFor(async () => expect(await post()).toBeLessThan(300), polling);
      }
    };

    // The first snapshot has the earlier orders. One without a customer belongs to no page.
    await placeOrders();
    expect(await postOrder(apis[0], { id: "guest-1", cents: 1 })).toBe(201);
    for (const { page, name } of customers) {
      await page.getByText("Please sign in.").waitFor();
      await page.getByLabel("Name").fill(name);
      await page.getByRole("button", { name: "Sign in" }).click();
      await page.getByRole("heading", { name: `Ordering as ${name}`, exact: true }).waitFor();
      expect(await page.locator("img").count()).toBe(0);
    }
    await placeInPage(ada, "ada-form", "Placed.");
    await placeInPage(ada, "ada-form", "Already placed.");
    await placeInPage(bob, "ada-form", "That id is taken.");
    await expectPagesToEqualDatabase();

    // Billing starts while Ada is offline.
    const beforeBilling = await listOf(ada);
    expect(beforeBilling).toEqual(["ada-1: 1 cents, placed", "ada-form: 500 cents, placed"]);
    await ada.setOffline(true);
    await ada.page.getByText("Disconnected.").waitFor();
    const billing = await Promise.all([start("billing"), start("billing")]);
    await placeOrders();
    await allBilled();
    await expect.poll(() => listOf(bob), polling).toEqual(["bob-1: 1 cents, billed", "bob-2: 2 cents, billed"]);
    expect(await listOf(ada)).toEqual(beforeBilling);
    await ada.setOffline(false);
    await expectPagesToEqualDatabase();

    // A slow relay publishes an old state late.
    const late = JSON.stringify({ id: "bob-1", cents: 1, customer: bob.name, status: "placed", version: 1 });
    const copies = () => bob.received().match(/^data: \{.*"bob-1".*"placed"/gm)?.length ?? 0;
    const copiesBefore = copies();
    await postgres.query(`INSERT INTO update_outbox (event) VALUES ('${late}')`);
    await expect.poll(copies, polling).toBeGreaterThan(copiesBefore);

    const faults = [
      () => Promise.all(customers.map(({ page }) => page.reload())),
      async () => {
        for (const service of [...apis, ...relays, ...billing]) await service.restart("SIGTERM");
      },
    ];
    for (const fault of faults) {
      await placeOrders();
      await allBilled();
      await expectPagesToEqualDatabase();
      let isDone = false;
      const keepOrdering = async () => {
        while (!isDone) await Promise.all([placeOrders(), sleep(100)]);
      };
      await Promise.all([keepOrdering(), fault().finally(() => (isDone = true))]);
      await allBilled();
      await expectPagesToEqualDatabase();
    }

    expect(await postgres.query("SELECT order_id AS id, cents FROM charges ORDER BY order_id")).toEqual(
      await postgres.query("SELECT id, cents FROM orders ORDER BY id"),
    );
    for (const [customer, own, foreign] of [
      [ada, /ada-\d/, /bob-|Bob|guest-/],
      [bob, /bob-\d/, /ada-|Zoë|guest-/],
    ] as const) {
      for (const record of [customer.received(), customer.shown.join("\n")]) {
        expect(record).toMatch(own);
        expect(record).not.toMatch(foreign);
      }
      expect(customer.received()).not.toContain("event: pulsewire-gap");
      expect(customer.errors).toEqual([]);

      const billed = new Set<string>();
      for (const [, id = "", status] of customer.shown
        .join("\n")
        .matchAll(/((?:ada|bob)-\w+): \d+ cents, (placed|billed)/g)) {
        if (status === "billed") billed.add(id);
        else expect(billed.has(id), `${id} went back from billed to placed`).toBe(false);
      }
      expect(billed.size).toBeGreaterThanOrEqual(count);
    }
  },
);
