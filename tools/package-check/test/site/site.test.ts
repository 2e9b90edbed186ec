import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { beforeAll, describe, expect, it } from "vitest";
import { openBrowser, skipNote } from "../../src/chromium.ts";
import { repository } from "../../src/repository.ts";
import { runOrThrow } from "../../src/run-program.ts";

const tool = join(repository, "tools/reference");
const site = join(tool, "dist");
const urlOf = (path: string): string => pathToFileURL(join(site, path)).href;
const pagesIn = (folder: string): string[] =>
  readdirSync(join(site, folder), { recursive: true, encoding: "utf8" })
    .filter((path) => path.endsWith(".html"))
    .map((path) => join(folder, path));

const contents = new Map<string, string>();

function isBroken(url: URL): boolean {
  if (url.protocol !== "file:") return false;
  const file = fileURLToPath(url);
  if (url.hash !== "") return !contents.get(file)?.includes(` id="${decodeURIComponent(url.hash.slice(1))}"`);
  return !(file.startsWith(site) && existsSync(file));
}

beforeAll(() => {
  // The script in the root package would also install dependencies, while other tests use them.
  runOrThrow("npm", ["run", "reference"], tool);
  for (const path of pagesIn(".")) contents.set(join(site, path), readFileSync(join(site, path), "utf8"));
});

it("has no broken link, anchor or image", () => {
  const broken = [...contents].flatMap(([file, html]) =>
    [...html.matchAll(/<(?:a|img|link|script)\b[^>]* (?:href|src)="([^"]*)"/gu)]
      .filter(([, link = ""]) => isBroken(new URL(link, pathToFileURL(file))))
      .map(([, link]) => `${file}: ${link}`),
  );
  expect(broken).toEqual([]);
});

describe.skipIf(skipNote() !== "")(`the site in Chromium${skipNote()}`, () => {
  let page: Page;

  beforeAll(async () => {
    const browser = await openBrowser();
    page = await browser.newPage({ viewport: { width: 390, height: 800 } });
    return () => browser.close();
  });

  async function search(query: string, from = "index.html"): Promise<string[]> {
    await page.goto(urlOf(from));
    await page.click("#tsd-search-trigger");
    await page.fill("#tsd-search-input", query);
    return await page
      .locator("#tsd-search-results a")
      .evaluateAll((links: HTMLAnchorElement[]) => links.map(({ href }) => href.replace(/#.*/u, "")));
  }

  it("takes the navigation from the index", async () => {
    await page.goto(urlOf("index.html"));
    const items = page.locator("#tsd-nav-container > li > details > summary");
    await items.first().waitFor({ state: "attached" });
    expect(await items.allTextContents()).toEqual(["Start", "Build", "Run", "Migrate", "Reference", "Contribute"]);
    const links = await page
      .locator("#tsd-nav-container a")
      .evaluateAll((all: HTMLAnchorElement[]) => all.map(({ href }) => href));
    expect(links).toContain(urlOf("docs/tutorial.html"));
    expect(links).toContain(urlOf("classes/_pulsewire_client.PulsarClient.html"));
    expect(links.filter((link) => isBroken(new URL(link)))).toEqual([]);
  });

  it.each([
    ["followEvents", "docs/reference/event-streams.html"],
    ["Why does my worker get nothing?", "docs/troubleshooting.html"],
    ["Can a request run twice?", "docs/requests.html"],
    ["How do I rename a field?", "docs/schema-evolution.html"],
    ["503", "docs/troubleshooting.html"],
    ["PULSEWIRE_RETRIES_STRANDED", "docs/reference/warnings.html"],
    ["troublesh", "docs/troubleshooting.html"],
    ["troubleshooti", "docs/troubleshooting.html"],
    ["dedup", "docs/delivery.html"],
    ["oauth2", "docs/security.html"],
    ["nextjs", "docs/install.html"],
    ["http2", "docs/live-pages.html"],
    ["healthcheck endpoint", "docs/deploys.html"],
    ["lambda", "docs/install.html"],
    ["replay from a timestamp", "docs/consumers.html"],
    ["how do I schedule a message for later", "docs/producers.html"],
    ["send large payloads", "docs/producers.html"],
    ["handle SIGTERM", "docs/deploys.html"],
    ["Debezium", "docs/change-data.html"],
    ["CDC", "docs/change-data.html"],
    ["consumer lag", "docs/monitoring.html"],
    ["client.createWorker()", "classes/_pulsewire_client.PulsarClient.html"],
    ["PulsarClient", "classes/_pulsewire_client.PulsarClient.html"],
  ])("answers %j within the first three results", async (query, path) => {
    expect((await search(query)).slice(0, 3)).toContain(urlOf(path));
  });

  it("completes the start of a name that the manual also writes with a hyphen", async () => {
    expect(await search("keepAlive")).toContain(urlOf("interfaces/_pulsewire_client.ClientSettings.html"));
  });

  it.each([
    ["classes/_pulsewire_client.PulsarClient.html", "section.tsd-member:has(#createworker)", "client.createWorker({"],
    ["functions/_pulsewire_nestjs.PulsarEvent.html", ".col-content", "@PulsarEvent(tickets"],
  ])("shows the example before the parameters in %s", async (path, selector, code) => {
    await page.goto(urlOf(path));
    expect((await page.textContent(selector))?.split("Parameters")[0]).toContain(code);
  });

  it("has no search result with a broken link", async () => {
    await page.goto(urlOf("index.html"));
    const urls = await page.evaluate<string[]>("searchEntries.map(({ url }) => url)");
    expect(urls.filter((url) => isBroken(new URL(url, page.url())))).toEqual([]);
  });

  it("has no markup in its search entries", async () => {
    await page.goto(urlOf("index.html"));
    const texts = await page.evaluate<string[]>("searchEntries.map((each) => each.title + each.parent + each.text)");
    expect(texts.filter((text) => text.includes("<"))).toEqual([]);
  });

  it("scrolls back to the first result when the query changes", async () => {
    await search("retry");
    await page.locator("#tsd-search-results li").last().scrollIntoViewIfNeeded();
    await page.keyboard.type(" topic");
    expect(await page.locator("#tsd-search-results").evaluate(({ scrollTop }) => scrollTop)).toBe(0);
  });

  it("opens the first result on Enter, also on the current page", async () => {
    await search("renaming a field", "docs/schema-evolution.html");
    await page.keyboard.press("Enter");
    await page.locator("#tsd-search").waitFor({ state: "hidden" });
    expect(page.url()).toContain(`${urlOf("docs/schema-evolution.html")}#`);
  });

  it("fits every page of the manual on a phone, and hides the test steps", async () => {
    for (const path of ["index.html", "classes/_pulsewire_client.PulsarClient.html", ...pagesIn("docs")]) {
      await page.goto(urlOf(path));
      await page.locator("h1").waitFor();
      expect.soft(await page.evaluate(() => document.body.scrollWidth), path).toBeLessThanOrEqual(390);
      // This page teaches how to write the steps.
      if (path.endsWith("conventions.html")) continue;
      expect.soft(await page.textContent(".col-content"), path).not.toContain("<!-- test");
    }
  });
});
