import { readFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { reservePort } from "@pulsewire/apache-pulsar";
import { openBrowser, skipNote } from "@pulsewire/package-check/chromium";
import type { AxeResults } from "axe-core";
import type { Browser, BrowserContextOptions, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { Program } from "./program.ts";
import { type RestartableBroker, startEmbeddedBroker } from "./restartable-broker.ts";

const skipped = skipNote();
const phone = { viewport: { width: 360, height: 740 }, isMobile: true, hasTouch: true };
const desktop = { viewport: { width: 1280, height: 900 } };

describe.skipIf(skipped !== "")(`dashboard accessibility${skipped}`, () => {
  let broker: RestartableBroker;
  let apps: Program;
  let browser: Browser;
  let url: string;

  beforeAll(async () => {
    broker = await startEmbeddedBroker();
    const { serviceUrl: PULSAR_SERVICE_URL, adminUrl: PULSAR_ADMIN_URL } = broker;
    apps = Program.start({ PULSAR_SERVICE_URL, PULSAR_ADMIN_URL, PORT: String(await reservePort()) });
    url = await apps.waitForOutput(/http:\/\/localhost:\d+/u);
    browser = await openBrowser();
  });

  afterAll(async () => {
    await browser?.close();
    await apps?.stop();
    await broker?.close();
  });

  /** Opens the dashboard and waits for live data. */
  async function open(options: BrowserContextOptions): Promise<Page> {
    const page = await browser.newPage({ locale: "en-GB", reducedMotion: "reduce", ...options });
    page.setDefaultTimeout(60_000);
    await page.goto(url);
    await page.getByText("Live", { exact: true }).waitFor();
    return page;
  }

  const button = (page: Page, name: string): Locator => page.getByRole("button", { name, exact: true });

  it.each([
    ["desktop in light mode", { ...desktop, colorScheme: "light" }],
    ["desktop in dark mode", { ...desktop, colorScheme: "dark" }],
    ["mobile in light mode", { ...phone, colorScheme: "light" }],
    ["mobile in dark mode", { ...phone, colorScheme: "dark" }],
  ] as const)("has no axe violations or overflow on %s", async (_, options) => {
    const page = await open(options);
    await button(page, "Publish").click();
    await button(page, "Acknowledge").first().waitFor();
    // Evaluate the source, because the page's CSP blocks injected script tags.
    await page.evaluate(await readFile(fileURLToPath(import.meta.resolve("axe-core/axe.min.js")), "utf8"));
    const { violations } = (await page.evaluate("axe.run()")) as AxeResults;
    expect(violations.flatMap(({ help, nodes }) => nodes.map(({ html }) => `${help}: ${html}`))).toEqual([]);
    const tooWide = await page.evaluate(`
      [document.documentElement, ...document.querySelectorAll("section *")]
        .filter((element) => {
          const room = element.closest("section")?.getBoundingClientRect().right ?? innerWidth;
          return element.getBoundingClientRect().right > room || element.scrollWidth > innerWidth;
        })
        .map((element) => element.outerHTML.slice(0, 100))`);
    expect(tooWide).toEqual([]);
    await page.close();
  });

  it.each([
    { width: 390, height: 844 },
    { width: 320, height: 568 },
  ])("starts the messaging cards on the first screen of a $width by $height phone", async (viewport) => {
    const page = await open({ ...phone, viewport });
    const headings = await page
      .locator("h2")
      .evaluateAll((all) => all.map((each) => ({ text: each.textContent, y: each.getBoundingClientRect().bottom })));
    expect(headings.find(({ text }) => text === "Report")?.y).toBeLessThan(viewport.height);
    const order = ["The path of a message", "Report", "On call", "Dead letters", "Telemetry"];
    expect(headings.map(({ text }) => text)).toEqual(order);
    expect(headings.toSorted((a, b) => a.y - b.y)).toEqual(headings);
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(viewport.width);
    await page.close();
  });

  it("can be used without a mouse", async () => {
    const page = await open(desktop);
    /** Presses Tab until the element has focus. */
    const tabTo = async (target: Locator): Promise<void> => {
      await target.waitFor();
      await vi.waitUntil(() => target.isEnabled(), 60_000);
      for (let presses = 0; presses < 200; presses++) {
        if (await target.evaluate((element) => element === element.ownerDocument.activeElement)) return;
        await page.keyboard.press("Tab");
      }
      throw new Error(`cannot reach ${String(target)} with the Tab key`);
    };
    const text = "The window is open";
    const card = page.locator("#on-call li", { hasText: text });

    await tabTo(page.getByLabel("What"));
    await page.keyboard.press("ControlOrMeta+A");
    await page.keyboard.type(text);
    await page.keyboard.press("Enter");
    for (const time of ["", "second delivery", "third delivery"]) {
      await tabTo(card.filter({ hasText: time }).getByText("Reject"));
      await page.keyboard.press("Enter");
    }
    await page.locator("#dead-letters li", { hasText: text }).waitFor();

    await tabTo(button(page, "Replay"));
    await page.keyboard.press("Enter");
    await tabTo(button(page, "Back to live"));
    await page.keyboard.press("Enter");
    await button(page, "Back to live").waitFor({ state: "hidden" });
    expect(await button(page, "Replay").evaluate((element) => element === element.ownerDocument.activeElement)).toBe(
      true,
    );
    await page.close();
  });
});
