import { silentLogger } from "@pulsewire/protocol/internal";
import { expect, it } from "vitest";
import { adminOf, reply, serve } from "./fake-service.ts";

async function start() {
  const warnings: string[] = [];
  const { url, requests } = await serve(reply(200, "[]"));
  const admin = adminOf(url, { logger: { ...silentLogger, warn: (message) => void warnings.push(message) } });
  return { admin, requests, warnings };
}

it("accepts a bare signal", async () => {
  const { admin, requests } = await start();
  const signal = AbortSignal.abort(new Error("aborted")) as never;
  await expect(admin.topics.getStats("t", signal)).rejects.toThrow("aborted");
  await expect(admin.scalableTopics.deleteScalableTopic("t", signal)).rejects.toThrow("aborted");
  expect(requests).toEqual([]);
});

it("warns once about what it ignores, and never guesses force", async () => {
  const { admin, requests, warnings } = await start();
  await admin.topics.delete("a", true as never);
  await admin.topics.delete("b", true as never);
  await admin.tenants.getTenants({ timeoutMs: 5 } as never);
  expect(requests.map(({ line }) => line).join()).not.toContain("force");
  expect(warnings).toEqual([
    "an admin call ignores the boolean argument; it takes { force, signal }",
    expect.stringMatching(/unknown option "timeoutMs".*AbortSignal\.timeout/),
  ]);
});

it("does not warn about a call's own options", async () => {
  const { admin, warnings } = await start();
  const { topics, namespaces, scalableTopics } = admin;
  await Promise.allSettled([
    topics.getList("a/b", { includeSystemTopic: true }),
    topics.getPartitionedTopicList("a/b", { includeSystemTopic: true }),
    topics.getStats("t", { getPreciseBacklog: true, getEarliestTimeInBacklog: true }),
    topics.deleteSubscription("t", "s", { force: true }),
    namespaces.createNamespace("a/b", { policies: {} }),
    namespaces.removeBacklogQuota("a/b", { type: "message_age" }),
    scalableTopics.createScalableTopic("t", 1, { properties: {} }),
    scalableTopics.migrateToScalable("t", { force: true }),
    admin.schemas.getSchemaInfo("t", { version: 1 }),
    admin.request("PUT", "/", { query: { a: 1 }, body: {} }),
  ]);
  expect(warnings).toEqual([]);
});
