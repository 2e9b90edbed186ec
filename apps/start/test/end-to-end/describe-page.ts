import { readFile } from "node:fs/promises";
import { hostname } from "node:os";
import { PulsarAdmin } from "@pulsewire/admin";
import { reservePort } from "@pulsewire/apache-pulsar";
import { PulsarClient } from "@pulsewire/client";
import { alertsTopic, onCall, telemetryTopic } from "@pulsewire/messages";
import { openBrowser, skipNote } from "@pulsewire/package-check/chromium";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { countMeasurements } from "./count-measurements.ts";
import { Program } from "./program.ts";
import type { RestartableBroker } from "./restartable-broker.ts";
import { runQuickstart } from "./run-quickstart.ts";
import { storeReleasedData } from "./store-released-data.ts";

const polling = { timeout: 60_000, interval: 100 };

/** Reads the file of the repository that a link such as `/source/gateway/src/main.ts.txt` stands for. */
function readSource(href: string): Promise<string> {
  return readFile(new URL(href.replace(/^\/source\/(.+)\.txt$/u, "../../../$1"), import.meta.url), "utf8");
}

/**
 * Defines a sequence of dashboard tests with all apps running against one broker.
 *
 * @param problems the broker's missing prerequisites
 */
export function describePage(
  name: string,
  start: () => Promise<RestartableBroker>,
  problems: readonly string[] = [],
): void {
  const skipped = skipNote(problems);

  describe.skipIf(skipped !== "")(`dashboard on ${name}${skipped}`, () => {
    let broker: RestartableBroker;
    let apps: Program;
    let browser: Browser;
    let page: Page;
    let consoleOutput = "";

    beforeAll(async () => {
      browser = await openBrowser();
      broker = await start();
      await storeReleasedData(broker, "old-host");
      const { serviceUrl: PULSAR_SERVICE_URL, adminUrl: PULSAR_ADMIN_URL } = broker;
      apps = Program.start({ PULSAR_SERVICE_URL, PULSAR_ADMIN_URL, PORT: String(await reservePort()) });
      const url = await apps.waitForOutput(/http:\/\/localhost:\d+/u);
      page = await browser.newPage({ locale: "en-GB", reducedMotion: "reduce" });
      page.setDefaultTimeout(polling.timeout);
      page.on("console", (message) => {
        consoleOutput += `${message.text()}\n`;
      });
      await page.goto(url);
    });

    afterAll(async () => {
      await browser?.close();
      await apps?.stop();
      await broker?.close();
    });

    const click = (button: string): Promise<void> => page.getByRole("button", { name: button, exact: true }).click();
    const card = (list: string, text: string | RegExp): Locator => page.locator(`#${list} li`, { hasText: text });
    const report = async (text: string): Promise<void> => {
      await page.getByLabel("What").fill(text);
      await click("Publish");
      await page.getByText("Published as").waitFor();
    };
    /** E.g. `CPU since 09:41:07: now 12 % and 0.3 %`. */
    const cpu = async (): Promise<string> =>
      (await page.getByRole("img", { name: /^CPU/u }).getAttribute("aria-label")) ?? "";
    const cpuSince = async (): Promise<string> => /since ([\d:]{8})/u.exec(await cpu())?.[1] ?? "";

    it("names Apache Pulsar and the default broker", async () => {
      expect(await page.title()).toContain("Apache Pulsar");
      expect(await page.getByRole("banner").textContent()).toMatch(/Apache Pulsar for TypeScript.*embedded broker/su);
    });

    it("shows the data that was stored without topic definitions", async () => {
      await page.locator("#host").selectOption("old-host");
      await page.locator("#host").selectOption(hostname());
      const alert = card("on-call", "The fridge is open");
      expect(await alert.locator('[data-field="host"]').textContent()).toBe("old-host");
      await alert.getByText("Acknowledge").click();
    });

    it("updates the charts with live data", async () => {
      await page.getByText("Live", { exact: true }).waitFor();
      const before = await cpu();
      await vi.waitUntil(async () => (await cpu()) !== before, polling);
    });

    it("keeps the current values while the newest measurements are incomplete", async () => {
      await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
      const producer = await client.createProducer({ topic: telemetryTopic });
      const [host, at] = ["partial", Date.now() - 2000];
      await producer.send({ value: { host, at, metric: "cpu", value: 0.5 } });
      await producer.send({ value: { host, at: at + 1000, metric: "process.cpu", value: 0.25 } });
      const picker = page.locator("#host");
      const before = await picker.inputValue();
      await picker.selectOption(host);
      await vi.waitUntil(async () => (await cpu()).endsWith(" and 25 %"), polling);
      expect(await page.locator("figure", { hasText: "CPU" }).locator("strong").allTextContents()).toEqual([
        "50 %",
        "25 %",
      ]);
      await picker.selectOption(before);
    });

    it("publishes and acknowledges a reported alert", async () => {
      await report("The door is open");
      await card("on-call", "The door is open").getByText("Acknowledge").click();
      await page.getByText("Acknowledged.").waitFor();
      await using admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });
      await vi.waitUntil(async () => {
        const stats = await admin.topics.getStats(alertsTopic.name);
        return stats.subscriptions[onCall]?.msgBacklog === 0;
      }, polling);
    });

    it("dead-letters an alert after three rejections", async () => {
      await report("The printer is on fire");
      const rejected = card("on-call", "The printer is on fire");
      for (const time of ["", "second delivery", "third delivery"]) {
        await rejected.filter({ hasText: time }).getByText("Reject").click();
      }
      await card("dead-letters", "The printer is on fire").waitFor();
      expect(await rejected.count()).toBe(0);
    });

    it("prints no warning about lost dead letters", () => {
      expect(consoleOutput + apps.output).not.toContain("initialSubscriptionName");
    });

    it("leaves room for a time label at the right edge of each chart", async () => {
      const spare = await page.locator(".uplot").evaluateAll((plots) =>
        plots.map((plot) => {
          const right = (part: string): number => plot.querySelector(part)?.getBoundingClientRect().right ?? Number.NaN;
          const label = plot.querySelector("canvas")?.getContext("2d")?.measureText("00:00:00").width ?? Number.NaN;
          return right("canvas") - right(".u-over") - label / 2;
        }),
      );
      expect(spare).toHaveLength(6);
      expect(Math.min(...spare)).toBeGreaterThanOrEqual(0);
    });

    it("raises an alert for an invalid measurement", async () => {
      await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
      const producer = await client.createProducer({ topic: telemetryTopic.name });
      await producer.send({ value: Buffer.from("{}") });
      await card("on-call", /dead-lettered: .*host.*expected string/u)
        .getByText("Acknowledge")
        .click();
    });

    it("lets the user acknowledge an invalid alert", async () => {
      await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
      const producer = await client.createProducer({ topic: alertsTopic.name });
      await producer.send({ value: Buffer.from('{"text":404}') });
      await card("on-call", "Invalid alert").getByText("Acknowledge").click();
    });

    it("replays from a chosen time", async () => {
      const chosen = await page.evaluate(() => new Date(Date.now() - 2000).toLocaleString("sv-SE"));
      const time = chosen.slice(-8);
      expect((await cpuSince()) < time).toBe(true);
      await page.getByLabel("Replay from").fill(chosen.replace(" ", "T"));
      await click("Replay");
      await vi.waitUntil(async () => (await cpuSince()) >= time, polling);
      await click("Back to live");
      await vi.waitUntil(async () => {
        const since = await cpuSince();
        return since !== "" && since < time;
      }, polling);
    });

    it("runs the binary and WebSocket quickstarts alongside the apps", async () => {
      const { serviceUrl: PULSAR_SERVICE_URL, adminUrl } = broker;
      const env = { PULSAR_SERVICE_URL, PULSAR_WEBSOCKET_URL: adminUrl.replace("http", "ws") };
      await Promise.all([runQuickstart("", env), runQuickstart("websocket/", env)]);
    });

    it("recovers after a broker restart", async () => {
      await broker.stop();
      await page.getByText("Waiting for data").waitFor();
      await broker.start();
      await page.getByText("Live", { exact: true }).waitFor();
      await report("The broker is back");
      await card("on-call", "The broker is back").getByText("Acknowledge").click();
    });

    it.each([
      ["telemetry-agent", "client"],
      ["alerts-worker", "nestjs"],
      ["gateway", "express"],
      ["dashboard", "websocket"],
    ])("links %s to a file of that app, which imports @pulsewire/%s", async (app, library) => {
      const step = page.locator("#path li", { has: page.getByRole("link", { name: app }) });
      expect(await step.locator("code").textContent()).toBe(`@pulsewire/${library}`);
      const href = (await step.getByRole("link").getAttribute("href")) ?? "";
      expect(href).toContain(`/${app}/src/`);
      expect(await readSource(href)).toContain(`from "@pulsewire/${library}"`);
    });

    it("opens the current source behind each link, and continues after the Back button", async () => {
      const links = await page.getByRole("link").all();
      expect(links).toHaveLength(8);
      for (const link of links) {
        const href = (await link.getAttribute("href")) ?? "";
        await link.click();
        expect(await page.locator("pre").textContent()).toBe(await readSource(href));
        // A page from the back/forward cache has no load event.
        await page.evaluate("history.back()");
        await page.getByText("Live", { exact: true }).waitFor();
      }
      await report("The page is back");
      await card("on-call", "The page is back").getByText("Acknowledge").click();
    });

    it("exits on Ctrl-C without losing messages", async () => {
      const { code, output } = await apps.stop();
      expect(code).toBe(0);
      const published = Number(/(\d+) measurements published/u.exec(output)?.[1]);
      expect(published).toBeGreaterThan(0);
      expect(await countMeasurements(broker.serviceUrl)).toBe(published);
    });
  });
}
