import { readFile } from "node:fs/promises";
import { hostname } from "node:os";
import { PulsarAdmin } from "@pulsewire/admin";
import { reservePort } from "@pulsewire/apache-pulsar";
import { PulsarClient } from "@pulsewire/client";
import { alertsTopic, alertsWorker, deadTelemetryTopic, onCall, telemetryTopic } from "@pulsewire/messages";
import { openBrowser, skipNote } from "@pulsewire/package-check/chromium";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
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
    let url: string;
    let consoleOutput = "";

    beforeAll(async () => {
      browser = await openBrowser();
      broker = await start();
      await storeReleasedData(broker, "old-host");
      const { serviceUrl: PULSAR_SERVICE_URL, adminUrl: PULSAR_ADMIN_URL } = broker;
      apps = Program.start({ PULSAR_SERVICE_URL, PULSAR_ADMIN_URL, PORT: String(await reservePort()) });
      url = await apps.waitForOutput(/http:\/\/localhost:\d+/u);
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
    const post = async (text: string): Promise<number> => {
      const headers = { "Content-Type": "application/json" };
      const body = JSON.stringify({ host: "test", text });
      return (await fetch(`${url}/api/alerts`, { method: "POST", headers, body })).status;
    };
    const publishBytes = async (topic: string, ...payloads: string[]): Promise<void> => {
      await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
      const producer = await client.createProducer({ topic });
      for (const payload of payloads) await producer.send({ value: Buffer.from(payload) });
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

    it.each<[string, (button: Locator) => Promise<unknown>]>([
      ["a double-click", (button) => button.dblclick()],
      [
        "a slow double-click",
        async (button) => {
          await button.click();
          await page.locator("#on-call li").first().getByText("Acknowledge").click({ trial: true });
          await page.mouse.down({ clickCount: 2 });
          await page.mouse.up({ clickCount: 2 });
        },
      ],
      // Touch screens and keyboards don't count clicks. One script presses twice, so that no timer runs in between.
      [
        "a second press",
        (button) =>
          button.evaluate((first: HTMLElement) => {
            first.click();
            (first.ownerDocument.activeElement as HTMLElement).click();
          }),
      ],
      [
        "a held Enter key",
        async (button) => {
          await button.focus();
          await page.keyboard.down("Enter");
          await page.locator("#on-call li").first().getByText("Acknowledge").click({ trial: true });
          await page.keyboard.down("Enter");
          await page.keyboard.up("Enter");
        },
      ],
    ])("acknowledges one alert on %s", async (_, press) => {
      for (const text of ["Lower", "Upper"]) await post(text);
      const button = card("on-call", "Upper").getByText("Acknowledge");
      await button.click({ trial: true });
      await press(button);
      expect(
        await card("on-call", /Lower|Upper/u)
          .locator('[data-field="text"]')
          .allTextContents(),
      ).toEqual(["Lower"]);
      await card("on-call", "Lower").getByText("Acknowledge").click();
    });

    it("refuses a blank report in the form and in the API", async () => {
      for (const field of [page.getByLabel("Where"), page.getByLabel("What")]) {
        await field.fill("  ");
        expect(await field.evaluate((input) => input.matches(":invalid"))).toBe(true);
        await field.fill("Here");
      }
      expect(await post("  ")).toBe(422);
    });

    it("says that a publish is not confirmed if it times out after it was stored", async () => {
      const other = await browser.newPage();
      onTestFinished(() => other.close());
      await other.clock.install();
      // This page takes no alerts, and gets no receipts.
      await other.routeWebSocket(/\/consumer\//u, () => {});
      await other.routeWebSocket(/\/producer\//u, (socket) => socket.connectToServer().onMessage(() => {}));
      await other.goto(url);
      await other.getByLabel("What").fill("The receipt is lost");
      await other.getByRole("button", { name: "Publish" }).click();
      await card("on-call", "The receipt is lost").getByText("Acknowledge").click();
      await other.clock.fastForward(30_000);
      await expect
        .poll(() => other.locator("#report-result").textContent(), polling)
        .toMatch(/^Not confirmed.*timed out/u);
    });

    it("dead-letters an alert after three rejections, and shows the cause", async () => {
      await report("The printer is on fire");
      const rejected = card("on-call", "The printer is on fire");
      for (const time of ["", "second delivery", "third delivery"]) {
        await rejected.filter({ hasText: time }).getByText("Reject").click();
      }
      await card("dead-letters", /The printer is on fire\s*Rejected 3 times/u).waitFor();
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

    it.each([
      ["bytes that are not JSON", "<b>warm</b>", /invalid JSON/u],
      ["an invalid measurement", '{"metric":"cpu"}', /host.*expected string/u],
    ])("lists %s under Dead letters, with the cause", async (_, payload, cause) => {
      await publishBytes(telemetryTopic.name, payload);
      expect(await card("dead-letters", payload).locator(".cause").textContent()).toMatch(cause);
      expect(await card("on-call", cause).count()).toBe(0);
    });

    it("counts both in the worker, and keeps them for a replay", async () => {
      const summary = async (): Promise<unknown> => (await fetch(`${url}/api/summary`)).json();
      await expect.poll(summary, polling).toMatchObject({ deadLetters: 2 });
      await using admin = new PulsarAdmin({ serviceUrl: broker.adminUrl });
      const { subscriptions } = await admin.topics.getStats(deadTelemetryTopic);
      expect(subscriptions[alertsWorker]).toMatchObject({ msgBacklog: 2, consumers: [] });
    });

    it("shows the newest dead letters of both topics after a reload, and says that the list is cut", async () => {
      await publishBytes(telemetryTopic.name, "a", "b", "c");
      const note = page.getByText("Showing the newest 5 of 6.");
      await note.waitFor();
      await page.reload();
      await note.waitFor();
      expect(await page.locator('#dead-letters [data-field="host"]').allTextContents()).toEqual(
        Array(5).fill("Measurement"),
      );
      await page.locator("#host").selectOption(hostname());
    });

    it("lets the user acknowledge an invalid alert", async () => {
      await publishBytes(alertsTopic.name, '{"text":404}');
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

    it("recovers after a broker restart, and shows the outage although a host's clock is ahead", async () => {
      {
        await using client = new PulsarClient({ serviceUrl: broker.serviceUrl });
        const producer = await client.createProducer({ topic: telemetryTopic });
        await producer.send({ value: { host: "ahead", at: Date.now() + 3_600_000, metric: "cpu", value: 0.5 } });
      }
      await page.locator("#host option", { hasText: "ahead" }).waitFor({ state: "attached" });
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

    it("says that dashboards share the alerts, and that a full list is cut", async () => {
      for (let index = 0; index < 21; index++) await post(`Alert ${index}`);
      await page.getByText("Showing 20 alerts, the limit of a page. More may be pending.").waitFor();
      expect(await page.getByRole("region", { name: "On call" }).textContent()).toContain(
        "dashboards share the alerts",
      );
    });

    it("exits on Ctrl-C without losing messages", async () => {
      const { code, output } = await apps.stop();
      expect(code).toBe(0);
      const published = Number(/(\d+) measurements published/u.exec(output)?.[1]);
      expect(published).toBeGreaterThan(0);
      expect(await countMeasurements(broker.serviceUrl)).toBe(published);
    });

    it("says that the page is disconnected while the apps are stopped, and then shows the pending alerts again", async () => {
      const states = () => page.locator("#status, #on-call-note, #dead-letters-note").allTextContents();
      await expect.poll(states, polling).toEqual(Array(3).fill(expect.stringMatching(/^Disconnected/u)));
      expect(await page.locator("#on-call li").count()).toBe(0);

      const { serviceUrl: PULSAR_SERVICE_URL, adminUrl: PULSAR_ADMIN_URL } = broker;
      apps = Program.start({ PULSAR_SERVICE_URL, PULSAR_ADMIN_URL, PORT: new URL(url).port });
      await expect
        .poll(states, polling)
        .toEqual(["Live", expect.stringContaining("20 alerts"), "Showing the newest 5 of 6."]);
    });
  });
}
