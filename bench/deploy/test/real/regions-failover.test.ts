// The scenarios share one running system, and each starts where the last one ended.
import { defaultSettings, quickStart, type Regions, type Standalone, startRegions } from "@pulsewire/apache-pulsar";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFailed, vi } from "vitest";
import { runCommand } from "../../src/cluster/command.ts";
import { freeze, stall } from "../../src/regions/faults.ts";
import type { Call } from "../../src/regions/load.ts";
import { Shop } from "../../src/regions/shop.ts";
import { summarizeCosts, summarizeRecovery } from "../../src/regions/summary.ts";
import { PARTITIONS, type Table } from "../../src/services/contract.ts";
import { NAMESPACE, orders, price, tasks } from "../../src/services/regions/definitions.ts";
import { EXAMPLES, skipped } from "./support.ts";

const POLL = { timeout: 60_000, interval: 250 };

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
async function expectRecovery(cluster: Standalone, isEastDown = false): Promise<void> {
  // The standby has copies of these, and its subscription is behind.
  const answered = keysOf(shop.load.succeeded("prices").slice(-100));
  await untilServedBy(cluster);
  const requests = (await shop.untilSteady()).filter(({ route }) => route === "prices");
  expect(requests.filter(({ key, answer }) => answer !== `price of ${key}`)).toEqual([]);
  expect(
    repeatedIn("prices").filter((key) => answered.includes(key)),
    "requests that ran again",
  ).toEqual([]);
  const due = isEastDown ? [...shop.inStandby] : keysOf(shop.load.succeeded("orders"));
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

/** Call as east fails. Returns the accepted orders that cannot be billed until it returns. */
async function expectFailover(): Promise<Call[]> {
  const failedAt = Date.now();
  await expectRecovery(regions.west, true);
  const kept = shop.load
    .succeeded("orders")
    .filter(({ key, startedAt }) => startedAt <= failedAt && !shop.inStandby.has(key));
  const billed = new Set(keysOf(shop.rows("bills")));
  const unbilled = kept.filter(({ key }) => !billed.has(key));
  const spanMs = failedAt - (kept[0]?.startedAt ?? failedAt);
  console.log(summarizeRecovery(shop, failedAt));
  console.log(
    `east keeps ${kept.length} accepted orders of its last ${spanMs} ms, ${unbilled.length} of them unbilled`,
  );
  return unbilled;
}

async function killEast(): Promise<Call[]> {
  const [, unbilled] = await Promise.all([regions.east.kill(), expectFailover()]);
  return unbilled;
}

async function expectReturn(): Promise<void> {
  await expectRecovery(regions.east);
  // Tells a stuck replicator from a reader that has missed messages.
  onTestFailed(async () => {
    for (let partition = 0; partition < PARTITIONS; partition++)
      console.error((await regions.east.admin.topics.getStats(`${orders.name}-partition-${partition}`))["replication"]);
  });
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

  beforeEach(() => {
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

  it("returns to that region", async () => {
    await regions.east.start();
    await expectReturn();
  });

  describe("when the region is killed with messages that it has neither replicated nor delivered", () => {
    let endStall: () => Promise<void>;

    it("fails over, and completes the pages without them", async () => {
      endStall = await stall(regions.east, [orders.name, tasks.name], ["replicator", "subscription"]);
      await shop.untilSteady();
      expect(await killEast()).not.toEqual([]);
    });

    it("bills them when the region returns", async () => {
      await regions.east.start();
      await endStall();
      await expectReturn();
    });
  });

  it("fails over when the active region falls silent", async () => {
    using _ = freeze(regions.east);
    await expectFailover();
  });

  it("returns when that region answers again", expectReturn);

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
