// Failures that a real broker cannot be made to show on demand.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { fileURLToPath } from "node:url";
import { POLICIES } from "@pulsewire/admin/internal";
import { expect, it, onTestFinished } from "vitest";
import { CLEAN_ENV } from "./environment.ts";

const BIN = fileURLToPath(new URL("../bin/pulsewire.mjs", import.meta.url));
const PREFIX = "persistent://public/default/";
const STATS = { publishers: [], subscriptions: { s: { msgBacklog: 3, isDurable: true, consumers: [] } } };

/** Runs a command against an admin API. A route is the end of a path, with a status or a body; others give 404. */
async function run(routes: Readonly<Record<string, unknown>>, ...args: readonly string[]) {
  const server = createServer(({ method, url = "" }, response) => {
    const [path = ""] = url.split("?");
    const key = Object.keys(routes).find((end) => `${path} ${method}`.endsWith(end));
    const answer = key === undefined ? 404 : routes[key];
    if (typeof answer === "number") response.writeHead(answer).end();
    else response.end(JSON.stringify(answer));
  });
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return await new Promise<{ code: unknown; stdout: string; stderr: string }>((resolve) => {
    execFile(process.execPath, [BIN, ...args, "--admin-url", url], { env: CLEAN_ENV }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, stdout, stderr }),
    );
  });
}

function twoPartitions(...readable: readonly number[]) {
  const partitions = Object.fromEntries(readable.map((index) => [`${PREFIX}t-partition-${index}`, STATS]));
  const metadata = { partitions: 2 };
  return { "/t/partitions GET": metadata, "/t/partitioned-stats GET": { metadata, partitions } };
}

it("leaves a topic out of the list if it is deleted meanwhile", async () => {
  const routes = {
    "/persistent/public/default/partitioned GET": [`${PREFIX}gone`, `${PREFIX}t`],
    "/non-persistent/public/default/partitioned GET": [],
    "/topics GET": [`${PREFIX}gone-partition-0`],
    "/scalable/public/default GET": [],
    ...twoPartitions(),
  };
  expect(await run(routes, "topics", "list")).toMatchObject({
    code: 0,
    stdout: `{"topic":"${PREFIX}t","partitions":2}\n`,
  });
}, 30_000);

it("does not take an unreadable partition for a missing one", async () => {
  const routes = { ...twoPartitions(0), "/t-partition-1/stats GET": 500, "/skip_all POST": 204 };
  expect(await run(routes, "subscriptions", "clear", "t", "s", "--yes")).toMatchObject({ code: 1, stdout: "" });
}, 30_000);

it("reports no success for a topic's policy if topic policies are disabled", async () => {
  const routes = { "/t/retention GET": 405, "/default/retention GET": 204, "/t/stats GET": STATS };
  const set = ["policies", "set", "t", "retention", "time=1h", "size=1GB", "--dry-run"];
  expect(await run({ ...routes, "/t/partitions GET": { partitions: 0 } }, ...set)).toMatchObject({ code: 1 });
  expect(await run(routes, "policies", "get", "t", "retention"), "a missing topic").toMatchObject({ code: 4 });
}, 30_000);

it("says which partitions it changed before it failed", async () => {
  const routes = { ...twoPartitions(0, 1), "0/subscription/s/skip_all POST": 500, "/skip_all POST": 204 };
  expect(await run(routes, "subscriptions", "clear", "t", "s", "--yes")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("changed partition 1, but not partition 0"),
  });
}, 30_000);

it("seeks with an upper bound if the role may not look up a time", async () => {
  const routes = { ...twoPartitions(0, 1), "/messageid/1700000000000 GET": 403, "/1700000000000 POST": 204 };
  const { stdout } = await run(routes, "subscriptions", "seek", "t", "s", "1700000000000", "--yes");
  expect(JSON.parse(stdout)).toMatchObject({ discarded: { count: 6, bound: "up to" } });
}, 30_000);

it("deletes a topic that the broker cannot load", async () => {
  const routes = { "/t/partitions GET": { partitions: 0 }, "/t/stats GET": 500, "/t DELETE": 204 };
  expect(await run(routes, "topics", "delete", "t", "--yes", "--no-json")).toMatchObject({
    code: 0,
    stdout: expect.stringContaining("discarded an unknown number of messages"),
  });
}, 30_000);

it("deletes a partitioned topic without --force if the broker cannot load a partition", async () => {
  const routes = { ...twoPartitions(0), "/t-partition-1/stats GET": 500, "/t/partitions DELETE": 204 };
  expect(await run(routes, "topics", "delete", "t", "--yes")).toMatchObject({ code: 0 });
}, 30_000);

it("says that the risk of a policy is unknown if the broker cannot load the topic", async () => {
  const routes = { "/t/partitions GET": { partitions: 0 }, "/t/stats GET": 500, "/messageTTL GET": 204 };
  expect(await run(routes, "policies", "set", "t", "message-ttl", "1h")).toMatchObject({
    code: 2,
    stderr: expect.stringContaining("at risk now: an unknown number of messages in 1 topic"),
  });
}, 30_000);

it("does not take an empty topic to be empty in a cluster that is left out", async () => {
  const routes = {
    "/t/partitions GET": { partitions: 0 },
    "/t/stats GET": { subscriptions: {} },
    "/t/internalStats GET": { numberOfEntries: 0, cursors: {} },
    "/t/replication GET": ["east", "west"],
  };
  const { stderr } = await run(routes, "policies", "set", "t", "replication", "east");
  expect(stderr).toContain("at risk now: an unknown number of messages in other clusters");
}, 30_000);

it("shows a subscription whose messages the role may not read", async () => {
  const stats = { subscriptions: { s: { ...STATS.subscriptions.s, msgRateOut: 0 } } };
  const routes = { "/t/partitions GET": { partitions: 0 }, "/t/stats GET": stats, "/t/subscriptions GET": ["s"] };
  const { code, stdout, stderr } = await run({ ...routes, "/position/1 GET": 403 }, "subscriptions", "show", "t", "s");
  expect([code, JSON.parse(stdout)]).toMatchObject([0, { msgBacklog: 3, oldestUnacknowledged: null }]);
  expect(stderr).toContain("cannot read the oldest unacknowledged message");
});

it("lists the policies with their levels and syntax, without asking the broker", async () => {
  const [json, text] = await Promise.all([run({}, "policies", "list"), run({}, "policies", "list", "--no-json")]);
  const rows = json.stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line));
  expect(rows.map(({ policy }) => policy)).toEqual(POLICIES.map(({ name }) => name));
  expect(rows.find(({ policy }) => policy === "retention")).toMatchObject({
    levels: ["namespace", "topic"],
    syntax: expect.stringMatching(/time=.*size=/),
  });
  expect(text.stdout).toMatch(/^retention: .*(?<!only\))\n {4}.*time=/m);
  expect(text.stdout).toMatch(/^auto-topic-creation: .* \(namespace only\)$/m);
}, 30_000);
