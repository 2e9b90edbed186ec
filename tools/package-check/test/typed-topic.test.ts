import { fork } from "node:child_process";
import { writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { EmbeddedBroker } from "@pulsewire/broker";
import { describe, expect, it, onTestFinished } from "vitest";
import { bundleForBrowsers } from "../src/bundle.ts";
import { openBrowser, skipNote } from "../src/chromium.ts";
import { createOutsideFolder } from "../src/outside-folder.ts";
import { inheritedEnvironment, runOrThrow } from "../src/run-program.ts";
import { modules } from "../src/typed-programs.ts";
import { typedTopicProject } from "../src/typed-topic-project.ts";

const skipped = skipNote();

describe.skipIf(skipped !== "")(`in Chromium${skipped}`, () => {
  it("passes a date and a bigint from Express, through NestJS and a worker, to a page", async () => {
    const cwd = createOutsideFolder(typedTopicProject);
    runOrThrow(process.execPath, [join(modules, "typescript-5.9", "bin", "tsc"), "-p", "."], cwd);
    writeFileSync(join(cwd, "bundle.js"), await bundleForBrowsers(cwd));
    await using broker = await EmbeddedBroker.start();
    const services = fork("services.js", [broker.serviceUrl], { cwd, env: inheritedEnvironment(), execArgv: [] });
    onTestFinished(() => void services.kill("SIGKILL"));
    const { port } = await new Promise<AddressInfo>((resolve, reject) => {
      services.once("message", resolve).once("exit", () => reject(new Error("the services exited")));
    });
    const browser = await openBrowser();
    onTestFinished(() => browser.close());
    const tab = await browser.newPage();
    await tab.goto(`http://127.0.0.1:${port}/`);

    const post = (placedAt: string): Promise<Response> =>
      fetch(`http://127.0.0.1:${port}/orders`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: `{"customer":"tea-shop","cents":9007199254740993,"placedAt":"${placedAt}"}`,
      });
    expect((await post("yesterday")).status).toBe(422);
    expect((await post("2030-01-31T12:00:00.123Z")).status).toBe(202);
    expect(await tab.textContent("#stream")).toBe("bigint 9007199254740995 2030-02-01T12:00:00.123Z");
    expect(await tab.textContent("#reader")).toBe("bigint 9007199254740995 2030-02-01T12:00:00.123Z tea-shop");
  });
});
