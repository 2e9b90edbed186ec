// Links, the back button and hidden tabs, on a site that uses HTTP/1.1.
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { PulsarAdmin } from "@pulsewire/admin";
import { EmbeddedBroker } from "@pulsewire/broker";
import { createPulsar } from "@pulsewire/express";
import { build } from "esbuild";
import express from "express";
import type { Page } from "puppeteer-core";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { browsers } from "../../src/browsers.ts";
import { appFolder } from "./pages.ts";

/** More than a browser's connections to one host. */
const PAGES = 8;
/** Shorter than any timeout that would also end a connection. */
const POLLING = { timeout: 25_000, interval: 100 };

async function startSite() {
  const entryPoints = [join(appFolder, "tabs-page.js")];
  const { outputFiles } = await build({ entryPoints, bundle: true, format: "esm", write: false, logLevel: "error" });
  const broker = await EmbeddedBroker.start();
  onTestFinished(() => broker.close());
  const admin = new PulsarAdmin({ serviceUrl: broker.webServiceUrl });
  onTestFinished(() => admin.close());
  const pulsar = createPulsar({ serviceUrl: broker.serviceUrl });
  const producer = await pulsar.client.createProducer({ topic: "news" });
  const app = express();
  app.get("/", (_, response) => response.send('<!doctype html><script type="module" src="page.js"></script>'));
  app.get("/page.js", (_, response) => response.type("js").send(outputFiles[0]?.text));
  app.get("/news", pulsar.sse({ topic: "news" }));
  const server = app.listen(0, "127.0.0.1");
  pulsar.websocket({ allowTopics: "any" }).attach(server);
  await once(server, "listening");
  const shutDown = pulsar.gracefulShutdown(server, { signals: [], timeoutMs: 1000 });
  onTestFinished(() => shutDown());
  const countConsumers = async (): Promise<number> =>
    Object.values((await admin.topics.getStats("news")).subscriptions).flatMap(({ consumers }) => consumers).length;
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    client: pulsar.client,
    publish: (text: string) => producer.send({ value: Buffer.from(text) }),
    /** Each stream and reader is a consumer too. */
    expectConsumers: (count: number) => expect.poll(countConsumers, POLLING).toBe(count),
  };
}

async function expectStatus(page: Page, status: object): Promise<void> {
  await expect.poll(() => page.evaluate("pageStatus"), POLLING).toMatchObject(status);
}

for (const { name, skipped, open } of browsers) {
  describe.skipIf(skipped !== "")(`in ${name}${skipped}`, () => {
    async function setUp() {
      const site = await startSite();
      const browser = await open();
      onTestFinished(() => browser.close());
      const visit = async (search: string, tab?: Page): Promise<Page> => {
        const page = tab ?? (await browser.newPage());
        await page.goto(site.url + search);
        await expectStatus(page, { search, state: search && "ready" });
        return page;
      };
      return { ...site, visit };
    }

    it("keeps one stream while the user follows links, and catches up in a restored page", async () => {
      const { visit, publish, expectConsumers } = await setUp();
      const page = await visit("");
      for (let index = 1; index <= PAGES; index++) {
        await visit(`?stream=${index}`, page);
        await expectConsumers(1);
      }
      await publish("before");
      await expectStatus(page, { seen: ["before"] });
      await visit("", page);
      await expectConsumers(0);
      await publish("away");
      await page.evaluate("setTimeout(() => history.back())");
      // Firefox does not cache a page that has an open request.
      const isRestored = name === "Chromium";
      await expectStatus(page, { isRestored, state: "ready" });
      await publish("after");
      await expectStatus(page, { seen: isRestored ? ["before", "away", "after"] : ["after"] });
    });

    it("frees the connections of hidden tabs with pauseWhenHidden, and catches up in each", async () => {
      const { visit, publish, expectConsumers } = await setUp();
      const listening = await visit("?stream");
      const tabs: Page[] = [];
      while (tabs.length < PAGES) tabs.push(await visit("?stream&pause"));
      await visit("");
      await expectConsumers(1);
      await publish("hidden");
      await expectStatus(listening, { state: "ready", seen: ["hidden"] });
      for (const tab of tabs) {
        await expectStatus(tab, { state: "reconnecting", seen: [] });
        await tab.bringToFront();
        await expectStatus(tab, { state: "ready", seen: ["hidden"] });
      }
    });

    it.for(name === "Chromium" ? ["left", "frozen"] : ["left"])(
      "releases the sessions of a page that is %s",
      async (how) => {
        const { visit, publish, expectConsumers, client } = await setUp();
        const visits = await client.subscribe({ topic: "visits", subscription: "test" });
        const page = await visit("?sockets");
        await publish("held");
        await expectStatus(page, { seen: ["held"], read: ["held"] });
        const devTools = how === "frozen" ? await page.createCDPSession() : undefined;
        await (devTools?.send("Page.setWebLifecycleState", { state: "frozen" }) ?? visit("", page));

        await expectConsumers(0);
        const other = await client.subscribe({ topic: "news", subscription: "page" });
        const held = await other.receive();
        expect(Buffer.from(held.data).toString()).toBe("held");
        await other.acknowledge(held);
        await other.close();
        await (await vi.waitFor(() => client.createProducer({ topic: "visits", name: "page" }), POLLING)).close();
        // Firefox closes the sockets itself, and does not cache the page.
        if (name === "Firefox") return;
        for (const lastSent of devTools ? ["freeze"] : ["pagehide", "freeze"]) {
          const { data } = await visits.receive({ signal: AbortSignal.timeout(POLLING.timeout) });
          expect(Buffer.from(data).toString()).toBe(lastSent);
        }

        await publish("away");
        await (devTools?.send("Page.setWebLifecycleState", { state: "active" }) ??
          page.evaluate("setTimeout(() => history.back())"));
        await expectStatus(page, { isRestored: how === "left", seen: ["held", "away"], read: ["held", "away"] });
      },
    );
  });
}
