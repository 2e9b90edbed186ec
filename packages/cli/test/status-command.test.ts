import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";
import { expect, it, onTestFinished, vi } from "vitest";
import { CLEAN_ENV } from "./environment.ts";

const BIN = fileURLToPath(new URL("../bin/pulsewire.mjs", import.meta.url));
const STATS = {
  msgRateIn: 0,
  replication: { west: { replicationBacklog: 2 } },
  subscriptions: { s: { msgBacklog: 3, msgRateOut: 0, consumers: [] } },
};

/** Runs `status` against an admin API whose topics are named after how their statistics fail. */
async function startStatus(topics: readonly string[], flags: readonly string[], preload = "") {
  const server = createServer(({ url = "" }, response) => {
    const isAged = url.includes("getEarliestTimeInBacklog");
    if (url.includes("/hanging/")) return;
    if (url.includes("/scalable/") || url.includes("/deleted/")) response.statusCode = 404;
    if (url.includes("/broken/") || (url.includes("/unreadable/") && isAged)) response.statusCode = 500;
    const names = topics.map((name) => `persistent://public/default/${name}`);
    response.end(JSON.stringify(url.includes("/topics?") ? names : STATS));
  });
  const stop = (): void => server.close().closeAllConnections();
  onTestFinished(stop);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const node = ["--import", `data:text/javascript,${encodeURIComponent(preload)}`];
  const child = spawn(process.execPath, [...node, BIN, "status", "--admin-url", url, ...flags], { env: CLEAN_ENV });
  onTestFinished(() => void child.kill("SIGKILL"));
  const output = { stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"] as const) child[name].on("data", (text) => (output[name] += text));
  return { child, output, stop };
}

it("shows the topics that it can read, and fails for the others", async () => {
  const topics = ["broken", "deleted", "fine", "hanging", "unreadable"];
  const { child, output } = await startStatus(topics, ["--timeout", "3s"]);
  expect(await once(child, "close")).toEqual([1, null]);
  expect(output.stdout.match(/(?<=default\/)\w+/g)).toEqual(["fine", "unreadable"]);
  expect(output.stderr).toContain("the status leaves out persistent://public/default/broken and 1 other");
}, 30_000);

it("adds up the replication backlog", async () => {
  const { child, output } = await startStatus(["a", "b"], ["--no-json"]);
  await once(child, "close");
  expect(output.stdout).toContain("Replication to other clusters has a backlog of 4");
}, 30_000);

it("keeps watching while the broker is down, and marks the old figures", async () => {
  const { child, output, stop } = await startStatus(["fine"], ["--watch", "--interval", "50ms", "--no-json"]);
  await vi.waitFor(() => expect(output.stdout).toContain("fine"), 20_000);
  stop();
  await vi.waitFor(() => expect(output.stdout).toMatch(/(the figures are out of date.*fine.*){2}/s), 20_000);
  // Windows cannot send SIGINT to a child process.
  if (process.platform === "win32") return;
  child.kill("SIGINT");
  expect(await once(child, "close")).toEqual([0, null]);
}, 60_000);

const skip = process.platform === "win32";
it("stops gracefully beside a library's exit hook", { skip, timeout: 60_000 }, async () => {
  // Like signal-exit, this hook ends the process unless another listener remains. It follows the command's listener.
  const preload = `process.on("newListener", function follow(name) {
    if (name !== "SIGTERM") return;
    process.off("newListener", follow);
    queueMicrotask(() => process.on(name, () => process.listenerCount(name) === 1 && process.exit(99)));
  })`;
  const { child, output } = await startStatus(["fine"], ["--watch", "--no-json"], preload);
  await vi.waitFor(() => expect(output.stdout).toContain("fine"), 20_000);
  child.kill("SIGTERM");
  expect(await once(child, "close")).toEqual([0, null]);
});
