// The scenarios share one running system, and each starts where the last one ended.
import { defaultSettings, quickStart, type Regions, type Standalone, startRegions } from "@pulsewire/apache-pulsar";
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from "vitest";
import { runCommand } from "../../src/cluster/command.ts";
import type { Call } from "../../src/regions/load.ts";
import { Shop } from "../../src/regions/shop.ts";
import { summarizeCosts, summarizeRecovery } from "../../src/regions/summary.ts";
import type { Table } from "../../src/services/contract.ts";
import { NAMESPACE, orders, price } from "../../src/services/regions/definitions.ts";
import { EXAMPLES, skipped } from "./support.ts";

const POLL = { timeout: 60_000, interval: 250 };
const REPLICATION_RATE = `/admin/v2/namespaces/${NAMESPACE}/replicatorDispatchRate`;

let regions: Regions;
let shop: Shop;

const keysOf = (items: readonly { readonly key: string }[]): string[] => items.map(({ key }) => key);

const tab = new EventTarget();

function setHidden(hidden: boolean): void {
  vi.stubGlobal("document", { hidden });
  tab.dispatchEvent(new Event("visibilitychange"));
}

function repeatedIn(table: Table): string[] {
  const seen = new Set<string>();
  return keysOf(shop.rows(table)).filter((key) => seen.size === seen.add(key).size);
}

async function expectAll(message: string, keys: string[], found: () => Iterable<string>): Promise<void> {
  const missing = (): string[] => {
    const present = new Set(found());
    return keys.filter((key) => !present.has(key)).slice(0, EXAMPLES);
  };
  await expect.poll(missing, { ...POLL, message }).toEqual([]);
}

async function untilServedBy({ admin }: Standalone): Promise<void> {
  await shop.until("every service to use the cluster", async () => {
    const { publishers, subscriptions } = await admin.topics.getStats(`${orders.name}-partition-0`);
    const pricing = (await admin.topics.getStats(price.name)).subscriptions["pricing"];
    return publishers.length > 0 && subscriptions["billing"]?.consumers.length === 2 && pricing?.consumers.length === 1;
  });
}

/** Checks that every part works on this cluster. While east is down, only the orders that west has can be billed. */
async function expectRecovery(cluster: Standalone): Promise<void> {
  await untilServedBy(cluster);
  const requests = (await shop.untilSteady()).filter(({ route }) => route === "prices");
  expect(requests.filter(({ key, answer }) => answer !== `price of ${key}`)).toEqual([]);
  const due = regions.east.state === "running" ? keysOf(shop.load.succeeded("orders")) : [...shop.inStandby];
  await expectAll("unbilled orders", due, () => keysOf(shop.rows("bills")));
  expect(repeatedIn("bills").slice(0, EXAMPLES), "orders that were billed twice").toEqual([]);
  setHidden(false);
  for (const [index, page] of shop.pages.entries()) {
    await expectAll(`missing on page ${index}`, keysOf(shop.rows("tasks")), () => page.shown.keys());
  }
  await shop.untilSteady();
}

async function switchTo(cluster: Standalone): Promise<void> {
  const switchedAt = Date.now();
  shop.switchTo(cluster);
  await expectRecovery(cluster);
  console.log(summarizeRecovery(shop, switchedAt));
  const failed = shop.load.calls.filter(({ route, isOk }) => route !== "prices" && isOk === false);
  expect(failed.slice(0, EXAMPLES), "failed sends").toEqual([]);
}

/** Returns the accepted orders that only the killed region has. */
async function killEast(): Promise<Call[]> {
  const killedAt = Date.now();
  await regions.east.kill();
  await expectRecovery(regions.west);
  const kept = shop.load
    .succeeded("orders")
    .filter(({ key, startedAt }) => startedAt <= killedAt && !shop.inStandby.has(key));
  const billed = new Set(keysOf(shop.rows("bills")));
  const unbilled = kept.filter(({ key }) => !billed.has(key));
  const spanMs = killedAt - (kept[0]?.startedAt ?? killedAt);
  console.log(summarizeRecovery(shop, killedAt));
  console.log(
    `east keeps ${kept.length} accepted orders of its last ${spanMs} ms, ${unbilled.length} of them unbilled`,
  );
  return kept;
}

async function expectReturn(): Promise<void> {
  await expectRecovery(regions.east);
  await expectAll("orders that west lacks", keysOf(shop.load.succeeded("orders")), () => shop.inStandby);
}

describe.skipIf(skipped)(`an application with a standby region${skipped}`, () => {
  beforeAll(async () => {
    regions = await startRegions({ ...quickStart, config: defaultSettings });
    await regions.createNamespace(NAMESPACE);
    shop = new Shop(regions);
    for (const cluster of [regions.east, regions.west]) {
      const result = await runCommand("apply", cluster, shop.settings);
      expect(result.exitCode, JSON.stringify(result)).toBe(0);
    }
    vi.stubGlobal("addEventListener", tab.addEventListener.bind(tab));
    await shop.start();
  });

  afterAll(async () => {
    vi.unstubAllGlobals();
    await shop?.close();
    await regions?.close();
  });

  beforeEach(({ onTestFailed }) => {
    const startedAt = Date.now();
    setHidden(true);
    onTestFailed(() => console.error(shop.output.splice(0).slice(-50).join("\n")));
    return () => console.log(summarizeCosts(shop, startedAt));
  });

  it("starts without a warning", async () => {
    await expectRecovery(regions.east);
    expect(shop.output).toEqual([]);
  });

  it("makes a planned switch", () => switchTo(regions.west));

  it("switches back", () => switchTo(regions.east));

  it("fails over when the active region is killed", async () => {
    await killEast();
  });

  it("returns to that region, and bills its last orders", async () => {
    await regions.east.start();
    await expectReturn();
  });

  it("fails over when the region is killed while replication is behind", async () => {
    const body = { dispatchThrottlingRateInMsg: 1, dispatchThrottlingRateInByte: -1, ratePeriodInSecond: 3600 };
    await regions.east.admin.request("POST", REPLICATION_RATE, { body });
    await shop.untilSteady();
    expect(await killEast()).not.toEqual([]);
  });

  it("bills no order twice when the late messages arrive", async () => {
    await regions.east.start();
    await regions.east.admin.request("DELETE", REPLICATION_RATE);
    await expectReturn();
  });

  it("ends with each order billed once, and each page equal to the database", async () => {
    shop.load.stop();
    setHidden(false);
    await shop.until("every call to end", () => shop.load.calls.every(({ endedAt }) => endedAt !== undefined));
    await expectAll("unbilled orders", keysOf(shop.load.succeeded("orders")), () => keysOf(shop.rows("bills")));
    expect(repeatedIn("bills").slice(0, EXAMPLES)).toEqual([]);
    const stored = keysOf(shop.rows("tasks")).toSorted();
    for (const page of shop.pages) await expect.poll(() => [...page.shown.keys()].toSorted(), POLL).toEqual(stored);
    console.log(`${shop.rows("bills").length} bills, and ${shop.pages[0]?.snapshots} snapshots for the open page`);
  });
});
