// Chromium treats `localhost` and `127.0.0.1` as different sites, so one server can play both.
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { EmbeddedBroker } from "@pulsewire/broker";
import { createPulsar } from "@pulsewire/express";
import express from "express";
import type { Browser } from "puppeteer-core";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { openChromium } from "../../src/browsers.ts";
import { skipNote } from "../../src/chromium.ts";
import { readerOutcome } from "../../src/reader-outcome.ts";
import { freePort } from "../../src/shell.ts";
import { nginxProblems, runNginx } from "./nginx.ts";

const skipped = skipNote(nginxProblems);

describe.skipIf(skipped !== "")(`the origin of a page${skipped}`, () => {
  let broker: EmbeddedBroker;
  let browser: Browser;

  beforeAll(async () => {
    broker = await EmbeddedBroker.start();
    browser = await openChromium(["--ignore-certificate-errors"]);
  });

  afterAll(async () => {
    await browser?.close();
    await broker?.close();
  });

  async function serve(origins?: readonly string[]): Promise<number> {
    const pulsar = createPulsar({ serviceUrl: broker.serviceUrl });
    const app = express().get("/", (_, response) => response.send("<!doctype html>"));
    const server = app.listen(0, "127.0.0.1");
    pulsar.websocket({ allowTopics: ["news"], origins }).attach(server);
    onTestFinished(() => pulsar.close().then(() => server.close().closeAllConnections()));
    await once(server, "listening");
    return (server.address() as AddressInfo).port;
  }

  async function connect(from: string, to: string): Promise<unknown> {
    const page = await browser.newPage();
    await page.goto(from);
    return await page.evaluate(readerOutcome(to, "news"));
  }

  const refusal = (origin: string): unknown => expect.stringContaining(`4403 origins needs "${origin}"`);

  it("must have the server's host name, on any port", async () => {
    const [port, otherPort] = [await serve(), await serve()];
    const [own, other] = [`http://127.0.0.1:${port}`, `http://localhost:${port}`];
    expect(await connect(own, own)).toBe("open");
    expect(await connect(`http://127.0.0.1:${otherPort}`, own)).toBe("open");
    expect(await connect(other, own)).toEqual(refusal(other));
  });

  it("may be another that origins lists", async () => {
    const other = `http://localhost:${await serve()}`;
    expect(await connect(other, `http://127.0.0.1:${await serve([other])}`)).toBe("open");
  });

  it("must have the host name of the guide's nginx, with or without TLS", async () => {
    const folder = mkdtempSync(join(tmpdir(), "pulsewire-origins-"));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    const [http1, http2] = await Promise.all([freePort(), freePort()]);
    using _nginx = await runNginx(folder, { http1, http2 }, [await serve(), await serve()], true);
    await vi.waitFor(() => fetch(`http://127.0.0.1:${http1}`, { method: "HEAD" }), 30_000);
    for (const own of [`http://localhost:${http1}`, `https://localhost:${http2}`]) {
      const other = own.replace("localhost", "127.0.0.1");
      expect(await connect(own, own)).toBe("open");
      expect(await connect(other, own)).toEqual(refusal(other));
    }
  });
});
