import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "puppeteer-core";
import { expect, it, onTestFinished } from "vitest";
import { browsers } from "../src/browsers.ts";
import { useEmptyFolder } from "../src/combined-package.ts";
import { Guide } from "../src/guide.ts";
import { watchRegistry } from "../src/registry.ts";
import { ShellCommand, shell } from "../src/shell.ts";

const root = useEmptyFolder();
const skipped = browsers.findLast((browser) => browser.skipped)?.skipped ?? "";

async function expectTexts(page: Page, selector: string, texts: string[]): Promise<void> {
  const read = `[...document.querySelectorAll("${selector}")].map((element) => element.textContent).sort()`;
  await expect.poll(() => page.evaluate(read), { timeout: 60_000 }).toEqual(texts);
}

/** Shows a user's tab in each browser, which hides the other user's. */
async function expectTasks(pages: Page[], titles: string[]): Promise<void> {
  for (const page of pages) {
    await page.bringToFront();
    await expectTexts(page, "p", ["ready"]);
    await expectTexts(page, "li", titles);
  }
}

it.skipIf(skipped !== "")(`works as printed in Chromium and Firefox${skipped}`, { timeout: 600_000 }, async () => {
  await using registry = await watchRegistry();
  // StrictMode runs each effect twice only in development.
  const guide = await Guide.open("docs/live-pages.md", root, { ...registry.settings, NODE_ENV: "development" });
  // tools/readme-programs runs the programs before the first step.
  const [, setup = "", adding = "", deleting = ""] = guide.text.split(/^(?=### 1\. |### 5\. |Delete one)/mu);
  await guide.follow(setup);
  expect(guide.files).toEqual(["topics.ts", "server.ts", "main.jsx", "index.html"]);
  await guide.checkTypes();

  const errors: unknown[] = [];
  const [ada, bob]: [Page[], Page[]] = [[], []];
  for (const { open } of browsers) {
    const browser = await open();
    onTestFinished(() => browser.close());
    for (const [user, pages] of Object.entries({ ada, bob })) {
      const page = await browser.newPage();
      page.on("pageerror", (error) => errors.push(error));
      await page.goto(new RegExp(`<(http:\\S+=${user})>`, "u").exec(adding)?.[1] ?? expect.unreachable("no link"));
      await expectTasks([page], []);
      pages.push(page);
    }
  }
  // These tabs are hidden now.
  for (const page of ada) await expectTexts(page, "p", ["reconnecting"]);

  await guide.follow(adding);
  await expectTasks(ada, ["Buy milk", "Call Grace"]);
  await expectTasks(bob, ["Fix the bike"]);
  await guide.follow(deleting);
  await expectTasks(ada, ["Call Grace"]);
  for (const page of ada) await page.reload();
  await expectTasks(ada, ["Call Grace"]);

  // A late event does not bring back a task that the snapshot had as deleted.
  const late = `
    import { PulsarClient } from "@pulsewire/client";
    import { tasks } from "./topics.ts";
    const client = new PulsarClient({ serviceUrl: process.env.PULSAR_SERVICE_URL });
    const producer = await client.createProducer({ topic: tasks });
    await producer.send({ value: { owner: "ada", id: "1", title: "Buy milk", deleted: false, version: 1 } });
    await client.close();`;
  const [startServer = "", node] = /^(.*) server\.ts(?=\n```)/mu.exec(setup) ?? expect.unreachable("no server command");
  writeFileSync(join(guide.cwd, "late.ts"), late);
  await shell(`${node} late.ts`, guide.cwd, guide.settings);
  await guide.follow(adding.replace(/^curl .*Buy milk.*\n/mu, "").replace("Call Grace", "<b>Call</b> Alan"));
  await expectTasks(ada, ["<b>Call</b> Alan"]);

  const server = guide.terminals.at(-1) ?? expect.unreachable("no server");
  server.interrupt();
  await server.result;
  for (const page of ada) await expectTexts(page, "p", ["reconnecting"]);
  const restarted = new ShellCommand(startServer, guide.cwd, guide.settings);
  guide.terminals.push(restarted);
  await restarted.waitFor("listening");
  await guide.follow(adding.replace(/^curl .*Call Grace.*\n/mu, "").replace("Fix the bike", "Sell the bike"));
  await expectTasks(ada, ["<b>Call</b> Alan", "Buy milk"]);
  await expectTasks(bob, ["Sell the bike"]);

  expect((await fetch(new URL("/tasks", ada[0]?.url()))).status).toBe(401);
  expect(errors).toEqual([]);
  expect(await guide.stop()).not.toMatch(/error|warning/iu);
  expect(registry.requestsForUs).toEqual([]);
});
