// @module-tag long
import { fork } from "node:child_process";
import { once } from "node:events";
import { get } from "node:http";
import { EmbeddedBroker } from "@pulsewire/broker";
import { describe, expect, it, onTestFinished } from "vitest";

const UPGRADE = {
  connection: "upgrade",
  upgrade: "websocket",
  "sec-websocket-version": "13",
  "sec-websocket-key": Buffer.alloc(16).toString("base64"),
};
const READER = "/ws/v2/reader/persistent/public/default/wide";
const PRODUCER = "/ws/v2/producer/persistent/public/default/wide";

async function serve(path: string) {
  const broker = await EmbeddedBroker.start();
  onTestFinished(() => broker.close());
  const creation = { method: "PUT", headers: { "content-type": "application/json" }, body: "50" };
  await fetch(`${broker.webServiceUrl}/admin/v2/persistent/public/default/wide/partitions`, creation);
  const execArgv = ["--max-old-space-size=256"];
  const child = fork(new URL("cache-server.mjs", import.meta.url), [broker.serviceUrl], { execArgv });
  onTestFinished(() => void child.kill("SIGKILL"));
  const [port] = await once(child, "message");
  const open = (): Promise<unknown> =>
    new Promise((resolve) => {
      get({ host: "127.0.0.1", port, path, agent: false, headers: path.startsWith("/ws") ? UPGRADE : {} })
        .on("upgrade", (_, socket) => {
          socket.on("error", () => {}).resume();
          resolve("open");
        })
        .on("response", (response) => resolve(response.resume().statusCode === 200 ? "open" : response.statusCode))
        .on("error", ({ message }) => resolve(message));
    });
  return {
    /** Resolves with the distinct results. */
    open: async (length: number) =>
      [...new Set(await Promise.all(Array.from({ length }, open)))].sort((a, b) => String(a).localeCompare(String(b))),
    setCache: async (mib: number) => {
      child.send(mib);
      await once(child, "message");
    },
  };
}

describe("a server with a 256 MB heap", { timeout: 120_000 }, () => {
  it.each([
    [READER, 157],
    [PRODUCER, 157],
    ["/stream", 157],
    ["/shared", 215],
  ])("refuses part of a burst on %s once its cache has grown, and accepts again without it", async (path, mib) => {
    const { open, setCache } = await serve(path);
    expect(await open(5)).toEqual(["open"]);
    await setCache(mib);
    expect(await open(400)).toEqual([503, "open"]);
    await setCache(0);
    await expect.poll(() => open(10), { timeout: 60_000, interval: 500 }).toEqual(["open"]);
  });

  it("survives refusing many readers with little heap left", async () => {
    const { open, setCache } = await serve(READER);
    await setCache(215);
    for (let i = 0; i < 6; i++) expect((await open(500)).filter((result) => result !== "open")).toEqual([503]);
  });

  it.each([READER, "/stream"])("counts neither garbage nor an open session twice on %s", async (path) => {
    const { open, setCache } = await serve(path);
    await setCache(215);
    await setCache(0);
    expect(await open(10)).toEqual(["open"]);
    await setCache(80);
    for (let i = 0; i < 14; i++) expect(await open(5)).toEqual(["open"]);
  });
});
