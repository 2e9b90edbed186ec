// The last release's programs of several files, with today's packages. `embedded-broker.test.ts` runs the others.
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { PulsarAdmin } from "@pulsewire/admin";
import { EmbeddedBroker } from "@pulsewire/broker";
import { PulsarClient, Schema } from "@pulsewire/client";
import { LAST_RELEASE } from "@pulsewire/conformance/last-release";
import { openBrowser, skipNote } from "@pulsewire/package-check/chromium";
import { Guide, NO_OWN_CLUSTER } from "@pulsewire/package-check/guide";
import { freePort, ShellCommand, shell } from "@pulsewire/package-check/shell";
import { followEvents } from "@pulsewire/websocket/events";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { packageFolder } from "../../src/find-programs.ts";
import { releaseFolder } from "../../src/last-release/checkout.ts";
import { skipped } from "../../src/last-release/release.ts";
import { buildSamples } from "../../src/last-release/samples.ts";

type Page = Awaited<ReturnType<Awaited<ReturnType<typeof openBrowser>>["newPage"]>>;

const polling = { timeout: 30_000 };
const noBrowser = skipNote();
const inBrowser = { tags: "long", skip: noBrowser !== "" };

const find = (pattern: RegExp, text: string): string =>
  pattern.exec(text)?.[0] ?? expect.unreachable(`no ${pattern} in:\n${text}`);

async function post(url: string, body: unknown): Promise<number> {
  const headers = { "Content-Type": "application/json" };
  const response = await fetch(url, { method: "POST", headers, body: JSON.stringify(body) });
  await response.text();
  return response.status;
}

/** Opens a page, makes a change, and expects the page to show it. */
async function expectOnPage(url: string, change: (page: Page) => Promise<unknown>, text: string): Promise<void> {
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const errors: unknown[] = [];
  page.on("pageerror", (error) => errors.push(error));
  await page.goto(url);
  await change(page);
  await expect.poll(() => page.textContent("body"), polling).toContain(text);
  expect(errors).toEqual([]);
}

describe.skipIf(skipped !== "")(`the guides of ${LAST_RELEASE.version}${skipped}`, () => {
  const open = (document: string): Promise<Guide> => Guide.openInstalled(releaseFolder, document, packageFolder);

  it("runs the tutorial, and then its shop on a locked-down cluster", async () => {
    const guide = await open("docs/tutorial.md");
    // The texts of errors may change.
    await guide.follow(find(/.*(?=## 6\. Change the definition)/su, guide.text).replace(/(?<="status":422,).*/u, "…"));
    await guide.checkTypes();
    expect(await guide.stop()).not.toMatch(/error/iu);
    const services = find(/## 3\. Accept orders.*(?=An invalid order)/su, guide.text).replaceAll(
      /^```ts.*?^```/gmsu,
      "",
    );

    await using broker = await EmbeddedBroker.start({ lockedDown: { unused: [] } });
    for (const [file, role] of Object.entries({ admin: "superuser", api: "api", billing: "billing" })) {
      writeFileSync(join(guide.cwd, `${file}.jwt`), broker.token(role));
    }
    const { serviceUrl: PULSAR_SERVICE_URL, webServiceUrl: PULSAR_ADMIN_URL } = broker;
    guide.continueWith("docs/permissions.md", { PULSAR_SERVICE_URL, PULSAR_ADMIN_URL });
    const setup = find(/.*(?=## If something is missing)/su, guide.text);
    await guide.follow(setup.replaceAll("https://pulsar.example:8443", PULSAR_ADMIN_URL));
    await guide.checkTypes();
    // The topic now has partitions.
    await guide.follow(services.replace(/shop-orders"\}$/mu, "shop-orders…"));
    expect(guide.terminals.at(-1)?.output).toContain("charged 995 cents for order A-1");
    expect(await guide.stop()).not.toMatch(/error/iu);
  });

  async function startLiveData(): Promise<{ url: string; change: () => Promise<void> }> {
    const guide = await open("docs/live-data.md");
    const [setup = "", changes = ""] = guide.text.split("## 5. Try it");
    await guide.follow(setup);
    await guide.checkTypes();
    return { url: find(/http:\S+=ada/u, changes), change: () => guide.follow(changes) };
  }

  it("runs the server of the guide to live data", async () => {
    const { url, change } = await startLiveData();
    const seen: unknown[] = [];
    const closing = new AbortController();
    const following = followEvents(new URL("/tasks", url).href, {
      token: "bob",
      signal: closing.signal,
      onSnapshot: (rows) => void seen.push(rows),
      onMessage: ({ value }) => void seen.push(value),
    });
    await expect.poll(() => seen, polling).toEqual([[]]);
    await change();
    await expect.poll(() => seen, polling).toEqual([[], expect.stringContaining("Fix the bike")]);
    closing.abort();
    await following;
  });

  it(`shows the page of the guide to live data${noBrowser}`, inBrowser, async () => {
    const { url, change } = await startLiveData();
    await expectOnPage(url, change, "Call Grace");
  });
});

describe.skipIf(skipped !== "")(`the commands of ${LAST_RELEASE.version}${skipped}`, () => {
  /** Returns what the commands of a page print. Blocks marked `sh fragment` need the reader's own cluster. */
  function runPage(page: string, broker: EmbeddedBroker, adapt = (commands: string) => commands): Promise<string> {
    const blocks = readFileSync(join(releaseFolder, page), "utf8").match(/(?<=^```sh\n).*?(?=^```)/gmsu) ?? [];
    const commands = adapt(blocks.filter((code) => !code.includes("git+file:")).join(""));
    const cwd = mkdtempSync(join(packageFolder, ".pulsewire", "commands-"));
    return shell(`set -e -o pipefail\nnpx() { "$@"; }\n${commands}`, cwd, {
      ...NO_OWN_CLUSTER,
      PATH: `${join(packageFolder, "node_modules", ".bin")}:${process.env["PATH"]}`,
      XDG_CONFIG_HOME: cwd,
      PULSAR_SERVICE_URL: broker.serviceUrl,
      PULSAR_ADMIN_URL: broker.webServiceUrl,
    });
  }

  it.each([
    ["packages/cli/README.md", '"value":"hello"'],
    ["docs/cli.md", '"replayed":1'],
  ])("runs those in %s", async (page, expected) => {
    await using broker = await EmbeddedBroker.start();
    expect(await runPage(page, broker)).toContain(expected);
  });

  it("runs those in docs/incident.md", async () => {
    await using broker = await EmbeddedBroker.start();
    await using admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
    await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
    await admin.declareTopics([
      { topic: "orders", partitions: 3, subscriptions: ["billing"] },
      ...["mails", "mails-mailer-DLQ"].map((topic) => ({ topic, subscriptions: ["mailer"] })),
    ]);
    const properties = { REAL_TOPIC: "persistent://public/default/mails" };
    const send = async (topic: string) =>
      (await client.createProducer({ topic, schema: Schema.string, batchingEnabled: false })).sendMany(
        ["a", "b", "c"].map((value) => ({ value, properties })),
      );
    const [oldest] = await send("orders-partition-2");
    await send("mails-mailer-DLQ");
    const output = await runPage("docs/incident.md", broker, (text) => text.replace("12:345:2", String(oldest)));
    expect(output).toMatch(/"deadLetters":3.*"dryRun":true.*"replayed":1.*"replayed":2/su);
  });
});

describe.skipIf(skipped !== "")(`the samples of ${LAST_RELEASE.version}${skipped}`, () => {
  let apps: string;

  beforeAll(async () => {
    apps = await buildSamples();
  });

  async function startBroker(): Promise<Record<string, string>> {
    const broker = await EmbeddedBroker.start();
    onTestFinished(() => broker.close());
    const { serviceUrl: PULSAR_SERVICE_URL, webServiceUrl: PULSAR_ADMIN_URL } = broker;
    return { PULSAR_SERVICE_URL, PULSAR_ADMIN_URL, PULSAR_WEBSOCKET_URL: PULSAR_ADMIN_URL.replace("http", "ws") };
  }

  async function start(file: string, ready: string | RegExp, settings: Record<string, string>): Promise<ShellCommand> {
    const command = new ShellCommand(`exec node ${file}`, apps, settings);
    onTestFinished(() => command[Symbol.dispose]());
    await command.waitFor(ready);
    return command;
  }

  async function stop(command: ShellCommand): Promise<void> {
    command.interrupt();
    expect(await command.result).toMatchObject({ code: 0 });
  }

  async function startServer(file: string, ready: string): Promise<{ command: ShellCommand; url: string }> {
    const PORT = String(await freePort());
    const command = await start(file, ready, { ...(await startBroker()), PORT, DATABASE_URL: "" });
    return { command, url: `http://127.0.0.1:${PORT}` };
  }

  const startDashboard = () => startServer("start/dist/esm/main.js", "in a browser");
  const startOutbox = () => startServer("outbox/dist/esm/demo.js", "Ready.");
  const report = (url: string) => post(`${url}/api/alerts`, { host: "kitchen", text: "The fridge is open" });

  it.each(["quickstart/dist/esm", "quickstart/dist/esm/websocket"])("runs %s", async (folder) => {
    const settings = await startBroker();
    const consumer = await start(`${folder}/consumer.js`, "waiting for messages", settings);
    await shell(`node ${folder}/producer.js`, apps, settings);
    await consumer.waitFor("Hello Barbara");
    await start(`${folder}/reader.js`, "Hello Barbara", settings);
    await stop(consumer);
  });

  it("runs the agent, the worker and the gateway", async () => {
    const { command, url } = await startDashboard();
    expect(await report(url)).toBe(202);
    const measurements = async () =>
      ((await (await fetch(`${url}/api/summary`)).json()) as Record<string, number>)["measurements"];
    await expect.poll(measurements, polling).toBeGreaterThan(0);
    await stop(command);
  });

  it("runs the outbox", async () => {
    const { command, url } = await startOutbox();
    expect(await post(`${url}/orders`, { id: "A-1", cents: 500 })).toBe(201);
    await command.waitFor("billed order A-1");
    await stop(command);
  });

  it(`shows the dashboard${noBrowser}`, inBrowser, async () => {
    const { url } = await startDashboard();
    await expectOnPage(url, () => report(url), "The fridge is open");
  });

  it(`shows the outbox's page${noBrowser}`, inBrowser, async () => {
    const { url } = await startOutbox();
    const placeOrder = async (page: Page): Promise<void> => {
      for (const [label, value] of Object.entries({ Name: "ada", "Order id": "A-1" })) {
        await page.getByLabel(label).fill(value);
        await page.keyboard.press("Enter");
      }
    };
    await expectOnPage(url, placeOrder, "billed");
  });
});
