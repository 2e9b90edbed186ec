import { access, readFile } from "node:fs/promises";
import { afterAll, beforeAll, expect } from "vitest";
import { chooseVersion, quickStart, type Standalone, startStandalone } from "../../src/index.ts";
import { peek, publish } from "./messages.ts";
import { it } from "./with-java.ts";

let pulsar: Standalone;
beforeAll(async () => {
  pulsar = await startStandalone({ ...quickStart, config: { managedLedgerNewEntriesCheckDelayInMillis: 25 } });
  await pulsar.admin.topics.createNonPartitionedTopic("kept");
  await pulsar.admin.topics.createSubscription("kept", "all", "latest");
  await publish(pulsar.serviceUrl, "kept", ["one", "two"]);
});
afterAll(async () => await pulsar?.close());

it("is ready as soon as startup resolves", async () => {
  expect(pulsar.state).toBe("running");
  expect(await pulsar.admin.brokers.getVersion()).toBe(chooseVersion());
  expect(await pulsar.admin.lookups.lookupTopic("any")).toBe(pulsar.serviceUrl);
  expect(await pulsar.admin.brokers.getActiveBrokers()).toHaveLength(1);
  expect(await readFile(pulsar.logFile, "utf8")).toContain("messaging service is ready");
});

it("applies custom settings", async () => {
  const settings = await pulsar.admin.request("GET", "/admin/v2/brokers/configuration/runtime");
  expect(settings).toMatchObject({
    managedLedgerNewEntriesCheckDelayInMillis: "25",
    acknowledgmentAtBatchIndexLevelEnabled: "true",
  });
});

it("keeps metadata and messages across a restart", async () => {
  const before = pulsar.pid;
  await pulsar.restart();
  expect(pulsar.pid).not.toBe(before);
  expect(await peek(pulsar.admin, "kept", 1)).toEqual(["one"]);
});

it("keeps metadata and messages when it is killed", async () => {
  await publish(pulsar.serviceUrl, "kept", ["three"]);
  await pulsar.kill();
  expect(pulsar.state).toBe("stopped");
  await pulsar.start();
  expect(await pulsar.admin.request("GET", "/admin/v2/brokers/ready")).toBe("ok");
  expect(await peek(pulsar.admin, "kept", 3)).toEqual(["one", "two", "three"]);
});

it("detects a JVM crash", async () => {
  const ended = pulsar.untilStopped();
  process.kill(pulsar.pid ?? 0, "SIGKILL");
  await ended;
  expect(pulsar.state).toBe("stopped");
});

it("removes its temporary directory on close", async () => {
  await pulsar.close();
  await expect(access(pulsar.dir)).rejects.toMatchObject({ code: "ENOENT" });
});
