import { generateKeyPairSync, randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { gzipSync } from "node:zlib";
import { createToken } from "@pulsewire/apache-pulsar";
import { EmbeddedBroker } from "@pulsewire/broker";
import { describe, expect, it } from "vitest";
import { BROWSER_BUDGET_KIB, bundleForBrowsers } from "../src/bundle.ts";
import { openBrowser, skipNote } from "../src/chromium.ts";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { startRelay } from "../src/relay.ts";

const program =
  'import { PulsarWebSocketClient } from "@pulsewire/websocket"; globalThis.Client = PulsarWebSocketClient;';

it("bundles the WebSocket client within its size budget and without Node modules", async () => {
  const code = await bundleForBrowsers(createOutsideFolder({ "main.js": program }));
  const kib = gzipSync(code).length / 1024;
  process.stderr.write(`package check: the WebSocket client's browser bundle is ${kib.toFixed(1)} KiB gzipped\n`);
  expect(kib).toBeLessThan(BROWSER_BUDGET_KIB);
  expect(code).not.toMatch(/node:|require\(|RSA-OAEP|~standard/u);
});

it("keeps a page with the client and topic definitions within 35.75 KiB", async () => {
  const definitions =
    'import { defineRequest, defineTopic } from "@pulsewire/protocol/topics"; globalThis.topics = [defineRequest, defineTopic];';
  const code = await bundleForBrowsers(createOutsideFolder({ "main.js": program + definitions }));
  expect(gzipSync(code).length / 1024).toBeLessThan(35.75);
  expect(code).not.toMatch(/node:|require\(/u);
});

const skipped = skipNote();

describe.skipIf(skipped !== "")(`in Chromium${skipped}`, () => {
  it("produces, consumes and reads across a reconnect, and encrypts messages", async () => {
    const secret = randomBytes(32);
    const token = createToken(secret, "somebody");
    await using broker = await EmbeddedBroker.start({
      authentication: { token: { secretKey: secret.toString("base64") } },
    });
    await using relay = await startRelay(new URL(broker.webServiceUrl));
    const main = readFileSync(new URL("browser-page.js", import.meta.url), "utf8");
    const code = await bundleForBrowsers(createOutsideFolder({ "main.js": main }));
    const page = `<!doctype html><script type="module">${code.replaceAll("</script", "<\\/script")}</script>`;
    const server = createServer((_request, response) => response.setHeader("content-type", "text/html").end(page));
    server.listen(0, "127.0.0.1");
    await once(server, "listening");
    const browser = await openBrowser();
    try {
      const tab = await browser.newPage();
      const errors: string[] = [];
      tab.on("pageerror", (error) => errors.push(String(error)));
      await tab.exposeFunction("cut", () => relay.disconnectAll());
      await tab.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
      const keys = generateKeyPairSync("rsa", {
        modulusLength: 2048,
        publicKeyEncoding: { type: "spki", format: "pem" },
        privateKeyEncoding: { type: "pkcs8", format: "pem" },
      });
      const serviceUrl = `ws://127.0.0.1:${relay.port}`;
      const outcome = await tab.evaluate(`run(${JSON.stringify({ serviceUrl, token, ...keys })})`);
      expect(outcome).toEqual({
        read: Array.from({ length: 100 }, (_, index) => `m-${index}`),
        consumed: 100,
        idleStates: [],
        reconnectStates: ["reconnecting", "ready"],
        secret: "psst",
      });
      expect(await tab.evaluate(`refused(${JSON.stringify({ serviceUrl })})`)).toEqual({
        code: "AUTHENTICATION",
        retryable: false,
      });
      expect(errors).toEqual([]);
    } finally {
      await browser.close();
      server.close();
    }
  });
});
