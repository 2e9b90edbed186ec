import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { EmbeddedBroker } from "@pulsewire/broker";
import { createPulsar } from "@pulsewire/express";
import express from "express";
import { beforeAll, expect, it, onTestFinished } from "vitest";
import { openBrowser, skipNote } from "../src/chromium.ts";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { npm } from "../src/package-managers.ts";
import { readerOutcome } from "../src/reader-outcome.ts";
import { documentedBlock } from "../src/readme.ts";
import { freePort, ShellCommand, shell } from "../src/shell.ts";

const GUIDE = "docs/websocket.md";

const sources = {
  "Orders.tsx": documentedBlock(GUIDE, "tsx fragment"),
  "topics.ts": `
    import { defineTopic } from "@pulsewire/protocol/topics";
    import { z } from "zod";
    export const orders = defineTopic({ name: "live-orders", validator: z.object({ id: z.string(), cents: z.int() }) });`,
  "App.tsx": `
    import { Orders } from "./Orders.tsx";
    const getToken = async () => (await (await fetch("/token")).json()).token;
    export default function App() {
      return <Orders getToken={getToken} />;
    }`,
};
let folder = "";

beforeAll(async () => {
  folder = createOutsideFolder({});
  await shell("npx -y create-vite@9.4.1 . --template react-ts --no-interactive", folder);
  npm(["install", "--ignore-scripts"], folder);
  for (const [name, text] of Object.entries(sources)) writeFileSync(join(folder, "src", name), text);
});

it("builds the guide's React component in Vite's TypeScript template", async () => {
  await shell("npm run build", folder);
});

const skipped = skipNote();

it.skipIf(skipped !== "")(`connects that component under vite dev, with the guide's proxy${skipped}`, async () => {
  await using broker = await EmbeddedBroker.start();
  const pulsar = createPulsar({ serviceUrl: broker.serviceUrl });
  const app = express().get("/token", (_request, response) => response.json({ token: "ada" }));
  const server = app.listen(0, "127.0.0.1");
  pulsar.websocket({ allowTopics: ["live-orders"] }).attach(server);
  onTestFinished(async () => {
    await pulsar.close();
    server.close();
  });
  await once(server, "listening");

  const address = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const proxy = documentedBlock(GUIDE, "js fragment").replaceAll("localhost:3000", address);
  const configFile = join(folder, "vite.config.ts");
  writeFileSync(configFile, readFileSync(configFile, "utf8").replace("defineConfig({", `$&${proxy}`));
  const port = await freePort();
  using vite = new ShellCommand(`npm run dev -- --host 127.0.0.1 --port ${port} --strictPort`, folder);
  await vite.waitFor("ready in");

  await using browser = await openBrowser();
  const page = await browser.newPage();
  await page.goto(`http://127.0.0.1:${port}/`);
  await expect.poll(() => page.locator("p").allTextContents(), { timeout: 60_000 }).toEqual(["ready"]);
  const producer = await pulsar.client.createProducer({ topic: "live-orders" });
  await producer.send({ value: Buffer.from('{"id":"A-1","cents":450}') });
  await expect.poll(() => page.locator("li").allTextContents(), { timeout: 60_000 }).toEqual(["A-1"]);

  // The proxy passes on both headers that tell the server's own page from another site's.
  await page.goto(`http://localhost:${port}/`);
  const openAt = (host: string) => page.evaluate(readerOutcome(`http://${host}:${port}`, "live-orders"));
  expect(await openAt("localhost")).toBe("open");
  expect(await openAt("127.0.0.1")).toContain(`4403 origins needs "http://localhost:${port}"`);
});
