// @module-tag long
import { openBrowser, skipNote } from "@pulsewire/package-check/chromium";
import type { BrowserContext, Page } from "playwright-core";
import { describe, expect, it, onTestFinished } from "vitest";
import { postgresFolder, startPostgres, temporaryFolder } from "./postgres.ts";
import { polling, startScript } from "./processes.ts";

const skipped = skipNote(postgresFolder === undefined ? ["needs Debian's PostgreSQL"] : []);

/** Starts the API and a browser with a phone's screen. */
async function start() {
  const postgres = await startPostgres();
  const api = await startScript(
    "dist/esm/demo.js",
    ["api"],
    { DATABASE_URL: postgres.url, PORT: "0" },
    temporaryFolder(),
  );
  const [baseURL = ""] = /http:\/\/[^/]+/.exec(api.output()) ?? [];
  const browser = await openBrowser();
  onTestFinished(() => browser.close());
  const context = await browser.newContext({ baseURL, viewport: { width: 320, height: 568 } });
  context.setDefaultTimeout(polling.timeout);
  return { postgres, context };
}

const heading = (page: Page, name: string) => page.getByRole("heading", { name: `Ordering as ${name}`, exact: true });

async function signIn(context: BrowserContext, name: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto("/");
  await page.getByLabel("Name").fill(name);
  await page.getByRole("button", { name: "Sign in" }).click();
  await heading(page, name.trim()).waitFor();
  return page;
}

async function place(page: Page, id: string, result: string): Promise<void> {
  await page.getByLabel("Order id").fill(id);
  await page.getByRole("button", { name: "Place order" }).click();
  await page.locator("#result", { hasText: new RegExp(`^${result}`) }).waitFor();
}

describe.skipIf(skipped !== "")(`the page's forms${skipped}`, { timeout: 180_000 }, () => {
  it("bills only the customer that it shows after another window signs in", async () => {
    const { postgres, context } = await start();
    const first = await signIn(context, "Ada");
    await place(first, "A1", "Placed");
    await signIn(context, " Bob ");
    await place(first, "A2", "Not placed");
    await heading(first, "Bob").waitFor();
    expect(await first.getByLabel("Order id").inputValue()).toBe("");
    await place(first, "B1", "Placed");
    expect(await postgres.query("SELECT id, customer FROM orders ORDER BY id")).toEqual([
      { id: "A1", customer: "Ada" },
      { id: "B1", customer: "Bob" },
    ]);
    // A stream that reconnects must not add Bob's orders to Ada's list.
    expect((await context.request.get("/my/orders?customer=Ada", { timeout: 10_000 })).status()).toBe(401);
  });

  it("explains invalid fields and unknown outcomes, and keeps labels beside their fields on a phone", async () => {
    const { postgres, context } = await start();
    const page = await signIn(context, "Ada");
    for (const name of ["Name", "Order id", "Cents"]) {
      const label = await page.locator("label", { hasText: name }).boundingBox();
      const field = await page.getByLabel(name).boundingBox();
      expect(label && field && label.x + label.width <= field.x && Math.abs(label.y - field.y) < 10, name).toBe(true);
    }
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(320);

    await page.getByLabel("Name").fill("  ");
    expect(await page.locator("#name:invalid").count()).toBe(1);
    expect((await context.request.post("/sign-in", { form: { name: "  " } })).status()).toBe(400);

    const order = async (data: object) => (await context.request.post("/orders", { data })).text();
    for (const data of [{}, { id: "a b", cents: 1.5 }, { id: "", cents: 0 }, { id: 1, cents: 2 ** 31 }]) {
      expect(await order(data)).toMatch(/^id: must be 1 to 64 characters .*\ncents: must be a whole number .*\n$/);
    }
    await postgres.query("ALTER TABLE orders ADD CONSTRAINT refuse_all CHECK (false)");
    expect(await order({ id: "A1", cents: 1 })).toMatch(/^Not confirmed/);
    await place(page, "A1", "Not confirmed");
  });
});
